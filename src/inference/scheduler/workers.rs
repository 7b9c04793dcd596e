//! Worker pool for transcription and for the voice. Workers have the node's own priority, so that
//! other programs cannot starve live speech. Work on a recording moves to a thread with a lower one.
//!
//! **Invariant:** every job holds a pool slot, so the pool limits the number of busy threads and no
//! job waits for a thread.

use std::collections::VecDeque;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError, Weak};
use std::thread;
use std::time::Duration;

use greenroom_insight::StopSignal;
use greenroom_runtime::pool::PoolPermit;
use rustix::time::{ClockId, clock_gettime};
use tokio::sync::oneshot;

use super::{CpuPriority, SpeechMetrics, TranscriptionError};

type WorkerJob<C> = Box<dyn FnOnce(&C) + Send>;

/// Handle to the workers. Clones share the same threads. `C` holds what they have loaded, and is
/// dropped with the last of them.
pub(super) struct SpeechWorkers<C>(Arc<WorkerShared<C>>);

struct WorkerShared<C> {
    queue: Mutex<WorkerQueue<C>>,
    wake: Condvar,
    /// How long an idle worker waits before it exits.
    idle_timeout: Duration,
    figures: Arc<SpeechMetrics>,
}

#[derive(Default)]
struct WorkerQueue<C> {
    /// Jobs handed to idle workers.
    jobs: VecDeque<WorkerJob<C>>,
    idle: usize,
    /// The model cache that the workers share.
    cache: Weak<C>,
}

/// Cancels the job when the caller's future is dropped.
struct StopOnDrop(StopSignal);

impl CpuPriority {
    /// Runs part of a worker's job at this priority.
    pub(super) fn run<T: Send>(
        self,
        figures: &SpeechMetrics,
        work: impl FnOnce() -> T + Send,
    ) -> Result<T, TranscriptionError> {
        if self == CpuPriority::Live {
            return Ok(work());
        }

        let lowered = || {
            self.lower_thread();
            timed(figures, work)
        };
        thread::scope(|scope| {
            let thread = thread::Builder::new().name("recording".to_owned());
            thread.spawn_scoped(scope, lowered).map_err(not_started)?.join().map_err(|_| stopped())
        })
    }
}

impl Drop for StopOnDrop {
    fn drop(&mut self) {
        self.0.cancel();
    }
}

impl<C> Clone for SpeechWorkers<C> {
    fn clone(&self) -> Self {
        SpeechWorkers(self.0.clone())
    }
}

impl<C: Default + Send + Sync + 'static> SpeechWorkers<C> {
    /// Creates the pool. Threads start on demand.
    pub(super) fn new(idle_timeout: Duration, figures: Arc<SpeechMetrics>) -> Self {
        let (queue, wake) = (Mutex::default(), Condvar::new());
        SpeechWorkers(Arc::new(WorkerShared { queue, wake, idle_timeout, figures }))
    }

    /// The cache, while a worker is alive.
    pub(super) fn cache(&self) -> Option<Arc<C>> {
        self.0.open().cache.upgrade()
    }

    /// Runs `work` in the given slot. Dropping the future signals it to stop.
    pub(super) async fn run<T: Send + 'static>(
        &self,
        place: PoolPermit,
        work: impl FnOnce(&C, &StopSignal) -> T + Send + 'static,
    ) -> Result<T, TranscriptionError> {
        let stop = StopSignal::default();
        let _caller = StopOnDrop(stop.clone());
        let (sender, receiver) = oneshot::channel();
        let figures = self.0.figures.clone();
        let job = move |cache: &C| {
            let done = timed(&figures, || work(cache, &stop));
            // Release the slot first: the caller may submit its next job at once.
            drop(place);
            // The caller may have stopped waiting.
            let _ = sender.send(done);
        };
        self.dispatch(Box::new(job)).map_err(not_started)?;
        receiver.await.map_err(|_| stopped())
    }

    fn dispatch(&self, job: WorkerJob<C>) -> std::io::Result<()> {
        let mut queue = self.0.open();
        if queue.idle > queue.jobs.len() {
            queue.jobs.push_back(job);
            self.0.wake.notify_one();
            return Ok(());
        }
        let cache = queue.cache.upgrade().unwrap_or_default();
        queue.cache = Arc::downgrade(&cache);
        let threads = self.0.clone();
        let thread = thread::Builder::new().name("speech".to_owned());
        thread.spawn(move || threads.work(job, &cache)).map(drop)
    }
}

impl<C> WorkerShared<C> {
    /// A worker's main loop.
    fn work(&self, first: WorkerJob<C>, cache: &C) {
        let mut next = Some(first);
        while let Some(job) = next {
            job(cache);
            next = self.next();
        }
    }

    /// The next job, or `None` after the idle timeout.
    fn next(&self) -> Option<WorkerJob<C>> {
        let mut queue = self.open();
        queue.idle += 1;
        let rested =
            self.wake.wait_timeout_while(queue, self.idle_timeout, |queue| queue.jobs.is_empty());
        let (mut queue, _) = rested.unwrap_or_else(PoisonError::into_inner);
        queue.idle -= 1;
        queue.jobs.pop_front()
    }

    fn open(&self) -> MutexGuard<'_, WorkerQueue<C>> {
        // No code panics under this lock with a change half made.
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn not_started(error: std::io::Error) -> TranscriptionError {
    TranscriptionError::Broken(format!("cannot start a transcription thread: {error}"))
}

fn stopped() -> TranscriptionError {
    TranscriptionError::Broken("the transcription thread stopped unexpectedly".to_owned())
}

/// Runs `work`, and adds this thread's CPU time for it to the metrics.
fn timed<T>(figures: &SpeechMetrics, work: impl FnOnce() -> T) -> T {
    let before = processor_time();
    let done = work();
    let spent = processor_time().saturating_sub(before);
    figures.processor_us.fetch_add(spent.as_micros() as u64, Ordering::Relaxed);
    done
}

/// CPU time used by the current thread.
fn processor_time() -> Duration {
    Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use greenroom_domain::limit::pools;
    use greenroom_runtime::pool::{Pool, Requester};
    use rustix::process::getpriority_process;

    use super::*;

    fn test_workers(idle_timeout: Duration) -> (SpeechWorkers<()>, Pool) {
        (SpeechWorkers::new(idle_timeout, Arc::default()), Pool::new(pools::SPEECH))
    }

    #[tokio::test]
    async fn live_speech_has_normal_priority_even_after_a_recording() {
        let (workers, pool) = test_workers(Duration::from_secs(60));
        let own = getpriority_process(None).unwrap();
        for (priority, nice) in [(CpuPriority::Background, 19), (CpuPriority::Live, own)] {
            let place = pool.take(Requester::NODE, 1).unwrap();
            let found = workers.run(place, move |_, _| {
                priority.run(&SpeechMetrics::default(), || getpriority_process(None).unwrap())
            });
            assert_eq!(found.await, Ok(Ok(nice)));
        }
        assert_eq!(getpriority_process(None).unwrap(), own);
        assert_eq!(pool.taken(), 0);
    }

    #[tokio::test]
    async fn job_stops_when_its_caller_is_dropped() {
        let (workers, pool) = test_workers(Duration::from_secs(60));
        let place = pool.take(Requester::NODE, 1).unwrap();
        let (sender, begun) = oneshot::channel();
        let reading = tokio::spawn(async move {
            let work = move |(): &(), stop: &StopSignal| {
                sender.send(()).unwrap();
                while !stop.is_cancelled() {
                    thread::yield_now();
                }
            };
            workers.run(place, work).await
        });
        begun.await.unwrap();
        assert!(pool.take(Requester::NODE, 1).is_err());
        reading.abort();
        // Hangs unless the slot was released.
        pool.acquire_for(Requester::NODE).await.unwrap();
    }

    #[tokio::test]
    async fn model_cache_is_dropped_with_the_last_worker() {
        let (workers, pool) = test_workers(Duration::ZERO);
        let place = pool.take(Requester::NODE, 1).unwrap();
        workers.run(place, |_, _| ()).await.unwrap();
        while workers.cache().is_some() {
            tokio::task::yield_now().await;
        }
        let place = pool.take(Requester::NODE, 1).unwrap();
        assert_eq!(workers.run(place, |_, _| 7).await, Ok(7));
    }
}
