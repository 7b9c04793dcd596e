//! HTTP errors as problem details (RFC 9457).
//!
//! A **refusal** tells the caller what to change, **unavailable** means retry, and a **fault** is
//! logged once and shows only the request id. `layers` writes the body and the log line, because it
//! knows the request id.

use std::time::Duration;

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use greenroom_auth::password::PasswordError;
use greenroom_clients::llm::LlmError;
use greenroom_cluster::Unavailable;
use greenroom_domain::error_key::{ErrorKey, Reason};
use greenroom_domain::refusal::{FieldError, Refusal, RefusalCode};
use greenroom_room::build_command::PrepareError;
use greenroom_runtime::child_process::Overloaded;
use greenroom_services::jobs::backup::MakeBackupError;
use greenroom_store::Fault;
use serde_json::json;

/// Why a request failed.
#[derive(Debug)]
pub enum ApiError {
    /// The caller must change the request.
    Refused(Refusal),
    /// The caller should retry.
    Unavailable(Unavailable),
    /// An internal error.
    Fault(Fault),
    /// A rate limit was exceeded.
    Limited {
        /// Which limit.
        detail: String,
        /// When a retry can succeed.
        retry_after: Duration,
    },
    /// An optional external service is unavailable.
    Down(String),
    /// The call process is being replaced.
    Restarting(String),
    /// An email can neither be sent nor wait for the mail server.
    MailQueueFull,
    /// Uploaded files cannot be stored or are still being copied.
    Files {
        /// The stable error code.
        code: &'static str,
        /// The cause and the next step.
        detail: String,
    },
}

/// Problem details, which `layers` turns into the response body.
#[derive(Clone, Debug)]
pub struct Problem {
    pub(crate) status: StatusCode,
    code: &'static str,
    refused: Option<RefusalCode>,
    detail: String,
    fields: Vec<FieldError>,
    reason: Option<Box<Reason>>,
    retry_after_ms: Option<u64>,
    failover: Option<FailoverOutcome>,
    /// Whether an earlier request with the same idempotency key was applied.
    pub(crate) applied: bool,
    /// The internal error. It is logged and never sent to the client.
    fault: Option<String>,
}

/// The fate of a request that was interrupted by a leader change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FailoverOutcome {
    /// It had no effect and can be sent to the next leader.
    Untouched,
    /// It may or may not have been applied.
    Unknown,
}

impl Problem {
    pub(crate) fn of(refusal: Refusal) -> Problem {
        Problem {
            status: status(refusal.code),
            code: refusal.code.as_str(),
            refused: Some(refusal.code),
            detail: shortened(refusal.detail),
            fields: Vec::from_iter(refusal.fields.into_iter().map(|error| FieldError {
                field: shortened(error.field),
                detail: shortened(error.detail),
                ..error
            })),
            reason: refusal.reason,
            retry_after_ms: match refusal.code {
                RefusalCode::IdempotencyInFlight | RefusalCode::RateLimited => Some(1_000),
                _ => None,
            },
            failover: None,
            applied: false,
            fault: None,
        }
    }

    /// A problem that is not based on a refusal, such as axum's own error statuses.
    pub fn bare(status: StatusCode, code: &'static str, detail: &str) -> Problem {
        Problem {
            status,
            code,
            refused: None,
            detail: detail.to_owned(),
            fields: Vec::new(),
            reason: None,
            retry_after_ms: None,
            failover: None,
            applied: false,
            fault: None,
        }
    }

    pub(crate) fn body(&self, request_id: &str) -> String {
        let mut body = json!({
            "type": format!("urn:greenroom:problem:{}", self.code),
            "title": self.status.canonical_reason().unwrap_or("Error"),
            "status": self.status.as_u16(),
            "detail": self.detail,
            "code": self.code,
            "request_id": request_id,
        });
        if !self.fields.is_empty() {
            body["errors"] = json!(self.fields);
        }
        if let Some(reason) = &self.reason {
            body["key"] = json!(reason.key);
            body["args"] = json!(reason.args);
        }
        if let Some(ms) = self.retry_after_ms {
            body["retry_after_ms"] = ms.into();
        }
        if self.applied {
            body["applied"] = true.into();
        }
        body.to_string()
    }

    pub(crate) fn retry_after_ms(&self) -> Option<u64> {
        self.retry_after_ms
    }

    pub(crate) fn refused(&self) -> Option<RefusalCode> {
        self.refused
    }

    /// The stable error code.
    pub(crate) fn code(&self) -> &'static str {
        self.code
    }

    /// The internal error, for the log.
    pub(crate) fn fault(&self) -> Option<&str> {
        self.fault.as_deref()
    }

    /// Set if a leader change interrupted the request.
    pub(crate) fn failover_outcome(&self) -> Option<FailoverOutcome> {
        self.failover
    }

    /// The server is too slow right now. Released clients retry on this code, so it names any cause.
    pub(crate) fn overloaded(detail: &str) -> Problem {
        Problem { detail: detail.to_owned(), ..Problem::of_unavailable(&Unavailable::Busy) }
    }

    /// The data's schema version is too old to serve.
    pub(crate) fn upgrade_pending() -> Problem {
        let detail = "Greenroom is being upgraded. An admin must install the new release on every \
            node, and then run `greenroom upgrade finalize`";
        Problem {
            reason: Some(Box::new(ErrorKey::UpgradeNotFinalized.into())),
            ..Problem::bare(StatusCode::SERVICE_UNAVAILABLE, "cluster.upgrade_pending", detail)
        }
    }

    /// This node leads, but could not confirm that in time.
    pub(crate) fn slow_leader() -> Problem {
        let detail = "the leader could not confirm the request in time: it is overloaded, its disk \
            is slow, or it is losing contact with the other nodes; try again in a moment";
        Problem { detail: detail.to_owned(), ..Problem::of_unavailable(&Unavailable::NoLeader) }
    }

    fn of_unavailable(unavailable: &Unavailable) -> Problem {
        let detail = unavailable.to_string();
        let key = match unavailable {
            Unavailable::Full => Some(ErrorKey::DiskFull),
            Unavailable::Busy => Some(ErrorKey::Overloaded),
            _ => None,
        };
        Problem {
            reason: key.map(|key| Box::new(key.into())),
            retry_after_ms: Some(500),
            failover: match unavailable {
                Unavailable::NoLeader => Some(FailoverOutcome::Untouched),
                Unavailable::Busy | Unavailable::Full | Unavailable::CutOff => None,
                Unavailable::Unknown | Unavailable::Stopped(_) => Some(FailoverOutcome::Unknown),
            },
            ..Problem::bare(StatusCode::SERVICE_UNAVAILABLE, "cluster.no_leader", &detail)
        }
    }

    fn of_fault(fault: &Fault) -> Problem {
        let detail = "internal error; give your admin the request id. A change may have been saved";
        let problem = Problem::bare(StatusCode::INTERNAL_SERVER_ERROR, "fault", detail);
        Problem { fault: Some(fault.to_string()), ..problem }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = self.status.into_response();
        response.extensions_mut().insert(self);
        response
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        match self {
            ApiError::Refused(refusal) => Problem::of(refusal),
            ApiError::Unavailable(unavailable) => Problem::of_unavailable(&unavailable),
            ApiError::Limited { detail, retry_after } => Problem {
                retry_after_ms: Some(retry_after.as_millis() as u64),
                ..Problem::of(Refusal::new(RefusalCode::RateLimited, detail))
            },
            ApiError::Fault(fault) if fault.is_busy() => Problem::of(too_many_pending()),
            ApiError::Fault(fault) if fault.is_overload() => {
                Problem::overloaded(&Overloaded.to_string())
            }
            ApiError::Fault(fault) => Problem::of_fault(&fault),
            ApiError::Restarting(detail) => Problem {
                retry_after_ms: Some(500),
                ..Problem::bare(StatusCode::SERVICE_UNAVAILABLE, "call.unavailable", &detail)
            },
            ApiError::MailQueueFull => {
                let detail = "the email could not be sent; try again in a few minutes";
                Problem::bare(StatusCode::SERVICE_UNAVAILABLE, "mail.unavailable", detail)
            }
            ApiError::Files { code, detail } => {
                Problem::bare(StatusCode::SERVICE_UNAVAILABLE, code, &detail)
            }
            ApiError::Down(detail) => {
                Problem::bare(StatusCode::SERVICE_UNAVAILABLE, "chat.unavailable", &detail)
            }
        }
        .into_response()
    }
}

impl From<Refusal> for ApiError {
    fn from(refusal: Refusal) -> ApiError {
        ApiError::Refused(refusal)
    }
}

impl From<FieldError> for ApiError {
    fn from(error: FieldError) -> ApiError {
        ApiError::Refused(Refusal::fields(vec![error]))
    }
}

impl From<Unavailable> for ApiError {
    fn from(unavailable: Unavailable) -> ApiError {
        ApiError::Unavailable(unavailable)
    }
}

impl From<Fault> for ApiError {
    fn from(fault: Fault) -> ApiError {
        ApiError::Fault(fault)
    }
}

impl From<PrepareError> for ApiError {
    fn from(error: PrepareError) -> ApiError {
        match error {
            PrepareError::Refused(refusal) => ApiError::Refused(refusal),
            PrepareError::Fault(fault) => ApiError::Fault(fault),
        }
    }
}

impl From<MakeBackupError> for ApiError {
    fn from(why: MakeBackupError) -> ApiError {
        match why {
            MakeBackupError::Busy | MakeBackupError::Scrubbing | MakeBackupError::NoRoom { .. } => {
                Refusal::conflict(why.to_string()).into()
            }
            MakeBackupError::Unverified { .. } => ApiError::Fault(Fault::plain(why.to_string())),
            MakeBackupError::Fault(fault) => ApiError::Fault(fault),
        }
    }
}

impl From<PasswordError> for ApiError {
    fn from(error: PasswordError) -> ApiError {
        match error {
            PasswordError::Busy(_) => {
                ApiError::Refused(Refusal::new(RefusalCode::RateLimited, error.to_string()))
            }
            other => ApiError::Fault(Fault::new("a password could not be hashed", other)),
        }
    }
}

fn too_many_pending() -> Refusal {
    Refusal::new(RefusalCode::RateLimited, "you have too many pending requests; send fewer at once")
}

fn status(code: RefusalCode) -> StatusCode {
    match code {
        RefusalCode::AuthMissing
        | RefusalCode::AuthInvalid
        | RefusalCode::AuthExpired
        | RefusalCode::AuthSecondFactor => StatusCode::UNAUTHORIZED,
        RefusalCode::AccessDenied => StatusCode::FORBIDDEN,
        RefusalCode::InputInvalid | RefusalCode::InputUnknownField | RefusalCode::FrameBad => {
            StatusCode::BAD_REQUEST
        }
        RefusalCode::InputTooLarge => StatusCode::PAYLOAD_TOO_LARGE,
        RefusalCode::InputUnsupportedType => StatusCode::UNSUPPORTED_MEDIA_TYPE,
        RefusalCode::NotFound => StatusCode::NOT_FOUND,
        RefusalCode::PreconditionFailed => StatusCode::PRECONDITION_FAILED,
        RefusalCode::IdempotencyMismatch | RefusalCode::InputUnreadable => {
            StatusCode::UNPROCESSABLE_ENTITY
        }
        RefusalCode::ConflictState
        | RefusalCode::IdempotencyInFlight
        | RefusalCode::RoomFull
        | RefusalCode::RoomClosed
        | RefusalCode::SetupDone => StatusCode::CONFLICT,
        RefusalCode::RateLimited => StatusCode::TOO_MANY_REQUESTS,
        RefusalCode::SetupNeeded | RefusalCode::SpeechUnavailable => {
            StatusCode::SERVICE_UNAVAILABLE
        }
    }
}

impl From<LlmError> for ApiError {
    fn from(error: LlmError) -> ApiError {
        ApiError::Down(error.to_string())
    }
}

/// Cuts the middle from a text that repeats a long input. The end says what was expected.
fn shortened(text: String) -> String {
    const BYTES_MAX: usize = 1_500;
    const KEPT_BYTES: usize = 300;
    if text.len() <= BYTES_MAX {
        return text;
    }
    let (start, end) = (text.floor_char_boundary(KEPT_BYTES), text.len() - KEPT_BYTES);
    format!("{}…{}", &text[..start], &text[text.floor_char_boundary(end)..])
}
