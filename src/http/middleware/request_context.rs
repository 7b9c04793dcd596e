//! Outermost middleware: request id, timeout, security headers, access log and error bodies.

use std::net::Ipv6Addr;
use std::time::{Duration, Instant, SystemTime};

use axum::body::Body;
use axum::extract::{MatchedPath, Request, State};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Version, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use greenroom_clients::otlp::trace_context::{TRACEPARENT, TRACERESPONSE, TraceContext};
use greenroom_clients::otlp::{RequestSpan, SpanExporter};
use greenroom_cluster::fresh;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_services::app::SharedApp;

use super::rate_limit;
use crate::connection::client_ip;
use crate::connection::info::ConnectionInfo;
use crate::connection::request_info::{ForwardedTo, RequestId, ThroughOperatorSocket, ThroughPeer};
use crate::error::Problem;
use crate::extract::spool;

/// The path prefixes of routes whose duration grows with the size of the state.
const SLOW: [&str; 2] = ["/api/v1/admin/backup", "/api/v1/admin/upgrade/finalize"];

/// The route whose duration grows with the length of a recording.
const SPEECH: &str = "/api/v1/speech";

/// The route that takes an application's file without spooling it.
const CV_IMPORT: &str = "/api/v1/positions/{id}/cvs";

/// The routes that wait for a calendar provider.
const CALENDAR: &str = "/api/v1/me/availability/calendar";

/// The routes that may wait for an LLM to coach an answer.
const LLM_TESTS: [&str; 2] = ["/api/v1/admin/llm/test", "/api/v1/admin/services/test"];

const REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");

/// Forbids inline scripts and styles, other origins and being framed. The code runner is a frame.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
    img-src 'self' data:; connect-src 'self'; font-src 'self'; manifest-src 'self'; \
    base-uri 'none'; form-action 'self'; frame-ancestors 'none'; frame-src 'self'";

/// Every response gets these, unless its handler has set them.
static DEFAULT_HEADERS: [(HeaderName, HeaderValue); 8] = [
    (header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(CONTENT_SECURITY_POLICY)),
    (header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff")),
    (header::X_FRAME_OPTIONS, HeaderValue::from_static("DENY")),
    (header::REFERRER_POLICY, HeaderValue::from_static("no-referrer")),
    (
        HeaderName::from_static("permissions-policy"),
        HeaderValue::from_static(
            "camera=(self), microphone=(self), geolocation=(), payment=(), usb=()",
        ),
    ),
    (
        HeaderName::from_static("cross-origin-opener-policy"),
        HeaderValue::from_static("same-origin"),
    ),
    (
        HeaderName::from_static("cross-origin-resource-policy"),
        HeaderValue::from_static("same-origin"),
    ),
    (header::CACHE_CONTROL, HeaderValue::from_static("no-store")),
];

/// The request details needed for logs, metrics and traces.
struct RequestRecord {
    started_at: Instant,
    id: String,
    method: Method,
    route: Option<String>,
    trace: Option<TraceContext>,
    passed_by: Option<u64>,
}

/// The middleware around every request.
pub(crate) async fn around(
    State(app): State<SharedApp>,
    mut request: Request,
    next: Next,
) -> Response {
    let record = RequestRecord::of(&app, &request);
    if let Some(trace_header) = record.trace.as_ref().and_then(TraceContext::to_header) {
        // Make this span the parent of a forwarded request.
        request.headers_mut().insert(TRACEPARENT, trace_header);
    }
    if record.passed_by.is_none() {
        // Only the node that accepted the connection knows these details. It forwards them.
        let connection_info = ConnectionInfo::of(&request, &app.trusted_proxies, &app.names);
        connection_info.report_proxy(&app.notices);
        request.extensions_mut().insert(connection_info);
        client_ip::resolve(&mut request, &app.trusted_proxies);
    }
    let plain = record.passed_by.is_none() && !is_secure(&app, &request);
    request.extensions_mut().insert(RequestId(record.id.clone()));
    let hsts = app.hsts.clone().filter(|_| allows_hsts(&app, &request));
    let limit = timeout_for(record.route.as_deref());
    let handle = async {
        match () {
            () if !has_valid_host(&request) => Problem::of(invalid_host()).into_response(),
            () if is_compressed(&request) => Problem::of(compression_refusal()).into_response(),
            () => next.run(request).await,
        }
    };
    let mut response = match tokio::time::timeout(limit, handle).await {
        Ok(response) => response,
        Err(_) => Problem::bare(
            StatusCode::SERVICE_UNAVAILABLE,
            "cluster.no_leader",
            "the request timed out, because the server is overloaded or the connection is slow; \
             send it again with the same Idempotency-Key",
        )
        .into_response(),
    };
    write_problem(&app, &mut response, &record.id);
    put_headers(&mut response, &record.id);
    if let Some(trace_header) = record.trace.as_ref().and_then(TraceContext::response_header) {
        response.headers_mut().insert(TRACERESPONSE, trace_header);
    }
    if plain {
        strip_secure_attribute(response.headers_mut());
    }
    if let Some(hsts) = hsts {
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, hsts);
    }
    record.log_response(&app, &response);
    response
}

impl RequestRecord {
    fn of(app: &SharedApp, request: &Request) -> RequestRecord {
        let extensions = request.extensions();
        let new_trace = || app.spans.as_ref().map(|_| TraceContext::new_root());
        RequestRecord {
            started_at: Instant::now(),
            id: request_id(request),
            method: request.method().clone(),
            route: extensions.get::<MatchedPath>().map(|path| path.as_str().to_owned()),
            trace: TraceContext::child_of(request.headers()).or_else(new_trace),
            passed_by: extensions.get::<ThroughPeer>().map(|peer| peer.node),
        }
    }

    /// Records the request's metrics, log line and span.
    fn log_response(&self, app: &SharedApp, response: &Response) {
        let (method, route, took) = (self.method.as_str(), &self.route, self.started_at.elapsed());
        let status = response.status().as_u16();
        app.metrics.request(method, route.as_deref(), status, took.as_secs_f64());
        tracing::info!(
            request_id = self.id,
            trace = self.trace.as_ref().map(|trace| trace.id.as_str()),
            span = self.trace.as_ref().map(|trace| trace.span.as_str()),
            passed_to = response.extensions().get::<ForwardedTo>().map(|node| node.0),
            passed_by = self.passed_by,
            method,
            route = route.as_deref().unwrap_or("-"),
            status,
            code = response.extensions().get::<Problem>().map(Problem::code),
            took_us = took.as_micros() as u64,
            "request"
        );
        if let (Some(spans), Some(trace)) = (&app.spans, &self.trace) {
            spans.export_span(RequestSpan {
                trace: trace.clone(),
                request_id: self.id.clone(),
                method: SpanExporter::named(method),
                route: route.clone(),
                status,
                ended: SystemTime::now(),
                took,
            });
        }
    }
}

/// The timeout for a route.
fn timeout_for(route: Option<&str>) -> Duration {
    Duration::from_secs(match route {
        Some(route) if SLOW.iter().any(|slow| route.starts_with(slow)) => limit::BACKUP_SECONDS,
        Some(route) if route.starts_with(CALENDAR) => {
            greenroom_domain::hiring::availability::FEED_SECONDS_MAX + limit::REQUEST_SECONDS
        }
        Some(route) if route == CV_IMPORT || spool::ROUTES.contains(&route) => {
            limit::APPLICATION_UPLOAD_SECONDS
        }
        Some(route) if LLM_TESTS.contains(&route) => limit::CHAT_TEST_SECONDS,
        Some(SPEECH) => limit::RECORDING_ANSWER_SECONDS,
        _ => limit::REQUEST_SECONDS,
    })
}

/// Whether the request has exactly one valid `Host` (RFC 9112, section 3.2), so that proxies cannot
/// disagree about it. Forwarded requests were checked by the first node.
fn has_valid_host(request: &Request) -> bool {
    let extensions = request.extensions();
    let known = extensions.get::<ThroughPeer>().is_some()
        || extensions.get::<ThroughOperatorSocket>().is_some();
    let mut hosts = request.headers().get_all(header::HOST).iter();
    known
        || match (hosts.next(), hosts.next()) {
            (None, _) => request.version() < Version::HTTP_11,
            (Some(host), None) => host.to_str().is_ok_and(is_host),
            (Some(_), Some(_)) => false,
        }
}

/// Whether the text is a host name or IP address with an optional port.
fn is_host(text: &str) -> bool {
    let (named, port) = match text.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((address, port)) => (address.parse::<Ipv6Addr>().is_ok(), port),
        None => {
            let (name, port) = text.split_at(text.find(':').unwrap_or(text.len()));
            let plain = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.' | b'_');
            (!name.is_empty() && name.bytes().all(plain), port)
        }
    };
    let port = port.strip_prefix(':').or(port.is_empty().then_some("0"));
    named && port.is_some_and(|port| port.bytes().all(|b| b.is_ascii_digit()) && port.len() <= 5)
}

fn invalid_host() -> Refusal {
    let detail = "the Host header is missing, repeated or invalid; send exactly one";
    Refusal::new(RefusalCode::InputInvalid, detail)
}

/// Whether the body is compressed. Bodies are never decompressed, which rules out compression
/// bombs. Without this check the client would get a confusing JSON error.
fn is_compressed(request: &Request) -> bool {
    let encodings = request.headers().get_all(header::CONTENT_ENCODING);
    encodings.iter().any(|value| !value.as_bytes().eq_ignore_ascii_case(b"identity"))
}

fn compression_refusal() -> Refusal {
    let detail = "compressed bodies are not supported; send the body without Content-Encoding";
    Refusal::new(RefusalCode::InputUnsupportedType, detail)
}

/// Keeps the caller's request id if it is valid, so that both sides' logs can be correlated.
fn request_id(request: &Request) -> String {
    let sent = request.headers().get(REQUEST_ID).and_then(|value| value.to_str().ok());
    match sent {
        Some(id) if is_request_id(id) => id.to_owned(),
        _ => fresh().to_string(),
    }
}

fn is_request_id(id: &str) -> bool {
    (1..=128).contains(&id.len())
        && id.bytes().all(|b| b.is_ascii_alphanumeric() || matches!(b, b'.' | b'_' | b'-'))
}

/// Writes the problem details body for every API error, including axum's own.
fn write_problem(app: &SharedApp, response: &mut Response, id: &str) {
    let problem = match response.extensions().get::<Problem>() {
        Some(problem) => problem.clone(),
        None => match response.status() {
            StatusCode::METHOD_NOT_ALLOWED => Problem::bare(
                StatusCode::METHOD_NOT_ALLOWED,
                "not_found",
                "this method is not allowed for this path; see /api/docs",
            ),
            StatusCode::BAD_REQUEST if is_plain(response) => Problem::of(Refusal::new(
                RefusalCode::InputInvalid,
                "the path or query is not valid",
            )),
            _ => return,
        },
    };
    if let Some(fault) = problem.fault() {
        tracing::error!(request_id = id, fault, "a request failed");
    }
    if let Some(code) = problem.refused() {
        app.metrics.refusal(code);
    }
    let allow = response.headers().get(header::ALLOW).cloned();
    let cookies: Vec<_> = response.headers().get_all(header::SET_COOKIE).iter().cloned().collect();
    let rates =
        rate_limit::HEADERS.map(|name| response.headers_mut().remove(&name).map(|v| (name, v)));
    let mut written = Response::new(Body::from(problem.body(id)));
    *written.status_mut() = problem.status;
    let headers = written.headers_mut();
    headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    if problem.status == StatusCode::UNAUTHORIZED {
        headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
    }
    if let Some(allow) = allow {
        headers.insert(header::ALLOW, allow);
    }
    headers.extend(rates.into_iter().flatten());
    for cookie in cookies {
        headers.append(header::SET_COOKIE, cookie);
    }
    if let Some(ms) = problem.retry_after_ms() {
        headers.insert(header::RETRY_AFTER, HeaderValue::from(ms.div_ceil(1_000)));
    }
    // A response to another node still needs the problem for its forwarding headers.
    written.extensions_mut().insert(problem);
    *response = written;
}

/// Whether the client uses HTTPS, according to `public_url` or else the connection.
fn is_secure(app: &SharedApp, request: &Request) -> bool {
    match &app.public_url {
        Some(public) => public.starts_with("https://"),
        None => request
            .extensions()
            .get::<ConnectionInfo>()
            .is_some_and(|connection_info| connection_info.secure),
    }
}

/// Removes `Secure` from cookies, because a browser on plain HTTP would never send them back.
fn strip_secure_attribute(headers: &mut HeaderMap) {
    const SECURE: &str = "; Secure";
    for cookie in headers.iter_mut().filter(|(name, _)| **name == header::SET_COOKIE) {
        let stripped = cookie.1.to_str().ok().and_then(|text| text.strip_suffix(SECURE));
        if let Some(Ok(stripped)) = stripped.map(HeaderValue::from_str) {
            *cookie.1 = stripped;
        }
    }
}

/// Whether HSTS suits the host. On localhost it would affect every program on every port, and
/// without its ACME certificate it would keep users from passing the browser's warning.
fn allows_hsts(app: &SharedApp, request: &Request) -> bool {
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    let host = host.unwrap_or_default();
    let name = host.split(':').next().unwrap_or_default().to_ascii_lowercase();
    let is_local = name == "localhost" || name.ends_with(".localhost");
    !is_local && app.acme.as_ref().is_none_or(|acme| acme.certificate_for(&name).is_some())
}

fn is_plain(response: &Response) -> bool {
    let content_type = response.headers().get(header::CONTENT_TYPE);
    content_type.is_none_or(|value| value.as_bytes().starts_with(b"text/plain"))
}

pub(crate) fn put_headers(response: &mut Response, id: &str) {
    let headers = response.headers_mut();
    headers.reserve(DEFAULT_HEADERS.len() + 1);
    if let Ok(id) = HeaderValue::from_str(id) {
        headers.insert(REQUEST_ID, id);
    }
    for (name, value) in &DEFAULT_HEADERS {
        headers.entry(name).or_insert_with(|| value.clone());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secure_attribute_is_stripped_from_cookies_without_tls() {
        let mut headers = HeaderMap::new();
        for cookie in ["a=b; Path=/; Secure", "c=d; Path=/", "e=; HttpOnly; Secure"] {
            headers.append(header::SET_COOKIE, HeaderValue::from_static(cookie));
        }
        strip_secure_attribute(&mut headers);
        let left: Vec<_> = headers.get_all(header::SET_COOKIE).iter().collect();
        assert_eq!(left, ["a=b; Path=/", "c=d; Path=/", "e=; HttpOnly"]);
    }
}
