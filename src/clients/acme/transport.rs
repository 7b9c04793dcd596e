//! Sends the ACME library's requests with the shared client, so that the outbound proxy applies.
//!
//! The library panics on an invalid `newNonce` URL or a huge `Retry-After`, so neither reaches it.

use std::pin::Pin;
use std::time::Duration;

use bytes::Bytes;
use greenroom_config::identity_providers::is_safe_url;
use greenroom_domain::error_excerpt;
use greenroom_domain::operations::acme::{FailureCause, RETRY_AFTER_MS_MAX};
use http::header::RETRY_AFTER;
use http::{Method, Request, Response, StatusCode, Uri};
use http_body_util::BodyExt;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use serde_json::Value;

use super::error::AcmeError;
use crate::http::{TrustRoots, retry_after, send};

/// Shorter than the request timeout, so that a blocked host is not reported as a slow one.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);

/// An issuer may sign the certificate before it responds.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(90);

/// The largest response is a certificate chain of a few kilobytes.
const RESPONSE_BYTES_MAX: usize = 64 * 1_024;

/// How long renewal information holds if the issuer does not say.
const RENEWAL_INFO_LIFETIME: Duration = Duration::from_secs(6 * 60 * 60);

/// How to reach the issuer.
#[derive(Clone)]
pub(super) struct Transport {
    pub(super) trust: TrustRoots,
    /// Only an issuer on this machine may use plain HTTP.
    pub(super) https_only: bool,
}

impl HttpClient for Transport {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        let transport = self.clone();
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let Ok(body) = body.collect().await;
            let request = Request::from_parts(head, body.to_bytes());
            tokio::time::timeout(REQUEST_TIMEOUT, transport.exchange(&request))
                .await
                .unwrap_or_else(|_| Err(connection_error("the request timed out")))
                .and_then(|response| checked(request.method(), response))
                .map_err(|error| Error::Other(Box::new(error)))
        })
    }
}

impl Transport {
    async fn exchange(&self, request: &Request<Bytes>) -> Result<Response<Bytes>, AcmeError> {
        let url = request.uri().to_string();
        if !is_safe_url(&url) || self.https_only && !url.starts_with("https:") {
            return Err(AcmeError::other("the issuer named a URL without https"));
        }
        let response = send(request, &self.trust, CONNECT_TIMEOUT).await;
        let response = response.map_err(connection_error)?;
        response.collect(RESPONSE_BYTES_MAX).await.map_err(AcmeError::other)
    }
}

/// Passes on successes and ACME problems. The library would drop the status and wait of the rest.
fn checked(method: &Method, response: Response<Bytes>) -> Result<BytesResponse, AcmeError> {
    let (mut parts, body) = response.into_parts();
    let wait = retry_after(&parts.headers, jiff::Timestamp::now())
        .map(|wait| wait.min(Duration::from_millis(RETRY_AFTER_MS_MAX.unsigned_abs())));
    let json: Value = serde_json::from_slice(&body).unwrap_or_default();
    let status = parts.status;
    let is_limited = status == StatusCode::TOO_MANY_REQUESTS;
    let is_problem = method == Method::POST && status.is_client_error() && json["type"].is_string();
    if is_limited || !(status.is_success() || is_problem) {
        let cause = if is_limited { FailureCause::RateLimited } else { FailureCause::Other };
        let detail = format!("status {}: {}", status.as_u16(), error_excerpt::of_body(&body, &[]));
        let error = AcmeError::new(cause, detail.trim_end_matches([':', ' ']));
        return Err(AcmeError { retry_after: wait.unwrap_or_default(), ..error });
    }
    let has_invalid_url = json["newNonce"].as_str().is_some_and(|url| url.parse::<Uri>().is_err());
    if method == Method::GET && (has_invalid_url || !json.is_object()) {
        return Err(AcmeError::other("the response is not a valid ACME document"));
    }
    match wait.or((method == Method::GET).then_some(RENEWAL_INFO_LIFETIME)) {
        Some(wait) => parts.headers.insert(RETRY_AFTER, wait.as_secs().into()),
        None => parts.headers.remove(RETRY_AFTER),
    };
    Ok(BytesResponse { parts, body: Box::new(body) })
}

fn connection_error(why: impl std::fmt::Display) -> AcmeError {
    AcmeError::new(FailureCause::Unreachable, why)
}
