//! The settings for encrypted copies of backups on another machine.

use serde::{Deserialize, Serialize};

use crate::operations::acme::KeyText;
use crate::operations::backup_retention::KeepRule;
use crate::time::Time;

/// How long copies are kept unless the admin chooses otherwise. Erasures cannot reach them.
pub const KEEP_DAYS: u32 = 30;

/// The newest copies that stay however old they are, in case one turns out to be damaged.
pub const KEEP_LAST: usize = 3;

/// The longest choice: ten years.
pub const KEEP_DAYS_MAX: u32 = 3_650;

/// The keys to which a copy is encrypted. Each adds about 100 bytes to it.
pub const RECIPIENTS_MAX: usize = 8;

/// Where copies go, who can open them, and for how long they are kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsiteSettings {
    /// The folder or bucket.
    pub destination: Destination,
    /// Public keys in age's format. No private key is stored.
    pub recipients: Vec<String>,
    /// Older copies are deleted after each new one.
    pub keep_days: u32,
}

/// A place for copies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Destination {
    /// A folder that every node has mounted.
    Folder {
        /// Its absolute path.
        path: String,
    },
    /// An S3 bucket.
    S3(BucketSettings),
}

/// An S3 bucket and its credentials.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BucketSettings {
    /// The service's URL, without the bucket.
    pub endpoint: String,
    /// The region that requests are signed for.
    pub region: String,
    /// The bucket's name.
    pub bucket: String,
    /// The start of every object's name: empty, or ending in a slash.
    pub prefix: String,
    /// Whether the bucket is named in the path instead of the host.
    pub path_style: bool,
    /// The access key's id.
    pub access_key: String,
    /// Its secret.
    pub secret_key: KeyText,
    /// A private CA's certificate (PEM), to trust instead of the machine's.
    pub ca_certificate: Option<String>,
}

/// A complete copy at the destination.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsiteCopy {
    /// Its name there.
    pub name: String,
    /// When its backup was made.
    pub backup_at: Time,
    /// Its size.
    pub bytes: u64,
}

impl OffsiteSettings {
    /// Whether copies made with the other settings are in the same place, for the same keys.
    pub fn shares_copies_with(&self, other: &OffsiteSettings) -> bool {
        self.recipients == other.recipients
            && self.destination.location() == other.destination.location()
    }

    /// Which copies stay.
    pub fn keep_rule(&self) -> KeepRule {
        KeepRule { last: KEEP_LAST, weekly: 0, days: self.keep_days }
    }

    /// When the last copy with a person who was erased at this time expires, if a copy is made
    /// every `every_hours`.
    pub fn expiry_of(&self, erased_at: Time, every_hours: u64) -> Time {
        let replaced = (KEEP_LAST as u64).saturating_mul(every_hours).min(u32::MAX.into());
        erased_at.plus_ms((i64::from(self.keep_days) * 24).max(replaced as i64) * 60 * 60 * 1_000)
    }
}

impl Destination {
    /// The path or URL, without credentials.
    pub fn location(&self) -> String {
        match self {
            Destination::Folder { path } => path.clone(),
            Destination::S3(BucketSettings { endpoint, bucket, prefix, .. }) => {
                format!("{endpoint}/{bucket}/{prefix}")
            }
        }
    }
}
