//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use std::sync::Arc;

use greenroom_cluster::Replica;
use greenroom_config::compat::Settings;
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::Fault;
use greenroom_store::backup::directory::BackupFile;
use greenroom_store::data_dir::DataDir;

use crate::jobs::abandoned_interviews::AbandonTimeouts;
use crate::jobs::backup::{BackupStatus, Backups};

#[doc(hidden)]
impl Backups {
    /// Now [`Self::from_settings`].
    pub fn open(
        replica: Replica,
        directory: &DataDir,
        settings: &Settings,
        metrics: Arc<Metrics>,
    ) -> Result<Arc<Backups>, Fault> {
        Self::from_settings(replica, directory, &settings.into(), metrics)
    }

    /// Now [`Self::find_by_idempotency_key`].
    pub async fn asked_before(&self, key_name: &str) -> Result<Option<BackupFile>, Fault> {
        self.find_by_idempotency_key(key_name).await
    }

    /// Now [`Self::status`].
    pub async fn standing(&self) -> Result<BackupStatus, Fault> {
        self.status().await
    }
}

#[doc(hidden)]
impl AbandonTimeouts {
    /// Now [`Self::from_settings`].
    pub fn of(settings: &Settings) -> AbandonTimeouts {
        Self::from_settings(&settings.into())
    }
}
