//! Stores encrypted copies of backups in a folder or an S3 bucket.
//!
//! **Invariant:** a copy counts as stored only once the destination lists it with its size.

mod bucket;
pub mod encryption;
mod folder;
pub mod names;
mod s3_failure;
mod transfer;
mod xml;

use std::io::Write;

use bucket::BucketStore;
use folder::FolderStore;
use greenroom_domain::operations::offsite::Destination;
pub use transfer::{Content, OffsiteError, StoredFile};

/// A folder or a bucket.
pub struct OffsiteStore(Backend);

enum Backend {
    Folder(FolderStore),
    Bucket(Box<BucketStore>),
}

/// The start of the name of a file that tests a destination. A locked one cannot be overwritten.
const TEST_FILE: &str = "greenroom-write-test";

const TEST_TEXT: &[u8] = b"This file can be deleted.\n";

impl OffsiteStore {
    /// Checks the settings, without contacting anything.
    pub fn open(destination: &Destination) -> Result<OffsiteStore, OffsiteError> {
        Ok(OffsiteStore(match destination {
            Destination::Folder { path } => Backend::Folder(FolderStore(path.into())),
            Destination::S3(settings) => Backend::Bucket(Box::new(BucketStore::open(settings)?)),
        }))
    }

    /// Writes, lists and reads a small file, as a copy and a restore would. The right to delete is
    /// optional.
    pub async fn test(&self) -> Result<(), OffsiteError> {
        let (name, mut read) = (self.put_test_file().await?, Vec::new());
        let got = self.get(&name, Some(TEST_TEXT.len() as u64), &mut read).await;
        if let Err(error) = self.delete(&name).await {
            tracing::info!(%error, file = name, "the test file stays at the destination");
        }
        got?;
        if read != TEST_TEXT {
            let fix = "Check the storage service, and any proxy before it.";
            return Err(OffsiteError::new("a test file came back changed", fix));
        }
        Ok(())
    }

    /// Why a deleted copy would stay at the destination, if it would. It tries with a test file.
    pub async fn obstacle_to_expiry(&self) -> Result<Option<OffsiteError>, OffsiteError> {
        let name = match self.list().await?.into_iter().find(|it| it.name.starts_with(TEST_FILE)) {
            Some(left) => left.name,
            None => self.put_test_file().await?,
        };
        let allow = "Allow the keys to delete, or have the storage service delete old copies.";
        let is_hidden = match self.delete(&name).await {
            Ok(is_hidden) => is_hidden,
            Err(error) => return Ok(Some(OffsiteError::new(error.what, allow))),
        };
        if self.list().await?.iter().any(|file| file.name == name) {
            return Ok(Some(OffsiteError::new("a deleted file is still listed", allow)));
        }
        let Backend::Bucket(bucket) = &self.0 else { return Ok(None) };
        let stays = (is_hidden || bucket.is_versioned().await) && !bucket.expires_versions().await;
        let fix = "Give the bucket a lifecycle rule that deletes noncurrent versions, and allow \
             the keys to read its lifecycle rules.";
        Ok(stays.then(|| OffsiteError::new("the bucket keeps versions of deleted files", fix)))
    }

    /// Stores a file of about `expected_bytes`, and returns its size.
    pub async fn put(
        &self,
        name: &str,
        expected_bytes: u64,
        content: Content,
    ) -> Result<u64, OffsiteError> {
        let bytes = match &self.0 {
            Backend::Folder(folder) => folder.put(name, content).await?,
            Backend::Bucket(bucket) => bucket.put(name, expected_bytes, content).await?,
        };
        let what = match self.list().await?.into_iter().find(|file| file.name == name) {
            Some(listed) if listed.bytes == bytes => return Ok(bytes),
            Some(listed) => {
                // A restore would take it for the latest copy.
                if let Err(error) = self.delete(name).await {
                    tracing::warn!(%error, file = name, "an incomplete off-site file stays");
                }
                format!(
                    "the destination has stored {} of the {bytes} bytes of {name}",
                    listed.bytes
                )
            }
            None => format!("the destination has accepted {name}, but does not list it"),
        };
        Err(OffsiteError::new(what, "Check the storage service, and any proxy before it."))
    }

    /// Downloads a file. `bytes` is its size, if it was listed.
    pub async fn get(
        &self,
        name: &str,
        bytes: Option<u64>,
        to: &mut (dyn Write + Send),
    ) -> Result<(), OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.get(name, to),
            Backend::Bucket(bucket) => bucket.get(name, bytes, to).await,
        }
    }

    /// All files.
    pub async fn list(&self) -> Result<Vec<StoredFile>, OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.list().await,
            Backend::Bucket(bucket) => bucket.list().await,
        }
    }

    /// Deletes a file, and returns whether the destination has only hidden it.
    pub async fn delete(&self, name: &str) -> Result<bool, OffsiteError> {
        match &self.0 {
            Backend::Folder(folder) => folder.delete(name).await.map(|()| false),
            Backend::Bucket(bucket) => bucket.delete(name).await,
        }
    }

    async fn put_test_file(&self) -> Result<String, OffsiteError> {
        let name = format!("{TEST_FILE}-{}", uuid::Uuid::now_v7());
        self.put(&name, 0, Box::new(|out| out.write_all(TEST_TEXT))).await.map(|_| name)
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
