//! Computes the checksum of this node's state at a log position, while later entries are applied.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_store::state::StateDb;
use greenroom_store::state_checksum;
use serde::{Deserialize, Serialize};

/// The checksum of a state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct StateDigest {
    pub(super) index: u64,
    pub(super) sha256: String,
}

/// The newest checksum. Clones share it.
#[derive(Clone, Default)]
pub(super) struct StateDigests(Arc<Mutex<Progress>>);

#[derive(Default)]
struct Progress {
    newest: Option<StateDigest>,
    took: Duration,
    is_running: bool,
}

impl StateDigests {
    /// Starts on the state as it is now, unless the previous computation is still running.
    pub(super) fn start(&self, state: &StateDb, index: u64) {
        if std::mem::replace(&mut self.lock().is_running, true) {
            return;
        }
        let (view, digests, started) = (state.freeze_view(), self.clone(), Instant::now());
        let compute = move || {
            let computed = view.and_then(|view| state_checksum::digest_of_data(&view));
            let computed =
                computed.inspect_err(|fault| tracing::warn!(%fault, "no state checksum"));
            let newest = computed.ok().map(|sha256| StateDigest { index, sha256 });
            *digests.lock() = Progress { newest, took: started.elapsed(), is_running: false };
        };
        if let Err(error) = std::thread::Builder::new().name("state-digest".into()).spawn(compute) {
            tracing::warn!(%error, "cannot start comparing this node's data with the others'");
            self.lock().is_running = false;
        }
    }

    pub(super) fn newest(&self) -> Option<StateDigest> {
        self.lock().newest.clone()
    }

    /// How long the newest took; `None` while the next is being computed.
    pub(super) fn took(&self) -> Option<Duration> {
        let progress = self.lock();
        (!progress.is_running).then_some(progress.took)
    }

    fn lock(&self) -> MutexGuard<'_, Progress> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
