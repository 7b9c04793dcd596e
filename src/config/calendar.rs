//! The hosts from which interviewers' calendars may be read.

use std::fmt;
use std::net::IpAddr;

use super::value;

/// One entry of `calendar.hosts`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CalendarHost {
    /// As a URL has it: in lower case, with brackets around an IPv6 address.
    name: String,
    is_wildcard: bool,
    /// `None` for the default port.
    port: Option<u16>,
}

impl CalendarHost {
    /// Parses `HOST` or `*.DOMAIN`, with an optional `:PORT`.
    pub fn parse(text: &str) -> Result<CalendarHost, String> {
        let invalid = || {
            format!(
                "`{text}` is not a host: expected calendar.google.com, *.icloud.com or \
                 cloud.example.org:8443, without scheme and path"
            )
        };
        let (host, port) = match text.trim().rsplit_once(':') {
            Some((host, port)) if !host.contains(':') || host.ends_with(']') => {
                (host, Some(port.parse().map_err(|_| invalid())?))
            }
            _ => (text.trim(), None),
        };
        let domain = host.strip_prefix("*.");
        let name = value::host(domain.unwrap_or(host)).map_err(|_| invalid())?;
        Ok(CalendarHost {
            name: if name.contains(':') { format!("[{name}]") } else { name },
            is_wildcard: domain.is_some(),
            port: port.filter(|port| *port != 443),
        })
    }

    /// Like [`Self::parse`], for an admin's entry. Only the operator can allow a top-level domain,
    /// a range of addresses, or a link-local address.
    pub fn parse_narrow(text: &str) -> Result<CalendarHost, String> {
        let invalid = || format!("“{text}” is not one server; enter a host like cloud.example.org");
        let host = Self::parse(text).map_err(|_| invalid())?;
        let address =
            host.name.trim_matches(['[', ']']).parse().map(|ip: IpAddr| ip.to_canonical());
        let is_domain = |(_, top): (&str, &str)| top.starts_with(char::is_alphabetic);
        let is_narrow = match address {
            _ if host.is_wildcard => host.name.rsplit_once('.').is_some_and(is_domain),
            Ok(IpAddr::V4(ip)) => !ip.is_link_local() && !ip.is_unspecified(),
            Ok(IpAddr::V6(ip)) => !ip.is_unicast_link_local() && !ip.is_unspecified(),
            Err(_) => true,
        };
        is_narrow.then_some(host).ok_or_else(invalid)
    }

    /// Whether it allows the host of a normalised URL. `port` is `None` for the default one.
    pub fn allows(&self, host: &str, port: Option<u16>) -> bool {
        let Some(prefix) = host.strip_suffix(self.name.as_str()) else { return false };
        port == self.port
            && if self.is_wildcard { prefix.ends_with('.') } else { prefix.is_empty() }
    }
}

impl fmt::Display for CalendarHost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.is_wildcard { "*." } else { "" }, self.name)?;
        self.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}
