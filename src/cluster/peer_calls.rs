//! Calls to other nodes that are not Raft's, on connections that are kept for the next call.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use super::connect::{DialedPeer, Dialer};
use super::peer_connection::in_time;
use super::wire_protocol::{self, DONE, FRAME_BYTES_MAX, PeerService, RpcKind};

/// The idle connections by node id.
pub(super) struct PeerCalls {
    dialer: Arc<OnceLock<Dialer>>,
    idle: Mutex<BTreeMap<u64, Vec<DialedPeer>>>,
}

/// A response's body, or the other node's reason for rejecting the call.
pub(super) type PeerResponse = Result<Vec<u8>, String>;

/// The idle connections that are kept to one node.
const IDLE_MAX: usize = 8;

impl PeerCalls {
    pub(super) fn new(dialer: Arc<OnceLock<Dialer>>) -> PeerCalls {
        PeerCalls { dialer, idle: Mutex::default() }
    }

    /// Makes a call, which must be safe to repeat. An error means that the node did not respond.
    pub(super) async fn call(
        &self,
        node: u64,
        call: RpcKind,
        body: &[u8],
        timeout: Duration,
    ) -> io::Result<PeerResponse> {
        let dialer = self.dialer.get().ok_or(io::ErrorKind::NotConnected)?;
        let idle = self.lock().get_mut(&node).and_then(Vec::pop);
        if let Some(peer) = idle.filter(|peer| dialer.runs.is_current(node, peer.run)) {
            match in_time(timeout, self.exchange(node, peer, call, body)).await {
                Ok(response) => return Ok(response),
                Err(error) => {
                    // The node has probably restarted, which closed the others too.
                    self.lock().remove(&node);
                    if error.kind() == io::ErrorKind::TimedOut {
                        return Err(error);
                    }
                }
            }
        }
        let peer = dialer.dial(node, PeerService::Raft).await.map_err(io::Error::other)?;
        in_time(timeout, self.exchange(node, peer, call, body)).await
    }

    async fn exchange(
        &self,
        node: u64,
        mut peer: DialedPeer,
        call: RpcKind,
        body: &[u8],
    ) -> io::Result<PeerResponse> {
        wire_protocol::send_frame(&mut peer.way, &[&[call as u8], body]).await?;
        let mut frame = Vec::new();
        wire_protocol::receive_frame(&mut peer.way, &mut frame, FRAME_BYTES_MAX).await?;
        let response = match frame.split_first() {
            Some((&DONE, body)) => Ok(body.to_vec()),
            Some((_, why)) => Err(String::from_utf8_lossy(why).into_owned()),
            None => return Err(io::ErrorKind::UnexpectedEof.into()),
        };
        let mut idle = self.lock();
        let idle = idle.entry(node).or_default();
        idle.extend((idle.len() < IDLE_MAX).then_some(peer));
        Ok(response)
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<u64, Vec<DialedPeer>>> {
        self.idle.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
