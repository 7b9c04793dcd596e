//! Request and response extensions: peer address, transport, request id and forwarding markers.

use std::net::{IpAddr, SocketAddr};

use greenroom_runtime::pool::RequesterId;

/// The request id, passed from the HTTP layer to the journal entry.
#[derive(Clone, Debug)]
pub struct RequestId(pub String);

/// The remote address of a connection.
#[derive(Clone, Copy, Debug)]
pub struct RemoteAddr(pub(crate) Option<SocketAddr>);

impl RemoteAddr {
    /// The client of a forwarded request. An unknown address never counts as loopback.
    pub(crate) fn elsewhere(address: Option<SocketAddr>) -> RemoteAddr {
        let unknown = SocketAddr::from(([0, 0, 0, 0], 0));
        RemoteAddr(Some(address.unwrap_or(unknown)))
    }

    /// The address; `None` for the Unix socket.
    pub(crate) fn address(self) -> Option<SocketAddr> {
        self.0
    }

    /// Whether the peer is on this machine.
    pub fn is_loopback(self) -> bool {
        self.0.is_none_or(|address| address.ip().is_loopback())
    }
}

/// The transport that a request arrived on.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LocalEndpoint {
    /// Whether it uses TLS.
    pub(crate) tls: bool,
    /// The local address that accepted it.
    pub(crate) own: Option<IpAddr>,
}

/// Marks requests that came through the operator's socket in the data directory.
#[derive(Clone, Copy, Debug)]
pub struct ThroughOperatorSocket;

/// Marks requests forwarded by another node.
#[derive(Clone, Copy, Debug)]
pub struct ThroughPeer {
    /// The id of the forwarding node.
    pub(crate) node: u64,
}

/// Marks responses that came from another node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ForwardedTo(pub(crate) u64);

/// Marks preflight requests, in which a follower asks whether to read the body.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BodyPreflight;

/// Marks accepted preflights, and names the requester that the body counts against.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PreflightAccepted(pub(crate) RequesterId);
