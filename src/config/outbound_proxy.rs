//! Settings for the forward proxy that outbound HTTP requests use.
//!
//! **Invariant:** a proxy's user name and password are never formatted, not even in an error.

use std::fmt;
use std::net::IpAddr;

use super::cidr::IpNetwork;
use super::value;

/// How outbound HTTP requests leave this machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutboundSettings {
    /// The proxy; `None` to fall back to the one in the environment.
    pub proxy: Option<ProxyChoice>,
    /// The hosts that are always contacted directly.
    pub no_proxy: Vec<ProxyBypass>,
}

/// The value of `outbound.proxy`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProxyChoice {
    /// No proxy, whatever the environment says.
    Direct,
    /// This proxy.
    Through(ProxyUrl),
}

/// A forward proxy's address and credentials.
#[derive(Clone, PartialEq, Eq)]
pub struct ProxyUrl {
    /// Scheme, host and port.
    pub origin: String,
    /// The user name and password, percent-encoded as they were written.
    pub credentials: Option<(String, String)>,
}

/// One entry of `outbound.no_proxy` or `NO_PROXY`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProxyBypass {
    text: String,
    hosts: Hosts,
    port: Option<u16>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Hosts {
    All,
    Network(IpNetwork),
    /// A name and its subdomains.
    Domain(String),
}

impl ProxyUrl {
    /// Parses `[scheme://][user:password@]host[:port]`, as curl does.
    pub fn parse(text: &str) -> Result<ProxyUrl, String> {
        let text = text.trim();
        let (scheme, rest) = text.split_once("://").unwrap_or(("http", text));
        let (user, authority) = rest.rsplit_once('@').unwrap_or(("", rest));
        // The error of `origin` quotes its input, which could be a misplaced password.
        let origin = value::origin(&format!("{scheme}://{authority}")).map_err(|_| {
            "expected an HTTP proxy such as http://proxy.example.org:3128, optionally with \
             USER:PASSWORD@ before the host; SOCKS is not supported"
        })?;
        let (name, password) = user.split_once(':').unwrap_or((user, ""));
        let credentials = (!user.is_empty()).then(|| (name.to_owned(), password.to_owned()));
        Ok(ProxyUrl { origin, credentials })
    }
}

impl fmt::Display for ProxyUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.credentials {
            Some(_) => f.write_str(&self.origin.replacen("://", "://***@", 1)),
            None => f.write_str(&self.origin),
        }
    }
}

impl fmt::Debug for ProxyUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl ProxyBypass {
    /// Parses `*`, a network, or an address or domain with an optional port.
    pub fn parse(text: &str) -> Result<ProxyBypass, String> {
        let text = text.trim();
        let with_port = text.rsplit_once(':').and_then(|(host, port)| {
            let is_ipv6 = host.contains(':') && !host.ends_with(']');
            Some((host, port.parse::<u16>().ok().filter(|_| !is_ipv6)?))
        });
        let (host, port) = with_port.map_or((text, None), |(host, port)| (host, Some(port)));
        let host = host.trim_matches(['[', ']']);
        let hosts = if host == "*" {
            Hosts::All
        } else if host.contains('/') || host.parse::<IpAddr>().is_ok() {
            Hosts::Network(IpNetwork::parse(host)?)
        } else {
            let domain = host.trim_start_matches('*').trim_matches('.').to_ascii_lowercase();
            let is_valid = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_');
            if domain.is_empty() || !domain.chars().all(is_valid) {
                return Err(format!(
                    "`{text}` is not a host: expected example.org, 10.0.0.7, 10.0.0.0/8 or *"
                ));
            }
            Hosts::Domain(domain)
        };
        Ok(ProxyBypass { text: text.to_owned(), hosts, port })
    }

    /// Whether it covers a host, given in lower case and without brackets. Names are not resolved.
    pub fn covers(&self, host: &str, port: u16) -> bool {
        self.port.is_none_or(|only| only == port)
            && match &self.hosts {
                Hosts::All => true,
                Hosts::Network(network) => host.parse().is_ok_and(|ip| network.contains(ip)),
                Hosts::Domain(domain) => host
                    .strip_suffix(domain.as_str())
                    .is_some_and(|rest| rest.is_empty() || rest.ends_with('.')),
            }
    }
}

impl fmt::Display for ProxyBypass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn bypass_entries_match_domains_and_networks() {
        for (entry, inside, outside) in [
            ("Example.org", "example.org", "badexample.org"),
            (".example.org", "id.example.org", "example.org.net"),
            ("*.example.org", "example.org", "org"),
            ("llm_1:443", "llm_1", "llm_2"),
            ("10.0.0.0/8", "10.1.2.3", "11.0.0.1"),
            ("10.0.0.7:443", "10.0.0.7", "10.0.0.70"),
            ("fd00::1", "fd00::1", "fd00::2"),
            ("[fd00::1]:443", "fd00::1", "fd00::2"),
        ] {
            let bypass = ProxyBypass::parse(entry).unwrap();
            assert!(bypass.covers(inside, 443) && !bypass.covers(outside, 443), "{entry}");
            assert_eq!(bypass.covers(inside, 80), !entry.ends_with(":443"), "{entry}");
        }
        assert!(ProxyBypass::parse("*").unwrap().covers("10.0.0.1", 1));
        for invalid in ["", ".", "https://example.org", "10.0.0.0/33", "a b", "<local>"] {
            assert!(ProxyBypass::parse(invalid).is_err(), "{invalid}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None, ..Default::default()
        })]
        #[test]
        fn proxy_password_is_parsed_but_hidden_from_debug_output(
            scheme in "(http://|https://|socks5://)?",
            password in "[ -~]{0,8}s3cret[ -~]{0,8}",
            host in "@proxy\\.example\\.org(:3128)?/?|@[ -~]{0,8}",
        ) {
            let parsed = ProxyUrl::parse(&format!("{scheme}ada:{password}{host}"));
            let shown = format!("{parsed:?}");
            prop_assert!(!shown.contains("s3cret"), "{}", shown);
            if scheme.starts_with("http") && host.starts_with("@proxy.example.org") {
                prop_assert_eq!(parsed.unwrap().credentials, Some(("ada".to_owned(), password)));
            }
        }
    }
}
