//! The backup job: scheduled backups on the leader, on-demand backups, and downloads.
//!
//! The history is read from the backup directory each time, so it survives restarts and failovers.
//!
//! **Invariant:** one backup runs at a time, so that the check for disk space holds.

pub mod offsite;
pub mod problems;
pub mod stored;

use std::path::{Path, PathBuf};
use std::sync::{Arc, PoisonError};
use std::time::{Duration, Instant};

use greenroom_cluster::Replica;
use greenroom_config::settings::Settings;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_runtime::telemetry::metrics::{BackupResult, Metrics};
use greenroom_store::backup::directory::{BackupDir, BackupFile, BackupRetention};
use greenroom_store::backup::{self, BackupError, PendingBackup};
use greenroom_store::data_dir::DataDir;
use greenroom_store::file_store::FileStore;
use greenroom_store::{Fault, disk_space, query};
use tokio::sync::{Mutex, Notify, OwnedMutexGuard};

/// The backups of a node.
pub struct Backups {
    replica: Replica,
    metrics: Arc<Metrics>,
    state: PathBuf,
    /// The directory for temporary copies and test restores; emptied at each start.
    work: PathBuf,
    backup_dir: BackupDir,
    /// Hours between scheduled backups; 0 disables them.
    every_hours: u64,
    /// Which backups are kept.
    policy: BackupRetention,
    lock: Arc<Mutex<()>>,
    /// The error of the last backup, if it failed.
    failure: std::sync::Mutex<Option<String>>,
    /// Wakes the off-site job.
    made: Notify,
}

/// The status of a node's backups.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BackupStatus {
    /// The time of the newest backup.
    pub newest_at: Option<Time>,
    /// The time of the newest verified backup.
    pub verified_at: Option<Time>,
    /// When the next one is due; `None` if the schedule is disabled.
    pub next_at: Option<Time>,
    /// Hours between scheduled backups.
    pub every_hours: u64,
    /// The error of the last backup since startup, if it failed or was not verified.
    pub failure: Option<String>,
}

/// Why no verified backup was made.
#[derive(Debug, thiserror::Error)]
pub enum MakeBackupError {
    /// Recently erased data is still being scrubbed from the files.
    #[error("erased data is still being removed from the files; try again in a minute")]
    Scrubbing,
    /// Another one is being made.
    #[error("a backup is already running; try again when it is done")]
    Busy,
    /// The disk is too full.
    #[error(
        "{folder} has {free} bytes left, and a backup needs {needed}; free some space, or choose \
         another folder with backup.dir"
    )]
    NoRoom {
        /// The directory.
        folder: String,
        /// The free bytes.
        free: u64,
        /// The required bytes.
        needed: u64,
    },
    /// It was written but failed verification.
    #[error("the backup {file} failed verification: {why}")]
    Unverified {
        /// The file, which is kept.
        file: String,
        /// The checks that failed.
        why: String,
    },
    /// An internal error.
    #[error("{0}")]
    Fault(#[from] Fault),
}

/// The interval between checks of the schedule.
const POLL_INTERVAL: Duration = Duration::from_secs(60);

/// The polling interval until setup is complete; the first backup follows at once.
const SETUP_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The polling interval while waiting for a scrub.
const SCRUB_POLL_INTERVAL: Duration = Duration::from_millis(100);

const HOUR_MS: i64 = 60 * 60 * 1_000;

impl Backups {
    /// The backups of the node on this directory.
    pub fn from_settings(
        replica: Replica,
        directory: &DataDir,
        settings: &Settings,
        metrics: Arc<Metrics>,
    ) -> Result<Arc<Backups>, Fault> {
        let work = directory.root().join("backup-work");
        backup::empty_work(&work)?;
        let folder = settings.backup_dir.clone();
        let folder = folder.unwrap_or_else(|| directory.root().join("backups"));
        let backup_dir = BackupDir::new(folder, work.clone())
            .with_ledger(directory.root().join("backups-checked.json"));
        let policy = BackupRetention {
            last: settings.backup_keep_last as usize,
            weekly: settings.backup_keep_weekly as usize,
        };
        let every_hours = settings.backup_every_hours;
        if every_hours > 0
            && let Err(fault) = backup_dir.check()
        {
            tracing::error!(
                folder = %backup_dir.folder().display(),
                %fault,
                "the backup folder is not writable, so no backups will be made; give this user \
                 write access, or choose another folder with backup.dir"
            );
        }
        let (state, lock, failure) = (directory.state(), Arc::default(), Default::default());
        Ok(Arc::new(Backups {
            replica,
            metrics,
            state,
            work,
            backup_dir,
            every_hours,
            policy,
            lock,
            failure,
            made: Notify::new(),
        }))
    }

    /// The backup directory.
    pub fn folder(&self) -> &Path {
        self.backup_dir.folder()
    }

    /// The current status.
    pub async fn status(&self) -> Result<BackupStatus, Fault> {
        let (all, now) = (stored::own(&stored::inspect(self).await?), self.replica.now());
        let verified_at = newest(&all, now).map(|file| file.created_at);
        let hours = i64::try_from(self.every_hours).unwrap_or(i64::MAX);
        // The first one is made at once.
        let next = verified_at.map_or(now, |last| last.plus_ms(hours.saturating_mul(HOUR_MS)));
        Ok(BackupStatus {
            newest_at: all.iter().find(|file| !file.is_of_later(now)).map(|file| file.created_at),
            verified_at,
            next_at: (hours > 0).then_some(next),
            every_hours: self.every_hours,
            failure: self.failure.lock().unwrap_or_else(PoisonError::into_inner).clone(),
        })
    }

    /// Makes a backup for download.
    pub async fn draft(self: &Arc<Self>) -> Result<PendingBackup, MakeBackupError> {
        self.wait_for_scrub().await?;
        let guard = self.acquire_lock().await?;
        let (this, at) = (self.clone(), self.replica.now());
        blocking(move || {
            let _guard = guard;
            check_disk_space(&this.work, work_bytes(&this.state)?)?;
            Ok(this.repair_and_copy(at)?)
        })
        .await?
    }

    /// Writes and verifies a backup, then prunes old ones. `asked` is the digest of the request's
    /// idempotency key.
    pub async fn make(
        self: &Arc<Self>,
        key_name: Option<String>,
    ) -> Result<BackupFile, MakeBackupError> {
        self.wait_for_scrub().await?;
        let guard = self.acquire_lock().await?;
        self.make_locked(guard, key_name).await
    }

    async fn make_locked(
        self: &Arc<Self>,
        guard: OwnedMutexGuard<()>,
        key_name: Option<String>,
    ) -> Result<BackupFile, MakeBackupError> {
        let (this, at, node) = (self.clone(), self.replica.now(), self.replica.status().node);
        let directory = self.directory().await?;
        let started_at = Instant::now();
        // In its own task, so that a client's disconnect does not abort it.
        let result = blocking(move || {
            let _guard = guard;
            this.make_and_prune(&directory, at, node, key_name.as_deref())
        })
        .await?;
        self.metrics.backup(match &result {
            Ok(_) => BackupResult::Verified,
            Err(MakeBackupError::Unverified { .. }) => BackupResult::Unverified,
            Err(_) => BackupResult::Failed,
        });
        if result.is_ok() {
            self.metrics.backup_time.observe(started_at.elapsed().as_secs_f64());
        }
        let failure = result.as_ref().err().map(ToString::to_string);
        *self.failure.lock().unwrap_or_else(PoisonError::into_inner) = failure;
        self.made.notify_one();
        self.list().await?;
        result
    }

    /// The backup made under this idempotency key digest, unless the key has expired.
    pub async fn find_by_idempotency_key(
        &self,
        key_name: &str,
    ) -> Result<Option<BackupFile>, Fault> {
        let (backup_dir, key_name) = (self.directory().await?, key_name.to_owned());
        let found = blocking(move || backup_dir.asked_for(&key_name)).await??;
        let now = self.replica.now();
        Ok(found.filter(|file| file.created_at.plus_ms(limit::IDEMPOTENCY_MS) > now))
    }

    /// Waits until erased data is scrubbed from the pages that would be copied.
    async fn wait_for_scrub(&self) -> Result<(), MakeBackupError> {
        let deadline = Instant::now() + Duration::from_secs(limit::SCRUB_WAIT_SECONDS);
        while self.replica.scrub_due().await?.is_some() {
            if Instant::now() >= deadline {
                return Err(MakeBackupError::Scrubbing);
            }
            tokio::time::sleep(SCRUB_POLL_INTERVAL).await;
        }
        Ok(())
    }

    /// Waits for a running backup to finish, up to a timeout.
    async fn acquire_lock(&self) -> Result<OwnedMutexGuard<()>, MakeBackupError> {
        let timeout = Duration::from_secs(limit::BACKUP_TURN_SECONDS);
        let guard = tokio::time::timeout(timeout, self.lock.clone().lock_owned()).await;
        guard.map_err(|_| MakeBackupError::Busy)
    }

    fn make_and_prune(
        &self,
        directory: &BackupDir,
        at: Time,
        node: u64,
        key_name: Option<&str>,
    ) -> Result<BackupFile, MakeBackupError> {
        // The directory may be on another disk, and may not exist yet.
        let existing = self.backup_dir.folder().ancestors().find(|folder| folder.exists());
        check_disk_space(&self.work, work_bytes(&self.state)?)?;
        check_disk_space(existing.unwrap_or(Path::new(".")), needed_bytes(&self.state)?)?;
        let draft = self.repair_and_copy(at)?;
        let (backup_file, verdict) =
            directory.add(draft, node, key_name).map_err(|error| match error {
                BackupError::Refused(why) => {
                    Fault::plain(format!("the written backup cannot be read: {why}"))
                }
                BackupError::Fault(fault) => fault,
            })?;
        for removed in directory.prune(self.policy, at)? {
            tracing::info!(file = %removed.path.display(), "a backup was removed by the policy");
        }
        if !verdict.ok() {
            let file = backup_file.path.display().to_string();
            return Err(MakeBackupError::Unverified { file, why: verdict.failures() });
        }
        let bytes = backup_file.bytes;
        tracing::info!(file = %backup_file.path.display(), bytes, "a backup was made");
        Ok(backup_file)
    }

    /// Copies the state, and again if a damaged file could be repaired. It blocks.
    fn repair_and_copy(&self, at: Time) -> Result<PendingBackup, Fault> {
        let (draft, mut is_repaired) = (backup::make(&self.state, &self.work, at)?, false);
        for file in draft.omitted() {
            let repair = self.replica.read_file(file.clone());
            is_repaired |= tokio::runtime::Handle::current().block_on(repair)?.is_some();
        }
        if !is_repaired {
            return Ok(draft);
        }
        drop(draft);
        backup::make(&self.state, &self.work, at)
    }

    /// Whether a scheduled backup is due.
    async fn is_due(&self) -> Result<bool, Fault> {
        let next = self.status().await?.next_at;
        Ok(next.is_some_and(|next| next <= self.replica.now()))
    }

    /// Waits until setup is complete, because there is nothing to back up before.
    async fn wait_for_setup(&self) {
        loop {
            let found = self.replica.read(query::cluster::identity).await;
            if found.is_ok_and(|found| found.is_some_and(|found| found.organisation.is_some())) {
                return;
            }
            tokio::time::sleep(SETUP_POLL_INTERVAL).await;
        }
    }
}

/// Makes scheduled backups while this node leads, until it stops.
pub async fn run(backups: Arc<Backups>) {
    backups.wait_for_setup().await;
    let mut poll = tokio::time::interval(POLL_INTERVAL);
    let mut not_before = Instant::now();
    loop {
        poll.tick().await;
        // Wait before taking the lock, because scrubbing needs it too.
        if let Err(why) = backups.wait_for_scrub().await {
            tracing::warn!(%why, "the scheduled backup is postponed");
            continue;
        }
        // Lock first, because a backup that is already running makes the scheduled one unnecessary.
        let guard = backups.lock.clone().lock_owned().await;
        let due = match backups.is_due().await {
            Ok(due) => due && backups.replica.status().leader && Instant::now() >= not_before,
            Err(fault) => {
                tracing::error!(%fault, "cannot list the backups");
                continue;
            }
        };
        if !due {
            continue;
        }
        if let Err(why) = backups.make_locked(guard, None).await {
            tracing::error!(%why, "the scheduled backup failed; retrying in an hour");
            not_before = Instant::now() + Duration::from_secs(limit::BACKUP_RETRY_SECONDS);
        }
    }
}

fn check_disk_space(folder: &Path, needed: u64) -> Result<(), MakeBackupError> {
    let free = disk_space::free_bytes(folder)?;
    if free < needed {
        return Err(MakeBackupError::NoRoom { folder: folder.display().to_string(), free, needed });
    }
    Ok(())
}

/// Bytes that a backup of this state and its uploaded files needs in the backup folder.
pub fn needed_bytes(state: &Path) -> Result<u64, Fault> {
    Ok(work_bytes(state)? + disk_space::folder_bytes(FileStore::beside(state).folder()))
}

/// Bytes that it needs in the data directory while it is made.
pub fn work_bytes(state: &Path) -> Result<u64, Fault> {
    let log = state.with_extension("db-wal");
    Ok(limit::BACKUP_SPACE_FACTOR
        * (disk_space::file_bytes(state)? + disk_space::file_bytes(&log)?))
}

/// The newest verified backup that is not dated in the future.
fn newest(all: &[BackupFile], now: Time) -> Option<&BackupFile> {
    all.iter().find(|file| file.verified && !file.is_of_later(now))
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Fault> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(|e| Fault::new("the backup task was aborted", e))
}
