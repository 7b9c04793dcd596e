//! Sends requests to an LLM or transcription server, which may be loading or rate limited.
//!
//! **Invariant:** no caller waits past its deadline, and at most one request outlives its caller.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use bytes::Bytes;
use http::HeaderValue;
use tokio::sync::{Semaphore, oneshot};
use tokio::time::{Instant, sleep_until, timeout_at};

use super::http::{
    OutboundError, OutboundFailure, OutboundRequest, RequestLimits, TrustRoots, exchange,
};

/// How long an abandoned request stays open: Ollama's own timeout for loading a model. It is also
/// the idle time after which Ollama unloads one.
const LOAD_TIME: Duration = Duration::from_secs(300);

/// The pauses after 429 or 503 without `Retry-After`, one for each retry.
const PAUSES_MS: [u64; 3] = [500, 1_000, 2_000];

/// A user does not wait for a longer `Retry-After`; the request fails at once instead.
const WAIT_MAX: Duration = Duration::from_secs(10);

/// The longest `Retry-After` that is honoured in full, so that a wrong one cannot stop all use.
const HOLD_MAX: Duration = Duration::from_secs(60);

/// A server that runs a model.
#[derive(Clone)]
pub(super) struct ModelServer(Arc<ServerState>);

struct ServerState {
    trust: TrustRoots,
    /// One permit, for the request that stays open without its caller.
    abandoned: Semaphore,
    responded_at: Mutex<Option<Instant>>,
    has_loaded: AtomicBool,
    /// The response that asked for a pause, and when the pause ends.
    hold: Mutex<Option<(Instant, OutboundFailure)>>,
}

/// A POST request.
#[derive(Clone)]
pub(super) struct ModelRequest {
    pub(super) url: String,
    pub(super) media_type: String,
    pub(super) body: Bytes,
    pub(super) authorization: Option<HeaderValue>,
    pub(super) bytes_max: usize,
}

/// When a caller stops waiting.
#[derive(Clone, Copy)]
pub(super) struct Deadline {
    at: Instant,
    timeout: Duration,
}

impl Deadline {
    pub(super) fn after(timeout: Duration) -> Deadline {
        Deadline { at: Instant::now() + timeout, timeout }
    }
}

impl ModelServer {
    pub(super) fn new(trust: TrustRoots) -> ModelServer {
        ModelServer(Arc::new(ServerState {
            trust,
            abandoned: Semaphore::new(1),
            responded_at: Mutex::default(),
            has_loaded: AtomicBool::default(),
            hold: Mutex::default(),
        }))
    }

    /// Whether an idle server has answered an abandoned request since the last call.
    pub(super) fn has_loaded(&self) -> bool {
        self.0.has_loaded.swap(false, Ordering::Relaxed)
    }

    /// Sends a request, and repeats it after 429 or 503 while the deadline allows.
    pub(super) async fn post(
        &self,
        request: &ModelRequest,
        deadline: Deadline,
    ) -> Result<Bytes, OutboundFailure> {
        let mut pauses = PAUSES_MS.into_iter().map(Duration::from_millis);
        let mut hold = lock(&self.0.hold).clone().filter(|(until, _)| Instant::now() < *until);
        loop {
            if let Some((until, mut failure)) = hold {
                let wait = until.saturating_duration_since(Instant::now());
                if until >= deadline.at || wait > WAIT_MAX {
                    failure.retry_after = Some(wait);
                    return Err(failure);
                }
                sleep_until(until).await;
            }
            let failure = match self.post_once(request.clone(), deadline).await {
                Err(failure) if is_temporary(&failure) => failure,
                result => return result,
            };
            let after = |pause: Duration| (Instant::now() + pause.min(HOLD_MAX), failure.clone());
            if let Some(pause) = failure.retry_after {
                *lock(&self.0.hold) = Some(after(pause));
            }
            let Some(pause) = pauses.next() else { return Err(failure) };
            hold = Some(after(failure.retry_after.unwrap_or(pause)));
        }
    }

    /// Sends a request from a task of its own. Ollama aborts loading a model when the client
    /// disconnects, so one request stays open after its caller has left.
    async fn post_once(
        &self,
        request: ModelRequest,
        deadline: Deadline,
    ) -> Result<Bytes, OutboundFailure> {
        let (mut sender, receiver) = oneshot::channel();
        let state = self.0.clone();
        tokio::spawn(async move {
            let ModelRequest { url, media_type, body, authorization, bytes_max } = request;
            let request = OutboundRequest::bytes(&url, &media_type, body).authorized(authorization);
            let limits = RequestLimits { timeout: LOAD_TIME.max(deadline.timeout), bytes_max };
            let mut response = Box::pin(exchange(request, &state.trust, limits));
            let result = tokio::select! {
                result = &mut response => Some(result),
                () = sender.closed() => None,
            };
            if let Some(result) = result {
                if result.is_ok() {
                    state.note_response();
                }
                let _ = sender.send(result);
            } else if let Ok(_permit) = state.abandoned.try_acquire()
                && response.await.is_ok()
                && state.note_response()
            {
                state.has_loaded.store(true, Ordering::Relaxed);
                tracing::info!(url, "the model server has responded after a slow start");
            }
        });
        match timeout_at(deadline.at, receiver).await {
            Ok(Ok(result)) => result,
            Ok(Err(_)) | Err(_) => Err(OutboundError::Late(deadline.timeout).into()),
        }
    }
}

impl ServerState {
    /// Records a successful response. Returns whether the server was idle before it.
    fn note_response(&self) -> bool {
        let before = lock(&self.responded_at).replace(Instant::now());
        before.is_none_or(|at| at.elapsed() > LOAD_TIME)
    }
}

/// Whether the server asks to try again. OpenAI also sends 429 for an account without credit.
pub(super) fn is_temporary(failure: &OutboundFailure) -> bool {
    matches!(failure.error, OutboundError::Status(429 | 503))
        && !String::from_utf8_lossy(&failure.body).contains("insufficient_quota")
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
