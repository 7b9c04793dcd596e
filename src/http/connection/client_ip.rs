//! Determines a request's client IP address: the connection's peer, or the client that a trusted
//! proxy reports.

use std::net::{IpAddr, SocketAddr};

use axum::extract::{ConnectInfo, Request};
use axum::http::{Extensions, HeaderMap, HeaderName};
use greenroom_config::cidr::IpNetwork;
use greenroom_domain::limit::http as limit;

use super::request_info::RemoteAddr;

const FORWARDED_FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// Replaces the proxy's address with the client's. Otherwise a proxy on this machine would give
/// remote clients access to loopback-only routes.
pub(crate) fn resolve(request: &mut Request, trusted: &[IpNetwork]) {
    let peer = request.extensions().get::<ConnectInfo<RemoteAddr>>();
    let Some(peer_address) = peer.and_then(|ConnectInfo(peer)| peer.address()) else { return };
    let client = client(peer_address.ip(), request.headers(), trusted);
    if client != peer_address.ip() {
        let address = SocketAddr::new(client, 0);
        request.extensions_mut().insert(ConnectInfo(RemoteAddr::elsewhere(Some(address))));
    }
}

/// The address used for rate limiting.
pub fn of(extensions: &Extensions) -> IpAddr {
    let peer = extensions.get::<ConnectInfo<RemoteAddr>>();
    let address = peer.and_then(|ConnectInfo(peer)| peer.address());
    address.map_or(IpAddr::from([0, 0, 0, 0]), |address| address.ip())
}

/// The client's network as the audit log stores it: precise enough to recognise an office, too
/// coarse to identify a person. `None` for the Unix socket.
pub(crate) fn network(extensions: &Extensions) -> Option<String> {
    let peer = extensions.get::<ConnectInfo<RemoteAddr>>();
    let address = peer.and_then(|ConnectInfo(peer)| peer.address())?.ip().to_canonical();
    Some(match address {
        IpAddr::V4(v4) => format!("{}/24", std::net::Ipv4Addr::from_bits(v4.to_bits() & !0xff)),
        IpAddr::V6(v6) => {
            let bits = v6.to_bits() & !(u128::MAX >> 48);
            format!("{}/48", std::net::Ipv6Addr::from_bits(bits))
        }
    })
}

/// Walks `X-Forwarded-For` from the right to the first address that is not a trusted proxy.
fn client(peer_address: IpAddr, headers: &HeaderMap, trusted: &[IpNetwork]) -> IpAddr {
    let is_trusted = |address: IpAddr| trusted.iter().any(|network| network.contains(address));
    let mut at = peer_address;
    // Repeated headers form one list, in order.
    let lines = headers.get_all(FORWARDED_FOR);
    let lines: Vec<&str> = lines.iter().map(|line| line.to_str().unwrap_or_default()).collect();
    let hops = lines.iter().rev().flat_map(|line| line.rsplit(','));
    for hop in hops.take(limit::PROXY_HOPS_MAX) {
        if !is_trusted(at) {
            break;
        }
        // Nothing beyond a malformed entry can be trusted.
        let Some(address) = parse(hop.trim()) else { break };
        at = address;
    }
    at.to_canonical()
}

/// Parses an address with or without a port.
fn parse(hop: &str) -> Option<IpAddr> {
    if let Ok(address) = hop.parse() {
        return Some(address);
    }
    if let Ok(address) = hop.parse::<SocketAddr>() {
        return Some(address.ip());
    }
    hop.strip_prefix('[')?.strip_suffix(']')?.parse().ok()
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn found(peer_address: &str, lines: &[&str], trusted: &[&str]) -> String {
        let mut headers = HeaderMap::new();
        for line in lines {
            headers.append(FORWARDED_FOR, HeaderValue::from_str(line).unwrap());
        }
        let trusted: Vec<IpNetwork> =
            trusted.iter().map(|n| IpNetwork::parse(n).unwrap()).collect();
        client(peer_address.parse().unwrap(), &headers, &trusted).to_string()
    }

    #[test]
    fn forwarded_for_is_read_right_to_left_and_only_from_trusted_proxies() {
        let proxies = ["10.0.0.0/8", "::1"];
        for (peer_address, lines, trusted, expected) in [
            ("192.0.2.1", vec!["198.51.100.9"], &proxies[..0], "192.0.2.1"),
            ("192.0.2.1", vec!["198.51.100.9"], &proxies, "192.0.2.1"),
            ("10.0.0.1", vec!["198.51.100.9"], &proxies, "198.51.100.9"),
            ("10.0.0.1", vec!["203.0.113.5, 198.51.100.9"], &proxies, "198.51.100.9"),
            ("10.0.0.1", vec!["203.0.113.5", "198.51.100.9,10.2.0.1"], &proxies, "198.51.100.9"),
            ("10.0.0.1", vec!["10.3.0.1, 10.2.0.1"], &proxies, "10.3.0.1"),
            ("10.0.0.1", vec![], &proxies, "10.0.0.1"),
            ("10.0.0.1", vec!["garbage"], &proxies, "10.0.0.1"),
            ("10.0.0.1", vec!["198.51.100.9, garbage, 10.2.0.1"], &proxies, "10.2.0.1"),
            ("::1", vec!["198.51.100.9:5000"], &proxies, "198.51.100.9"),
            ("::1", vec!["[2001:db8::7]:5000"], &proxies, "2001:db8::7"),
            ("::1", vec!["[2001:db8::7]"], &proxies, "2001:db8::7"),
            ("::ffff:10.0.0.1", vec!["::ffff:198.51.100.9"], &proxies, "198.51.100.9"),
        ] {
            assert_eq!(
                found(peer_address, &lines, trusted),
                expected,
                "{peer_address} {lines:?} {trusted:?}"
            );
        }
        let long = vec!["10.0.0.2"; 10_000].join(",");
        assert_eq!(found("10.0.0.1", &[&long], &proxies), "10.0.0.2");
    }
}
