//! How the models compete for the CPU: live speech first, then work that a person waits for, then
//! background work.
//!
//! An unprivileged thread cannot raise its priority again, so lowered work needs a thread of its
//! own. Background work must hold no lock or pool slot that other work needs, because it can starve.

use tokio::sync::oneshot;

/// A quarter of a core that live speech or another program also wants.
const AWAITED_NICE: i32 = 5;

/// Enough to reach nice 19 from any value: about 1% of such a core.
const BACKGROUND_NICE: i32 = 39;

/// The CPU priority of a run of a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CpuPriority {
    /// The node's own.
    Live,
    /// A person is waiting for the result.
    Awaited,
    /// It uses only the CPU time that other work leaves.
    Background,
}

impl CpuPriority {
    /// Lowers the calling thread for good, with the threads that it starts.
    pub fn lower_thread(self) {
        let increment = match self {
            CpuPriority::Live => return,
            CpuPriority::Awaited => AWAITED_NICE,
            CpuPriority::Background => BACKGROUND_NICE,
        };
        // On Linux this affects only the calling thread.
        if let Err(error) = rustix::process::nice(increment) {
            tracing::warn!(%error, "a model runs at normal priority");
        }
    }

    /// Runs `work` on a new thread with this priority.
    pub async fn spawn<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, String> {
        let (sender, result) = oneshot::channel();
        let thread =
            std::thread::Builder::new().name("content-model".to_owned()).spawn(move || {
                self.lower_thread();
                // The caller may have stopped waiting.
                let _ = sender.send(work());
            });
        thread.map_err(|error| format!("cannot start a thread: {error}"))?;
        result.await.map_err(|_| "the content model stopped without a result".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn awaited_work_comes_after_live_speech_and_before_background_work() {
        let nice = || rustix::process::getpriority_process(None).unwrap();
        let own = nice();

        assert_eq!(CpuPriority::Background.spawn(nice).await, Ok(19));
        assert_eq!(CpuPriority::Awaited.spawn(nice).await, Ok((own + 5).min(19)));
        assert_eq!(CpuPriority::Live.spawn(nice).await, Ok(own));
    }
}
