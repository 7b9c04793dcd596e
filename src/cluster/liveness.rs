//! Liveness check for the watchdog, which works with or without a leader.

use super::error::Unavailable;
use super::log_storage::await_write;
use super::replica::Replica;

impl Replica {
    /// Returns once the Raft core and the journal's writer have each processed a no-op, and never
    /// if one hangs. It writes nothing, so that a full disk does not stop a node that can still
    /// serve reads.
    pub async fn check_liveness(&self) -> Result<(), Unavailable> {
        let raft_result = self.inner.raft.with_raft_state(|_| ()).await;
        raft_result.map_err(|fatal| Unavailable::Stopped(fatal.to_string()))?;
        let Some(journal) = self.journal() else {
            return Err(Unavailable::Stopped("the journal is closed".to_owned()));
        };
        let journal_result = await_write(move |done| journal.ask(done)).await;
        journal_result.map_err(|error| Unavailable::Stopped(error.to_string()))
    }
}
