//! Connection info: whether the client uses HTTPS, through which proxy, and under which host name.
//!
//! The node that accepts the connection determines it and forwards it to the leader.

use std::net::{IpAddr, Ipv6Addr};

use axum::extract::{ConnectInfo, Request};
use axum::http::{Extensions, HeaderMap, HeaderName, HeaderValue, Version, header};
use greenroom_config::cidr::IpNetwork;
use greenroom_config::{host, origin};
use greenroom_domain::limit::http as limit;
use greenroom_services::app::config_warnings::ProxyNotices;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::client_ip;
use super::request_info::{LocalEndpoint, RemoteAddr};
use crate::tls::PRIVATE_NAMES;

/// How a client reached this node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConnectionInfo {
    /// Whether the client uses HTTPS, to this node or to a proxy.
    pub secure: bool,
    /// The origin that the client requested, unless an attacker could have chosen it.
    pub site: Option<String>,
    /// The proxy that forwarded the request, if any.
    pub proxy: Option<ProxyInfo>,
}

/// A reverse proxy in front of this node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProxyInfo {
    /// Its address.
    pub at: IpAddr,
    /// Whether it is listed in `trusted_proxies`.
    pub trusted: bool,
    /// The client address that it reports.
    pub client: Option<IpAddr>,
}

/// Headers that proxies set and browsers do not.
const PROXY_HEADERS: [HeaderName; 6] = [
    HeaderName::from_static("x-forwarded-for"),
    HeaderName::from_static("x-forwarded-proto"),
    HeaderName::from_static("x-forwarded-host"),
    HeaderName::from_static("x-real-ip"),
    header::FORWARDED,
    header::VIA,
];

impl ConnectionInfo {
    /// Reports the proxy that this request came through, if there is one.
    pub(crate) fn report_proxy(&self, notices: &ProxyNotices) {
        let Some(ProxyInfo { at, trusted, client }) = self.proxy else { return };
        // Public clients can forge headers, and an old HTTP client is not a proxy.
        if is_private(at) && (client.is_some() || self.secure) {
            notices.proxy_seen(at, trusted, client);
        }
    }

    /// Determines the connection info of a request that was not forwarded by another node.
    pub(crate) fn of(request: &Request, trusted: &[IpNetwork], names: &[String]) -> ConnectionInfo {
        let endpoint = request.extensions().get::<LocalEndpoint>().copied().unwrap_or_default();
        let peer = request.extensions().get::<ConnectInfo<RemoteAddr>>();
        let Some(peer_ip) = peer.and_then(|ConnectInfo(peer)| peer.address()) else {
            // The operator's Unix socket has no host name or proxy.
            return ConnectionInfo::default();
        };
        let headers = request.headers();
        let peer_ip = peer_ip.ip().to_canonical();
        let is_trusted = trusted.iter().any(|network| network.contains(peer_ip));
        let forwarded = first(headers, "x-forwarded-proto") == Some("https")
            || first(headers, "forwarded").is_some_and(|value| value.contains("proto=https"));
        // `Origin` reveals HTTPS even if the proxy does not report it.
        let page = text(headers, &header::ORIGIN).is_some_and(|page| page.starts_with("https://"));
        let proxy = is_proxied(request).then(|| ProxyInfo {
            at: peer_ip,
            trusted: is_trusted,
            client: last_forwarded_ip(headers),
        });
        let host_name = match first(headers, "x-forwarded-host") {
            Some(host) if is_trusted => Some(host),
            _ => text(headers, &header::HOST),
        };
        let scheme = if endpoint.tls || is_trusted && forwarded { "https" } else { "http" };
        let base_url =
            host_name.and_then(|host_name| origin(&format!("{scheme}://{host_name}")).ok());
        // An untrusted proxy may have rewritten `Host`.
        let base_url = base_url.filter(|base_url| {
            is_trusted || proxy.is_none() && is_own_host(host_of(base_url), endpoint.own, names)
        });
        ConnectionInfo { secure: endpoint.tls || forwarded || page, site: base_url, proxy }
    }

    /// The connection info stored in a request's extensions.
    pub fn known(extensions: &Extensions) -> Option<&ConnectionInfo> {
        extensions.get::<ConnectionInfo>()
    }

    /// Whether the client connected without a proxy and used one of our host names.
    pub fn is_direct(&self) -> bool {
        self.proxy.is_none() && self.site.is_some()
    }

    /// Encodes it as a header value for another node.
    pub(crate) fn to_header(&self) -> Option<HeaderValue> {
        HeaderValue::try_from(serde_json::to_string(self).ok()?).ok()
    }

    /// Decodes the header value from another node.
    pub(crate) fn read(written: &HeaderValue) -> Option<ConnectionInfo> {
        serde_json::from_slice(written.as_bytes()).ok()
    }
}

/// The address under which wrong passwords for an account are counted. Behind an untrusted proxy
/// all clients share one address, so one visitor could lock the owner out. They are hashed into a
/// few buckets instead, which also limits the gain from forging addresses.
pub fn rate_limit_address(extensions: &Extensions) -> IpAddr {
    let proxy = ConnectionInfo::known(extensions)
        .and_then(|connection_info| connection_info.proxy)
        .filter(|proxy| !proxy.trusted);
    let Some(ProxyInfo { at, client: Some(client), .. }) = proxy else {
        return client_ip::of(extensions);
    };
    let hash =
        |address: IpAddr| -> [u8; 32] { Sha256::digest(address.to_canonical().to_string()).into() };
    let (proxy_hash, client_hash) = (hash(at), hash(client));
    let bucket = u16::from(client_hash[0]) % limit::UNTRUSTED_CLIENTS;
    // Use the discard prefix (RFC 6666), which no real client has.
    let two = |at: usize| u16::from_be_bytes([proxy_hash[at], proxy_hash[at + 1]]);
    Ipv6Addr::new(0x100, two(0), two(2), bucket, 0, 0, 0, 0).into()
}

/// Whether an address is not routable on the internet.
pub(crate) fn is_private(address: IpAddr) -> bool {
    match address.to_canonical() {
        IpAddr::V4(v4) => {
            let [a, b, ..] = v4.octets();
            // Shared address space (RFC 6598) and the benchmarking range.
            let shared = a == 100 && b & 0xc0 == 64 || a == 198 && b & 0xfe == 18;
            v4.is_private()
                || v4.is_loopback()
                || v4.is_link_local()
                || v4.is_documentation()
                || shared
        }
        IpAddr::V6(v6) => {
            let documentation = v6.segments()[..2] == [0x2001, 0xdb8];
            v6.is_loopback() || v6.is_unique_local() || v6.is_unicast_link_local() || documentation
        }
    }
}

/// Whether a host is safe to use in links: a private address or name, the connection's local
/// address, or a configured name.
fn is_own_host(host_name: &str, own: Option<IpAddr>, names: &[String]) -> bool {
    let bare = host_name.trim_start_matches('[').trim_end_matches(']');
    match bare.parse::<IpAddr>() {
        Ok(address) => is_private(address) || Some(address) == own.map(|own| own.to_canonical()),
        Err(_) => is_private_name(host_name) || names.iter().any(|name| name == host_name),
    }
}

/// Whether a name has no dot or is in a private domain.
pub(crate) fn is_private_name(name: &str) -> bool {
    let last = |end: &&str| {
        name.strip_suffix(*end).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    !name.contains('.') || PRIVATE_NAMES.iter().any(last)
}

/// The host of an origin, including IPv6 brackets.
pub fn host_of(base_url: &str) -> &str {
    let authority = base_url.rsplit("//").next().unwrap_or_default();
    match authority.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => host,
        _ => authority,
    }
}

/// Whether a host is a loopback address or `localhost`.
pub fn is_loopback(name: &str) -> bool {
    let bare = name.trim_start_matches('[').trim_end_matches(']');
    let address = bare.parse::<IpAddr>().map(|address| address.to_canonical());
    address.is_ok_and(|address| address.is_loopback())
        || host(name).is_ok_and(|name| name == "localhost" || name.ends_with(".localhost"))
}

/// Whether a request came through a proxy. An unconfigured proxy uses HTTP/1.0 or sends
/// `Connection: upgrade` without `Upgrade`; current browsers do neither.
pub(crate) fn is_proxied(request: &Request) -> bool {
    let headers = request.headers();
    let upgrades = text(headers, &header::CONNECTION)
        .is_some_and(|value| value.to_ascii_lowercase().contains("upgrade"));
    PROXY_HEADERS.iter().any(|name| headers.contains_key(name))
        || request.version() == Version::HTTP_10
        || upgrades && !headers.contains_key(header::UPGRADE)
}

/// A header's value, if it is text.
pub fn text<'a>(headers: &'a HeaderMap, name: &HeaderName) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}

/// The first value of a comma-separated header.
fn first<'a>(headers: &'a HeaderMap, name: &'static str) -> Option<&'a str> {
    let line = text(headers, &HeaderName::from_static(name))?;
    line.split(',').next().map(str::trim)
}

/// The client address reported by the nearest proxy.
fn last_forwarded_ip(headers: &HeaderMap) -> Option<IpAddr> {
    let value = headers.get_all("x-forwarded-for").iter().next_back();
    let line = value.or_else(|| headers.get("x-real-ip"))?.to_str().ok()?;
    line.rsplit(',').next()?.trim().parse().ok()
}

#[cfg(test)]
mod tests {
    use axum::body::Body;

    use super::*;

    fn info_for(from: &str, headers: &[(&str, &str)], trusted: &str) -> ConnectionInfo {
        let mut request = Request::new(Body::empty());
        for (name, value) in headers {
            let name: HeaderName = name.parse().unwrap();
            request.headers_mut().append(name, HeaderValue::from_str(value).unwrap());
        }
        let peer = RemoteAddr(Some(from.parse().unwrap()));
        request.extensions_mut().insert(ConnectInfo(peer));
        let own = Some("198.51.100.5".parse().unwrap());
        request.extensions_mut().insert(LocalEndpoint { tls: false, own });
        ConnectionInfo::of(
            &request,
            &[IpNetwork::parse(trusted).unwrap()],
            &["rooms.example.org".to_owned()],
        )
    }

    #[test]
    fn host_is_accepted_only_if_private_configured_or_from_a_trusted_proxy() {
        let forwarded = ("x-forwarded-host", "a.example.org");
        for (headers, trusted, expected) in [
            (vec![("host", "10.0.0.1:80")], "192.0.2.9", Some("http://10.0.0.1")),
            (vec![("host", "198.51.100.5:81")], "192.0.2.9", Some("http://198.51.100.5:81")),
            (vec![("host", "8.8.8.8")], "192.0.2.9", None),
            (vec![("host", "rooms.example.org")], "192.0.2.9", Some("http://rooms.example.org")),
            (vec![("host", "evil.example.org")], "192.0.2.9", None),
            (vec![("host", "server")], "192.0.2.9", Some("http://server")),
            (vec![("host", "a.lan")], "192.0.2.9", Some("http://a.lan")),
            (vec![("host", "a.evillan")], "192.0.2.9", None),
            (vec![("host", "[fd00::1]:8080")], "192.0.2.9", Some("http://[fd00::1]:8080")),
            (vec![("host", "10.0.0.1"), forwarded], "192.0.2.9", None),
            (vec![("host", "10.0.0.1"), forwarded], "192.0.2.1", Some("http://a.example.org")),
            (vec![("host", "evil.example.org")], "192.0.2.1", Some("http://evil.example.org")),
        ] {
            let found = info_for("192.0.2.1:4", &headers, trusted);
            assert_eq!(found.site.as_deref(), expected, "{headers:?} {trusted}");
            assert_eq!(ConnectionInfo::read(&found.to_header().unwrap()), Some(found));
        }
    }

    #[test]
    fn clients_of_an_untrusted_proxy_share_a_bounded_set_of_buckets() {
        let buckets = |clients: &[&str]| {
            let all = clients.iter().map(|client| {
                let mut extensions = Extensions::new();
                extensions.insert(info_for(
                    "127.0.0.1:4",
                    &[("x-forwarded-for", client)],
                    "192.0.2.9",
                ));
                rate_limit_address(&extensions)
            });
            all.collect::<std::collections::HashSet<_>>().len()
        };
        assert_eq!(buckets(&["203.0.113.9", "198.51.100.7", "198.51.100.7"]), 2);
        let many: Vec<String> =
            (0..500).map(|n| format!("203.0.{}.{}", n / 250, n % 250)).collect();
        let many: Vec<&str> = many.iter().map(String::as_str).collect();
        assert_eq!(buckets(&many), usize::from(limit::UNTRUSTED_CLIENTS));
    }
}
