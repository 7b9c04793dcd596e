//! Per-IP connection limit.
//!
//! **Invariant:** addresses without connections are removed, so the map never has more entries than
//! the node has connections.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::{Arc, Mutex, PoisonError};

use greenroom_config::cidr::IpNetwork;

/// Counts the open connections per address.
pub struct ConnectionLimiter {
    max_per_address: u64,
    /// Trusted proxies, which are exempt because each serves many clients.
    uncounted: Vec<IpNetwork>,
    open_counts: Mutex<HashMap<IpAddr, u64>>,
}

/// Counts one connection until dropped.
pub(crate) struct ConnectionPermit {
    limiter: Arc<ConnectionLimiter>,
    address: IpAddr,
}

/// A shared permit, because a WebSocket outlives the request that opened it.
#[derive(Clone)]
pub struct SharedPermit {
    _counted: Option<Arc<ConnectionPermit>>,
}

impl From<Option<ConnectionPermit>> for SharedPermit {
    fn from(counted: Option<ConnectionPermit>) -> SharedPermit {
        SharedPermit { _counted: counted.map(Arc::new) }
    }
}

impl ConnectionLimiter {
    /// Allows `max_per_address` connections per address. Loopback and `proxies` are exempt.
    pub fn new(max_per_address: u64, proxies: &[IpNetwork]) -> Arc<ConnectionLimiter> {
        Arc::new(ConnectionLimiter {
            max_per_address,
            uncounted: proxies.to_vec(),
            open_counts: Mutex::default(),
        })
    }

    /// Counts a new connection, or fails at the limit. Returns `None` for exempt addresses.
    pub(crate) fn enter(
        self: &Arc<ConnectionLimiter>,
        address: IpAddr,
    ) -> Result<Option<ConnectionPermit>, TooManyConnections> {
        let address = address.to_canonical();
        let proxy = self.uncounted.iter().any(|network| network.contains(address));
        if address.is_loopback() || proxy {
            return Ok(None);
        }
        let address = address_key(address);
        let mut open_counts = self.open_counts.lock().unwrap_or_else(PoisonError::into_inner);
        let count = open_counts.entry(address).or_default();
        if *count >= self.max_per_address {
            return Err(TooManyConnections);
        }
        *count += 1;
        Ok(Some(ConnectionPermit { limiter: self.clone(), address }))
    }
}

/// The address has reached its connection limit.
#[derive(Debug)]
pub(crate) struct TooManyConnections;

impl Drop for ConnectionPermit {
    fn drop(&mut self) {
        let mut open_counts =
            self.limiter.open_counts.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = open_counts.get_mut(&self.address) {
            *count -= 1;
            if *count == 0 {
                open_counts.remove(&self.address);
            }
        }
    }
}

/// Maps an IPv6 address to its /64, because one client usually controls all of it.
fn address_key(address: IpAddr) -> IpAddr {
    match address {
        IpAddr::V6(v6) => Ipv6Addr::from_bits(v6.to_bits() & (u128::MAX << 64)).into(),
        v4 => v4,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(text: &str) -> IpAddr {
        text.parse().unwrap()
    }

    #[test]
    fn connection_limit_applies_to_each_address_separately() {
        let limiter = ConnectionLimiter::new(2, &[IpNetwork::parse("10.9.0.0/16").unwrap()]);
        let held: Vec<_> =
            ["192.0.2.1", "::ffff:192.0.2.1"].map(|a| limiter.enter(at(a)).unwrap()).into();
        assert!(limiter.enter(at("192.0.2.1")).is_err(), "a third one, in whichever spelling");
        assert!(limiter.enter(at("192.0.2.2")).is_ok());
        let _two = ["2001:db8::1", "2001:db8::2"].map(|a| limiter.enter(at(a)).unwrap());
        assert!(limiter.enter(at("2001:db8::3")).is_err(), "the same /64");
        assert!(limiter.enter(at("2001:db8:0:1::1")).is_ok());
        for free in ["127.0.0.1", "::1", "10.9.1.1"] {
            assert!((0..5).all(|_| matches!(limiter.enter(at(free)), Ok(None))), "{free}");
        }
        drop(held);
        assert!(limiter.enter(at("192.0.2.1")).is_ok(), "places come back");
        drop(_two);
        assert!(limiter.open_counts.lock().unwrap().is_empty(), "who has none is forgotten");
    }
}
