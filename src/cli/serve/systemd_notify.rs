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
pub(super) fn in_use_exit() -> ExitKind {
    match std::env::var_os("NOTIFY_SOCKET") {
        Some(_) => ExitKind::Unavailable,
        None => ExitKind::Refused,
    }
}

/// The send timeout, so that a stuck service manager cannot block the node.
const SEND_TIMEOUT: Duration = Duration::from_secs(1);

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
        self.notify(&[Status("starting: loading data and connecting to the cluster")]).await;
    }

    /// Reports readiness, then sends status updates and watchdog pings until the result is dropped.
    pub(super) async fn ready(&self, replica: &Replica, url: &str) -> JoinSet<()> {
        let mut tasks = JoinSet::new();
        if self.socket.is_none() {
            return tasks;
        }
        let mut location = replica.watch_leader_location();
        let now = *location.borrow_and_update();
        self.notify(&[Ready, Status(&status_line(now, url))]).await;
        tasks.spawn(self.clone().follow(location, url.to_owned()));
        if let Some(time) = sd_notify::watchdog_enabled().filter(|time| time.as_micros() > 1) {
            tasks.spawn(self.clone().ping_watchdog(replica.clone(), time / 2));
        }
        tasks
    }

    /// Reports that certificates and keys are being reloaded.
    pub(super) async fn reloading(&self) {
        match NotifyState::monotonic_usec_now() {
            Ok(now) => self.notify(&[Reloading, now]).await,
            Err(error) => tracing::warn!(%error, "cannot report the reload to the service manager"),
        }
    }

    /// Reports that the reload is complete.
    pub(super) async fn reloaded(&self) {
        self.notify(&[Ready]).await;
    }

    /// Reports that the node is shutting down.
    pub(super) async fn stopping(&self) {
        self.notify(&[Stopping, Status("stopping: closing sockets and finishing requests")]).await;
    }

    /// Reports every change of leader.
    async fn follow(self, mut location: watch::Receiver<LeaderLocation>, url: String) {
        while location.changed().await.is_ok() {
            let now = *location.borrow_and_update();
            self.notify(&[Status(&status_line(now, &url))]).await;
        }
    }

    /// Pings the watchdog while the log makes progress, so that a hung node is restarted.
    async fn ping_watchdog(self, replica: Replica, every: Duration) {
        let mut beats = interval(every);
        beats.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            beats.tick().await;
            if let Err(error) = replica.check_liveness().await {
                tracing::debug!(%error, "stopped pinging the watchdog");
                return;
            }
            self.notify(&[Watchdog]).await;
        }
    }

    async fn notify(&self, states: &[NotifyState<'_>]) {
        let Some(socket) = &self.socket else { return };
        let words = states.iter().map(ToString::to_string).collect::<Vec<_>>().join("\n");
        let sent = timeout(SEND_TIMEOUT, socket.send(words.as_bytes())).await;
        if let Err(error) = sent.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())) {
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

fn status_line(location: LeaderLocation, url: &str) -> String {
    match location {
        LeaderLocation::Here => format!("leader; {url}"),
        LeaderLocation::There(leader) => format!("following node {leader}; {url}"),
        LeaderLocation::Nowhere => format!("no leader: most nodes cannot be reached; {url}"),
    }
}
