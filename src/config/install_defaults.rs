//! Generates the settings file for a new installation from its public host name and proxies.
//!
//! **Invariant:** remote users always connect over HTTPS, to this node or to a proxy.

use std::net::{IpAddr, Ipv6Addr};

use super::cidr::IpNetwork;
use super::help_and_template::{ChosenSetting, template_with};
use super::value;

/// The public address and proxies of a new installation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublicSite {
    url: String,
    port: u16,
    proxies: Vec<IpNetwork>,
}

/// The default HTTPS port.
pub(super) const HTTPS_PORT: u16 = 443;

/// The listening port behind a proxy.
const PROXIED_PORT: u16 = 8_080;

/// The cluster port, used when `listen` plus one would be a privileged port.
pub(super) const CLUSTER_PORT: u16 = 8_081;

/// Ports below this one are privileged.
const FIRST_UNPRIVILEGED_PORT: u16 = 1_024;

impl PublicSite {
    /// Parses HOST or HOST:PORT and the proxies' networks.
    ///
    /// # Errors
    ///
    /// Returns what is wrong and what is expected.
    pub fn read(name: &str, proxies: &[String]) -> Result<PublicSite, String> {
        let typed = name.trim();
        // Accept a URL copied from the address bar.
        let scheme = ["https://", "http://"].iter().find_map(|scheme| typed.strip_prefix(scheme));
        let name = scheme.unwrap_or(typed).trim_end_matches('/');
        let with_port = || {
            let (host, port) = name.rsplit_once(':')?;
            Some((value::host(host).ok()?, port.parse().ok().filter(|port| *port > 0)?))
        };
        let found = value::host(name).ok().map(|host| (host, HTTPS_PORT)).or_else(with_port);
        let (host, port) = found.filter(|(host, _)| is_usable_host(host)).ok_or_else(|| {
            let letters =
                if name.is_ascii() { "" } else { "; write non-ASCII names in their xn--… form" };
            format!(
                "`{name}` is not a valid host name: expected the part after https://, such as \
                 rooms.example.org, 10.0.0.1 or rooms.example.org:8443{letters}"
            )
        })?;
        let host = match host.parse::<Ipv6Addr>() {
            Ok(address) => format!("[{address}]"),
            Err(_) => host,
        };
        let proxies =
            proxies.iter().map(|text| IpNetwork::parse(text)).collect::<Result<_, _>>()?;
        Ok(PublicSite { url: value::origin(&format!("https://{host}:{port}"))?, port, proxies })
    }

    /// Two lines of instructions to show after writing the file.
    pub fn next_steps(&self) -> String {
        let url = &self.url;
        let start = format!(
            "Next: `greenroom serve`, or `sudo /usr/lib/greenroom/service restart` if it runs as \
             a service; then open {url}"
        );
        let safe = if self.proxies.is_empty() {
            format!(
                "Browsers warn until they trust the certificate: for a public name, set \
             `tls.acme.domain` in this file; otherwise configure your own, or install the one \
             from {url}/trust/greenroom.crt"
            )
        } else {
            format!(
                "The proxy must forward {url} to port {PROXIED_PORT}, including WebSockets, with \
             X-Forwarded-For and X-Forwarded-Proto"
            )
        };
        format!("{start}\n{safe}")
    }

    fn chosen(&self) -> Vec<ChosenSetting> {
        let set = |key, value: &str| (key, Some(value.to_owned()));
        let public_url = set("public_url", &self.url);
        if !self.proxies.is_empty() {
            // Only a proxy on another machine needs a public port.
            let is_local = self.proxies.iter().all(|network| network.is_loopback());
            let host = if is_local { "127.0.0.1" } else { "0.0.0.0" };
            let networks: Vec<String> = self.proxies.iter().map(IpNetwork::to_string).collect();
            return vec![
                public_url,
                set("listen", &format!("{host}:{PROXIED_PORT}")),
                set("trusted_proxies", &networks.join(",")),
                // A proxy cannot forward calls.
                set("media.listen", &format!("0.0.0.0:{}", super::media::DEFAULT_PORT)),
            ];
        }
        // `[::]` also accepts IPv4.
        let all = if self.url.contains('[') { "[::]" } else { "0.0.0.0" };
        let mut chosen = vec![public_url, set("listen", &format!("{all}:{}", self.port))];
        if self.port < FIRST_UNPRIVILEGED_PORT {
            chosen.push(set("cluster_listen", &format!("0.0.0.0:{CLUSTER_PORT}")));
        }
        if self.port == HTTPS_PORT {
            chosen.push(set("tls.redirect_listen", &format!("{all}:80")));
        }
        chosen.push(set("tls.local_authority", "true"));
        // Shown as the ways to a certificate that browsers trust.
        chosen.push(("tls.acme.domain", None));
        chosen.extend([("tls.certificate_file", None), ("tls.key_file", None)]);
        chosen
    }
}

/// Whether a browser could use the host. `0.0.0.0` is no destination, and a name that ends in a
/// number, such as `192.168.1.300`, is a mistyped address.
fn is_usable_host(host: &str) -> bool {
    match host.parse::<IpAddr>() {
        Ok(address) => !address.is_unspecified(),
        Err(_) => {
            let last = host.rsplit('.').next().unwrap_or_default();
            !last.bytes().all(|byte| byte.is_ascii_digit())
        }
    }
}

/// The settings file, with the site's settings set and the rest as comments. Without a site it sets
/// only the given data directory.
pub fn file(site: Option<&PublicSite>, data_dir: Option<&str>) -> String {
    let mut chosen = site.map_or_else(Vec::new, PublicSite::chosen);
    chosen.extend(data_dir.map(|path| ("data_dir", Some(path.to_owned()))));
    template_with(&chosen)
}

#[cfg(test)]
mod tests {
    use super::super::settings::Settings;
    use super::super::tls::ListenSchemes;
    use super::*;

    fn made(name: &str, proxies: &[&str]) -> Settings {
        let proxies: Vec<String> = proxies.iter().map(|text| (*text).to_owned()).collect();
        let site = PublicSite::read(name, &proxies).unwrap();
        assert_eq!(site.next_steps().lines().count(), 2);
        Settings::of_text("g.toml", &file(Some(&site), Some("/srv/rooms"))).unwrap()
    }

    #[test]
    fn public_url_is_always_https() {
        for (name, url, listen) in [
            ("Rooms.Example.org", "https://rooms.example.org", "0.0.0.0:443"),
            ("greenroom", "https://greenroom", "0.0.0.0:443"),
            ("https://Rooms.Example.org/", "https://rooms.example.org", "0.0.0.0:443"),
            ("http://rooms.lan:8443", "https://rooms.lan:8443", "0.0.0.0:8443"),
            ("10.0.0.1", "https://10.0.0.1", "0.0.0.0:443"),
            ("fd00::1", "https://[fd00::1]", "[::]:443"),
            ("rooms.lan:8443", "https://rooms.lan:8443", "0.0.0.0:8443"),
            ("[fd00::1]:8443", "https://[fd00::1]:8443", "[::]:8443"),
        ] {
            let settings = made(name, &[]);
            assert_eq!(settings.public_url.as_deref(), Some(url));
            assert_eq!(settings.listen.to_string(), listen, "{name}");
            assert_eq!(settings.schemes(), ListenSchemes::Secure, "{name}");
            assert_eq!(settings.data_dir.to_str(), Some("/srv/rooms"));
            let usual = settings.listen.port() == 443;
            assert_eq!(settings.tls.redirect_listen.is_some(), usual, "{name}");
            assert_eq!(settings.cluster_listen.is_some(), usual, "444 would be root's");
        }
    }

    #[test]
    fn proxy_setup_serves_plain_http_and_trusts_only_the_proxy() {
        for (proxies, listen) in [
            (&["127.0.0.1", "::1"][..], "127.0.0.1:8080"),
            (&["127.0.0.1", "10.0.0.0/8"][..], "0.0.0.0:8080"),
        ] {
            let settings = made("rooms.example.org", proxies);
            assert_eq!(settings.listen.to_string(), listen);
            assert_eq!(settings.trusted_proxies.len(), 2);
            assert_eq!(settings.public_url.as_deref(), Some("https://rooms.example.org"));
            assert_eq!(settings.schemes(), ListenSchemes::Plain, "the proxy speaks https");
        }
    }

    #[test]
    fn invalid_site_name_is_rejected() {
        for invalid in
            ["", "https://", "a b", "a.example/x", "a.example:0", "a:99999", "*", "0.0.0.0", "::"]
        {
            let why = PublicSite::read(invalid, &[]).unwrap_err();
            assert!(why.contains("rooms.example.org"), "{invalid}: {why}");
        }
        for invalid in ["0.0.0.0", "::", "192.168.1.300", "8443", "bücher.example"] {
            let why = PublicSite::read(invalid, &[]).unwrap_err();
            assert_eq!(why.contains("xn--"), !invalid.is_ascii(), "{invalid}: {why}");
        }
        assert!(PublicSite::read("a.example", &["10.1.0.0/8".to_owned()]).is_err());
    }
}
