//! The setting by which nodes find each other after their addresses have changed.

use std::net::{IpAddr, SocketAddr};

use super::super::value::SettingValue;
use super::{Setting, SettingType};

pub(super) const PEERS: Setting = Setting {
    key: "cluster_peers",
    env: "GREENROOM_CLUSTER_PEERS",
    flag: None,
    takes: SettingType::Names,
    default: Some("[]"),
    example: "",
    brief: "Where to look for the other nodes when their stored addresses do not answer",
    long: "Each entry is an address or a host name, with `:PORT` if the cluster port differs from \
         the stored one. A name may stand for several nodes, and the list may include this one. \
         The nodes' own host names are always tried. In the environment, separate the entries \
         with commas. See /help/three-nodes.",
    set: |settings, value| {
        let entries = value.list()?.iter().map(|entry| peer(entry));
        settings.cluster_peers = entries.collect::<Result<_, _>>()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::List(settings.cluster_peers.clone())),
    flagged: |_| None,
};

fn peer(entry: &str) -> Result<String, String> {
    let entry = entry.trim();
    let is_address = entry.parse::<SocketAddr>().is_ok()
        || entry.trim_matches(['[', ']']).parse::<IpAddr>().is_ok();
    let (host, port) = entry.split_once(':').unwrap_or((entry, "1"));
    let is_name = !host.is_empty()
        && host.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c))
        && port.parse::<u16>().is_ok();
    if is_address || is_name {
        return Ok(entry.to_owned());
    }
    Err(format!("{entry:?} is not a host or HOST:PORT, such as node2.example.org:8081"))
}
