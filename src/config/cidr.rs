//! IP networks in CIDR notation, used for `trusted_proxies`.

use std::fmt;
use std::net::IpAddr;

use ipnet::IpNet;

/// An IP network: an address and a prefix length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IpNetwork(IpNet);

impl IpNetwork {
    /// Parses `10.0.0.0/8`, `fd00::/8` or a single address.
    pub fn parse(text: &str) -> Result<IpNetwork, String> {
        let text = text.trim();
        let invalid = || {
            format!(
                "`{text}` is not a network: expected CIDR notation such as 10.0.0.0/8 or \
                 fd00::/8, or a single address"
            )
        };
        // `IpNet`'s own parser reads 010.0.0.0 as decimal, where other programs read it as octal.
        let (address, bits) = text.split_once('/').map_or((text, None), |(a, b)| (a, Some(b)));
        let address: IpAddr = address.parse().map_err(|_| invalid())?;
        let network = match bits {
            Some(bits) if bits.starts_with('+') => None,
            Some(bits) => bits.parse().ok().and_then(|bits| IpNet::new(address, bits).ok()),
            None => Some(address.into()),
        };
        let network = network.ok_or_else(invalid)?;
        let (first, bits) = (network.network(), network.prefix_len());
        if first != address {
            // Probably a typo, and this setting decides which proxies are trusted.
            return Err(format!(
                "`{text}` has bits set beyond its {bits}-bit prefix; write {first}/{bits}"
            ));
        }
        Ok(IpNetwork(network))
    }

    /// Whether the network contains an address. IPv4-mapped IPv6 addresses count as IPv4.
    pub fn contains(self, address: IpAddr) -> bool {
        self.0.contains(&address.to_canonical())
    }

    /// Whether it is a loopback network.
    pub fn is_loopback(self) -> bool {
        self.0.addr().is_loopback()
    }
}

impl fmt::Display for IpNetwork {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn network_contains_addresses_with_its_prefix() {
        for (network, inside, outside) in [
            ("10.0.0.0/8", "10.255.0.1", "11.0.0.1"),
            ("10.0.0.0/8", "::ffff:10.1.1.1", "::10.1.1.1"),
            ("192.0.2.7", "192.0.2.7", "192.0.2.6"),
            ("0.0.0.0/0", "198.51.100.1", "::1"),
            ("fd00::/8", "fdff::1", "fe00::1"),
            ("::1", "::1", "::2"),
            ("::/0", "2001:db8::1", "192.0.2.1"),
        ] {
            let read = IpNetwork::parse(network).unwrap();
            assert!(read.contains(inside.parse().unwrap()), "{network} {inside}");
            assert!(!read.contains(outside.parse().unwrap()), "{network} {outside}");
            assert_eq!(IpNetwork::parse(&read.to_string()), Ok(read));
        }
    }

    #[test]
    fn invalid_cidr_is_rejected() {
        for invalid in ["", "10.0.0.0/33", "::/129", "10.0.0.0/", "10.0.0.0/+8", "a/8", "10.0.0/8"]
        {
            assert!(IpNetwork::parse(invalid).unwrap_err().contains("expected"), "{invalid}");
        }
        assert!(IpNetwork::parse("10.1.0.0/8").unwrap_err().contains("10.0.0.0/8"));
    }
}
