//! Parses setting values: addresses, paths, origins, numbers and choices.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;

/// A setting's raw value, before validation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SettingValue {
    /// A string.
    Text(String),
    /// A list of strings.
    List(Vec<String>),
    /// An integer.
    Number(i64),
    /// A boolean.
    Switch(bool),
    /// A list of tables.
    Tables(serde_json::Value),
}

/// The maximum length of a host name (RFC 1035).
const HOST_CHARS_MAX: usize = 253;

impl SettingValue {
    /// The value as a non-empty string.
    pub(super) fn text(&self) -> Result<&str, String> {
        match self {
            SettingValue::Text(text) if text.trim().is_empty() => {
                Err("must not be empty; omit the setting to use its default".to_owned())
            }
            SettingValue::Text(text) if text.contains('\0') => {
                Err("must not contain the NUL character".to_owned())
            }
            SettingValue::Text(text) => Ok(text.trim()),
            SettingValue::List(_) => Err("expected a string, found a list".to_owned()),
            SettingValue::Number(_) => {
                Err("expected a string in quotes, found a number".to_owned())
            }
            SettingValue::Switch(_) => {
                Err("expected a string in quotes, found true or false".to_owned())
            }
            SettingValue::Tables(_) => Err("expected a string, found tables".to_owned()),
        }
    }

    /// The value as a list.
    pub(super) fn list(&self) -> Result<&[String], String> {
        match self {
            SettingValue::List(texts) => Ok(texts),
            _ => Err("expected a list, such as [\"https://one.example.org\"]".to_owned()),
        }
    }
}

impl SettingValue {
    /// The value as a boolean.
    pub(super) fn switch(&self) -> Result<bool, String> {
        match self {
            SettingValue::Switch(on) => Ok(*on),
            _ => Err("must be true or false, without quotes".to_owned()),
        }
    }

    /// The value as a list of tables.
    pub(super) fn tables(&self) -> Result<&serde_json::Value, String> {
        match self {
            SettingValue::Tables(tables) => Ok(tables),
            _ => Err(
                "expected tables: [[...]] in the file, a JSON list in the environment, such as \
                [{\"issuer\": \"https://id.example.org\"}]"
                    .to_owned(),
            ),
        }
    }
}

/// Parses a boolean from the environment. Other text is kept, so that validation rejects it.
pub(super) fn switch(text: &str) -> SettingValue {
    match text.trim().to_ascii_lowercase().as_str() {
        "true" | "1" | "yes" | "on" => SettingValue::Switch(true),
        "false" | "0" | "no" | "off" => SettingValue::Switch(false),
        _ => SettingValue::Text(text.to_owned()),
    }
}

/// An integer from `min` to `max`.
pub(super) fn number(value: &SettingValue, min: u64, max: u64) -> Result<u64, String> {
    let found = match value {
        SettingValue::Number(number) => u64::try_from(*number).ok(),
        SettingValue::Text(text) => text.trim().parse().ok(),
        _ => None,
    };
    let within = found.filter(|number| (min..=max).contains(number));
    within.ok_or_else(|| format!("must be a whole number from {min} to {max}, without quotes"))
}

/// An address to listen on.
pub(super) fn address(value: &SettingValue) -> Result<SocketAddr, String> {
    let text = value.text()?;
    // A missing host or `localhost` means loopback.
    let here = text.strip_prefix("localhost:").or_else(|| text.strip_prefix(':'));
    let port = here.and_then(|port| port.parse().ok());
    if let Some(port) = port {
        return Ok(SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), port));
    }
    text.parse().map_err(|_| {
        format!(
            "`{text}` is not an address to listen on: expected IP:PORT, such as 127.0.0.1:8080, \
             0.0.0.0:8080 for every interface, or [::1]:8080"
        )
    })
}

/// A path.
pub(super) fn path(value: &SettingValue) -> Result<PathBuf, String> {
    value.text().map(PathBuf::from)
}

/// One of the given choices.
pub(super) fn choice<T: Copy>(value: &SettingValue, choices: &[(&str, T)]) -> Result<T, String> {
    let text = value.text()?;
    let found = choices.iter().find(|(name, _)| *name == text);
    found.map(|(_, value)| *value).ok_or_else(|| {
        let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
        format!("`{text}` is not one of {}", names.join(", "))
    })
}

/// A host name or IP address, in lower case and without a port.
pub fn host(text: &str) -> Result<String, String> {
    let lower = text.trim().to_ascii_lowercase();
    let bare = lower.trim_start_matches('[').trim_end_matches(']');
    let is_label = |label: &str| {
        !label.is_empty()
            && label.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    let is_name = lower.len() <= HOST_CHARS_MAX && lower.split('.').all(is_label);
    match bare.parse::<IpAddr>() {
        Ok(address) => Ok(address.to_string()),
        Err(_) if is_name => Ok(lower),
        Err(_) => Err(format!(
            "`{text}` is not a host name or IP address: expected rooms.example.org or 10.0.0.1, \
             without scheme and port"
        )),
    }
}

/// Normalises an origin as browsers do in `Origin`: lower case, without the default port.
pub fn origin(text: &str) -> Result<String, String> {
    let invalid = |why: &str| {
        Err(format!(
            "`{text}` {why}: expected scheme, host and port, such as https://rooms.example.org"
        ))
    };
    let lower = text.trim().to_ascii_lowercase();
    let Some((scheme, rest)) = lower.split_once("://") else {
        return invalid("has no scheme");
    };
    let own_port = match scheme {
        "https" => "443",
        "http" => "80",
        _ => return invalid("is neither http nor https"),
    };
    let authority = rest.strip_suffix('/').unwrap_or(rest);
    if authority.contains(['/', '?', '#']) {
        return invalid("must not have a path");
    }
    if authority.contains('@') {
        return invalid("must not have a user name");
    }
    let (host, port) = match authority.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => (host, Some(port)),
        _ => (authority, None),
    };
    if !is_host(host) {
        return invalid("has no valid host name (write non-ASCII names in their xn-- form)");
    }
    match port {
        None => Ok(format!("{scheme}://{host}")),
        Some(port) if port == own_port => Ok(format!("{scheme}://{host}")),
        // Reformat the number, because a browser sends 08080 as 8080.
        Some(port) if port.bytes().all(|b| b.is_ascii_digit()) => match port.parse::<u16>() {
            Ok(port @ 1..) => Ok(format!("{scheme}://{host}:{port}")),
            _ => invalid("has no valid port"),
        },
        Some(_) => invalid("has no valid port"),
    }
}

fn is_host(host: &str) -> bool {
    if let Some(inner) = host.strip_prefix('[') {
        return inner.strip_suffix(']').is_some_and(|ip| ip.parse::<std::net::Ipv6Addr>().is_ok());
    }
    let good = |b: u8| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.' | b'_');
    !host.is_empty()
        && host.len() <= HOST_CHARS_MAX
        && host.bytes().all(good)
        && !host.starts_with(['-', '.'])
        && !host.contains("..")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_are_names_or_addresses() {
        for (text, wanted) in [
            ("Rooms.Example.org", "rooms.example.org"),
            ("10.0.0.1", "10.0.0.1"),
            ("[::1]", "::1"),
            ("greenroom", "greenroom"),
        ] {
            assert_eq!(host(text).unwrap(), wanted);
        }
        for text in ["", "https://a", "a:80", "a..b", "-a", "a-.org", "*.example.org", "a b", "ü"]
        {
            assert!(host(text).is_err(), "{text}");
        }
    }

    #[test]
    fn origins_are_normalised_as_browsers_send_them() {
        for (given, wanted) in [
            ("https://rooms.example.org", "https://rooms.example.org"),
            (" HTTPS://Rooms.Example.ORG/ ", "https://rooms.example.org"),
            ("https://rooms.example.org:443", "https://rooms.example.org"),
            ("http://rooms.example.org:80/", "http://rooms.example.org"),
            ("http://rooms.example.org:443", "http://rooms.example.org:443"),
            ("http://localhost:05173", "http://localhost:5173"),
            ("http://[::1]:8080", "http://[::1]:8080"),
            ("http://[::1]", "http://[::1]"),
        ] {
            assert_eq!(origin(given).as_deref(), Ok(wanted), "{given}");
        }
        for invalid in [
            "",
            "null",
            "*",
            "rooms.example.org",
            "ftp://rooms.example.org",
            "https://",
            "https://:8080",
            "https://a/b",
            "https://a?b",
            "https://user@a",
            "https://a:0",
            "https://a:65536",
            "https://a:+80",
            "https://a:",
            "https://a b",
            "https://*.example.org",
            "https://[::1",
            "https://müller.example",
        ] {
            assert!(origin(invalid).is_err(), "{invalid}");
        }
    }

    #[test]
    fn number_outside_its_range_is_rejected() {
        let number = |value: SettingValue| number(&value, 1, 750);
        assert_eq!(number(SettingValue::Number(750)), Ok(750));
        assert_eq!(number(SettingValue::Text(" 7 ".to_owned())), Ok(7));
        for invalid in [0, -1, 751, i64::MIN] {
            let why = number(SettingValue::Number(invalid)).unwrap_err();
            assert!(why.contains("from 1 to 750"), "{invalid}: {why}");
        }
        for invalid in ["", "seven", "7.5", "0x7", "99999999999999999999"] {
            assert!(number(SettingValue::Text(invalid.to_owned())).is_err(), "{invalid}");
        }
        assert!(number(SettingValue::List(Vec::new())).is_err());
        assert!(SettingValue::Number(7).text().is_err() && SettingValue::Number(7).list().is_err());
    }

    #[test]
    fn address_without_a_host_is_loopback() {
        let address =
            |text: &str| address(&SettingValue::Text(text.to_owned())).map(|a| a.to_string());
        for (given, wanted) in [
            ("127.0.0.1:8080", "127.0.0.1:8080"),
            ("0.0.0.0:0", "0.0.0.0:0"),
            ("[::]:8080", "[::]:8080"),
            ("localhost:8080", "127.0.0.1:8080"),
            (":0", "127.0.0.1:0"),
        ] {
            assert_eq!(address(given).as_deref(), Ok(wanted));
        }
        for invalid in ["", "8080", "127.0.0.1", "localhost:", "example.org:80", "127.0.0.1:65536"]
        {
            assert!(address(invalid).is_err(), "{invalid}");
        }
    }
}
