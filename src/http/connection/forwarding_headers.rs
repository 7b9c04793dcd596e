//! Internal headers that nodes add to forwarded requests and responses, and strip on arrival.

use axum::body::Body;
use axum::extract::{ConnectInfo, Request};
use axum::http::request::Parts;
use axum::http::{Extensions, HeaderMap, HeaderName, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use greenroom_domain::id::PersonId;
use greenroom_runtime::pool::RequesterId;
use hyper::body::Incoming;

use super::super::error::{FailoverOutcome, Problem};
use super::info::ConnectionInfo;
use super::request_info::{
    BodyPreflight, PreflightAccepted, RemoteAddr, RequestId, ThroughOperatorSocket, ThroughPeer,
};

/// The client's address.
const CALLER: HeaderName = HeaderName::from_static("greenroom-caller");

/// The client's connection info.
const WAY: HeaderName = HeaderName::from_static("greenroom-way");

/// Marks a request from the operator's Unix socket.
const OPERATOR: HeaderName = HeaderName::from_static("greenroom-operator");

/// Marks a request that was interrupted by a leader change.
const LOST: HeaderName = HeaderName::from_static("greenroom-lost");

/// Marks a preflight, which asks whether to read the body. Its value is the real method.
const KNOCKS: HeaderName = HeaderName::from_static("greenroom-knocks");

/// Accepts a preflight and names the person that the body counts against.
const WELCOMED: HeaderName = HeaderName::from_static("greenroom-welcomed");

/// Hop-by-hop headers (RFC 9110, section 7.6.1) and others that each connection sets itself.
const OF_ONE_CONNECTION: [HeaderName; 9] = [
    header::CONNECTION,
    header::PROXY_AUTHENTICATE,
    header::PROXY_AUTHORIZATION,
    header::TE,
    header::TRAILER,
    header::TRANSFER_ENCODING,
    header::UPGRADE,
    header::EXPECT,
    HeaderName::from_static("keep-alive"),
];

/// Moves the forwarding headers of an incoming request into its extensions.
pub(crate) fn arrive(request: &mut Request, node: u64) {
    let headers = request.headers_mut();
    let caller = headers.remove(CALLER);
    let operator = headers.remove(OPERATOR).is_some();
    let way = headers.remove(WAY).as_ref().and_then(ConnectionInfo::read).unwrap_or_default();
    let knocks = headers.remove(KNOCKS);
    let knocks = knocks.and_then(|method| Method::from_bytes(method.as_bytes()).ok());
    let address = caller.as_ref().and_then(|value| value.to_str().ok()?.parse().ok());
    let extensions = request.extensions_mut();
    extensions.insert(ThroughPeer { node });
    extensions.insert(way);
    extensions.insert(ConnectInfo(RemoteAddr::elsewhere(address)));
    if operator {
        extensions.insert(ThroughOperatorSocket);
    }
    if let Some(method) = knocks {
        extensions.insert(BodyPreflight);
        *request.method_mut() = method;
    }
}

/// Adds the headers that the forwarding node needs to a response.
pub(crate) fn depart(mut response: Response) -> Response {
    let lost = response.extensions().get::<Problem>().and_then(Problem::lost);
    if let Some(lost) = lost {
        let word = match lost {
            FailoverOutcome::Untouched => "untouched",
            FailoverOutcome::Unknown => "unknown",
        };
        response.headers_mut().insert(LOST, HeaderValue::from_static(word));
    }
    if let Some(PreflightAccepted(who)) = response.extensions().get() {
        let person = match who {
            RequesterId::Person(person) => person.to_string(),
            _ => String::new(),
        };
        if let Ok(person) = HeaderValue::try_from(person) {
            response.headers_mut().insert(WELCOMED, person);
        }
    }
    response
}

/// Adds the headers that describe the client, replacing any that the client sent.
pub fn introduce(headers: &mut HeaderMap, from: &Extensions) {
    for name in [CALLER, WAY, OPERATOR, LOST, KNOCKS] {
        headers.remove(name);
    }
    if let Some(way) = from.get::<ConnectionInfo>().and_then(ConnectionInfo::written) {
        headers.insert(WAY, way);
    }
    let peer = from.get::<ConnectInfo<RemoteAddr>>();
    let address = peer.and_then(|ConnectInfo(peer)| peer.address());
    let address = address.and_then(|address| HeaderValue::try_from(address.to_string()).ok());
    if let Some(address) = address {
        headers.insert(CALLER, address);
    }
    if from.get::<ThroughOperatorSocket>().is_some() {
        headers.insert(OPERATOR, HeaderValue::from_static("yes"));
    }
    let id = from.get::<RequestId>();
    if let Some(id) = id.and_then(|id| HeaderValue::from_str(&id.0).ok()) {
        headers.insert("x-request-id", id);
    }
}

/// Builds the forwarded request, or its preflight if `body` is `None`. An older node responds to a
/// preflight with 405, which counts as accepted.
pub(crate) fn outgoing(head: &Parts, body: Option<Body>) -> hyper::Request<Body> {
    let knocks = body.is_none();
    let mut request = hyper::Request::new(body.unwrap_or_default());
    *request.method_mut() = if knocks { Method::OPTIONS } else { head.method.clone() };
    let target = head.uri.path_and_query().cloned();
    *request.uri_mut() = target.map(Into::into).unwrap_or_default();
    let headers = request.headers_mut();
    *headers = head.headers.clone();
    strip(headers);
    introduce(headers, &head.extensions);
    if knocks {
        headers.remove(header::CONTENT_LENGTH);
        if let Ok(method) = HeaderValue::try_from(head.method.as_str()) {
            headers.insert(KNOCKS, method);
        }
    }
    request
}

/// `Some` if the preflight was accepted, with the person that the body counts against, if any.
pub(crate) fn welcomed(response: &Response) -> Option<Option<PersonId>> {
    match response.headers().get(WELCOMED) {
        Some(person) => Some(person.to_str().ok().and_then(|id| id.parse().ok())),
        None => (response.status() == StatusCode::METHOD_NOT_ALLOWED).then_some(None),
    }
}

/// Reads the header that marks a request as interrupted by a leader change.
pub(crate) fn lost(response: &hyper::Response<Incoming>) -> Option<FailoverOutcome> {
    let word = response.headers().get(LOST)?;
    Some(if word.as_bytes() == b"untouched" {
        FailoverOutcome::Untouched
    } else {
        FailoverOutcome::Unknown
    })
}

/// Strips hop-by-hop and internal headers from another node's response.
pub(crate) fn incoming(mut response: Response) -> Response {
    let headers = response.headers_mut();
    strip(headers);
    headers.remove(LOST);
    response
}

fn strip(headers: &mut HeaderMap) {
    let named: Vec<HeaderName> = headers
        .get_all(header::CONNECTION)
        .iter()
        .filter_map(|value| value.to_str().ok())
        .flat_map(|value| value.split(','))
        .filter_map(|name| name.trim().parse().ok())
        .collect();
    for name in named.into_iter().chain(OF_ONE_CONNECTION) {
        headers.remove(name);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn value(text: &'static str) -> HeaderValue {
        HeaderValue::from_static(text)
    }

    #[test]
    fn what_concerns_one_connection_stays_there() {
        let mut headers = HeaderMap::new();
        for (name, text) in [
            ("connection", "close, X-Hop"),
            ("x-hop", "1"),
            ("transfer-encoding", "chunked"),
            ("expect", "100-continue"),
            ("host", "example.org"),
            ("origin", "https://example.org"),
            ("cookie", "a=b"),
            ("idempotency-key", "k"),
            ("traceparent", "t"),
        ] {
            headers.insert(name, value(text));
        }
        strip(&mut headers);
        let mut left: Vec<&str> = headers.keys().map(HeaderName::as_str).collect();
        left.sort_unstable();
        assert_eq!(left, ["cookie", "host", "idempotency-key", "origin", "traceparent"]);
    }

    #[test]
    fn what_a_caller_says_of_itself_is_not_passed_on() {
        let mut headers = HeaderMap::new();
        for name in [CALLER, WAY, OPERATOR, LOST, KNOCKS] {
            headers.insert(name, value("forged"));
        }
        introduce(&mut headers, &Extensions::new());
        assert!(headers.is_empty());
        let mut known = Extensions::new();
        known.insert(ThroughOperatorSocket);
        known.insert(RequestId("id-1".to_owned()));
        headers.insert(OPERATOR, value("forged"));
        introduce(&mut headers, &known);
        assert_eq!(headers[OPERATOR], "yes");
        assert_eq!(headers["x-request-id"], "id-1");
    }

    #[test]
    fn the_leader_keeps_what_a_node_says_and_takes_it_off() {
        let mut request = Request::new(Body::empty());
        request.headers_mut().insert(CALLER, value("192.0.2.7:4711"));
        request.headers_mut().insert(OPERATOR, value("yes"));
        arrive(&mut request, 3);
        assert!(request.headers().is_empty());
        let extensions = request.extensions();
        assert_eq!(extensions.get::<ThroughPeer>().map(|peer| peer.node), Some(3));
        assert!(extensions.get::<ThroughOperatorSocket>().is_some());
        let ConnectInfo(peer) = extensions.get::<ConnectInfo<RemoteAddr>>().copied().unwrap();
        assert_eq!(peer.address().map(|a| a.to_string()), Some("192.0.2.7:4711".to_owned()));
        let mut silent = Request::new(Body::empty());
        arrive(&mut silent, 3);
        let ConnectInfo(peer) =
            silent.extensions().get::<ConnectInfo<RemoteAddr>>().copied().unwrap();
        assert!(!peer.is_loopback(), "nobody is local only because nothing was said");
        assert!(silent.extensions().get::<ThroughOperatorSocket>().is_none());
    }
}
