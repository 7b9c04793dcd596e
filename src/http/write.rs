//! Extractor for write requests: parses a strict, size-limited JSON body and applies the write at
//! most once per idempotency key.

mod application_form;
mod attachment_form;
mod command_batch;
mod document_form;
mod idempotency_key;
mod json_or_file;
pub(crate) mod precondition;
mod propose;
pub(crate) mod repeat;
mod transcript_form;
mod upload;

use std::time::{Duration, Instant};

use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use futures_util::FutureExt;
use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::id::PersonId;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode, json_problem};
use greenroom_domain::revision::TaggedRecord;
use greenroom_services::app::SharedApp;
use greenroom_services::app::idempotency::{CachedResult, InFlightGuard};
use greenroom_store::query::accounts::address;
use idempotency_key::{FingerprintInput, ScopedKey, mismatch};
use propose::{Pending, Writer, stored_outcome};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::Value;

use crate::audit::{self, AuditOrigin};
use crate::auth::caller::{Caller, scope_of};
use crate::auth::credentials::is_json_content;
use crate::connection::client_ip;
use crate::connection::request_info::RequestId;
use crate::error::ApiError;
use crate::extract::body_reader::body_read_error;

/// A write request: its body, caller and idempotency key.
pub struct WriteRequest<T> {
    /// The parsed body.
    pub body: T,
    /// Who sent the request.
    pub caller: Caller,
    /// Commands that [`WriteRequest::run`] applies together with the main one, or not at all.
    pub staged: StagedCommands,
    request_id: String,
    /// The client's network.
    from: Option<String>,
    agent: Option<HeaderValue>,
    /// The `Idempotency-Key` header, before its owner is known.
    unscoped_key: Option<UnscopedKey>,
    key: Option<ScopedKey>,
    in_flight: Option<InFlightGuard>,
}

/// An idempotency key with the input of the request's fingerprint.
struct UnscopedKey {
    key: String,
    material: FingerprintInput,
}

/// The outcome of a write, new or replayed.
pub struct WriteOutcome {
    /// The result of the command.
    pub outcome: CommandOutcome,
    replayed: bool,
}

/// A body without fields.
#[derive(Debug, Default, serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EmptyBody {}

pub use application_form::ApplicationForm;
pub use attachment_form::WithAttachments;
pub use command_batch::StagedCommands;
pub use document_form::{DocumentForm, SpooledFile};
pub use idempotency_key::read_key;
pub use json_or_file::JsonOrFile;
pub use transcript_form::TranscriptForm;
pub use upload::{Upload, form_of};

impl<T: DeserializeOwned> FromRequest<SharedApp> for WriteRequest<T> {
    type Rejection = ApiError;

    async fn from_request(request: Request, app: &SharedApp) -> Result<WriteRequest<T>, ApiError> {
        let write = unparsed(request, app).boxed().await?;
        let body = parse(&write.body)?;
        Ok(write.with_body(body))
    }
}

/// The part of the extractor that does not depend on the body's type, so it is compiled once.
async fn unparsed(request: Request, app: &SharedApp) -> Result<WriteRequest<Bytes>, ApiError> {
    let (head, request) = Head::read(request, app).await?;
    let json = is_json_content(request.headers()).unwrap_or(true);
    // The guard has already buffered the body.
    let body = Bytes::from_request(request, app).await;
    let body = body.map_err(|_| body_read_error(false, limit::BODY_BYTES_MAX))?;
    if !json && !body.is_empty() {
        return Err(Refusal::new(
            RefusalCode::InputUnsupportedType,
            "the body must be JSON; send Content-Type: application/json",
        )
        .into());
    }
    head.with_body(body, |target, body| FingerprintInput::of(target, body)).of_caller(app)
}

/// What every write reads before its body.
struct Head {
    caller: Caller,
    request_id: String,
    from: Option<String>,
    agent: Option<HeaderValue>,
    /// The idempotency key, and the request's method and path.
    keyed: Option<(String, String)>,
    staged: StagedCommands,
}

impl Head {
    async fn read(request: Request, app: &SharedApp) -> Result<(Head, Request), ApiError> {
        let (mut parts, body) = request.into_parts();
        let caller = Caller::from_request_parts(&mut parts, app).await?;
        let request_id = parts.extensions.get::<RequestId>().map(|id| id.0.clone());
        let from = client_ip::network(&parts.extensions);
        let key = read_key(&parts.headers)?;
        let keyed = key.map(|key| (key, format!("{} {}", parts.method, parts.uri.path())));
        let staged = StagedCommands::new(parts.extensions.remove(), parts.extensions.remove());
        staged.after(audit::route_entry(&caller, &mut parts).await);
        let agent = parts.headers.get(header::USER_AGENT).cloned();
        let request_id = request_id.unwrap_or_default();
        let head = Head { caller, request_id, from, agent, keyed, staged };
        Ok((head, Request::from_parts(parts, body)))
    }

    /// The request, with its key not yet scoped. `material` gets the method and path, and the body.
    fn with_body<T>(
        self,
        body: T,
        material: impl FnOnce(&str, &T) -> FingerprintInput,
    ) -> WriteRequest<T> {
        let Head { caller, request_id, from, agent, keyed, staged } = self;
        let unscoped_key =
            keyed.map(|(key, target)| UnscopedKey { key, material: material(&target, &body) });
        WriteRequest {
            body,
            caller,
            staged,
            request_id,
            from,
            agent,
            unscoped_key,
            key: None,
            in_flight: None,
        }
    }
}

impl<T> WriteRequest<T> {
    fn with_body<U>(self, body: U) -> WriteRequest<U> {
        let WriteRequest {
            caller,
            staged,
            request_id,
            from,
            agent,
            unscoped_key,
            key,
            in_flight,
            ..
        } = self;
        WriteRequest { body, caller, staged, request_id, from, agent, unscoped_key, key, in_flight }
    }

    /// Scopes the key to the caller and marks it in flight. Handlers do that for anonymous callers.
    fn of_caller(self, app: &SharedApp) -> Result<WriteRequest<T>, ApiError> {
        let Some(scope) = self.caller.scope() else { return Ok(self) };
        Ok(self.under(app, scope)?)
    }

    /// Drops the idempotency key, for requests that must authenticate again when repeated.
    pub fn without_key(self) -> WriteRequest<T> {
        WriteRequest { unscoped_key: None, key: None, in_flight: None, ..self }
    }

    /// Scopes the key to a person identified by a token in the body instead of a session.
    pub fn of(self, app: &SharedApp, person: PersonId) -> Result<WriteRequest<T>, Refusal> {
        self.under(app, scope_of(person))
    }

    /// The same for an applicant's record, whose keys are those of its account if it has one.
    pub async fn of_applicant(
        self,
        app: &SharedApp,
        record: PersonId,
    ) -> Result<WriteRequest<T>, ApiError> {
        let accounts = app.replica.read(move |db| address::accounts_of(db, record)).await?;
        Ok(self.of(app, accounts.first().copied().unwrap_or(record))?)
    }

    /// Scopes the key to an arbitrary name.
    pub fn under(mut self, app: &SharedApp, scope: String) -> Result<WriteRequest<T>, Refusal> {
        let Some(unscoped_key) = &self.unscoped_key else { return Ok(self) };
        // Release the in-flight guard first, because the new key may be the same.
        (self.key, self.in_flight) = (None, None);
        let key = ScopedKey::new(scope, &unscoped_key.key, unscoped_key.material.clone());
        self.in_flight = Some(app.idempotency_keys.enter(key.name())?);
        self.note_unchecked(Some(&key));
        self.key = Some(key);
        Ok(self)
    }

    /// Tells the router which key to look up if the handler refuses the request before it runs.
    fn note_unchecked(&self, key: Option<&ScopedKey>) {
        if let Some(unchecked) = &self.staged.unchecked_key {
            unchecked.set(key.cloned());
        }
    }

    /// The request id and the client's network, for the audit log.
    pub fn origin(&self) -> AuditOrigin {
        AuditOrigin { request_id: Some(self.request_id.clone()), from: self.from.clone() }
    }

    /// The client's browser and device.
    pub fn agent(&self) -> UserAgent {
        user_agent(self.agent.as_ref())
    }

    /// Whether the request has an idempotency key.
    pub fn has_key(&self) -> bool {
        self.unscoped_key.is_some()
    }

    /// Names the record that `If-Match` refers to, on a route with `record_in_handler`.
    pub fn changes(&self, record: TaggedRecord) {
        if let Some(precondition) = &self.staged.precondition {
            precondition.record.get_or_init(|| record);
        }
    }

    /// Refuses a request without `If-Match`. Call it if the body lacks its version `field`.
    pub fn require_if_match(&self, field: &str) -> Result<(), Refusal> {
        if self.staged.precondition.is_some() {
            return Ok(());
        }
        Err(Refusal::field(field, "is required unless the request has an If-Match header"))
    }

    /// Takes the in-flight guard, for work that outlives the request.
    pub fn take_in_flight(&mut self) -> Option<InFlightGuard> {
        self.in_flight.take()
    }

    /// Builds and proposes the command. A repeated request gets its first outcome instead, and
    /// `command` is not called.
    pub async fn run(
        &self,
        app: &SharedApp,
        command: impl AsyncFnOnce() -> Result<Command, ApiError>,
    ) -> Result<WriteOutcome, ApiError> {
        self.note_unchecked(None);
        let writer = self.writer();
        if let Some(done) = writer.replay(app).await? {
            return Ok(done);
        }
        writer.propose(app, command().await).await
    }

    /// Runs work that is not a command. This node keeps the result in memory for `lasts` and
    /// replays it for a repeated request.
    pub async fn run_cached(
        &self,
        app: &SharedApp,
        ttl: Duration,
        work: impl AsyncFnOnce() -> Result<Value, ApiError>,
    ) -> Result<(Value, bool), ApiError> {
        let Some(key) = &self.key else { return Ok((work().await?, false)) };
        let mut fingerprint = key.fingerprint(app).await?;
        // The result may be a ticket, which lasts as long as the session that asked for it.
        fingerprint.extend(self.caller.api_token().map(|token| token.to_string()));
        if let Some(cached) = app.idempotency_keys.find(key.name(), Instant::now()) {
            return if cached.fingerprint == fingerprint {
                Ok((cached.body, true))
            } else {
                Err(mismatch().into())
            };
        }
        // Results in the state always come from a command, so this is a different request.
        if stored_outcome(app, key).await?.is_some() {
            return Err(mismatch().into());
        }
        let permit = app.idempotency_keys.reserve(Instant::now())?;
        let body = work().await?;
        let cached = CachedResult { fingerprint, body: body.clone() };
        app.idempotency_keys.keep(key.name().clone(), permit, cached, (Instant::now(), ttl));
        Ok((body, false))
    }

    /// A digest of the idempotency key and its owner, if there is a key.
    pub fn key_name(&self) -> Option<String> {
        self.key.as_ref().map(ScopedKey::digest)
    }

    /// Proposes a preparatory command without an idempotency key. A new account is staged instead,
    /// so that a refused request cannot leave one behind.
    pub fn prepare<'a>(
        &'a self,
        app: &'a SharedApp,
        command: Command,
    ) -> Pending<'a, CommandOutcome> {
        self.writer().prepare(app, command)
    }

    /// Proposes a preparatory command on behalf of a person who alone may do it but no longer can.
    pub fn prepare_as<'a>(
        &'a self,
        app: &'a SharedApp,
        by: PersonId,
        command: Command,
    ) -> Pending<'a, ()> {
        self.writer().prepare_as(app, by, command)
    }

    fn writer(&self) -> Writer<'_> {
        let WriteRequest { caller, staged, request_id, from, key, .. } = self;
        Writer { caller, staged, request_id, from: from.as_deref(), key: key.as_ref() }
    }
}

impl WriteOutcome {
    /// Whether the outcome was replayed.
    pub fn is_replayed(&self) -> bool {
        self.replayed
    }
}

/// The browser and the device in a `User-Agent` header.
pub fn user_agent(header: Option<&HeaderValue>) -> UserAgent {
    UserAgent::parse(header.map(HeaderValue::as_bytes).unwrap_or_default())
}

/// Builds a response, with `Idempotency-Replayed` if it is a replay.
pub(crate) fn build_response(
    status: StatusCode,
    body: impl IntoResponse,
    replayed: bool,
) -> Response {
    let mut response = (status, body).into_response();
    if replayed {
        let name = header::HeaderName::from_static("idempotency-replayed");
        response.headers_mut().insert(name, HeaderValue::from_static("true"));
    }
    response
}

/// Parses a strict JSON body. An empty body counts as an empty object.
fn parse<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, ApiError> {
    let bytes = if bytes.is_empty() { b"{}" } else { bytes };
    // PHP and Lua write an empty object as an empty list.
    if bytes.trim_ascii() == b"[]"
        && let Ok(empty) = parse(b"{}")
    {
        return Ok(empty);
    }
    // Serde would accept an array as a struct's fields in order.
    if bytes.trim_ascii_start().first() != Some(&b'{') {
        return Err(Refusal::field("body", "must be one JSON object").into());
    }
    let mut deserializer = serde_json::Deserializer::from_slice(bytes);
    let value = serde_path_to_error::deserialize(&mut deserializer);
    let value = value.map_err(|error| rejected(bytes, error))?;
    deserializer.end().map_err(|error| unreadable(".", error.to_string()))?;
    Ok(value)
}

/// Explains why a body does not match its type.
fn rejected(bytes: &[u8], error: serde_path_to_error::Error<serde_json::Error>) -> Refusal {
    let field = error.path().to_string();
    let error = error.into_inner();
    // Only a position can point to the fault in a body that is not JSON.
    if serde_json::from_slice::<IgnoredAny>(bytes).is_err() {
        return unreadable(".", error.to_string());
    }

    let detail = json_problem(&error);
    // serde_json reports a number in place of an enum variant as a syntax error.
    if error.is_syntax() && detail.starts_with("expected value") {
        return Refusal::field(&field, "must be one of the allowed strings; see /api/openapi.json");
    }
    unreadable(&field, detail)
}

/// Turns a parse error into a refusal that names the invalid or missing field by its path.
fn unreadable(path: &str, detail: String) -> Refusal {
    let missing = detail.strip_prefix("missing field `").and_then(|rest| rest.split('`').next());
    let field = match (path, missing) {
        (".", missing) => missing.unwrap_or("body").to_owned(),
        (path, Some(missing)) => format!("{path}.{missing}"),
        (path, None) => path.to_owned(),
    };
    let code = if detail.starts_with("unknown field") {
        RefusalCode::InputUnknownField
    } else {
        RefusalCode::InputInvalid
    };
    Refusal { code, ..Refusal::field(&field, detail) }
}
