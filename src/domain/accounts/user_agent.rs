//! Names the browser and the device of a session, so that its owner can tell it from the others.
//!
//! **Invariant:** only names from these lists are kept, and never the header or a version.

use serde::{Deserialize, Serialize};

/// A token of the header, and its name. Browsers also send the tokens of those further down.
const BROWSERS: &[(&str, &str)] = &[
    ("Edg/", "Edge"),
    ("EdgA/", "Edge"),
    ("EdgiOS/", "Edge"),
    ("OPR/", "Opera"),
    ("SamsungBrowser/", "Samsung Internet"),
    ("Firefox/", "Firefox"),
    ("FxiOS/", "Firefox"),
    ("CriOS/", "Chrome"),
    ("Chrome/", "Chrome"),
    ("Safari/", "Safari"),
];

/// The same for devices.
const DEVICES: &[(&str, &str)] = &[
    ("iPhone", "iPhone"),
    ("iPad", "iPad"),
    ("Android", "Android"),
    ("CrOS", "Chromebook"),
    ("Windows", "Windows"),
    ("Macintosh", "Mac"),
    ("Linux", "Linux"),
];

/// What a client says that it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserAgent {
    /// Such as Firefox.
    pub browser: Option<String>,
    /// The kind of device or its operating system, such as iPhone or Windows.
    pub device: Option<String>,
}

impl UserAgent {
    /// Reads a `User-Agent` header.
    pub fn parse(header: &[u8]) -> UserAgent {
        let header = String::from_utf8_lossy(header);
        let find = |names: &[(&str, &str)]| {
            let found = names.iter().find(|(token, _)| header.contains(*token));
            found.map(|(_, name)| (*name).to_owned())
        };
        UserAgent { browser: find(BROWSERS), device: find(DEVICES) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_not_taken_for_those_that_it_imitates() {
        for (system, products, browser, device) in [
            ("Windows NT 10.0", "Chrome/140.0 Safari/537.36 Edg/140.0", "Edge", "Windows"),
            ("X11; CrOS x86_64", "Chrome/140.0 Safari/537.36", "Chrome", "Chromebook"),
            ("Linux; Android 10; K", "Chrome/140.0 Mobile Safari/537.36", "Chrome", "Android"),
            (
                "iPhone; CPU iPhone OS 18_6 like Mac OS X",
                "FxiOS/143 Safari/605",
                "Firefox",
                "iPhone",
            ),
            ("Macintosh; Intel Mac OS X 10_15_7", "Version/26.0 Safari/605.1.15", "Safari", "Mac"),
            ("X11; Linux x86_64; rv:143.0", "Gecko/20100101 Firefox/143.0", "Firefox", "Linux"),
        ] {
            let found = UserAgent::parse(format!("Mozilla/5.0 ({system}) {products}").as_bytes());
            assert_eq!(found.browser.as_deref(), Some(browser));
            assert_eq!(found.device.as_deref(), Some(device));
        }
        assert_eq!(UserAgent::parse(b"curl/8.5.0 \xff"), UserAgent::default());
    }
}
