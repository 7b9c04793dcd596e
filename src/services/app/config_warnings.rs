//! Detects reverse proxy misconfigurations. Each is logged once and shown on the admin page until
//! it is fixed.

use std::collections::BTreeSet;
use std::net::IpAddr;
use std::sync::{Mutex, PoisonError};

use greenroom_domain::limit::http as limit;
use serde::Serialize;

/// The problems detected since startup.
#[derive(Default)]
pub struct ProxyNotices {
    found: Mutex<ProxyProblems>,
}

#[derive(Default)]
struct ProxyProblems {
    proxies: BTreeSet<IpAddr>,
    silent: BTreeSet<IpAddr>,
    origins: BTreeSet<String>,
    upgrades_lost: bool,
}

/// A configuration problem that an admin should fix.
#[derive(Clone, Debug, Serialize)]
pub struct ProxyNotice {
    /// A stable code.
    pub code: &'static str,
    /// What is wrong.
    pub what: String,
    /// The line that fixes it, for Greenroom's or the proxy's configuration.
    pub fix: String,
}

/// The nginx directives that forward WebSockets.
pub const UPGRADE_LINES: &str = "proxy_http_version 1.1; proxy_set_header Upgrade \
    $http_upgrade; proxy_set_header Connection \"upgrade\";";

/// The nginx directive that forwards the client's address.
pub const CLIENT_LINE: &str = "proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;";

impl ProxyNotices {
    /// Records a request from a proxy at this address.
    pub fn proxy_seen(&self, at: IpAddr, trusted: bool, client: Option<IpAddr>) {
        if !trusted && self.is_new(|found| &mut found.proxies, at) {
            tracing::warn!(
                "requests arrive through an untrusted proxy at {at}, so all clients share one \
                 address and links may use the wrong host. If it is your proxy, set \
                 trusted_proxies = [\"{at}\"] and public_url (/help/proxy)"
            );
        }
        if client.is_none() && self.is_new(|found| &mut found.silent, at) {
            tracing::warn!(
                "the proxy at {at} does not forward the client address, so all clients share one \
                 address. nginx needs: {CLIENT_LINE}"
            );
        }
    }

    /// Records a WebSocket request whose `Upgrade` header was dropped by a proxy.
    pub fn upgrade_lost(&self) {
        let mut found = self.found.lock().unwrap_or_else(PoisonError::into_inner);
        if !std::mem::replace(&mut found.upgrades_lost, true) {
            tracing::warn!(
                "the reverse proxy does not forward WebSockets, so rooms cannot open. nginx \
                 needs: {UPGRADE_LINES}"
            );
        }
    }

    /// Records a successful upgrade, which clears that problem.
    pub fn upgraded(&self) {
        self.found.lock().unwrap_or_else(PoisonError::into_inner).upgrades_lost = false;
    }

    /// Whether a proxy is dropping WebSocket upgrades.
    pub fn loses_upgrades(&self) -> bool {
        self.found.lock().unwrap_or_else(PoisonError::into_inner).upgrades_lost
    }

    /// Records a WebSocket request from a disallowed origin.
    pub fn refused_origin(&self, origin: &str) {
        if self.is_new(|found| &mut found.origins, origin.to_owned()) {
            tracing::warn!(
                origin,
                "refused a WebSocket from this origin. If users open Greenroom at this address, \
                 set public_url to it; if it is another site of yours, add it to allowed_origins"
            );
        }
    }

    /// The open problems, given the `public_url` setting.
    pub fn all(&self, public_url: Option<&str>) -> Vec<ProxyNotice> {
        let found = self.found.lock().unwrap_or_else(PoisonError::into_inner);
        let mut all = Vec::new();
        let mut add =
            |code, what: &str, fix| all.push(ProxyNotice { code, what: what.into(), fix });
        if !found.proxies.is_empty() {
            let proxies: Vec<String> = found.proxies.iter().map(|at| format!("\"{at}\"")).collect();
            add(
                "proxy.untrusted",
                "Requests arrive through a proxy that is not listed in trusted_proxies, so all \
                 clients share one address.",
                format!("trusted_proxies = [{}]", proxies.join(", ")),
            );
            if public_url.is_none() {
                add(
                    "public_url.missing",
                    "public_url is not set, so links may use the wrong address.",
                    "public_url = \"https://rooms.example.org\"".to_owned(),
                );
            }
        }
        if !found.silent.is_empty() {
            add(
                "proxy.silent",
                "The proxy does not forward the client address. nginx needs this line.",
                CLIENT_LINE.to_owned(),
            );
        }
        if found.upgrades_lost {
            add(
                "proxy.upgrade",
                "The proxy does not forward WebSockets, so rooms cannot open. nginx needs these \
                 lines.",
                UPGRADE_LINES.to_owned(),
            );
        }
        all
    }

    fn is_new<T: Ord>(
        &self,
        set: impl FnOnce(&mut ProxyProblems) -> &mut BTreeSet<T>,
        value: T,
    ) -> bool {
        let mut found = self.found.lock().unwrap_or_else(PoisonError::into_inner);
        let set = set(&mut found);
        set.len() < limit::NOTICED_MAX && set.insert(value)
    }
}
