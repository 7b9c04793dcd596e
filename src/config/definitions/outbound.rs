//! Outbound proxy settings.

use super::super::outbound_proxy::{ProxyBypass, ProxyChoice, ProxyUrl};
use super::super::value::SettingValue;
use super::{Setting, SettingType};

/// The value that turns off the environment's proxy.
const NONE: &str = "none";

pub(super) const PROXY: Setting = Setting {
    key: "outbound.proxy",
    env: "GREENROOM_OUTBOUND_PROXY",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "http://proxy.example.org:3128",
    brief: "HTTP proxy for the requests that Greenroom sends to other servers",
    long: "Write USER:PASSWORD@ before the host if the proxy needs them; they are never shown. \
         Without this setting, the proxy in HTTPS_PROXY or HTTP_PROXY is used for hosts that \
         cannot be reached directly; `none` turns that off. Loopback, cluster, LDAP and SMTP \
         connections never use a proxy. See /help/proxy#outbound-proxy.",
    set: |settings, value| {
        settings.outbound.proxy = Some(match value.text()? {
            none if none.eq_ignore_ascii_case(NONE) => ProxyChoice::Direct,
            url => ProxyChoice::Through(ProxyUrl::parse(url)?),
        });
        Ok(())
    },
    get: |settings| {
        Some(SettingValue::Text(match settings.outbound.proxy.as_ref()? {
            ProxyChoice::Direct => NONE.to_owned(),
            ProxyChoice::Through(proxy) => proxy.to_string(),
        }))
    },
    flagged: |_| None,
};

pub(super) const NO_PROXY: Setting = Setting {
    key: "outbound.no_proxy",
    env: "GREENROOM_OUTBOUND_NO_PROXY",
    flag: None,
    takes: SettingType::Names,
    default: Some("[]"),
    example: "",
    brief: "Hosts that are contacted without the proxy",
    long: "Each entry is a domain, which includes its subdomains, an IP address or a network \
         such as 10.0.0.0/8. Addresses and networks match only URLs that contain an address. \
         The entries of NO_PROXY apply too. In the environment, separate them with commas.",
    set: |settings, value| {
        let entries = value.list()?.iter().map(|entry| ProxyBypass::parse(entry));
        settings.outbound.no_proxy = entries.collect::<Result<_, _>>()?;
        Ok(())
    },
    get: |settings| {
        let entries = settings.outbound.no_proxy.iter().map(ProxyBypass::to_string);
        Some(SettingValue::List(entries.collect()))
    },
    flagged: |_| None,
};
