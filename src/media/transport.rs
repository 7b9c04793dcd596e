//! Sends packets over the UDP socket or a client's TCP connection, without ever waiting.

use std::cell::Cell;
use std::collections::HashMap;
use std::net::SocketAddr;

use str0m::net::{Protocol, Transmit};
use tokio::sync::mpsc;

use super::statistics::Path;
use super::udp_sockets::UdpSockets;

/// A client's address on one protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Remote {
    Udp(SocketAddr),
    Tcp(SocketAddr),
}

impl Remote {
    pub(super) fn parts(self) -> (Protocol, SocketAddr) {
        match self {
            Remote::Udp(address) => (Protocol::Udp, address),
            Remote::Tcp(address) => (Protocol::Tcp, address),
        }
    }
}

/// A client's TCP connection. Dropping this closes it.
pub(super) struct TcpConnection {
    pub(super) queue: mpsc::Sender<Vec<u8>>,
    pub(super) path: Path,
}

/// The sending side of the media port.
pub(super) struct Transport {
    pub(super) udp: UdpSockets,
    pub(super) tcp: HashMap<SocketAddr, TcpConnection>,
    /// The bytes that were sent since the last report.
    pub(super) sent_bytes: Cell<u64>,
    /// The packets that were dropped since the last report.
    pub(super) dropped_packets: Cell<u64>,
}

impl Transport {
    pub(super) fn new(udp: UdpSockets) -> Transport {
        let (tcp, sent_bytes, dropped_packets) = Default::default();
        Transport { udp, tcp, sent_bytes, dropped_packets }
    }

    /// Sends a packet, or drops it if its buffer is full.
    pub(super) fn send(&self, packet: Transmit) {
        let (to, length) = (packet.destination, packet.contents.len() as u64);
        let is_sent = if packet.proto == Protocol::Udp {
            self.udp.send(&packet.contents, to)
        } else {
            let Some(connection) = self.tcp.get(&to) else { return };
            connection.queue.try_send(packet.contents.into()).is_ok()
        };
        if is_sent {
            self.sent_bytes.update(|bytes| bytes + length);
        } else {
            self.dropped_packets.update(|packets| packets + 1);
        }
    }

    /// How a client's packets arrive; `None` if its connection has closed.
    pub(super) fn path(&self, remote: Remote) -> Option<Path> {
        match remote {
            Remote::Udp(_) => Some(Path::Udp),
            Remote::Tcp(address) => self.tcp.get(&address).map(|connection| connection.path),
        }
    }
}
