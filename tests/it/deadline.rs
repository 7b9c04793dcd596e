//! Helpers that wait for a condition with a timeout, instead of sleeping.

use std::time::Duration;

/// Longer than anything takes on a busy machine. Only a failing test waits this long.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(30);

/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Awaits a future with the test timeout.
pub(crate) async fn soon<T>(what: &str, future: impl Future<Output = T>) -> T {
    match tokio::time::timeout(TIMEOUT, future).await {
        Ok(result) => result,
        Err(_) => panic!("waited {TIMEOUT:?} in vain: {what}"),
    }
}

/// Polls until `check` returns a value.
pub(crate) async fn until<T>(what: &str, check: impl AsyncFnMut() -> Option<T>) -> T {
    soon(what, poll(POLL_INTERVAL, check)).await
}

/// The same for work at the lowest priority, which gets only the CPU time that this loop and other
/// tests leave.
pub(crate) async fn until_idle<T>(what: &str, check: impl AsyncFnMut() -> Option<T>) -> T {
    let found = tokio::time::timeout(10 * TIMEOUT, poll(20 * POLL_INTERVAL, check)).await;
    found.unwrap_or_else(|_| panic!("timed out waiting for {what}"))
}

async fn poll<T>(interval: Duration, mut check: impl AsyncFnMut() -> Option<T>) -> T {
    let mut ticker = tokio::time::interval(interval);
    loop {
        if let Some(found) = check().await {
            return found;
        }
        // A slow check would otherwise never yield to the mock servers on this thread.
        ticker.reset();
        ticker.tick().await;
    }
}
