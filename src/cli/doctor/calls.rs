//! The check of the media port for calls (510).

use greenroom_config::media::DEFAULT_PORT;
use greenroom_config::settings::Settings;
use serde_json::Value;

use super::finding::CheckResult;

/// Judges the node's report. A firewall between browsers and the node is not visible from here.
pub(super) fn port(settings: &Settings, report: &Value) -> CheckResult {
    let choose = "stop the program that uses the port, or set media.listen to a free one; then \
         restart the node";
    let is_local = settings.media.address(settings.listen).ip().is_loopback();
    let is_proxied = !settings.trusted_proxies.is_empty();
    match (report["media_port"].as_u64(), report["media_problem"].as_str()) {
        (None, None) => CheckResult::skipped("the running release has no calls"),
        (None, Some(why)) => CheckResult::fail(format!("calls are unavailable: {why}"), choose),
        (Some(port), Some(why)) => CheckResult::warn(
            format!("calls use port {port} until the next restart: {why}"),
            choose,
        ),
        (Some(_), None) if is_local && (is_proxied || settings.media.public_address.is_some()) => {
            CheckResult::warn(
                "calls work only on this machine, because the media port is on a loopback address",
                format!(
                    "set media.listen = \"0.0.0.0:{DEFAULT_PORT}\" and allow that port for UDP and \
                     TCP; a proxy cannot forward calls"
                ),
            )
        }
        (Some(port), None) if is_local => {
            CheckResult::ok(format!("UDP and TCP port {port} is open on this machine only"))
        }
        (Some(port), None) => CheckResult::ok(format!(
            "UDP and TCP port {port} is open; firewalls must allow it, and NAT needs \
             media.public_address"
        )),
    }
}
