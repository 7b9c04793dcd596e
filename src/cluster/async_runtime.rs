//! The runtime abstraction for Raft: Tokio in production, and one thread with virtual time in the
//! simulation, which is its only purpose.

use std::fmt::Debug;
use std::io;

use greenroom_store::Fault;
use openraft::AsyncRuntime;

/// Provides tasks, timers and blocking I/O.
pub(super) trait RaftRuntime: Copy + Debug + Default + Ord + Send + Sync + 'static {
    /// The tasks, timers and channels for openraft.
    type Tasks: AsyncRuntime;

    /// Runs blocking disk work without stalling other tasks.
    fn blocking<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> impl Future<Output = io::Result<T>> + Send;

    /// Like `blocking`, but avoids the thread switch where possible, for latency-sensitive work.
    fn in_place<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> impl Future<Output = io::Result<T>> + Send {
        self.blocking(work)
    }
}

/// The production runtime.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ThreadedRuntime;

impl RaftRuntime for ThreadedRuntime {
    type Tasks = openraft::impls::TokioRuntime;

    async fn blocking<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> io::Result<T> {
        tokio::task::spawn_blocking(work).await.map_err(io::Error::other)
    }

    async fn in_place<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> io::Result<T> {
        use tokio::runtime::{Handle, RuntimeFlavor};
        match Handle::current().runtime_flavor() {
            // Tokio moves the other tasks to another thread meanwhile.
            RuntimeFlavor::MultiThread => Ok(tokio::task::block_in_place(work)),
            // `block_in_place` needs a multi-threaded runtime.
            _ => self.blocking(work).await,
        }
    }
}

/// Runs disk work on a blocking thread.
pub(super) async fn on_disk<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Fault> + Send + 'static,
) -> Result<T, Fault> {
    let done = ThreadedRuntime.blocking(work).await;
    done.map_err(|e| Fault::new("a disk task did not finish", e))?
}
