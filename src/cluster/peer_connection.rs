//! One connection for Raft RPCs to another node, driven by its own task.
//!
//! The connection outlives each RPC's short timeout. Otherwise a node with a slow handshake could
//! never be reached, because every RPC would start over.

use std::io;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use super::connect::{DialedPeer, Dialer, PeerStream};
use super::wire_protocol::{self, DONE, FRAME_BYTES_MAX, PeerService, RpcKind};

/// Why an RPC failed.
pub(super) enum RpcFailure {
    /// The node is unreachable. Raft backs off before retrying.
    NoWay(String),
    /// The connection broke.
    Broken(io::Error),
}

/// A queued RPC with the channel for its response.
type QueuedRpc = (RpcKind, Vec<u8>, oneshot::Sender<Result<Vec<u8>, RpcFailure>>);

/// A handle to the connection's task.
#[derive(Clone)]
pub(super) struct RpcConnection {
    calls: mpsc::Sender<QueuedRpc>,
}

/// The queue length. Raft has at most one RPC of each kind in flight.
const CALLS_WAITING_MAX: usize = 8;

/// A connection without a response for this long is closed. The next RPC opens a new one.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(2);

/// The slowest supported link, 4 Mbit/s. It also covers TCP's slow start between distant nodes.
const BYTES_PER_MS_MIN: u64 = 500;

impl RpcConnection {
    /// Starts connecting. RPCs queue until the connection is up.
    pub(super) fn open(dialer: Arc<OnceLock<Dialer>>, node: u64) -> RpcConnection {
        let (calls, waiting) = mpsc::channel(CALLS_WAITING_MAX);
        tokio::spawn(run(dialer, node, waiting));
        RpcConnection { calls }
    }

    /// Whether the connection has ended.
    pub(super) fn is_dead(&self) -> bool {
        self.calls.is_closed()
    }

    /// Sends an RPC and waits up to `time` for its response.
    pub(super) async fn call(
        &self,
        call: RpcKind,
        body: Vec<u8>,
        timeout: Duration,
    ) -> Result<Vec<u8>, RpcFailure> {
        let (sender, receiver) = oneshot::channel();
        if self.calls.try_send((call, body, sender)).is_err() {
            return Err(RpcFailure::NoWay("too many calls are already pending".to_owned()));
        }
        match tokio::time::timeout(timeout, receiver).await {
            Ok(Ok(result)) => result,
            Ok(Err(_)) => Err(RpcFailure::Broken(io::ErrorKind::ConnectionAborted.into())),
            Err(_) => Err(RpcFailure::NoWay("the call timed out".to_owned())),
        }
    }
}

/// How long it may take to send this request, sync it to a busy disk and get the response.
pub(super) fn response_timeout(body: &[u8]) -> Duration {
    transfer_timeout(body.len() as u64)
}

/// The same for this many bytes, in either direction.
pub(super) fn transfer_timeout(bytes: u64) -> Duration {
    RESPONSE_TIMEOUT + Duration::from_millis(bytes / BYTES_PER_MS_MIN)
}

async fn run(dialer: Arc<OnceLock<Dialer>>, node: u64, mut calls: mpsc::Receiver<QueuedRpc>) {
    let mut peer = match open(&dialer, node).await {
        Ok(peer) => peer,
        Err(why) => {
            calls.close();
            while let Some((_, _, sender)) = calls.recv().await {
                let _ = sender.send(Err(RpcFailure::NoWay(why.clone())));
            }
            return;
        }
    };
    while let Some((call, body, sender)) = calls.recv().await {
        if sender.is_closed() {
            // The caller timed out, and Raft has already retried.
            continue;
        }
        let mut result =
            in_time(response_timeout(&body), exchange(&mut peer.way, call, &body)).await;
        if !dialer.get().is_some_and(|dialer| dialer.runs.is_current(node, peer.run)) {
            result = Err(io::Error::other("the node was fenced or has restarted"));
        }
        let broken = result.is_err();
        let _ = sender.send(result.map_err(RpcFailure::Broken));
        if broken {
            return;
        }
    }
}

async fn open(dialer: &OnceLock<Dialer>, node: u64) -> Result<DialedPeer, String> {
    let Some(dialer) = dialer.get() else {
        return Err("this node has no certificate yet".to_owned());
    };
    dialer.dial(node, PeerService::Raft).await.map_err(|error| error.to_string())
}

async fn exchange(tls_stream: &mut PeerStream, call: RpcKind, body: &[u8]) -> io::Result<Vec<u8>> {
    wire_protocol::send_frame(tls_stream, &[&[call as u8], body]).await?;
    read_response(tls_stream).await
}

/// Reads the response to an RPC.
pub(super) async fn read_response(tls_stream: &mut PeerStream) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    if !wire_protocol::receive_frame(tls_stream, &mut bytes, FRAME_BYTES_MAX).await? {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    match bytes.split_first() {
        Some((&DONE, body)) => Ok(body.to_vec()),
        Some((_, why)) => Err(io::Error::other(String::from_utf8_lossy(why).into_owned())),
        None => Err(io::Error::other("the response is empty")),
    }
}

/// Runs I/O with a timeout.
pub(super) async fn in_time<T>(
    timeout: Duration,
    work: impl Future<Output = io::Result<T>>,
) -> io::Result<T> {
    tokio::time::timeout(timeout, work)
        .await
        .unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into()))
}
