//! Reports readiness, status and watchdog pings to the service manager, see sd_notify(3).
//!
//! Without `NOTIFY_SOCKET` it does nothing.

use std::ffi::OsStr;
use std::io;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::net;
use std::sync::Arc;
use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Replica};
use sd_notify::NotifyState::{self, Ready, Reloading, Status, Stopping, Watchdog};
use tokio::net::UnixDatagram;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{MissedTickBehavior, interval, timeout};

use crate::exit::ExitKind;

/// The connection to the service manager, if there is one.
#[derive(Clone, Default)]
pub(super) struct ServiceManager {
    socket: Option<Arc<UnixDatagram>>,
}

/// The exit code when the port or directory is in use. A service manager should retry, because it
/// may be released; a person should choose another.
pub(super) fn taken() -> ExitKind {
    match std::env::var_os("NOTIFY_SOCKET") {
        Some(_) => ExitKind::Unavailable,
        None => ExitKind::Refused,
    }
}

/// The send timeout, so that a stuck service manager cannot block the node.
const PATIENCE: Duration = Duration::from_secs(1);

impl ServiceManager {
    /// Connects to `NOTIFY_SOCKET`, if it is set.
    pub(super) fn of_environment() -> ServiceManager {
        let name = std::env::var_os("NOTIFY_SOCKET").filter(|name| !name.is_empty());
        let Some(name) = name else { return ServiceManager::default() };
        match connect(&name) {
            Ok(socket) => ServiceManager { socket: Some(Arc::new(socket)) },
            Err(error) => {
                tracing::warn!(?name, %error, "cannot connect to the service manager");
                ServiceManager::default()
            }
        }
    }

    /// Reports that the node is starting.
    pub(super) async fn starting(&self) {
        self.tell(&[Status("starting: loading data and connecting to the cluster")]).await;
    }

    /// Reports readiness, then sends status updates and watchdog pings until the result is dropped.
    pub(super) async fn ready(&self, replica: &Replica, url: &str) -> JoinSet<()> {
        let mut telling = JoinSet::new();
        if self.socket.is_none() {
            return telling;
        }
        let mut seat = replica.watch_seat();
        let now = *seat.borrow_and_update();
        self.tell(&[Ready, Status(&standing(now, url))]).await;
        telling.spawn(self.clone().follow(seat, url.to_owned()));
        if let Some(time) = sd_notify::watchdog_enabled().filter(|time| time.as_micros() > 1) {
            telling.spawn(self.clone().show_pulse(replica.clone(), time / 2));
        }
        telling
    }

    /// Reports that certificates and keys are being reloaded.
    pub(super) async fn reloading(&self) {
        match NotifyState::monotonic_usec_now() {
            Ok(now) => self.tell(&[Reloading, now]).await,
            Err(error) => tracing::warn!(%error, "cannot report the reload to the service manager"),
        }
    }

    /// Reports that the reload is complete.
    pub(super) async fn reloaded(&self) {
        self.tell(&[Ready]).await;
    }

    /// Reports that the node is shutting down.
    pub(super) async fn stopping(&self) {
        self.tell(&[Stopping, Status("stopping: closing sockets and finishing requests")]).await;
    }

    /// Reports every change of leader.
    async fn follow(self, mut seat: watch::Receiver<LeaderLocation>, url: String) {
        while seat.changed().await.is_ok() {
            let now = *seat.borrow_and_update();
            self.tell(&[Status(&standing(now, &url))]).await;
        }
    }

    /// Pings the watchdog while the log makes progress, so that a hung node is restarted.
    async fn show_pulse(self, replica: Replica, every: Duration) {
        let mut beats = interval(every);
        beats.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            beats.tick().await;
            if let Err(error) = replica.pulse().await {
                tracing::debug!(%error, "stopped pinging the watchdog");
                return;
            }
            self.tell(&[Watchdog]).await;
        }
    }

    async fn tell(&self, states: &[NotifyState<'_>]) {
        let Some(socket) = &self.socket else { return };
        let words = states.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
        let told = timeout(PATIENCE, socket.send(words.as_bytes())).await;
        if let Err(error) = told.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())) {
            tracing::debug!(%error, words, "cannot notify the service manager");
        }
    }
}

/// A name that starts with @ is an abstract socket, see unix(7).
fn connect(name: &OsStr) -> io::Result<UnixDatagram> {
    let address = match name.as_bytes() {
        [b'@', rest @ ..] => net::SocketAddr::from_abstract_name(rest)?,
        _ => net::SocketAddr::from_pathname(name)?,
    };
    let socket = net::UnixDatagram::unbound()?;
    socket.connect_addr(&address)?;
    socket.set_nonblocking(true)?;
    UnixDatagram::from_std(socket)
}

fn standing(seat: LeaderLocation, url: &str) -> String {
    match seat {
        LeaderLocation::Here => format!("leader; {url}"),
        LeaderLocation::There(leader) => format!("following node {leader}; {url}"),
        LeaderLocation::Nowhere => format!("no leader: most nodes cannot be reached; {url}"),
    }
}
