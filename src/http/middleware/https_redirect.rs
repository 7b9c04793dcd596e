//! Handles plain HTTP requests on a node that serves HTTPS or has an HTTPS `public_url`.
//!
//! With TLS configured, reads are redirected and writes refused. With automatic TLS, API clients
//! and proxies on private networks can keep using HTTP, and browsers get a page that explains the
//! certificate warning and links to HTTPS.
//!
//! **Invariant:** a visitor on plain HTTP never lands on a page where signing in cannot work.

mod certificate_page;

use std::net::IpAddr;
use std::sync::Arc;

use axum::Router;
use axum::extract::{ConnectInfo, Request, State};
use axum::http::{HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use greenroom_cluster::fresh;
use greenroom_config::cidr::IpNetwork;
use greenroom_domain::refusal::{Refusal, RefusalCode};

use super::request_context;
use crate::connection::info::{host_of, is_loopback, is_private, is_proxied, text};
use crate::connection::request_info::{LocalEndpoint, RemoteAddr};
use crate::error::Problem;
use crate::tls::ServerTls;

/// The settings of the middleware that leads browsers to HTTPS.
pub(crate) struct HttpsGuide {
    /// The node's TLS state, if it issues its own certificates.
    pub(crate) tls: Option<ServerTls>,
    /// The `public_url` setting.
    pub(crate) public_url: Option<String>,
    /// Trusted proxies, which may have public addresses.
    pub(crate) trusted: Vec<IpNetwork>,
}

/// Paths that anyone may use over plain HTTP. They carry no secrets: a joining node proves that it
/// knows the token without sending it.
const EXEMPT_PATHS: [&str; 3] = ["/livez", "/readyz", "/api/v1/cluster/join"];

/// Adds the middleware to a router.
pub(crate) fn with_redirect(routes: Router, guide: HttpsGuide) -> Router {
    routes.layer(from_fn_with_state(Arc::new(guide), redirect_or_serve))
}

async fn redirect_or_serve(
    State(guide): State<Arc<HttpsGuide>>,
    request: Request,
    next: Next,
) -> Response {
    let endpoint = request.extensions().get::<LocalEndpoint>().copied().unwrap_or_default();
    let certificate = guide.tls.as_ref().and_then(ServerTls::authority);
    if let Some(response) = certificate_page::files(&request, guide.tls.as_ref()) {
        return with_common_headers(response);
    }
    if endpoint.tls {
        return next.run(request).await;
    }
    // The requested port also serves HTTPS, even if it is mapped to another number.
    let https_url = target(guide.public_url.as_deref(), requested_port(&request), &request);
    if is_browser_navigation(&request, guide.public_url.as_deref()) {
        if let (Some(tls), Some(certificate), Some(https_url)) =
            (&guide.tls, certificate, &https_url)
        {
            let host = text(request.headers(), &header::HOST).unwrap_or_default();
            tls.add_host_name(host_of(host).trim_matches(['[', ']']));
            return with_common_headers(certificate_page::before_https(
                &request,
                https_url,
                certificate,
            ));
        }
        if let Some(public) = &guide.public_url {
            return with_common_headers(certificate_page::elsewhere(
                public,
                https_url.as_deref().unwrap_or(public),
            ));
        }
    }
    if guide.tls.is_some() && guide.is_remote(&request, endpoint.own) && !is_exempt(&request) {
        return redirect_response(request.method(), https_url);
    }
    next.run(request).await
}

impl HttpsGuide {
    /// Whether the request came from a public address that is not a trusted proxy.
    fn is_remote(&self, request: &Request, own: Option<IpAddr>) -> bool {
        let peer = request.extensions().get::<ConnectInfo<RemoteAddr>>();
        let Some(peer_ip) = peer.and_then(|ConnectInfo(peer)| peer.address()) else { return false };
        let peer_ip = peer_ip.ip().to_canonical();
        let is_local = own.is_some_and(|own| own.to_canonical() == peer_ip);
        !is_local
            && !is_private(peer_ip)
            && !self.trusted.iter().any(|network| network.contains(peer_ip))
    }
}

/// The port in `Host`, or 80.
fn requested_port(request: &Request) -> u16 {
    let host = text(request.headers(), &header::HOST).unwrap_or_default();
    host.parse::<Uri>().ok().and_then(|uri| uri.port_u16()).unwrap_or(80)
}

fn is_exempt(request: &Request) -> bool {
    EXEMPT_PATHS.contains(&request.uri().path())
}

/// Whether a browser requests a page from an insecure context. Browsers send `Sec-Fetch-Mode` only
/// over HTTPS (which a proxy may have terminated) and to localhost.
fn is_browser_navigation(request: &Request, public_url: Option<&str>) -> bool {
    let headers = request.headers();
    let host = text(headers, &header::HOST).unwrap_or_default();
    let host = host_of(host);
    matches!(*request.method(), Method::GET | Method::HEAD)
        && !request.uri().path().starts_with("/api/")
        && text(headers, &header::ACCEPT).is_some_and(|types| types.contains("text/html"))
        && !headers.contains_key("sec-fetch-mode")
        && !is_proxied(request)
        && !is_loopback(host)
        && public_url.is_none_or(|public| host_of(public) != host)
}

/// Adds the standard headers to a response that bypasses the other middleware.
fn with_common_headers(mut response: Response) -> Response {
    request_context::put_headers(&mut response, &fresh().to_string());
    response
}

/// A router that redirects to HTTPS: to `public_url`, or else the requested host at `port`.
pub(crate) fn router(public_url: Option<String>, port: u16) -> Router {
    let public_url = public_url.filter(|url| url.starts_with("https://"));
    Router::new().fallback(move |request: Request| {
        let target = target(public_url.as_deref(), port, &request);
        async move { redirect_response(request.method(), target) }
    })
}

fn redirect_response(method: &Method, target: Option<String>) -> Response {
    let is_read = matches!(*method, Method::GET | Method::HEAD);
    let location = target.filter(|_| is_read).and_then(|to| HeaderValue::from_str(&to).ok());
    let id = fresh().to_string();
    let mut response = match location {
        Some(location) => {
            let mut response = StatusCode::PERMANENT_REDIRECT.into_response();
            response.headers_mut().insert(header::LOCATION, location);
            response
        }
        None => {
            let detail = "this node accepts only https. Your request was sent unencrypted: if it \
                 contained a password or token, change it, then use https";
            let problem = Problem::of(Refusal::new(RefusalCode::InputInvalid, detail));
            let body = problem.body(&id);
            let json = HeaderValue::from_static("application/problem+json");
            (problem.status, [(header::CONTENT_TYPE, json)], body).into_response()
        }
    };
    request_context::put_headers(&mut response, &id);
    response.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
    response
}

/// The HTTPS URL for the same path.
fn target(public_url: Option<&str>, port: u16, request: &Request) -> Option<String> {
    let path = request.uri().path_and_query().map_or("/", |path| path.as_str());
    if let Some(base) = public_url {
        return Some(format!("{base}{path}"));
    }
    let host = request.headers().get(header::HOST)?.to_str().ok()?;
    // Never reflect a `Host` value that is not a plain host.
    let host: Uri = format!("http://{host}/").parse().ok()?;
    let host = host.authority().filter(|host| !host.as_str().contains('@'))?.host();
    Some(match port {
        443 => format!("https://{host}{path}"),
        port => format!("https://{host}:{port}{path}"),
    })
}

#[cfg(test)]
mod tests {
    use axum::body::Body;

    use super::*;

    fn request_for(host: &str, path: &str) -> Request {
        Request::builder().uri(path).header(header::HOST, host).body(Body::empty()).unwrap()
    }

    #[test]
    fn redirect_target_is_the_same_path_on_https() {
        for (public, port, host, path, expected) in [
            (None, 443, "rooms.example.org", "/a?b=c", Some("https://rooms.example.org/a?b=c")),
            (None, 8443, "rooms.example.org:80", "/", Some("https://rooms.example.org:8443/")),
            (None, 8443, "[::1]:80", "/", Some("https://[::1]:8443/")),
            (None, 443, "a@evil.example", "/", None),
            (None, 443, "", "/", None),
            (Some("https://r.example"), 1, "evil.example", "/x", Some("https://r.example/x")),
        ] {
            let found = target(public, port, &request_for(host, path));
            assert_eq!(found.as_deref(), expected, "{host}");
        }
    }
}
