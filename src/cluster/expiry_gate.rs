//! The gate in front of everything that deletes by age. A long jump of the clock closes it, and an
//! admin's confirmation or a corrected clock opens it. A restore closes it until an admin resumes,
//! and also stops the outbox (`query::operations::pause`).
//!
//! **Invariant:** a jump is recorded before the first write at the new time, which would hide it.

use std::io::ErrorKind;
use std::time::Duration;

use futures_util::future::BoxFuture;
use greenroom_domain::command::{Batch, Command, CommandOutcome, Envelope};
use greenroom_domain::limit::{CLOCK_HEARTBEAT_MS, CLOCK_LOOK_MS};
use greenroom_domain::operations::clock_jump::{ADVICE, CONFIRM_COMMAND, ClockJump};
use greenroom_domain::operations::restore_pause::RestorePause;
use greenroom_domain::time::Time;
use greenroom_store::{Fault, query};

use super::error::Unavailable;
use super::leader_location::LeaderLocation;
use super::replica::Replica;

type JumpQuery = fn(&query::Connection, Time) -> Result<Option<ClockJump>, Fault>;

impl Replica {
    /// Whether age-based actions may run. They pause after a time jump, because the clock may be
    /// wrong and deletions are permanent. Only a state that has caught up can tell. They also pause
    /// after a restore, which may have lost a legal hold.
    pub fn is_time_settled(&self) -> bool {
        self.is_date_accepted()
            && !self.inner.clock.is_in_grace()
            && !self.is_paused_after_restore()
    }

    /// Whether a restore waits for an admin. A state that cannot be read counts as paused.
    pub fn is_paused_after_restore(&self) -> bool {
        !matches!(self.inner.state.read(query::operations::pause::after_restore), Ok(None))
    }

    /// Stores the pause that a restore or recovery asked for. Call it before any worker starts.
    pub async fn pause_if_restored(&self) -> Result<(), Fault> {
        let marker = self.inner.directory.restore_marker();
        let unreadable = || format!("cannot read {}", marker.display());
        let made_at = match std::fs::read_to_string(&marker) {
            Ok(text) => Time::parse(text.trim()).ok_or_else(|| Fault::plain(unreadable()))?,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
            Err(error) => return Err(Fault::new(unreadable(), error)),
        };

        let earlier = self.read(query::operations::pause::after_restore).await?;
        let backup_at = RestorePause::gap_start(made_at, earlier);
        let pause = RestorePause { backup_at, since: self.now() };

        // One command replaces an earlier pause, so that a crash cannot lose its time.
        let main = Command::from(pause.record());
        let command = match earlier {
            Some(earlier) => {
                let before = vec![earlier.clear().into()];
                Command::Batch(Box::new(Batch { before, main, after: Vec::new() }))
            }
            None => main,
        };
        let outcome = self.propose_command(Envelope::own(pause.since, command)).await;
        if !matches!(outcome, Ok(CommandOutcome::Done)) {
            return Err(Fault::plain(format!(
                "cannot pause emails and deletion after the restore: {outcome:?}; free up disk \
                 space, and start again"
            )));
        }

        std::fs::remove_file(&marker)
            .map_err(|e| Fault::new(format!("cannot remove {}", marker.display()), e))
    }

    /// Ends the hour for which expiry waits after a gap of a few days, because an admin wants it.
    pub fn end_expiry_grace(&self) {
        self.inner.clock.end_grace();
        self.store_expiry_grace();
    }

    /// Keeps the marker of a running grace period up to date. The first write hides the gap, so the
    /// next start could not find it in the state.
    pub(super) fn store_expiry_grace(&self) {
        let directory = &self.inner.directory;
        let marker = directory.expiry_grace_marker();
        let stored = match (self.inner.clock.is_in_grace(), marker.exists()) {
            (true, false) => directory.write_secret(&marker, "Deletion waits for an hour.\n"),
            (false, true) => std::fs::remove_file(&marker)
                .map_err(|e| Fault::new(format!("cannot remove {}", marker.display()), e)),
            _ => Ok(()),
        };

        if let Err(fault) = stored {
            tracing::debug!(%fault, "cannot store the grace period of expiry yet");
        }
    }

    /// Whether the date needs no confirmation or correction. A grace period may still be running.
    pub fn is_date_accepted(&self) -> bool {
        let now = self.now();
        let has_unrecorded_jump = self.inner.clock.unrecorded_jump().is_some();
        let jump = self.jump_query();
        !has_unrecorded_jump
            && self.is_caught_up()
            && self.inner.clock.is_settled()
            && matches!(self.inner.state.read(|db| jump(db, now)), Ok(None))
    }

    /// The jump for which expiry is paused.
    pub async fn clock_jump(&self) -> Result<Option<ClockJump>, Fault> {
        let now = self.now();
        let unrecorded = *self.inner.clock.unrecorded_jump();
        let jump = self.jump_query();
        Ok(unrecorded.or(self.read(move |db| jump(db, now)).await?))
    }

    /// A follower's clock is not the cluster's, so what it observed counts once it leads.
    fn jump_query(&self) -> JumpQuery {
        let is_follower = matches!(self.leader_location(), LeaderLocation::There(_));
        if !is_follower && self.inner.clock.has_observed_jump() {
            query::operations::clock::observed_jump
        } else {
            query::operations::clock::jump
        }
    }

    /// Stores a new jump, if there is one. The box keeps this rare path out of every write's future.
    pub(super) fn record_clock_jump(&self) -> BoxFuture<'_, Result<(), Unavailable>> {
        Box::pin(async move {
            // A new leader may not have applied the writes that fill the gap.
            self.linearize().await?;
            let Some(jump) = self.clock_jump().await.map_err(unreadable)? else { return Ok(()) };

            let now = self.now();
            let outcome = self.submit(Envelope::own(now, jump.record(now).into())).await?;
            *self.inner.clock.unrecorded_jump() = (outcome != CommandOutcome::Done).then_some(jump);
            Ok(())
        })
    }

    /// Records a jump without waiting for a write, and clears one that was corrected. Returns it.
    async fn review_clock_jump(&self) -> Result<Option<ClockJump>, Unavailable> {
        let Some(jump) = self.clock_jump().await.map_err(unreadable)? else { return Ok(None) };

        let now = self.now();
        let newest =
            self.read(query::operations::cluster::newest_time).await.map_err(unreadable)?;
        if jump.is_corrected(now) && self.inner.clock.ahead().is_none() {
            self.submit(Envelope::own(now, jump.clear().into())).await?;
            *self.inner.clock.unrecorded_jump() = None;
        } else if self.inner.clock.may_have_jumped(now)
            || now > newest.plus_ms(CLOCK_HEARTBEAT_MS)
            || self
                .read(query::operations::clock::recorded_jump)
                .await
                .map_err(unreadable)?
                .is_none()
        {
            // The write also tells the state how a clock that was behind moves.
            self.record_clock_jump().await?;
        }
        Ok(Some(jump).filter(|jump| !jump.is_corrected(now)))
    }
}

/// Keeps the stored jump up to date while this node leads, and logs each change.
pub(super) async fn watch(replica: Replica) {
    let mut logged = None;
    loop {
        tokio::time::sleep(Duration::from_millis(CLOCK_LOOK_MS)).await;
        replica.store_expiry_grace();
        if replica.leader_location() != LeaderLocation::Here || !replica.is_caught_up() {
            continue;
        }
        let Ok(jump) = replica.review_clock_jump().await else { continue };
        if std::mem::replace(&mut logged, jump) == jump {
            continue;
        }

        match jump.map(|jump| jump.describe(replica.now())) {
            Some(what) => tracing::warn!(fix = ADVICE, command = CONFIRM_COMMAND, "{what}"),
            None => tracing::info!("the date is trusted again, so it no longer pauses deletion"),
        }
    }
}

/// The caller retries. A damaged state stops the node by itself.
fn unreadable(fault: Fault) -> Unavailable {
    tracing::debug!(%fault, "cannot check for a clock jump");
    Unavailable::Busy
}
