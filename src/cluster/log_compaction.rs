//! Protects a node's disk from filling: compacts the log by size, and refuses writes when space is
//! low.

use std::path::PathBuf;
use std::sync::Arc;

use greenroom_domain::accounts::person::Role;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_store::disk_space::FreeSpace;
use greenroom_store::{Fault, disk_space};
use openraft::Raft;

use super::error::Unavailable;
use super::log_growth::LogGrowth;
use super::raft_types::RaftTypes;
use super::replica::Replica;
use super::state_machine::MachineAdapter;

/// Triggers a snapshot whenever the log has grown enough. Raft then purges the log.
async fn compact(raft: Raft<RaftTypes, MachineAdapter>, growth: Arc<LogGrowth>, state: PathBuf) {
    loop {
        growth.notify.notified().await;
        if growth.is_due(disk_space::file_bytes(&state).unwrap_or(0)) {
            growth.reset();
            if raft.trigger().snapshot().await.is_err() {
                return;
            }
        }
    }
}

impl Replica {
    /// Starts the compaction task.
    pub(super) fn start_log_compaction(&self, growth: Arc<LogGrowth>) {
        let compact = compact(self.inner.raft.clone(), growth, self.inner.directory.state());
        self.spawn_background(compact);
    }

    /// Stops the node if its state is damaged. The next start rebuilds it.
    pub(super) fn stop_if_damaged<T>(&self, result: &Result<T, Fault>) {
        if result.as_ref().is_err_and(Fault::is_damage) {
            tracing::error!("the state is damaged on disk; the next start rebuilds it");
            let raft = self.inner.raft.clone();
            tokio::spawn(async move { raft.shutdown().await });
        }
    }

    /// Syncs the state, as the last step of a shutdown.
    pub(super) async fn close_cleanly(&self) {
        let state = self.inner.state.clone();
        if let Ok(Err(fault)) = tokio::task::spawn_blocking(move || state.close_cleanly()).await {
            tracing::warn!(%fault, "the state was not closed cleanly");
        }
    }

    /// Whether disk space is so low that only essential writes are accepted.
    pub fn is_nearly_full(&self) -> bool {
        self.inner.disk_monitor.space() < FreeSpace::Enough
    }

    /// Refuses a command if the disk is too full or its author's daily quota is used up.
    pub(super) async fn check_capacity(
        &self,
        envelope: &Envelope,
    ) -> Result<Option<Refusal>, Unavailable> {
        let vital = envelope.command.policy().is_vital;
        let needed = if vital { FreeSpace::Scarce } else { FreeSpace::Enough };
        if self.inner.disk_monitor.space() < needed {
            return Err(Unavailable::Full);
        }
        let signing_in = envelope.command.signing_in_person();
        let bounded = !vital || signing_in.is_some();
        let used_up = |by: &PersonId| bounded && self.inner.write_quota.is_used_up(*by);
        let Some(by) = envelope.by.or(signing_in).filter(used_up) else { return Ok(None) };
        let found = self.person(by).await;
        let role = found.ok().flatten().map_or(Role::Candidate, |person| person.role);
        let why = self.inner.write_quota.check(by, role, signing_in.is_some()).err();
        Ok(why.map(|why| Refusal::new(RefusalCode::RateLimited, why)))
    }
}
