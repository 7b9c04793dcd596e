//! Work budget and cancellation for one engine call.
//!
//! Input is untrusted, so each call has a limit. It counts steps (a word lookup or a comparison of
//! two statements) rather than time, so results are the same on every machine. The limit is a last
//! resort: the rules themselves are roughly linear in the length of the texts.
//!
//! **Invariant:** any work skipped because of the limit is reported in the result.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use greenroom_domain::limit;

/// The caller's handle for cancelling work and reading how many steps it took.
#[derive(Clone, Debug, Default)]
pub struct StopSignal(Arc<StopState>);

#[derive(Debug, Default)]
struct StopState {
    cancelled: AtomicBool,
    steps: AtomicU64,
}

impl StopSignal {
    /// Cancels the work.
    pub fn cancel(&self) {
        self.0.cancelled.store(true, Ordering::Relaxed);
    }

    /// Whether the work was cancelled.
    pub fn is_cancelled(&self) -> bool {
        self.0.cancelled.load(Ordering::Relaxed)
    }

    /// The total steps of all finished calls.
    pub fn steps(&self) -> u64 {
        self.0.steps.load(Ordering::Relaxed)
    }
}

/// The step counter of one call.
#[derive(Clone, Debug, Default)]
pub(crate) struct StepBudget(Arc<CallState>);

#[derive(Debug, Default)]
struct CallState {
    steps: AtomicU64,
    stop: StopSignal,
}

impl Drop for CallState {
    fn drop(&mut self) {
        self.stop.0.steps.fetch_add(*self.steps.get_mut(), Ordering::Relaxed);
    }
}

impl StepBudget {
    /// A new budget that `stop` can cancel.
    pub(super) fn until(stop: &StopSignal) -> StepBudget {
        StepBudget(Arc::new(CallState { steps: AtomicU64::new(0), stop: stop.clone() }))
    }

    /// The call's stop signal.
    pub(super) fn stop(&self) -> &StopSignal {
        &self.0.stop
    }

    /// Counts steps.
    pub(super) fn take(&self, steps: usize) {
        // A call runs on one thread, so a separate load and store is safe.
        let before = self.0.steps.load(Ordering::Relaxed);
        self.0.steps.store(before + steps as u64, Ordering::Relaxed);
    }

    /// The steps so far.
    pub(super) fn steps(&self) -> u64 {
        self.0.steps.load(Ordering::Relaxed)
    }

    /// Whether the budget is spent or the call was cancelled.
    pub(super) fn is_over(&self) -> bool {
        self.steps() >= limit::STEPS_MAX || self.0.stop.is_cancelled()
    }
}

#[cfg(test)]
mod tests;
