//! Sends a request to an external service, directly or through the outbound proxy.
//!
//! `outbound.proxy` is always used. A proxy from the environment is only a fallback for hosts that
//! cannot be reached directly, because it may be stale or meant for other programs.
//!
//! **Invariant:** loopback hosts never use a proxy, and a second route is tried only if the first
//! did not deliver the request.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::IpAddr;
use std::sync::{Arc, LazyLock, Mutex, MutexGuard, PoisonError, RwLock};
use std::time::{Duration, Instant};

use bytes::Bytes;
use greenroom_config::outbound_proxy::{OutboundSettings, ProxyBypass, ProxyChoice, ProxyUrl};
use http::{Request, StatusCode, Uri};

use super::client::{Body, HttpClient, HttpError, HttpResponse};
use super::root_certificates::TrustRoots;

/// The wait for a connection while another route remains. A firewall may drop packets silently.
const FIRST_ROUTE_TIMEOUT: Duration = Duration::from_secs(3);

/// How long a host whose direct connection timed out is tried through the proxy first.
const PROXY_FIRST_TIME: Duration = Duration::from_secs(600);

/// The limit on such hosts. Further ones are only slower.
const PROXY_FIRST_HOSTS_MAX: usize = 256;

/// The proxy belongs to the machine's network, so all clients of the process share it.
static RULES: LazyLock<RwLock<Arc<ProxyRules>>> =
    LazyLock::new(|| RwLock::new(Arc::new(ProxyRules::new(&OutboundSettings::default(), env))));

/// The settings, combined with the environment.
struct ProxyRules {
    choice: Option<ProxyChoice>,
    /// The environment's proxies for `https` and `http` URLs, each with its variable.
    fallbacks: [Option<Fallback>; 2],
    bypass: Vec<ProxyBypass>,
    proxy_first: Mutex<BTreeMap<String, Instant>>,
}

type Fallback = (&'static str, Result<ProxyUrl, String>);

/// How to reach one host.
#[derive(Debug, PartialEq, Eq)]
enum Route<'a> {
    /// Directly. The note is appended to a connection error.
    Direct(String),
    Proxy(&'a ProxyUrl),
    /// Directly, or else through the proxy from this variable.
    Either(&'static str, &'a ProxyUrl),
}

/// A request that can be sent on more than one route.
struct Attempts<'a> {
    request: &'a Request<Bytes>,
    trust: &'a TrustRoots,
    /// When connecting must have succeeded, on any route.
    deadline: Instant,
}

/// Applies the settings to all later requests of this process.
pub fn configure_proxy(settings: &OutboundSettings) {
    *RULES.write().unwrap_or_else(PoisonError::into_inner) =
        Arc::new(ProxyRules::new(settings, env));
}

/// Whether a request to this URL may go through a proxy.
pub fn may_use_proxy(url: &Uri) -> bool {
    !matches!(RULES.read().unwrap_or_else(PoisonError::into_inner).route(url), Route::Direct(_))
}

/// Sends a request and waits for the response's headers. `connect_timeout` covers all routes.
pub async fn send(
    request: &Request<Bytes>,
    trust: &TrustRoots,
    connect_timeout: Duration,
) -> Result<HttpResponse, HttpError> {
    crate::isolation::check().map_err(|why| HttpError::Connect(io::Error::other(why)))?;
    let rules = RULES.read().unwrap_or_else(PoisonError::into_inner).clone();
    let attempts = Attempts { request, trust, deadline: Instant::now() + connect_timeout };
    match rules.route(request.uri()) {
        Route::Direct(note) => attempts.on(None, None).await.map_err(|error| match error {
            // A server that fails the TLS handshake was reached.
            HttpError::Connect(cause) if cause.kind() != ErrorKind::InvalidData => {
                reworded(&cause, format!("{cause}{note}"))
            }
            error => error,
        }),
        Route::Proxy(proxy) => attempts.on(Some(proxy), None).await.map_err(|error| match error {
            HttpError::Connect(cause) => {
                reworded(&cause, format!("through the proxy {proxy} (outbound.proxy): {cause}"))
            }
            HttpError::Transfer(why) => {
                HttpError::Transfer(format!("through the proxy {proxy} (outbound.proxy): {why}"))
            }
            error => error,
        }),
        Route::Either(variable, proxy) => rules.either(&attempts, variable, proxy).await,
    }
}

impl ProxyRules {
    fn new(settings: &OutboundSettings, env: impl Fn(&str) -> Option<String>) -> ProxyRules {
        let first = |names: &[&'static str]| {
            let set = |name| env(name).filter(|text: &String| !text.trim().is_empty());
            names.iter().find_map(|name| Some((*name, set(*name)?)))
        };
        let fallback = |names: &[&'static str]| {
            first(names).map(|(variable, text)| (variable, ProxyUrl::parse(&text)))
        };
        let secure = fallback(&["https_proxy", "HTTPS_PROXY"]);
        let plain = fallback(&["http_proxy", "HTTP_PROXY"]).or_else(|| secure.clone());
        let listed = ["no_proxy", "NO_PROXY"].map(|name| env(name).unwrap_or_default()).join(",");
        // Other programs read this variable too, so entries in their syntax are skipped.
        let listed = listed.split([',', ' ']).filter_map(|entry| ProxyBypass::parse(entry).ok());
        ProxyRules {
            choice: settings.proxy.clone(),
            fallbacks: [secure, plain],
            bypass: settings.no_proxy.iter().cloned().chain(listed).collect(),
            proxy_first: Mutex::default(),
        }
    }

    fn route(&self, url: &Uri) -> Route<'_> {
        let (host, port) = host_and_port(url);
        if is_loopback(&host) {
            return Route::Direct(String::new());
        }
        let direct = |note: &str| Route::Direct(format!("; {note}"));
        if self.bypass.iter().any(|entry| entry.covers(&host, port)) {
            return direct("no proxy was used, because outbound.no_proxy or NO_PROXY lists it");
        }
        match (&self.choice, &self.fallbacks[usize::from(!is_https(url))]) {
            (Some(ProxyChoice::Through(proxy)), _) => Route::Proxy(proxy),
            (None, Some((variable, Ok(proxy)))) => Route::Either(variable, proxy),
            (None, Some((variable, Err(why)))) => {
                direct(&format!("the proxy in {variable} was not used: {why}"))
            }
            _ => direct("if this network requires a proxy, set outbound.proxy"),
        }
    }

    /// Tries the direct route and then the proxy.
    async fn either(
        &self,
        attempts: &Attempts<'_>,
        variable: &str,
        proxy: &ProxyUrl,
    ) -> Result<HttpResponse, HttpError> {
        let url = attempts.request.uri();
        let (host, port) = host_and_port(url);
        let key = format!("{host}:{port}");
        let short_timeout = Some(FIRST_ROUTE_TIMEOUT.min(attempts.remaining() / 3));
        let proxy_first = self.proxy_first().contains_key(&key);
        let mut direct = io::Error::from(ErrorKind::TimedOut);
        if !proxy_first {
            direct = match attempts.on(None, short_timeout).await {
                Err(HttpError::Connect(cause)) => cause,
                sent => return sent,
            };
        }
        let is_slow = direct.kind() == ErrorKind::TimedOut;
        // The proxy could read a plain request that is meant for the local network.
        let note = if !is_https(url) && is_local(&host, port).await {
            format!("the proxy in {variable} is not used for http:// on the local network")
        } else {
            let limit = is_slow.then(|| attempts.remaining() / 2);
            match attempts.on(Some(proxy), limit).await {
                Err(HttpError::Connect(cause)) => {
                    format!("through the proxy {proxy} ({variable}): {cause}")
                }
                sent => {
                    let works = sent.as_ref().is_ok_and(|sent| !may_be_from_proxy(sent.status()));
                    self.remember(key, is_slow && works);
                    return sent;
                }
            }
        };
        self.remember(key, false);
        // A slow host that works without the proxy must keep working.
        if is_slow {
            direct = match attempts.on(None, None).await {
                Err(HttpError::Connect(cause)) => cause,
                sent => return sent,
            };
        }
        Err(reworded(&direct, format!("{direct}; {note}")))
    }

    fn proxy_first(&self) -> MutexGuard<'_, BTreeMap<String, Instant>> {
        let mut hosts = self.proxy_first.lock().unwrap_or_else(PoisonError::into_inner);
        hosts.retain(|_, since| since.elapsed() < PROXY_FIRST_TIME);
        hosts
    }

    fn remember(&self, host: String, proxy_first: bool) {
        let mut hosts = self.proxy_first();
        if !proxy_first {
            hosts.remove(&host);
        } else if hosts.len() < PROXY_FIRST_HOSTS_MAX {
            hosts.entry(host).or_insert_with(Instant::now);
        }
    }
}

impl Attempts<'_> {
    fn remaining(&self) -> Duration {
        self.deadline.saturating_duration_since(Instant::now())
    }

    /// Sends the request on one route. Without a `limit`, connecting may take the remaining time.
    async fn on(
        &self,
        proxy: Option<&ProxyUrl>,
        limit: Option<Duration>,
    ) -> Result<HttpResponse, HttpError> {
        let timeout = limit.unwrap_or_else(|| self.remaining());
        let client = HttpClient::tcp(self.trust.clone(), Some(timeout)).through(proxy.cloned());
        let sent = client.send(self.request.clone().map(Body::from)).await;
        let refused = |why: &str| Err(HttpError::Connect(io::Error::other(why)));
        const CREDENTIALS: &str = "it requires a valid user name and password";
        match sent {
            sent if proxy.is_none() => sent,
            Ok(sent) if sent.status() == StatusCode::PROXY_AUTHENTICATION_REQUIRED => {
                refused(CREDENTIALS)
            }
            // reqwest exposes the outcome of CONNECT only as text.
            Err(HttpError::Connect(cause)) => match cause.to_string().as_str() {
                "tunnel error: proxy authorization required" => refused(CREDENTIALS),
                // This includes tinyproxy's 401 for a wrong password.
                "tunnel error: unsuccessful" => {
                    refused("it blocks this host, cannot reach it, or refused the password")
                }
                _ => Err(HttpError::Connect(cause)),
            },
            sent => sent,
        }
    }
}

fn env(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

fn reworded(cause: &io::Error, text: String) -> HttpError {
    HttpError::Connect(io::Error::new(cause.kind(), text))
}

/// Whether proxies report their own failures with this status.
fn may_be_from_proxy(status: StatusCode) -> bool {
    status == StatusCode::FORBIDDEN || status.is_server_error()
}

fn is_https(url: &Uri) -> bool {
    url.scheme_str() == Some("https")
}

fn host_and_port(url: &Uri) -> (String, u16) {
    let host = url.host().unwrap_or_default().trim_matches(['[', ']']).trim_end_matches('.');
    (host.to_ascii_lowercase(), url.port_u16().unwrap_or(if is_https(url) { 443 } else { 80 }))
}

fn is_loopback(host: &str) -> bool {
    match host.parse::<IpAddr>().map(|address| address.to_canonical()) {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host == "localhost" || host.ends_with(".localhost"),
    }
}

/// Whether a host is an unqualified name or has a private address.
async fn is_local(host: &str, port: u16) -> bool {
    /// The name was just looked up, so a longer wait means that it does not resolve.
    const LOOKUP_TIMEOUT: Duration = Duration::from_millis(500);
    if !host.contains(['.', ':']) {
        return true;
    }
    let found = tokio::time::timeout(LOOKUP_TIMEOUT, tokio::net::lookup_host((host, port))).await;
    found.into_iter().flatten().flatten().any(|address| match address.ip().to_canonical() {
        IpAddr::V4(ip) => ip.is_private() || ip.is_loopback() || ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unique_local() || ip.is_loopback() || ip.is_unicast_link_local(),
    })
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    fn rules(proxy: Option<ProxyChoice>, variables: &[(&str, &str)]) -> ProxyRules {
        let env = |name: &str| variables.iter().find(|set| set.0 == name).map(|set| set.1.into());
        ProxyRules::new(&OutboundSettings { proxy, no_proxy: Vec::new() }, env)
    }

    #[test]
    fn the_setting_is_always_used_and_the_environment_is_a_fallback() {
        let [set, secure, plain] = ["a:1", "b:1", "c:1"].map(|url| ProxyUrl::parse(url).unwrap());
        let env = [("HTTPS_PROXY", "b:1"), ("http_proxy", "c:1"), ("NO_PROXY", "<local>, .lan")];
        let [https, http] = ["https://id.example", "http://id.example"].map(Uri::from_static);
        let (unset, chosen) = (rules(None, &env), ProxyChoice::Through(set.clone()));
        assert_eq!(unset.route(&https), Route::Either("HTTPS_PROXY", &secure));
        assert_eq!(unset.route(&http), Route::Either("http_proxy", &plain));
        let chosen = rules(Some(chosen), &env);
        assert_eq!(chosen.route(&http), Route::Proxy(&set));
        for host in ["LOCALHOST.", "a.localhost", "127.8.0.1", "[::1]", "0.0.0.0", "llm.lan"] {
            let url = format!("https://{host}:8443/").parse().unwrap();
            assert!(matches!(chosen.route(&url), Route::Direct(_)), "{host}");
        }
        for (rules, note) in [
            (rules(Some(ProxyChoice::Direct), &env), "set outbound.proxy"),
            (rules(None, &[("HTTPS_PROXY", "")]), "set outbound.proxy"),
            (rules(None, &[("HTTPS_PROXY", "socks5://b:1")]), "HTTPS_PROXY was not used"),
        ] {
            assert!(matches!(rules.route(&https), Route::Direct(text) if text.contains(note)));
        }
    }

    #[tokio::test]
    async fn the_environments_proxy_never_sees_a_request_for_a_local_server() {
        let server = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let stale = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        stale.set_nonblocking(true).unwrap();
        let proxy = ProxyUrl::parse(&stale.local_addr().unwrap().to_string()).unwrap();
        let url = format!("http://{}/", server.local_addr().unwrap());
        let request = Request::get(url).body(Bytes::new()).unwrap();
        let deadline = Instant::now() + Duration::from_secs(30);
        let attempts = Attempts { request: &request, trust: &TrustRoots::MACHINE, deadline };
        let rules = rules(None, &[]);
        let serve_once = async move {
            let (mut stream, _) = server.accept().await.unwrap();
            assert!(stream.read(&mut [0; 1_024]).await.unwrap() > 0);
            stream.write_all(b"HTTP/1.1 204 No Content\r\n\r\n").await.unwrap();
        };
        let (up, ()) = tokio::join!(rules.either(&attempts, "HTTP_PROXY", &proxy), serve_once);
        assert_eq!(up.unwrap().status(), 204);
        let down = rules.either(&attempts, "HTTP_PROXY", &proxy).await.err().unwrap();
        assert!(down.to_string().contains("local network"), "{down}");
        assert_eq!(stale.accept().unwrap_err().kind(), ErrorKind::WouldBlock);
    }
}
