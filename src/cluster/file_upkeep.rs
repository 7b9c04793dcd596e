//! Keeps this node's files in step with its state: fetches missing ones, repairs damaged ones and
//! deletes those that the state does not name.

use std::time::{Duration, Instant};

use futures_util::{StreamExt, stream};
use greenroom_domain::file::FileRef;
use greenroom_store::Fault;
use greenroom_store::query::stored_files::{self, Place};

use super::async_runtime::on_disk;
use super::file_migration;
use super::file_replication::Lookup;
use super::replica::Replica;

/// The shortest pause between two passes.
const PAUSE_MIN: Duration = Duration::from_millis(250);

/// The jobs rest this many times as long as they worked.
const REST_FACTOR: u32 = 30;

/// The longest rest, which bounds how long a deleted file stays.
const PAUSE_MAX: Duration = Duration::from_secs(20);

/// The interval between passes while nothing is written.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);

/// The files that are fetched at once.
const FETCHES_MAX: usize = 4;

/// The pause between two verifications of all files.
const VERIFY_INTERVAL: Duration = Duration::from_secs(24 * 60 * 60);

/// The files that are verified between two rests.
const VERIFY_PAGE: usize = 8;

impl Replica {
    /// Starts the jobs that look after the files.
    pub(super) fn start_file_jobs(&self) {
        // On a full disk the node still serves reads.
        if let Err(fault) = self.inner.state.files().prepare() {
            tracing::warn!(%fault, "uploads will fail on this node");
        }
        self.spawn_background(run(self.clone()));
        self.spawn_background(verify_daily(self.clone()));
        self.spawn_background(file_migration::run(self.clone()));
    }
}

/// Runs a pass after writes, until the node stops.
async fn run(replica: Replica) {
    let (mut last_pass, mut pause) = (None::<(u64, Instant)>, PAUSE_MIN);
    loop {
        tokio::time::sleep(pause).await;
        let applied = replica.applied_index();
        let is_fresh =
            |(index, at): (u64, Instant)| index == applied && at.elapsed() < IDLE_INTERVAL;
        if !replica.is_caught_up() || last_pass.is_some_and(is_fresh) {
            continue;
        }
        last_pass = Some((applied, Instant::now()));
        pause = match pass(&replica).await {
            Ok(worked) => (worked * REST_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX),
            Err(fault) => {
                tracing::warn!(%fault, "cannot check the uploaded files");
                PAUSE_MAX
            }
        };
    }
}

/// Returns the time that it spent looking, without that of fetching.
async fn pass(replica: &Replica) -> Result<Duration, Fault> {
    let (state, started) = (replica.inner.state.clone(), Instant::now());
    let missing = on_disk(move || {
        state.delete_unnamed_files()?;
        state.count_absent_files()
    });
    let missing = missing.await?;
    let worked = started.elapsed();
    let was_lost = retry_lost(replica).await?;
    replica.inner.files.lock().missing = missing.saturating_sub(was_lost);
    let is_complete = missing == 0 || fetch_absent(replica).await?;
    let mut findings = replica.inner.files.lock();
    findings.is_complete = is_complete;
    if is_complete {
        findings.missing = 0;
    }
    // Every lost file costs a call to each node and a search of the backups.
    Ok(if findings.lost.is_empty() { worked } else { worked.max(IDLE_INTERVAL / REST_FACTOR) })
}

/// Looks for the lost files again, and returns how many stay lost.
async fn retry_lost(replica: &Replica) -> Result<u64, Fault> {
    let lost: Vec<FileRef> = replica.inner.files.lock().lost.values().cloned().collect();
    for file in lost {
        let id = file.id;
        let is_deleted = replica.read(move |db| stored_files::by_id(db, id)).await?.is_none();
        if is_deleted || replica.read_file(file).await?.is_some() {
            replica.inner.files.lock().lost.remove(&id);
        }
    }
    Ok(replica.inner.files.lock().lost.len() as u64)
}

/// Returns whether this node now has every file that can be had.
async fn fetch_absent(replica: &Replica) -> Result<bool, Fault> {
    let mut after = None;
    loop {
        let state = replica.inner.state.clone();
        let (mut absent, next) = on_disk(move || state.absent_files(after)).await?;
        absent.retain(|file| !replica.inner.files.lock().lost.contains_key(&file.id));
        let fetch = |file: FileRef| async move { replica.repair_file(&file).await };
        let mut fetches = stream::iter(absent).map(fetch).buffer_unordered(FETCHES_MAX);
        while let Some(found) = fetches.next().await {
            let cannot_keep = replica.is_nearly_full() || replica.inner.files.cannot_write();
            if cannot_keep || matches!(found, Lookup::Unreachable) {
                return Ok(false);
            }
            let mut findings = replica.inner.files.lock();
            findings.missing = findings.missing.saturating_sub(1);
        }
        if next.is_none() {
            return Ok(true);
        }
        after = next;
    }
}

/// Reads every file from the disk after each start and then daily, so that damage is repaired while
/// another copy exists.
async fn verify_daily(replica: Replica) {
    loop {
        while !replica.inner.files.lock().is_complete {
            tokio::time::sleep(PAUSE_MIN).await;
        }
        if let Err(fault) = verify_all(&replica).await {
            tracing::warn!(%fault, "cannot verify the uploaded files");
        }
        tokio::time::sleep(VERIFY_INTERVAL).await;
    }
}

async fn verify_all(replica: &Replica) -> Result<(), Fault> {
    let mut after = None;
    loop {
        let (files, started) = (replica.inner.state.files(), Instant::now());
        let next = move |db: &_| stored_files::page(db, Place::Disk, after, VERIFY_PAGE);
        let mut page = replica.read(next).await?;
        let Some(last) = page.last() else { return Ok(()) };
        after = Some(last.id);
        let damaged = on_disk(move || {
            page.retain(|file| !files.verify(file));
            Ok(page)
        });
        let damaged = damaged.await?;
        let worked = started.elapsed();
        for file in damaged {
            match replica.repair_file(&file).await {
                Lookup::Found(_) => tracing::warn!(file = %file.id, "a damaged file was repaired"),
                // The passes try again.
                Lookup::Unreachable => replica.inner.files.note_lost(&file),
                Lookup::Absent => {}
            }
        }
        tokio::time::sleep((worked * REST_FACTOR).min(PAUSE_MAX)).await;
    }
}
