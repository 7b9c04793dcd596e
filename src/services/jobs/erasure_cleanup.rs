//! The scrub job: each node removes traces of erased data from its own files.
//!
//! The state has the newest erasure receipt, and a marker in the data directory has the last one
//! scrubbed. Comparing them every second covers all cases: an applied erasure, one that came with a
//! snapshot, and a crash during a scrub. Other deletions wait for the daily rewrite.
//!
//! Backups are also checked between erasures, because one may become readable or be copied back.
//! A backup that cannot be cleaned is reported, and never makes the node rewrite its state again.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_cluster::Replica;
use greenroom_store::Fault;

use super::backup::problems::{self, BackupNotice};
use super::backup::{Backups, stored};

/// The job's state.
struct Cleanup {
    replica: Replica,
    backups: Arc<Backups>,
    next_backup_check: Instant,
    next_rewrite_check: Instant,
    /// The current problems, each of which was logged once.
    problems: BTreeSet<BackupNotice>,
    /// The receipt whose data may remain in backups.
    unfinished: Option<u64>,
    /// The receipt up to which the state was rewritten. Uploaded files may be left.
    scrubbed: Option<u64>,
}

/// The polling interval. Erasure is promised to complete within a minute.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A pause of this length ends a series of erasures.
const SERIES_GAP: Duration = Duration::from_millis(250);

/// The longest wait for the end of a series.
const SERIES_MAX: Duration = Duration::from_secs(15);

/// The delay after a failure.
const RETRY: Duration = Duration::from_secs(5);

/// The interval between checks of the backups' headers while none has a problem.
const BACKUP_CHECK_INTERVAL: Duration = Duration::from_secs(30);

/// The interval between checks for the daily rewrite, and so between its attempts.
const REWRITE_CHECK_INTERVAL: Duration = Duration::from_secs(5 * 60);

/// Scrubs files until the node stops.
pub async fn run(replica: Replica, backups: Arc<Backups>) {
    let leader = replica.watch_leader_location();
    let mut job = Cleanup {
        replica,
        backups,
        next_backup_check: Instant::now(),
        next_rewrite_check: Instant::now(),
        problems: BTreeSet::new(),
        unfinished: None,
        scrubbed: None,
    };
    let mut last_error = String::new();
    while leader.has_changed().is_ok() {
        tokio::time::sleep(POLL_INTERVAL).await;
        match job.step().await {
            Ok(()) => last_error.clear(),
            Err(fault) => {
                // Log each error once: it may be days until an operator frees space.
                let why = fault.to_string();
                if why != last_error {
                    tracing::warn!(%fault, "files still contain erased data; retrying");
                    last_error = why;
                }
                tokio::time::sleep(RETRY).await;
            }
        }
    }
}

impl Cleanup {
    async fn step(&mut self) -> Result<(), Fault> {
        if let Some(receipt) = self.settled_receipt().await? {
            if self.scrubbed != Some(receipt) {
                self.replica.sweep_files().await?;
                self.check_room()?;
                self.replica.scrub().await?;
                self.check_backups().await;
                self.scrubbed = Some(receipt);
            }
            if !self.replica.sweep_files().await? {
                return Ok(());
            }
            self.replica.note_scrubbed(receipt).await?;
            self.unfinished = Some(receipt);
            if !self.problems.is_empty() {
                tracing::warn!(
                    receipt,
                    "erased data has been removed from the database, but some backups may still \
                     hold it; `greenroom backup list` names them and the fix"
                );
            }
        } else if Instant::now() >= self.next_backup_check {
            self.check_backups().await;
        }
        if let Some(receipt) = self.unfinished.take_if(|_| self.problems.is_empty()) {
            tracing::info!(receipt, "erased data has been removed from all files");
        }
        if let Err(fault) = self.rewrite_if_due().await {
            tracing::warn!(%fault, "files may still contain deleted data; retrying");
        }
        Ok(())
    }

    async fn rewrite_if_due(&mut self) -> Result<(), Fault> {
        if Instant::now() < self.next_rewrite_check {
            return Ok(());
        }

        self.next_rewrite_check = Instant::now() + REWRITE_CHECK_INTERVAL;
        if self.replica.is_rewrite_due().await? {
            self.check_room()?;
            self.replica.rewrite_files().await?;
            tracing::info!("the database's files were rewritten without deleted data");
        }
        Ok(())
    }

    fn check_room(&self) -> Result<(), Fault> {
        if self.replica.has_room_to_scrub() {
            return Ok(());
        }
        Err(Fault::plain("the disk is too full to rewrite them; free some space"))
    }

    /// The newest receipt that is due, once a series of erasures has ended, so that one rewrite
    /// covers them all.
    async fn settled_receipt(&self) -> Result<Option<u64>, Fault> {
        let (mut due, started) = (self.replica.scrub_due().await?, Instant::now());
        while due.is_some() && started.elapsed() < SERIES_MAX {
            tokio::time::sleep(SERIES_GAP).await;
            if std::mem::replace(&mut due, self.replica.scrub_due().await?) == due {
                break;
            }
        }
        if due.is_some() && self.replica.scrub_can_wait().await? {
            return Ok(None);
        }
        Ok(due)
    }

    /// Cleans the backups that need it, and logs new problems.
    async fn check_backups(&mut self) {
        let problems = self.clean_backups().await.unwrap_or_else(|fault| {
            let what = format!("The backups cannot be checked: {fault}.");
            let fix = "Check that the folder is mounted and that the service user can read it.";
            BTreeSet::from([BackupNotice { code: "backup.unreadable", what, fix }])
        });
        let folder = self.backups.folder().display();
        for BackupNotice { code, what, fix } in problems.difference(&self.problems) {
            tracing::warn!(code, %folder, what, fix, "a backup needs attention");
        }
        let pause = if problems.is_empty() { BACKUP_CHECK_INTERVAL } else { RETRY };
        (self.problems, self.next_backup_check) = (problems, Instant::now() + pause);
    }

    async fn clean_backups(&self) -> Result<BTreeSet<BackupNotice>, Fault> {
        let rewritten = self.backups.erase_where_due().await?;
        if rewritten > 0 {
            tracing::info!(rewritten, "backups were rewritten without the erased people");
        }
        Ok(stored::inspect(&self.backups).await?.iter().filter_map(problems::notice).collect())
    }
}
