//! The UDP sockets of the media port, which answer from the address that was asked.
//!
//! A socket on the wildcard address sends from whichever address the route prefers, and browsers
//! and NAT drop such a reply. Each announced address of the machine therefore gets its own socket.

use std::collections::HashMap;
use std::future::poll_fn;
use std::io;
use std::net::{IpAddr, SocketAddr};
use std::task::Poll;

use tokio::io::ReadBuf;
use tokio::net::UdpSocket;

use super::limits::UDP_SOCKETS_MAX;
use super::ports;

/// The two ends of a received packet.
#[derive(Clone, Copy)]
pub(super) struct Arrival {
    pub(super) from: SocketAddr,
    /// The address that the receiving socket is bound to.
    at: IpAddr,
}

/// The sockets, and which of them each client uses.
pub(super) struct UdpSockets {
    address: SocketAddr,
    /// The one on `address` is first.
    sockets: Vec<(IpAddr, UdpSocket)>,
    /// The socket that was read last. They take turns, so that a flood on one starves no other.
    turn: usize,
    /// The packet that is being handled.
    current: Option<Arrival>,
    /// For each authenticated client, the address that its media arrives at.
    routes: HashMap<SocketAddr, IpAddr>,
}

/// Converts an IPv4 address that an IPv6 socket reported back to IPv4.
pub(super) fn canonical(address: SocketAddr) -> SocketAddr {
    match address.ip().to_canonical() {
        IpAddr::V4(ip) => SocketAddr::from((ip, address.port())),
        IpAddr::V6(_) => address,
    }
}

/// Whether a packet is STUN, and not DTLS or RTP (RFC 7983).
pub(super) fn is_stun(packet: &[u8]) -> bool {
    matches!(packet, [0 | 1, ..])
}

impl UdpSockets {
    pub(super) fn new(socket: UdpSocket, address: SocketAddr) -> UdpSockets {
        let sockets = vec![(address.ip(), socket)];
        UdpSockets { address, sockets, turn: 0, current: None, routes: HashMap::new() }
    }

    /// Opens a socket for each of these addresses that the machine has at present.
    pub(super) fn open(&mut self, announced: &[SocketAddr]) {
        let (main, port) = (self.address.ip(), self.address.port());
        if !main.is_unspecified() {
            return;
        }
        let wanted: Vec<IpAddr> = announced.iter().map(SocketAddr::ip).collect();
        let is_used = |ip: &IpAddr| self.routes.values().any(|used| used == ip);
        self.sockets.retain(|(ip, _)| *ip == main || wanted.contains(ip) || is_used(ip));
        for ip in wanted.into_iter().filter(|ip| ip.is_ipv4() || main.is_ipv6()) {
            if self.sockets.len() <= UDP_SOCKETS_MAX
                && self.sockets.iter().all(|(open, _)| *open != ip)
                // This fails for the public address of a NAT.
                && let Ok(socket) = ports::bind_beside((ip, port).into())
                && let Ok(socket) = UdpSocket::from_std(socket)
            {
                self.sockets.push((ip, socket));
            }
        }
    }

    /// Waits for a packet on any socket, and returns its length.
    pub(super) async fn receive(&mut self, buffer: &mut [u8]) -> io::Result<(usize, Arrival)> {
        poll_fn(|context| {
            for _ in 0..self.sockets.len() {
                self.turn = (self.turn + 1) % self.sockets.len();
                let ((at, socket), mut packet) = (&self.sockets[self.turn], ReadBuf::new(buffer));
                if let Poll::Ready(from) = socket.poll_recv_from(context, &mut packet) {
                    let arrival = Arrival { from: canonical(from?), at: *at };
                    self.current = Some(arrival);
                    return Poll::Ready(Ok((packet.filled().len(), arrival)));
                }
            }
            Poll::Pending
        })
        .await
    }

    /// Follows a packet that a connection has accepted. A client checks all addresses with STUN
    /// from one port, so only its other packets show which one it has chosen.
    pub(super) fn confirm(&mut self, Arrival { from, at }: Arrival, packet: &[u8]) {
        let route = self.routes.entry(from).or_insert(at);
        if !is_stun(packet) {
            *route = at;
        }
    }

    pub(super) fn forget(&mut self, client: SocketAddr) {
        self.routes.remove(&client);
    }

    /// Sends a packet, and returns whether the socket had room for it.
    pub(super) fn send(&self, packet: &[u8], mut to: SocketAddr) -> bool {
        let asked = self.current.filter(|current| current.from == to).map(|current| current.at);
        let route = self.routes.get(&to).copied();
        let at = if is_stun(packet) { asked.or(route) } else { route.or(asked) };
        let chosen = self.sockets.iter().find(|(ip, _)| Some(*ip) == at);
        let Some((own, socket)) = chosen.or(self.sockets.first()) else { return false };
        if let (IpAddr::V4(ip), true) = (to.ip(), own.is_ipv6()) {
            to = SocketAddr::from((ip.to_ipv6_mapped(), to.port()));
        }
        socket.try_send_to(packet, to).is_ok()
    }
}
