//! Groups ACME errors by what the operator has to do.

use std::fmt::Display;
use std::time::Duration;

use greenroom_domain::error_excerpt;
use greenroom_domain::operations::acme::{AcmeFailure, FailureCause};
use instant_acme::{Error, Problem};

/// A failed exchange with the issuer.
#[derive(Debug, thiserror::Error)]
#[error("{}", .failure.detail)]
pub struct AcmeError {
    /// What went wrong.
    pub failure: AcmeFailure,
    /// The wait that the issuer asked for, or zero.
    pub retry_after: Duration,
}

impl AcmeError {
    pub(super) fn new(cause: FailureCause, detail: impl Display) -> AcmeError {
        let detail = error_excerpt::of_text(&detail.to_string(), &[]);
        AcmeError { failure: AcmeFailure { cause, detail }, retry_after: Duration::ZERO }
    }

    /// A failure without a known cause.
    pub fn other(detail: impl Display) -> AcmeError {
        AcmeError::new(FailureCause::Other, detail)
    }

    /// Issuers report a wrong contact address or binding under many types.
    pub(super) fn of_registration(error: Error) -> AcmeError {
        match error {
            Error::Api(problem) if !matches!(kind(&problem), "rateLimited" | "badNonce") => {
                AcmeError::new(FailureCause::Account, detail(&problem))
            }
            error => error.into(),
        }
    }

    /// Before any validation, `unauthorized` means that the account was deactivated.
    pub(super) fn of_new_order(error: Error) -> AcmeError {
        match error {
            Error::Api(problem) if kind(&problem) == "unauthorized" => {
                AcmeError::new(FailureCause::Account, detail(&problem))
            }
            error => error.into(),
        }
    }
}

impl From<Error> for AcmeError {
    fn from(error: Error) -> AcmeError {
        match error {
            Error::Api(problem) => AcmeError::new(cause(&problem), detail(&problem)),
            Error::Other(error) => {
                error.downcast::<AcmeError>().map_or_else(AcmeError::other, |own| *own)
            }
            Error::Json(error) => AcmeError::other(format!("the response is not ACME: {error}")),
            error => AcmeError::other(error),
        }
    }
}

/// The error type without its namespace (RFC 8555, section 6.7).
fn kind(problem: &Problem) -> &str {
    problem.r#type.as_deref().and_then(|urn| urn.rsplit(':').next()).unwrap_or_default()
}

fn detail(problem: &Problem) -> String {
    let specific = problem.subproblems.iter().find_map(|part| part.detail.clone());
    specific.or_else(|| problem.detail.clone()).unwrap_or_else(|| problem.to_string())
}

fn cause(problem: &Problem) -> FailureCause {
    match kind(problem) {
        "dns" => FailureCause::Dns,
        "connection" => FailureCause::Connection,
        "unauthorized" | "incorrectResponse" | "tls" => FailureCause::WrongServer,
        "caa" | "rejectedIdentifier" | "unsupportedIdentifier" => FailureCause::Name,
        "accountDoesNotExist" | "externalAccountRequired" => FailureCause::Account,
        "rateLimited" => FailureCause::RateLimited,
        _ => FailureCause::Other,
    }
}
