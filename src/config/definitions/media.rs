//! The settings of audio and video calls.

use std::net::{IpAddr, SocketAddr};

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

/// The limit on TURN URLs. Browsers try all of them, and get slow with more.
const TURN_URLS_MAX: usize = 4;

pub(super) const LISTEN: Setting = Setting {
    key: "media.listen",
    env: "GREENROOM_MEDIA_LISTEN",
    flag: None,
    takes: SettingType::Address,
    default: None,
    example: "0.0.0.0:7490",
    brief: "Address and port for audio and video calls, over UDP and TCP",
    long: "Defaults to the address of `listen` with port 7490, or with a free port if that one is \
         taken or `listen` has port 0. Browsers connect to it directly, so set it if `listen` is \
         a loopback address behind a proxy. If it cannot be opened, the node starts without \
         calls; see /help/calls.",
    set: |settings, value| value::address(value).map(|at| settings.media.listen = Some(at)),
    get: |settings| settings.media.listen.map(|address| SettingValue::Text(address.to_string())),
    flagged: |_| None,
};

pub(super) const PUBLIC_ADDRESS: Setting = Setting {
    key: "media.public_address",
    env: "GREENROOM_MEDIA_PUBLIC_ADDRESS",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "203.0.113.7",
    brief: "IP address or host name at which browsers reach the media port from behind NAT",
    long: "Needed behind a router, in a container, and on cloud machines whose public address is \
         not on an interface. Add a port, as in `203.0.113.7:3478`, if the forwarded port differs. \
         The node looks a name up when someone joins, at most once a minute. The machine's own \
         addresses are still offered to local users. Each node of a cluster needs its own address \
         or port.",
    set: |settings, value| {
        let text = value.text()?;
        let (address, name) = (public_address(text), public_name(text));
        if address.is_none() && name.is_none() {
            return Err(format!(
                "`{text}` is not a public address: expected an IP address or host name with an \
                 optional port, such as 203.0.113.7 or calls.example.org:7490"
            ));
        }
        (settings.media.public_address, settings.call_network.public_name) = (address, name);
        Ok(())
    },
    get: |settings| {
        let address = settings.media.public_address.map(|at| match at.port() {
            0 => at.ip().to_string(),
            _ => at.to_string(),
        });
        let name = settings.call_network.public_name.as_ref().map(|(name, port)| match port {
            0 => name.clone(),
            _ => format!("{name}:{port}"),
        });
        address.or(name).map(SettingValue::Text)
    },
    flagged: |_| None,
};

pub(super) const FALLBACK_PORT: Setting = Setting {
    key: "media.fallback_port",
    env: "GREENROOM_MEDIA_FALLBACK_PORT",
    flag: None,
    takes: SettingType::Number(0, 65_535),
    default: None,
    example: "443",
    brief: "TCP port for calls from networks that block the media port",
    long: "A node that serves HTTPS also accepts calls on that port, and needs no setting. Set it \
         if another port leads to the HTTPS port or the media port, such as 443 on a proxy that \
         passes on connections without TLS; see /help/calls. 0 turns the fallback off.",
    set: |settings, value| {
        let port = value::number(value, 0, 65_535)?;
        settings.call_network.fallback_port = u16::try_from(port).ok();
        Ok(())
    },
    get: |settings| {
        settings.call_network.fallback_port.map(|port| SettingValue::Number(port.into()))
    },
    flagged: |_| None,
};

pub(super) const TURN_URLS: Setting = Setting {
    key: "media.turn_urls",
    env: "GREENROOM_MEDIA_TURN_URLS",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "turns:turn.example.org:443?transport=tcp",
    brief: "URLs of a TURN server that relays calls, separated by commas",
    long: "For networks that allow only TLS. Browsers get the URLs when they join a call, and the \
         node never contacts the server. It needs `media.turn_secret_file`.",
    set: |settings, value| {
        let urls = value.text()?.split(',').map(|url| turn_url(url.trim()));
        let urls: Vec<String> = urls.collect::<Result<_, _>>()?;
        if urls.len() > TURN_URLS_MAX {
            let count = urls.len();
            return Err(format!("has {count} URLs, but at most {TURN_URLS_MAX} are allowed"));
        }
        settings.call_network.turn_urls = urls;
        Ok(())
    },
    get: |settings| {
        let urls = &settings.call_network.turn_urls;
        (!urls.is_empty()).then(|| SettingValue::Text(urls.join(",")))
    },
    flagged: |_| None,
};

pub(super) const TURN_SECRET_FILE: Setting = Setting {
    key: "media.turn_secret_file",
    env: "GREENROOM_MEDIA_TURN_SECRET_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/turn-secret",
    brief: "File whose first line is the secret shared with the TURN server",
    long: "In coturn this is `static-auth-secret`. Browsers get credentials that are derived from \
         it and expire after 12 hours.",
    set: |settings, value| {
        value::path(value).map(|at| settings.call_network.turn_secret_file = Some(at))
    },
    get: |settings| {
        let path = settings.call_network.turn_secret_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

fn public_address(text: &str) -> Option<SocketAddr> {
    let without_port = || text.parse::<IpAddr>().ok().map(|ip| SocketAddr::new(ip, 0));
    let is_host = |at: &SocketAddr| match at.ip() {
        IpAddr::V4(ip) if ip.is_link_local() || ip.is_broadcast() => false,
        ip => !ip.is_unspecified() && !ip.is_multicast(),
    };
    text.parse().ok().or_else(without_port).filter(is_host)
}

fn public_name(text: &str) -> Option<(String, u16)> {
    let (name, port) = host_and_port(text)?;
    // A mistyped IP address is not a name.
    let is_name = name.rsplit('.').next()?.starts_with(|first: char| first.is_ascii_alphabetic());
    (is_name && !name.contains(':')).then_some((name, port))
}

/// Splits `host` or `host:port`. A missing port is 0.
fn host_and_port(text: &str) -> Option<(String, u16)> {
    let (host, port) = match text.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => {
            let is_number = port.bytes().all(|byte| byte.is_ascii_digit());
            (host, port.parse().ok().filter(|port| is_number && *port > 0)?)
        }
        _ => (text, 0),
    };
    let is_bracketed = host.starts_with('[') && host.ends_with(']');
    let is_clear = host.contains(':') == is_bracketed && !host.contains(char::is_whitespace);
    Some((value::host(host).ok().filter(|_| is_clear)?, port))
}

/// A URL as RFC 7065 defines it. Browsers refuse all URLs if one is malformed.
fn turn_url(url: &str) -> Result<String, String> {
    let transports = ["?transport=udp", "?transport=tcp"];
    let bare = transports.iter().find_map(|end| url.strip_suffix(end)).unwrap_or(url);
    let address = bare.strip_prefix("turn:").or_else(|| bare.strip_prefix("turns:"));
    address.and_then(host_and_port).map(|_| url.to_owned()).ok_or_else(|| {
        format!(
            "`{url}` is not a TURN URL: expected turn:turn.example.org:3478 or \
             turns:turn.example.org:443?transport=tcp"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_public_name_is_a_host_name_with_an_optional_port() {
        assert_eq!(public_name("Calls.example.org"), Some(("calls.example.org".to_owned(), 0)));
        assert_eq!(public_name("calls:3478"), Some(("calls".to_owned(), 3_478)));
        for text in ["0.0.0.0", "203.0.113.256", "fe80::1", "[fe80::1]", "a:0", "a:", "https://a"] {
            assert_eq!(public_name(text), None, "{text}");
        }
    }

    #[test]
    fn turn_urls_are_those_that_browsers_accept() {
        for url in ["turn:a.example", "turns:a.example:443?transport=tcp", "turn:[::1]:3478"] {
            assert_eq!(turn_url(url).as_deref(), Ok(url));
        }
        for url in ["", "stun:a", "turn://a", "turn:u@a", "turn:a?transport=tls", "turn: a"] {
            assert!(turn_url(url).is_err(), "{url}");
        }
    }
}
