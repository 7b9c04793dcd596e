//! Socket activation: takes the listeners opened by systemd, see sd_listen_fds(3).

use std::net::{SocketAddr, TcpListener};
use std::path::Path;

use greenroom_config::settings::Settings;
use listenfd::ListenFd;

use crate::exit::CliError;
use crate::package_detection;

/// The listeners passed by systemd, by their `FileDescriptorName`.
#[derive(Default)]
pub struct ActivatedSockets {
    /// Replaces `listen`.
    pub(super) http: Option<TcpListener>,
    /// Replaces `tls.redirect_listen`.
    pub(super) redirect: Option<TcpListener>,
}

/// The folder of socket units that systemd starts at boot.
const UNITS: &str = "/etc/systemd/system/sockets.target.wants";

impl ActivatedSockets {
    /// Takes the passed sockets. This changes the environment, so call it before starting threads.
    pub fn take() -> Result<ActivatedSockets, CliError> {
        let names = std::env::var("LISTEN_FDNAMES").unwrap_or_default();
        let mut names = names.split(':');
        let mut sockets = ListenFd::from_env();
        let mut passed = ActivatedSockets::default();
        for n in 0..sockets.len() {
            let name = names.next().unwrap_or_default();
            let place = match name {
                "http" => &mut passed.http,
                "redirect" => &mut passed.redirect,
                _ => return Err(unusable(name, "it is neither `http` nor `redirect`")),
            };
            if place.is_some() {
                return Err(unusable(name, "another socket has the same name"));
            }
            let socket = sockets.take_tcp_listener(n);
            *place = socket.map_err(|error| unusable(name, &error.to_string()))?;
        }
        Ok(passed)
    }

    /// Overrides the settings with the sockets' actual addresses.
    pub(super) fn settle(&self, settings: &mut Settings) {
        let address = |socket: &TcpListener| socket.local_addr().ok();
        if let Some(open) = self.http.as_ref().and_then(address) {
            warn_if_overridden("listen", Some(settings.listen), open);
            settings.listen = open;
        }
        if let Some(open) = self.redirect.as_ref().and_then(address) {
            warn_if_overridden("tls.redirect_listen", settings.tls.redirect_listen, open);
            settings.tls.redirect_listen = Some(open);
        }
    }
}

fn warn_if_overridden(setting: &str, set: Option<SocketAddr>, open: SocketAddr) {
    if set.is_none_or(|set| set.port() != open.port()) {
        tracing::warn!(
            %open,
            "the service manager opened a different port than `{setting}`; fix it with: {}",
            package_detection::RESTART
        );
    }
}

fn unusable(name: &str, why: &str) -> CliError {
    CliError::usage(format!("the socket `{name}` from the service manager cannot be used"))
        .why(why)
        .next("set FileDescriptorName in its unit to http or redirect, and ListenStream to a port")
}

/// Whether systemd holds this port for the node, so that a check cannot bind it.
pub(super) fn is_held_by_systemd(port: u16) -> bool {
    is_named_in(Path::new(UNITS), port)
}

/// Whether systemd opens a different port for the node, so that `listen` has no effect.
pub(crate) fn opens_another(port: u16) -> bool {
    is_another(Path::new(UNITS), port)
}

fn is_another(units: &Path, port: u16) -> bool {
    units.join("greenroom.socket").exists() && !is_named_in(units, port)
}

fn is_named_in(units: &Path, port: u16) -> bool {
    let Ok(units) = std::fs::read_dir(units) else { return false };
    let own_units = units.flatten().filter(|unit| {
        let name = unit.file_name();
        name.to_string_lossy().starts_with("greenroom")
    });
    own_units.filter_map(|unit| std::fs::read_to_string(unit.path()).ok()).any(|unit| {
        let streams = unit.lines().filter_map(|line| line.strip_prefix("ListenStream="));
        streams.filter_map(|at| at.rsplit(':').next()).any(|at| at.trim().parse() == Ok(port))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ports_in_greenroom_socket_units_are_detected() {
        let dir = tempfile::tempdir().unwrap();
        for (name, text) in [
            ("greenroom.socket", "[Socket]\n# ListenStream=81\nListenStream=443\n"),
            ("greenroom-redirect.socket", "[Socket]\nListenStream=0.0.0.0:80\n"),
            ("other.socket", "[Socket]\nListenStream=82\n"),
        ] {
            std::fs::write(dir.path().join(name), text).unwrap();
        }
        let found = [80, 81, 82, 443].map(|port| is_named_in(dir.path(), port));
        assert_eq!(found, [true, false, false, true]);
        assert!(is_another(dir.path(), 8_080) && !is_another(dir.path(), 443));
        assert!(!is_named_in(&dir.path().join("none"), 443));
    }

    #[test]
    fn activated_sockets_override_the_listen_settings() {
        let socket = TcpListener::bind("127.0.0.1:0").unwrap();
        let open = socket.local_addr().unwrap();
        let mut settings = Settings::of_text("g.toml", "listen = \"0.0.0.0:443\"").unwrap();
        ActivatedSockets { http: Some(socket), redirect: None }.settle(&mut settings);
        assert_eq!((settings.listen, settings.tls.redirect_listen), (open, None));
    }
}
