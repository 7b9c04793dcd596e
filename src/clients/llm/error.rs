//! Why an LLM request failed, worded for the user and for admins.
//!
//! **Invariant:** the server's own text is only in [`LlmError::detail`], which users never see.

use std::time::Duration;

use crate::http::OutboundError;

/// Why an LLM request failed.
#[derive(Clone, Debug, thiserror::Error)]
#[allow(missing_docs, reason = "the messages describe the variants")]
pub enum LlmError {
    #[error("the language model is busy; try again in a few seconds")]
    Busy,
    #[error(
        "the language model is paused after repeated failures; try again in {} seconds",
        .0.as_secs() + 1
    )]
    Resting(Duration),
    #[error("the language model request failed: {error}{}", next_step(error, *retry_after))]
    Failed {
        error: OutboundError,
        detail: String,
        retry_after: Option<Duration>,
        asks_to_wait: bool,
    },
    #[error("the language model request failed: the response is not a chat completion")]
    Unreadable { excerpt: String },
    #[error("the language model's reply has another form than asked")]
    Malformed,
    #[error("the language model's response is empty")]
    Empty { has_reasoning: bool },
    #[error("the language model's response was cut off at its length limit; try again")]
    Truncated,
    #[error("the language model's content filter blocked this text")]
    Filtered,
}

/// What a failure says about the next request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// Nothing: it belongs to this one.
    Request,
    /// It has to wait this long.
    Wait(Duration),
    /// It will fail too. Only this pauses requests.
    Server,
}

const REFUSED: &str = "The server refused one request. If it refuses all of them, check the \
    model's name and its context size.";

fn next_step(error: &OutboundError, retry_after: Option<Duration>) -> String {
    match (error, retry_after) {
        (OutboundError::Late(_), _) => "; it may still be loading, so try again soon".to_owned(),
        (_, Some(wait)) => format!("; it is busy, so try again in {} seconds", wait.as_secs() + 1),
        (_, None) => String::new(),
    }
}

impl LlmError {
    /// The stable error code.
    pub fn code(&self) -> &'static str {
        match self {
            LlmError::Busy => "busy",
            LlmError::Resting(_) => "resting",
            LlmError::Failed { error: OutboundError::Unreachable(_), .. } => "unreachable",
            LlmError::Failed { error: OutboundError::Late(_), .. } => "late",
            LlmError::Failed { error: OutboundError::TooLarge(_), .. } => "too_large",
            LlmError::Failed { error: OutboundError::Status(_), .. } => "status",
            LlmError::Unreadable { .. } | LlmError::Malformed | LlmError::Truncated => "unreadable",
            LlmError::Empty { .. } => "empty",
            LlmError::Filtered => "filtered",
        }
    }

    pub(super) fn cause(&self) -> Cause {
        match self {
            LlmError::Failed { asks_to_wait: true, retry_after: Some(wait), .. } => {
                Cause::Wait(*wait)
            }
            LlmError::Failed {
                error: OutboundError::Status(400 | 413 | 422) | OutboundError::TooLarge(_),
                ..
            }
            | LlmError::Busy
            | LlmError::Malformed
            | LlmError::Empty { .. }
            | LlmError::Truncated
            | LlmError::Filtered => Cause::Request,
            LlmError::Failed { .. } | LlmError::Unreadable { .. } | LlmError::Resting(_) => {
                Cause::Server
            }
        }
    }

    /// How long the server has asked to wait, if it has.
    pub fn asked_wait(&self) -> Option<Duration> {
        match self.cause() {
            Cause::Wait(wait) => Some(wait),
            Cause::Request | Cause::Server => None,
        }
    }

    /// The cause with the server's text, for the log and for admins.
    pub(crate) fn detail(&self) -> String {
        match self {
            LlmError::Failed { detail, .. } => detail.clone(),
            LlmError::Unreadable { excerpt } => {
                format!("its response is not a chat completion: {excerpt}")
            }
            LlmError::Empty { has_reasoning: true } => format!("{self} apart from its reasoning"),
            _ => self.to_string(),
        }
    }

    /// Whether the server may be loading the model. llama.cpp says so with status 503.
    pub(crate) fn is_loading(&self) -> bool {
        let LlmError::Failed { error, detail, .. } = self else { return false };
        matches!(error, OutboundError::Late(_)) || detail.contains("Loading model")
    }

    /// What an admin can do in the form for the LLM.
    pub(crate) fn form_advice(&self) -> &'static str {
        let error = match self {
            LlmError::Failed { error, .. } => error,
            LlmError::Unreadable { .. } => return "Check the address, which usually ends in /v1.",
            _ => return self.advice(),
        };
        match error {
            OutboundError::Status(401 | 403) => "Check the API key.",
            OutboundError::Status(404 | 405) => {
                "Check the model's name, and the address, which usually ends in /v1."
            }
            OutboundError::Status(400 | 413 | 422 | 429) => self.advice(),
            OutboundError::Status(_) | OutboundError::TooLarge(_) => {
                "Check the model's name and the server's log."
            }
            OutboundError::Unreachable(_) | OutboundError::Late(_) => {
                "Check the address, and that the server is running and reachable from Greenroom's."
            }
        }
    }

    /// What an admin can do in the settings.
    pub(crate) fn advice(&self) -> &'static str {
        let LlmError::Failed { error, .. } = self else {
            return match self {
                LlmError::Unreadable { .. } => "Check chat.url, which usually ends in /v1.",
                LlmError::Busy | LlmError::Resting(_) => "Try again in a minute.",
                LlmError::Malformed => {
                    "Turn on structured output at the server, or choose another model."
                }
                LlmError::Filtered => "Check the content filter's settings at the server.",
                _ => {
                    "Turn off reasoning at the server, raise its context size, or choose another \
                    model."
                }
            };
        };
        match error {
            OutboundError::Status(401 | 403) => "Check the key in chat.api_key_file.",
            OutboundError::Status(404 | 405) => {
                "Check chat.model, and chat.url, which usually ends in /v1."
            }
            OutboundError::Status(400 | 413 | 422) => REFUSED,
            OutboundError::Status(429) => "Check the account's rate limits and credit.",
            OutboundError::Status(_) => "Check chat.model and the server's log.",
            OutboundError::TooLarge(_) => "Raise chat.max_bytes.",
            OutboundError::Unreachable(_) | OutboundError::Late(_) => {
                "Check chat.url, and that the server is running and reachable from this machine."
            }
        }
    }
}
