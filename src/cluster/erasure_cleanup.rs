//! Removes erased and deleted data from this node's files.
//!
//! Deleting rows is not enough: their bytes remain in free pages, write-ahead logs, journal
//! entries, the snapshot and quarantined copies. After applying an erasure, each node cleans its
//! own files and records the last receipt covered. A node that was killed midway, or got the
//! erasure in a snapshot, starts again.
//!
//! Whatever else is deleted or overwritten goes with a daily rewrite. That needs no list of the
//! commands that delete, and its cost does not depend on how often people use them.
//!
//! **Invariant:** each marker is written last.

use std::path::PathBuf;
use std::time::Duration;

use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_store::{Fault, crash_recovery, disk_space, former_states, query, schema, snapshot};
use tokio::sync::oneshot;

use super::async_runtime::on_disk;
use super::replica::Replica;

/// The pause between attempts to rewrite the state while a snapshot or backup is reading it.
const PAUSE: Duration = Duration::from_millis(100);

/// The number of attempts before the whole scrub is retried later.
const TRIES: usize = 4;

/// The time between rewrites. They are promised within a day, and the last hour is for retries.
const REWRITE_INTERVAL_MS: u64 = 23 * 60 * 60 * 1_000;

/// The file with the time of the last rewrite.
const REWRITTEN: &str = "rewritten";

impl Replica {
    /// The newest receipt whose data may still be in this node's files.
    pub async fn scrub_due(&self) -> Result<Option<u64>, Fault> {
        let newest = self.read(query::operations::privacy::newest_receipt).await?;
        let scrubbed = self.last_scrubbed_receipt();
        // A marker from a newer state would hide the next erasures of an older one.
        let is_stale = newest < scrubbed && self.is_caught_up();
        Ok((newest > scrubbed || is_stale).then_some(newest))
    }

    /// Whether a large position is expiring, so that one scrub after its last batch is enough.
    pub async fn scrub_can_wait(&self) -> Result<bool, Fault> {
        let (scrubbed, now) = (self.last_scrubbed_receipt(), self.now());
        self.read(move |db| query::hiring::expiry_batch::defers_scrub(db, scrubbed, now)).await
    }

    /// Whether there is enough disk space to rewrite the files. Until then they keep erased data.
    pub fn has_room_to_scrub(&self) -> bool {
        let state = self.inner.state.path();
        let needed = disk_space::file_bytes(state).unwrap_or(0) + limit::DISK_FREE_BYTES_VITAL;
        disk_space::free_bytes(self.inner.directory.root()).map_or(true, |free| free >= needed)
    }

    /// Removes erased data from this node's state, snapshots, copies and journal.
    pub async fn scrub(&self) -> Result<(), Fault> {
        self.rewrite_files().await?;
        let (state, directory) = (self.inner.state.clone(), self.inner.directory.clone());
        on_disk(move || {
            former_states::erase(&directory, &state.read(query::operations::privacy::erased)?)?;
            snapshot::remove_damaged(&directory.snapshots())?;
            crash_recovery::remove_damaged(&directory.state())?;
            crash_recovery::remove_damaged(&directory.journal())?;
            (1..=schema::NEWEST).try_for_each(|n| snapshot::remove(&directory.pre_upgrade_copy(n)))
        })
        .await
    }

    /// Rewrites the state, the snapshot and the journal without what was deleted before the call.
    pub async fn rewrite_files(&self) -> Result<(), Fault> {
        let started_at = self.now();
        self.scrub_state().await?;

        // A snapshot built since a deletion still has traces, and Raft would not rebuild one for
        // the same index.
        let (state, snapshots) = (self.inner.state.clone(), self.inner.directory.snapshots());
        on_disk(move || snapshot::build(&state, &snapshots).map(drop)).await?;

        self.purge_log().await?;
        self.scrub_journal().await?;
        self.note_rewritten(started_at).await
    }

    /// Whether the daily rewrite is due. The first call on a node starts the count. A wrong clock
    /// causes one more rewrite, which loses nothing.
    pub async fn is_rewrite_due(&self) -> Result<bool, Fault> {
        let now = self.now();
        let contents = std::fs::read_to_string(self.inner.directory.root().join(REWRITTEN));
        match contents.ok().and_then(|text| text.trim().parse::<i64>().ok()) {
            Some(last) => Ok(now.0.abs_diff(last) >= REWRITE_INTERVAL_MS),
            None => self.note_rewritten(now).await.map(|()| false),
        }
    }

    async fn note_rewritten(&self, at: Time) -> Result<(), Fault> {
        let directory = self.inner.directory.clone();
        let path = directory.root().join(REWRITTEN);
        on_disk(move || directory.write_secret(&path, &format!("{}\n", at.0))).await
    }

    /// Records that all data erased up to this receipt is gone.
    pub async fn note_scrubbed(&self, receipt: u64) -> Result<(), Fault> {
        let directory = self.inner.directory.clone();
        on_disk(move || {
            directory.write_secret(&marker_path(directory.root()), &format!("{receipt}\n"))
        })
        .await
    }

    fn last_scrubbed_receipt(&self) -> u64 {
        let contents = std::fs::read_to_string(marker_path(self.inner.directory.root()));
        contents.ok().and_then(|text| text.trim().parse().ok()).unwrap_or(0)
    }

    /// Rewrites the state without its free pages.
    pub(super) async fn scrub_state(&self) -> Result<(), Fault> {
        for _ in 0..TRIES {
            let state = self.inner.state.clone();
            if on_disk(move || state.scrub()).await? {
                return Ok(());
            }
            tokio::time::sleep(PAUSE).await;
        }
        Err(Fault::plain("cannot scrub the state while it is being read continuously"))
    }

    async fn scrub_journal(&self) -> Result<(), Fault> {
        let Some(journal) = self.journal() else { return Ok(()) };
        let (sender, receiver) = oneshot::channel();
        journal.scrub(Box::new(move |result| {
            let _ = sender.send(result);
        }));
        drop(journal);
        let result = receiver.await.map_err(|e| Fault::new("the journal has stopped", e))?;
        result.map_err(|e| Fault::new("cannot remove erased data from the journal yet", e))
    }
}

/// The marker file. A node without it scrubs its files once.
pub(super) fn marker_path(root: &std::path::Path) -> PathBuf {
    root.join("scrubbed")
}
