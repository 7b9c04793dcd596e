//! Client for the optional LLM endpoint, with timeouts, size limits and circuit breakers.
//!
//! **Invariant:** model output is marked as such. Only its ticks on key points affect a grade. A
//! quote is shown only if it is in the answer, the ad or the CV. The model is used only in
//! practices: live interviews have no coaching.

mod circuit_breaker;
mod dialect;
mod error;
mod outcomes;
mod reply;
mod schema;

use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

pub use circuit_breaker::CircuitBreaker;
use dialect::Dialect;
use error::Cause;
pub use error::LlmError;
use greenroom_domain::error_excerpt;
use greenroom_domain::limit::pools;
use greenroom_runtime::pool::{Pool, Requester};
use greenroom_runtime::telemetry::metrics::{Metrics, ModelResult};
use http::HeaderValue;
pub use outcomes::CoachingOutcomes;
use reply::LlmReply;
pub use schema::ReplySchema;

use super::http::{OutboundError, OutboundFailure, TrustRoots};
use super::model_server::{Deadline, ModelRequest, ModelServer, is_temporary};

/// Requests for one prompt: enough for a refusal of every optional parameter, and a longer reply.
const REQUESTS_MAX: usize = 13;

/// The wait that is suggested to a user if a busy server names none.
const BUSY_WAIT: Duration = Duration::from_secs(9);

/// The settings of the LLM endpoint.
pub struct LlmEndpoint {
    /// The base URL, without a trailing slash.
    pub url: String,
    /// The model's name.
    pub model: String,
    /// The API key.
    pub key: Option<String>,
    /// CA certificates to trust instead of the system's.
    pub ca_file: Option<PathBuf>,
    /// The timeout per request.
    pub seconds: u64,
    /// The response size limit.
    pub bytes_max: usize,
    /// Whether the model writes follow-up questions.
    pub rephrases: bool,
    /// Whether the model coaches every practice answer.
    pub reads: bool,
}

/// The LLM client.
pub struct LlmClient {
    /// The endpoint.
    pub url: String,
    /// The model's name.
    pub model: String,
    key: String,
    authorization: Option<HeaderValue>,
    server: ModelServer,
    dialect: Mutex<Dialect>,
    last_error: Mutex<Option<LlmError>>,
    /// The timeout of a request.
    pub timeout: Duration,
    bytes_max: usize,
    /// Whether it may write follow-up questions.
    pub rephrases: bool,
    /// Whether it may read answers.
    pub reads: bool,
    /// Whether it also receives the job and the CV with them.
    pub reads_job: bool,
    /// Whether an admin set it up in the browser, so that advice must not name settings.
    pub is_from_browser: bool,
    /// Records request outcomes and latency.
    metrics: Option<Arc<Metrics>>,
    /// Limits concurrent requests.
    pool: Pool,
    /// One breaker per use: a model too slow for follow-ups may be fast enough for examples.
    pub examples: CircuitBreaker,
    /// Pauses follow-up questions after failures.
    pub rephrasings: CircuitBreaker,
    /// Pauses the reviews that API clients request after failures.
    pub readings: CircuitBreaker,
    /// Pauses coaching after failures.
    pub rubrics: CircuitBreaker,
    /// Whether the latest answers were coached.
    pub outcomes: CoachingOutcomes,
}

/// One prompt for the model.
pub struct LlmPrompt {
    /// The system prompt.
    pub text: &'static str,
    /// The user's content, never treated as an instruction.
    pub material: String,
    /// The output limit in tokens.
    pub tokens_max: u32,
    /// The timeout.
    pub timeout: Duration,
    /// The JSON Schema for structured output; `None` for prose.
    pub schema: Option<ReplySchema>,
}

impl LlmClient {
    /// Creates the client and loads its CA file, without contacting the endpoint.
    pub fn open(endpoint: LlmEndpoint) -> Result<LlmClient, String> {
        let trust = match &endpoint.ca_file {
            None => TrustRoots::MACHINE,
            Some(path) => TrustRoots::file(path).map_err(|error| {
                format!("chat.ca_file {} is not a valid certificate file: {error}", path.display())
            })?,
        };
        let authorization =
            endpoint.key.as_ref().map(|key| HeaderValue::try_from(format!("Bearer {key}")));
        Ok(LlmClient {
            url: format!("{}/chat/completions", endpoint.url),
            model: endpoint.model,
            authorization: authorization.transpose().map_err(|error| error.to_string())?,
            key: endpoint.key.unwrap_or_default(),
            server: ModelServer::new(trust),
            dialect: Mutex::default(),
            last_error: Mutex::default(),
            timeout: Duration::from_secs(endpoint.seconds),
            bytes_max: endpoint.bytes_max,
            rephrases: endpoint.rephrases,
            reads: endpoint.reads,
            reads_job: false,
            is_from_browser: false,
            metrics: None,
            pool: Pool::new(pools::CHATS),
            examples: CircuitBreaker::default(),
            rephrasings: CircuitBreaker::default(),
            readings: CircuitBreaker::default(),
            rubrics: CircuitBreaker::default(),
            outcomes: CoachingOutcomes::default(),
        })
    }

    /// Records requests in these metrics.
    pub fn with_metrics(self, metrics: Arc<Metrics>) -> LlmClient {
        LlmClient { metrics: Some(metrics), ..self }
    }

    /// Sends a prompt and returns the model's complete, non-empty answer without its reasoning.
    pub async fn complete(
        &self,
        task: LlmPrompt,
        breaker: &CircuitBreaker,
    ) -> Result<String, LlmError> {
        let started_at = Instant::now();
        let result = self.complete_uncounted(task, breaker).await;
        if let Some(metrics) = &self.metrics {
            metrics.model_request(match &result {
                Ok(_) => ModelResult::Ok,
                Err(LlmError::Busy | LlmError::Resting(_)) => ModelResult::NotAsked,
                Err(_) => ModelResult::Failed,
            });
            if result.is_ok() {
                metrics.model.observe(started_at.elapsed().as_secs_f64());
            }
        }
        result
    }

    async fn complete_uncounted(
        &self,
        task: LlmPrompt,
        breaker: &CircuitBreaker,
    ) -> Result<String, LlmError> {
        // Fail fast, because queueing would be slower than retrying.
        let permit = self.pool.take(Requester::current(), 1);
        let _permit = permit.map_err(|_| LlmError::Busy)?;
        // The timeouts that paused requests were caused by the load.
        if self.server.has_loaded() {
            let all = [&self.examples, &self.rephrasings, &self.readings, &self.rubrics];
            all.into_iter().for_each(CircuitBreaker::succeeded);
        }
        breaker.admit(Instant::now()).map_err(LlmError::Resting)?;
        let result = self.record(self.ask(task).await);
        match &result {
            Err(trouble) if trouble.cause() == Cause::Server => {
                if breaker.failed(Instant::now()) {
                    tracing::warn!(%trouble, "pausing language model requests after repeated \
                        failures");
                }
            }
            _ => breaker.succeeded(),
        }
        result
    }

    /// Requests one short reply, even while requests are paused.
    pub(crate) async fn test(&self, timeout: Duration) -> Result<(), LlmError> {
        let task = LlmPrompt {
            text: "This is a connection test.",
            material: "Reply with the single word OK.".to_owned(),
            tokens_max: 64,
            timeout,
            schema: None,
        };
        self.record(match self.ask(task).await {
            // A small model may ramble, but it works.
            Ok(_) | Err(LlmError::Truncated) => Ok(()),
            Err(error) => Err(error),
        })
    }

    /// Why the latest request failed, if it did.
    pub fn last_error(&self) -> Option<LlmError> {
        lock(&self.last_error).clone()
    }

    /// Logs a failure, and keeps it for admins until the next success. A filter at work is none.
    pub fn record<T>(&self, result: Result<T, LlmError>) -> Result<T, LlmError> {
        if let Err(error) = &result {
            tracing::warn!(why = error.detail(), "a language model request failed");
        }
        let failure = result.as_ref().err().filter(|error| !matches!(error, LlmError::Filtered));
        *lock(&self.last_error) = failure.cloned();
        result
    }

    /// Requests a reply, adapting to refused parameters and raising the output limit once.
    async fn ask(&self, mut task: LlmPrompt) -> Result<String, LlmError> {
        let deadline = Deadline::after(task.timeout);
        let (mut dialect, mut is_raised) = (*lock(&self.dialect), false);
        let mut requests = 0;
        // Whether reasoning was turned on after a failure that may have had another cause.
        let mut is_guess = false;
        loop {
            requests += 1;
            let response = self.server.post(&self.request(&dialect, &task), deadline).await;
            if response.as_ref().is_err_and(is_filtered) {
                return Err(LlmError::Filtered);
            }
            if let Err(failure) = &response
                && is_refusal(failure)
            {
                let had_schema = task.schema.is_some();
                if requests < REQUESTS_MAX && dialect.adapt(&failure.body, &mut task) {
                    let why = failure.describe(&[&self.key, &task.material]);
                    if had_schema && task.schema.is_none() {
                        tracing::warn!(why, "retrying an LLM request without its JSON schema");
                    } else {
                        tracing::info!(why, "retrying an LLM request with other parameters");
                    }
                    continue;
                }
                // The changes did not help, so they are forgotten.
                return Err(self.failed(failure, &task));
            }
            if !is_guess {
                *lock(&self.dialect) = dialect;
            }
            if response.as_ref().is_err_and(|failure| self.is_model_error(failure))
                && dialect.try_low_effort()
            {
                is_guess = true;
                continue;
            }

            let body = response.map_err(|failure| self.failed(&failure, &task))?;
            let LlmReply { text, is_truncated, has_reasoning, .. } = self.read(&body, &task)?;
            let is_empty = text.is_empty();
            if is_empty && dialect.try_low_effort() {
                is_guess = !has_reasoning;
                is_raised = true;
                continue;
            }
            if (is_truncated || is_empty && has_reasoning) && !is_raised {
                is_raised = true;
                if !((has_reasoning || is_empty) && dialect.allow_reasoning()) {
                    task.tokens_max *= 2;
                }
                continue;
            }
            return match (is_empty, is_truncated) {
                (true, _) => Err(LlmError::Empty { has_reasoning }),
                (false, true) => Err(LlmError::Truncated),
                (false, false) => {
                    // One bad reply must not slow down a model that has answered without reasoning.
                    if !dialect.has_answered {
                        dialect.has_answered = true;
                        *lock(&self.dialect) = dialect;
                    }
                    Ok(text)
                }
            };
        }
    }

    fn read(&self, body: &[u8], task: &LlmPrompt) -> Result<LlmReply, LlmError> {
        match LlmReply::parse(body, task.schema.is_some()) {
            Some(reply) if reply.is_filtered => Err(LlmError::Filtered),
            Some(reply) => Ok(reply),
            None => Err(LlmError::Unreadable {
                excerpt: error_excerpt::of_body(body, &[&self.key, &task.material]),
            }),
        }
    }

    /// Whether a 500 may come from the model. Model servers send JSON, unlike a proxy before them.
    fn is_model_error(&self, failure: &OutboundFailure) -> bool {
        matches!(failure.error, OutboundError::Status(500))
            && (failure.body.starts_with(b"{") || self.model.contains("gpt-oss"))
    }

    fn request(&self, dialect: &Dialect, task: &LlmPrompt) -> ModelRequest {
        ModelRequest {
            url: self.url.clone(),
            media_type: "application/json".to_owned(),
            body: dialect.request(&self.model, task).into(),
            authorization: self.authorization.clone(),
            bytes_max: self.bytes_max,
        }
    }

    fn failed(&self, failure: &OutboundFailure, task: &LlmPrompt) -> LlmError {
        LlmError::Failed {
            error: failure.error.clone(),
            // Validation errors repeat the request.
            detail: failure.describe(&[&self.key, &task.material]),
            retry_after: is_temporary(failure).then(|| failure.retry_after.unwrap_or(BUSY_WAIT)),
            // A proxy before a server that is down also sends 503, but names no time.
            asks_to_wait: is_temporary(failure)
                && (failure.retry_after.is_some()
                    || matches!(failure.error, OutboundError::Status(429))),
        }
    }
}

/// Whether other parameters may be accepted. Some gateways refuse one with 500, and name it.
fn is_refusal(failure: &OutboundFailure) -> bool {
    let names = |name: &str| String::from_utf8_lossy(&failure.body).contains(name);
    match failure.error {
        OutboundError::Status(400 | 422) => true,
        OutboundError::Status(500) => names("reasoning_effort") || names("chat_template_kwargs"),
        _ => false,
    }
}

/// Whether the server's content filter refused the text. The codes are Azure's and OpenAI's.
fn is_filtered(failure: &OutboundFailure) -> bool {
    let body = String::from_utf8_lossy(&failure.body);
    let codes = ["content_filter", "content_policy_violation", "ResponsibleAIPolicyViolation"];
    matches!(failure.error, OutboundError::Status(400))
        && codes.iter().any(|code| body.contains(code))
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Extracts the JSON object from model output, which often has prose or a code fence around it.
pub fn object_in(content: &str) -> &str {
    match (content.find('{'), content.rfind('}')) {
        (Some(from), Some(to)) if from < to => &content[from..=to],
        _ => content,
    }
}
