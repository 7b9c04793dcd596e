//! Pool of keep-alive HTTP connections to other nodes.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use axum::body::Body;
use greenroom_cluster::{Replica, Unavailable};
use greenroom_domain::limit::{self, pools};
use greenroom_runtime::pool::{Pool, PoolFull, PoolPermit};
use hyper::body::Incoming;
use hyper::client::conn::http1::{self, SendRequest};
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;

use crate::error::FailoverOutcome;

/// The pooled connections, by node id.
pub(crate) struct PeerPool {
    idle: Mutex<HashMap<u64, Vec<PeerConnection>>>,
    permits: Pool,
}

/// One connection.
pub(crate) struct PeerConnection {
    sender: SendRequest<Body>,
    last_used: Instant,
}

impl PeerPool {
    /// An empty pool.
    pub(crate) fn new() -> PeerPool {
        PeerPool { idle: Mutex::default(), permits: Pool::new(pools::FORWARDS) }
    }

    /// Waits for a forwarding permit. Requesters are served in turn.
    pub(crate) async fn acquire(&self) -> Result<PoolPermit, PoolFull> {
        self.permits.acquire().await
    }

    /// Returns an idle connection to the node, or opens a new one.
    pub(crate) async fn to(
        &self,
        replica: &Replica,
        node: u64,
    ) -> Result<PeerConnection, Unavailable> {
        if let Some(connection) = self.take_idle(node) {
            return Ok(connection);
        }
        let max_wait = Duration::from_secs(limit::PEER_DIAL_SECONDS);
        let dialled = timeout(max_wait, async { open(replica.dial(node).await?).await });
        dialled.await.unwrap_or(Err(Unavailable::NoLeader))
    }

    /// Returns a connection to the pool. It may still be streaming a response body.
    pub(crate) fn keep(&self, node: u64, connection: PeerConnection) {
        let mut pooled = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        let connections = pooled.entry(node).or_default();
        if connections.len() < limit::PEER_LINES_MAX {
            connections.push(connection);
        }
    }

    fn take_idle(&self, node: u64) -> Option<PeerConnection> {
        let mut pooled = self.idle.lock().unwrap_or_else(PoisonError::into_inner);
        let connections = pooled.get_mut(&node)?;
        let idle = Duration::from_secs(limit::PEER_LINE_IDLE_SECONDS);
        connections.retain(|connection| {
            !connection.sender.is_closed() && connection.last_used.elapsed() < idle
        });
        // The most recently used connection is the least likely to have been closed.
        let free = connections.iter().rposition(|connection| connection.sender.is_ready())?;
        Some(connections.swap_remove(free))
    }
}

impl PeerConnection {
    /// Sends a request and waits for the response headers.
    pub(crate) async fn send(
        &mut self,
        request: Request<Body>,
    ) -> Result<Response<Incoming>, FailoverOutcome> {
        self.last_used = Instant::now();
        self.sender.try_send_request(request).await.map_err(|mut error| {
            // hyper returns the request only if none of it was written.
            let untouched = error.take_message().is_some();
            let error = error.into_error();
            tracing::debug!(%error, untouched, "another node did not respond");
            if untouched { FailoverOutcome::Untouched } else { FailoverOutcome::Unknown }
        })
    }
}

async fn open<S>(stream: S) -> Result<PeerConnection, Unavailable>
where
    S: AsyncRead + AsyncWrite + Send + Unpin + 'static,
{
    let (sender, connection) =
        http1::handshake(TokioIo::new(stream)).await.map_err(|_| Unavailable::NoLeader)?;
    // The task ends when the sender is dropped and the last response has been read.
    tokio::spawn(async move {
        if let Err(error) = connection.await {
            tracing::debug!(%error, "a connection to another node ended");
        }
    });
    Ok(PeerConnection { sender, last_used: Instant::now() })
}
