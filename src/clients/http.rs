//! Outbound HTTP requests to configured services, with timeouts and size limits.
//!
//! **Invariant:** only URLs from the settings, or from a configured provider's discovery document,
//! are contacted, directly or through the outbound proxy. Only a [`Download`] follows redirects.

mod client;
mod download;
mod failure;
mod proxy;
mod root_certificates;

use std::time::Duration;

use bytes::Bytes;
pub use client::Body;
pub use client::HttpClient;
pub use client::HttpError;
pub use client::HttpResponse;
pub use download::Download;
pub use download::DownloadError;
pub(crate) use failure::{OutboundFailure, retry_after};
use greenroom_config::identity_providers::is_safe_url;
use greenroom_domain::limit::http as limit;
use http::{HeaderValue, Method, Request, StatusCode, header};
pub use proxy::configure_proxy;
pub use proxy::may_use_proxy;
pub use proxy::send;
pub use root_certificates::TrustRoots;

/// An outbound request.
pub(crate) struct OutboundRequest<'a> {
    url: &'a str,
    /// The media type and body of a POST; `None` for a GET.
    body: Option<(&'a str, Bytes)>,
    authorization: Option<HeaderValue>,
    headers: Vec<(&'static str, String)>,
    /// Whether any 2xx status is a success and the response body is ignored.
    ignores_body: bool,
}

impl<'a> OutboundRequest<'a> {
    /// A GET request.
    pub(crate) fn read(url: &'a str) -> OutboundRequest<'a> {
        OutboundRequest {
            url,
            body: None,
            authorization: None,
            headers: Vec::new(),
            ignores_body: false,
        }
    }

    /// A POST with a URL-encoded form.
    pub(crate) fn form(url: &'a str, form: String) -> OutboundRequest<'a> {
        OutboundRequest::bytes(url, "application/x-www-form-urlencoded", form.into())
    }

    /// A POST with a JSON body.
    pub(crate) fn json(url: &'a str, json: String) -> OutboundRequest<'a> {
        OutboundRequest::bytes(url, "application/json", json.into())
    }

    /// A POST with a body of this media type.
    pub(crate) fn bytes(url: &'a str, kind: &'a str, body: Bytes) -> OutboundRequest<'a> {
        OutboundRequest { body: Some((kind, body)), ..OutboundRequest::read(url) }
    }

    /// A JSON POST with extra headers. Any 2xx status is a success and returns an empty body.
    pub(crate) fn message(
        url: &'a str,
        json: String,
        headers: Vec<(&'static str, String)>,
    ) -> OutboundRequest<'a> {
        OutboundRequest { headers, ignores_body: true, ..OutboundRequest::json(url, json) }
    }

    /// Sets the `Authorization` header.
    pub(crate) fn authorized(self, authorization: Option<HeaderValue>) -> OutboundRequest<'a> {
        OutboundRequest { authorization, ..self }
    }
}

/// The timeout and the response size limit.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RequestLimits {
    pub(crate) timeout: Duration,
    pub(crate) bytes_max: usize,
}

/// Why an outbound request failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OutboundError {
    /// The connection failed or broke, or the certificate was not valid.
    #[error("it could not be reached: {0}")]
    Unreachable(String),
    /// The request timed out.
    #[error("it did not respond within {} seconds", .0.as_secs())]
    Late(Duration),
    /// The response exceeded the size limit.
    #[error("its response is larger than {0} bytes")]
    TooLarge(usize),
    /// The server returned an error status or a redirect.
    #[error("it responded with status {0}")]
    Status(u16),
}

/// Sends a request without secrets to an identity provider. The error is for the log.
pub(crate) async fn ask(outbound: OutboundRequest<'_>) -> Result<Bytes, String> {
    let url = outbound.url;
    ask_detailed(outbound).await.map_err(|failure| format!("{url}: {}", failure.describe(&[])))
}

/// Sends a request to an identity provider, and keeps the details of a failure.
pub(crate) async fn ask_detailed(outbound: OutboundRequest<'_>) -> Result<Bytes, OutboundFailure> {
    if !is_safe_url(outbound.url) {
        return Err(unreachable_error("not an https address").into());
    }
    let limits = RequestLimits {
        timeout: Duration::from_secs(limit::OUTSIDE_ANSWER_SECONDS),
        bytes_max: limit::OUTSIDE_ANSWER_BYTES_MAX,
    };
    exchange(outbound, &TrustRoots::MACHINE, limits).await
}

/// Sends a request on a new connection and reads the whole response. A failure keeps the error body
/// and `Retry-After`.
pub(crate) async fn exchange(
    outbound: OutboundRequest<'_>,
    trust: &TrustRoots,
    limits: RequestLimits,
) -> Result<Bytes, OutboundFailure> {
    let response = tokio::time::timeout(limits.timeout, connect(outbound, trust, limits));
    response.await.unwrap_or_else(|_| Err(OutboundError::Late(limits.timeout).into()))
}

async fn connect(
    outbound: OutboundRequest<'_>,
    trust: &TrustRoots,
    limits: RequestLimits,
) -> Result<Bytes, OutboundFailure> {
    let ignores_body = outbound.ignores_body;
    let request = request(outbound).map_err(unreachable_error)?;
    // Connecting ends first, so that a blocked host is not reported as a slow server.
    let response =
        send(&request, trust, limits.timeout.mul_f32(0.9)).await.map_err(unreachable_error)?;
    let status = response.status();
    if ignores_body && status.is_success() {
        return Ok(Bytes::new());
    }
    // Redirects are errors, because they could lead to a URL that was not configured.
    if status != StatusCode::OK {
        return Err(OutboundFailure::of(response).await);
    }
    match response.collect(limits.bytes_max).await {
        Ok(response) => Ok(response.into_body()),
        Err(HttpError::TooLarge(bytes_max)) => Err(OutboundError::TooLarge(bytes_max).into()),
        Err(error) => Err(unreachable_error(error).into()),
    }
}

fn unreachable_error(error: impl std::fmt::Display) -> OutboundError {
    OutboundError::Unreachable(error.to_string())
}

fn request(outbound: OutboundRequest<'_>) -> Result<Request<Bytes>, http::Error> {
    let method = if outbound.body.is_some() { Method::POST } else { Method::GET };
    let mut request = Request::builder()
        .method(method)
        .uri(outbound.url)
        .header(header::ACCEPT, "application/json")
        .header(header::USER_AGENT, "greenroom");
    if let Some((kind, _)) = &outbound.body {
        request = request.header(header::CONTENT_TYPE, *kind);
    }
    for (name, value) in outbound.headers {
        request = request.header(name, value);
    }
    if let Some(mut authorization) = outbound.authorization {
        authorization.set_sensitive(true);
        request = request.header(header::AUTHORIZATION, authorization);
    }
    request.body(outbound.body.map(|(_, bytes)| bytes).unwrap_or_default())
}
