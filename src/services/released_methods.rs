//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use greenroom_store::Fault;
use greenroom_store::backup::directory::BackupFile;

use crate::jobs::backup::{BackupStatus, Backups};

#[doc(hidden)]
impl Backups {
    /// Now [`Self::find_by_idempotency_key`].
    pub async fn asked_before(&self, key_name: &str) -> Result<Option<BackupFile>, Fault> {
        self.find_by_idempotency_key(key_name).await
    }

    /// Now [`Self::status`].
    pub async fn standing(&self) -> Result<BackupStatus, Fault> {
        self.status().await
    }
}
