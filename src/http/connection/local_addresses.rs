//! Finds the IP addresses at which other hosts can reach this machine.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};

/// The number of addresses shown. One usually works, and a long list is confusing.
const SHOWN_MAX: usize = 3;

/// The addresses of each IP version that calls announce. A browser tries every one.
const ANNOUNCED_MAX: usize = 6;

/// The addresses at which a listener is reachable, the default route's first. Falls back to
/// loopback.
pub fn reachable_addresses(listener: SocketAddr) -> Vec<SocketAddr> {
    select(listener, |own| own.into_iter().take(SHOWN_MAX).collect())
}

/// The addresses that calls announce for a listener. Falls back to loopback.
pub fn call_addresses(listener: SocketAddr) -> Vec<SocketAddr> {
    select(listener, for_calls)
}

/// Whether an address can be reached from the internet.
pub fn is_public(address: IpAddr) -> bool {
    let is_local = match address.to_canonical() {
        IpAddr::V4(ip) => {
            // RFC 6598: carrier-grade NAT, and VPNs.
            let is_shared = matches!(ip.octets(), [100, 64..128, ..]);
            ip.is_private() || ip.is_link_local() || ip.is_loopback() || is_shared
        }
        IpAddr::V6(ip) => ip.is_unique_local() || ip.is_unicast_link_local() || ip.is_loopback(),
    };
    !is_local && !address.is_unspecified()
}

/// Limits each IP version separately, and keeps the first address and the public ones before the
/// rest, so that container bridges push none of them out.
fn for_calls(mut own: Vec<IpAddr>) -> Vec<IpAddr> {
    let first = own.first().copied();
    own.sort_by_key(|address| (Some(*address) != first, !is_public(*address)));
    let mut counts = [0; 2];
    own.retain(|address| {
        let count = &mut counts[usize::from(address.is_ipv6())];
        *count += 1;
        *count <= ANNOUNCED_MAX
    });
    own
}

fn select(listener: SocketAddr, limit: fn(Vec<IpAddr>) -> Vec<IpAddr>) -> Vec<SocketAddr> {
    if !listener.ip().is_unspecified() {
        return vec![listener];
    }
    let mut own = addresses();
    own.retain(|address| address.is_ipv4() || listener.is_ipv6());
    let mut own = limit(own);
    if own.is_empty() {
        own.push(match listener {
            SocketAddr::V4(_) => Ipv4Addr::LOCALHOST.into(),
            SocketAddr::V6(_) => Ipv6Addr::LOCALHOST.into(),
        });
    }
    own.into_iter().map(|address| SocketAddr::new(address, listener.port())).collect()
}

/// The best single address for a listener.
pub fn primary_address(listener: SocketAddr) -> SocketAddr {
    reachable_addresses(listener).first().copied().unwrap_or(listener)
}

/// This machine's addresses, except loopback and link-local ones.
fn addresses() -> Vec<IpAddr> {
    let mut found: Vec<IpAddr> = route().into_iter().collect();
    let ipv4_table = std::fs::read_to_string("/proc/net/fib_trie").unwrap_or_default();
    let ipv6_table = std::fs::read_to_string("/proc/net/if_inet6").unwrap_or_default();
    for address in local_v4(&ipv4_table).into_iter().map(IpAddr::V4).chain(local_v6(&ipv6_table)) {
        if !found.contains(&address) {
            found.push(address);
        }
    }
    found
}

/// The source address of the default route. No packet is sent.
fn route() -> Option<IpAddr> {
    let socket = UdpSocket::bind((Ipv4Addr::UNSPECIFIED, 0)).ok()?;
    // A documentation address (RFC 5737), which is reached by the default route.
    socket.connect((Ipv4Addr::new(203, 0, 113, 1), 9)).ok()?;
    let address = socket.local_addr().ok()?.ip();
    (!address.is_loopback() && !address.is_unspecified()).then_some(address)
}

/// Parses `/proc/net/fib_trie`, where `/32 host LOCAL` follows each local address.
fn local_v4(table: &str) -> Vec<Ipv4Addr> {
    let mut last: Option<Ipv4Addr> = None;
    let mut found = Vec::new();
    for line in table.lines().map(str::trim) {
        match line.strip_prefix("|-- ") {
            Some(address) => last = address.parse().ok(),
            None if line == "/32 host LOCAL" => found.extend(last),
            None => {}
        }
    }
    found.retain(|address: &Ipv4Addr| !address.is_loopback() && !address.is_link_local());
    found
}

/// Parses `/proc/net/if_inet6`: address, index, prefix, scope, flags, name.
fn local_v6(list: &str) -> Vec<IpAddr> {
    let global = |line: &str| {
        let mut words = line.split_whitespace();
        let bits = u128::from_str_radix(words.next()?, 16).ok()?;
        (words.nth(2)? == "00").then(|| IpAddr::V6(Ipv6Addr::from_bits(bits)))
    };
    list.lines().filter_map(global).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kernel_address_tables_are_parsed() {
        let table = "Main:\n  +-- 0.0.0.0/0 3 0 5\n     |-- 10.1.0.0\n        /24 link UNICAST\n\
            |-- 10.1.0.7\n /32 host LOCAL\n |-- 127.0.0.1\n /32 host LOCAL\n\
            |-- 10.1.0.255\n /32 link BROADCAST\n";
        assert_eq!(local_v4(table), [Ipv4Addr::new(10, 1, 0, 7)]);
        let list = "fd000000000000000000000000000002 04 40 00 82     eth0\n\
            00000000000000000000000000000001 01 80 10 80       lo\n";
        assert_eq!(local_v6(list), ["fd00::2".parse::<IpAddr>().unwrap()]);
        assert!(local_v4("").is_empty() && local_v6("x\n").is_empty());
    }

    #[test]
    fn container_bridges_push_no_public_address_out_of_a_call() {
        let bridges = (17..30).map(|n| IpAddr::from([172, n, 0, 1]));
        let [route, floating, ipv6] =
            ["10.0.0.5", "203.0.113.7", "2001:db8::1"].map(|text| text.parse().unwrap());
        let kept = for_calls([route].into_iter().chain(bridges).chain([floating, ipv6]).collect());
        assert_eq!((&kept[..3], kept.len()), (&[route, floating, ipv6][..], ANNOUNCED_MAX + 1));
    }

    #[test]
    fn listener_bound_to_one_address_is_reachable_at_that_address() {
        for address in ["127.0.0.1:80", "192.0.2.1:80", "[::1]:80"] {
            let address: SocketAddr = address.parse().unwrap();
            assert_eq!(reachable_addresses(address), [address]);
        }
        let all = primary_address("0.0.0.0:80".parse().unwrap());
        assert!(!all.ip().is_unspecified() && all.port() == 80, "{all}");
    }
}
