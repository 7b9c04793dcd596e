//! The off-site job: the leader encrypts its newest verified backup and copies it away.
//!
//! Copies cannot be rewritten without the private key. So they expire, and a list of the erased
//! people lies beside them for a restore to apply.
//!
//! **Invariant:** a copy is recorded, and older ones deleted, only after it is complete.

use std::fs::{File, Metadata};
use std::io::{self, Read};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_clients::offsite::{Content, OffsiteError, OffsiteStore, encryption, names};
use greenroom_cluster::LeaderLocation;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::ClusterId;
use greenroom_domain::offsite::{OffsiteCopy, OffsiteSettings};
use greenroom_domain::operations::OperationsCommand;
use greenroom_store::backup::directory::BackupFile;
use greenroom_store::backup::lineage::Lineage;
use greenroom_store::query::offsite::Offsite;
use greenroom_store::{backup, query};
use serde_json::json;

use super::{Backups, blocking, newest, stored};

/// What the job is doing on this node.
#[derive(Default)]
pub struct OffsiteJob {
    status: Mutex<OffsiteStatus>,
    bytes_read: Arc<AtomicU64>,
}

/// The job's status.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct OffsiteStatus {
    /// Whether an admin has asked for a new backup and its copy.
    pub is_requested: bool,
    /// The bytes that are done and the backup's size, while it is being copied.
    pub progress: Option<(u64, u64)>,
    /// Why the last attempt failed.
    pub failure: Option<OffsiteError>,
}

/// Counts the bytes that were read.
struct Counted(File, Arc<AtomicU64>);

/// The interval between looks at the settings and the erasures.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The interval between looks at the backups, and the first pause after a failure. That doubles.
const PAUSE_MIN: Duration = Duration::from_secs(60);

/// The longest pause after a failure.
const PAUSE_MAX: Duration = Duration::from_secs(60 * 60);

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

impl OffsiteJob {
    /// The current status.
    pub fn status(&self) -> OffsiteStatus {
        let mut status = self.lock().clone();
        if let Some((done, _)) = &mut status.progress {
            *done = self.bytes_read.load(Ordering::Relaxed);
        }
        status
    }

    /// Asks for a new backup and its copy.
    pub fn request(&self) {
        let mut status = self.lock();
        (status.is_requested, status.failure) = (true, None);
    }

    fn lock(&self) -> MutexGuard<'_, OffsiteStatus> {
        self.status.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Makes copies while this node leads, until it stops.
pub async fn run(job: Arc<OffsiteJob>, backups: Arc<Backups>) {
    let (replica, leader) = (&backups.replica, backups.replica.watch_leader_location());
    let (mut due_at, mut pause, mut listed) = (Instant::now(), PAUSE_MIN, None);
    while leader.has_changed().is_ok() {
        let is_new = tokio::time::timeout(POLL_INTERVAL, backups.made.notified()).await.is_ok();
        let read = |db: &_| Ok((query::offsite::of(db)?, query::privacy::newest_receipt(db)?));
        let Ok((offsite, receipt)) = replica.read(read).await else { continue };
        let newest = offsite.as_ref().and_then(|offsite| offsite.newest.as_ref());
        backups.metrics.offsite_newest.set(newest.map_or(0, |copy| copy.backup_at.0 / 1_000));
        let Some(offsite) = offsite.filter(|_| *leader.borrow() == LeaderLocation::Here) else {
            *job.lock() = OffsiteStatus::default();
            continue;
        };
        let (status, wanted) = (job.status(), Some((offsite.settings.clone(), receipt)));
        let has_erasures = receipt > 0 && listed != wanted;
        let is_urgent = status.is_requested || is_new || has_erasures && status.failure.is_none();
        if !is_urgent && Instant::now() < due_at {
            continue;
        }
        let result = attempt(&job, &backups, offsite, has_erasures).await;
        if result.is_err() && replica.read(read).await.is_ok_and(|(_, now)| now != receipt) {
            // An erasure has changed the backup, which needs another attempt and no admin.
            due_at = Instant::now();
            continue;
        }
        match &result {
            Ok(()) => (listed, pause) = (wanted, PAUSE_MIN),
            Err(OffsiteError { what, fix, .. }) => {
                tracing::error!(why = what, fix, "the off-site copy failed");
            }
        }
        due_at = Instant::now() + pause;
        pause = if result.is_ok() { pause } else { (2 * pause).min(PAUSE_MAX) };
        let mut now = job.lock();
        now.is_requested &= !status.is_requested;
        (now.progress, now.failure) = (None, result.err());
    }
}

async fn attempt(
    job: &OffsiteJob,
    backups: &Arc<Backups>,
    Offsite { settings, newest: copied }: Offsite,
    has_erasures: bool,
) -> Result<(), OffsiteError> {
    let (replica, store) = (&backups.replica, OffsiteStore::open(&settings.destination)?);
    let lineage = replica.read(Lineage::read).await.map_err(local)?;
    let Some(cluster) = lineage.clusters().last() else { return Ok(()) };
    if has_erasures {
        copy_erasures(backups, &store, &settings, cluster).await?;
    }
    if job.status().is_requested {
        backups.make(None).await.map_err(local)?;
    }
    backups.wait_for_scrub().await.map_err(local)?;
    // While the lock is held, no erasure is rewriting the file.
    let guard = backups.lock.lock().await;
    let mut all = stored::inspect(backups).await.map_err(local)?;
    all.retain(|found| found.problem.is_none());
    let now = replica.now();
    let copied_at = copied.map(|copy| copy.backup_at).filter(|at| *at <= now);
    let backup =
        newest(&stored::own(&all), now).filter(|it| Some(it.created_at) > copied_at).cloned();
    let Some(backup) = backup else { return Ok(()) };
    let content = sealed(job, &backup, &settings).map_err(local)?;
    drop(guard);
    job.bytes_read.store(0, Ordering::Relaxed);
    job.lock().progress = Some((0, backup.bytes));
    let path = backup.path.clone();
    blocking(move || backup::check_sum(&path)).await.map_err(local)?.map_err(local)?;
    let name = names::of_copy(backup.created_at, cluster);
    let bytes = store.put(&name, backup.bytes, content).await?;
    tracing::info!(name, bytes, "a backup was copied off-site");
    let record = OperationsCommand::RecordOffsiteCopy {
        location: settings.destination.location(),
        recipients: settings.recipients.clone(),
        copy: OffsiteCopy { name: name.clone(), backup_at: backup.created_at, bytes },
    };
    replica.propose_command(Envelope::own(replica.now(), record.into())).await.map_err(local)?;
    // A clock that has just jumped would expire every copy.
    if replica.is_time_settled() {
        let expiry = now.plus_ms(-i64::from(settings.keep_days) * DAY_MS);
        for old in store.list().await?.iter().filter(|old| **old != name) {
            let copy = old.trim_end_matches(".unfinished");
            let is_over = copy != old || names::time_of(copy).is_some_and(|at| at < expiry);
            if is_over && lineage.clusters().any(|own| names::is_copy_of(copy, own)) {
                store.delete(old).await.map_err(|error| {
                    let what = format!("the copy was made, but an expired one stays: {error}");
                    OffsiteError::new(what, error.fix)
                })?;
            }
        }
    }
    Ok(())
}

/// The encrypted backup. It fails if an erasure changes the file meanwhile.
fn sealed(job: &OffsiteJob, backup: &BackupFile, to: &OffsiteSettings) -> io::Result<Content> {
    let stamp = |file: Metadata| (file.len(), file.modified().ok());
    let (path, recipients) = (backup.path.clone(), to.recipients.clone());
    let mut file = Counted(File::open(&path)?, job.bytes_read.clone());
    let before = stamp(file.0.metadata()?);
    Ok(Box::new(move |out| {
        encryption::seal(&mut file, &recipients, out)?;
        if stamp(file.0.metadata()?) != before {
            return Err(io::Error::other("it was changed during the copy"));
        }
        Ok(())
    }))
}

/// Stores the ids of all erased people, in the format of `backup restore --erasures`.
async fn copy_erasures(
    backups: &Backups,
    store: &OffsiteStore,
    settings: &OffsiteSettings,
    cluster: ClusterId,
) -> Result<(), OffsiteError> {
    let people = backups.replica.read(query::privacy::erased).await.map_err(local)?;
    let items: Vec<_> = people.iter().map(|person| json!({"person_id": person})).collect();
    let (list, recipients) = (json!({"items": items}).to_string(), settings.recipients.clone());
    let content: Content =
        Box::new(move |out| encryption::seal(&mut list.as_bytes(), &recipients, out));
    store.put(&names::of_erasures(cluster), 0, content).await.map(drop)
}

fn local(error: impl std::fmt::Display) -> OffsiteError {
    OffsiteError::new(error.to_string(), "Fix the cause, then choose Copy now on the Backups page.")
}

impl Read for Counted {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.0.read(buffer)?;
        self.1.fetch_add(read as u64, Ordering::Relaxed);
        Ok(read)
    }
}
