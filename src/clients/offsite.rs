//! Stores encrypted copies of backups in a folder or an S3 bucket.
//!
//! **Invariant:** a copy appears under its name whole or not at all.

mod bucket;
pub mod encryption;
mod folder;
pub mod names;
mod transfer;

use std::io::Write;

use bucket::BucketStore;
use folder::FolderStore;
use greenroom_domain::offsite::Destination;
pub use transfer::{Content, OffsiteError};

/// A folder or a bucket.
pub struct OffsiteStore(Backend);

enum Backend {
    Folder(FolderStore),
    Bucket(Box<BucketStore>),
}

/// The name of the file that tests a destination.
const TEST_FILE: &str = "greenroom-write-test";

impl OffsiteStore {
    /// Checks the settings, without contacting anything.
    pub fn open(destination: &Destination) -> Result<OffsiteStore, OffsiteError> {
        Ok(OffsiteStore(match destination {
            Destination::Folder { path } => Backend::Folder(FolderStore(path.into())),
            Destination::S3(settings) => Backend::Bucket(Box::new(BucketStore::open(settings)?)),
        }))
    }

    /// Writes and lists a small file, as a copy would. The right to delete is optional.
    pub async fn test(&self) -> Result<(), OffsiteError> {
        self.put(TEST_FILE, 0, Box::new(|out| out.write_all(b"This file can be deleted.\n")))
            .await?;
        let listed = self.list().await;
        if let Err(error) = self.delete(TEST_FILE).await {
            tracing::info!(%error, file = TEST_FILE, "the test file stays at the destination");
        }
        listed.map(drop)
    }

    /// Stores a file of about `expected_bytes`, and returns its size.
    pub async fn put(
        &self,
        name: &str,
        expected_bytes: u64,
        content: Content,
    ) -> Result<u64, OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.put(name, content).await,
            Backend::Bucket(bucket) => bucket.put(name, expected_bytes, content).await,
        }
    }

    /// Downloads a file.
    pub async fn get(&self, name: &str, to: &mut (dyn Write + Send)) -> Result<(), OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.get(name, to),
            Backend::Bucket(bucket) => bucket.get(name, to).await,
        }
    }

    /// The names of all files.
    pub async fn list(&self) -> Result<Vec<String>, OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.list().await,
            Backend::Bucket(bucket) => bucket.list().await,
        }
    }

    /// Deletes a file.
    pub async fn delete(&self, name: &str) -> Result<(), OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.delete(name).await,
            Backend::Bucket(bucket) => bucket.delete(name).await,
        }
    }
}

/// The region and whether to use path style, for a bucket at an endpoint with this host.
pub fn defaults_for(host: &str, bucket: &str) -> (String, bool) {
    // AWS, Backblaze, Scaleway and Wasabi name the region as in s3.REGION.DOMAIN.
    let labels: Vec<&str> = host.split('.').collect();
    let region = match labels[..] {
        ["s3", region, _, _, ..] if region.contains('-') => region,
        _ => "us-east-1",
    };
    // A dot in the bucket's name would not match AWS's wildcard certificate.
    (region.to_owned(), !host.ends_with(".amazonaws.com") || bucket.contains('.'))
}
