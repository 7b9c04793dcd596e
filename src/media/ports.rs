//! Opens the media port for UDP and TCP, and passes sockets between processes.

use std::io::{self, IoSlice, IoSliceMut};
use std::mem::MaybeUninit;
use std::net::{SocketAddr, TcpListener, UdpSocket};
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};

use rustix::net::sockopt::set_socket_reuseport;
use rustix::net::{
    RecvAncillaryBuffer, RecvAncillaryMessage, RecvFlags, SendAncillaryBuffer,
    SendAncillaryMessage, SendFlags, recvmsg, sendmsg,
};
use socket2::{Domain, Socket, Type};

use super::limits::{TCP_PENDING_MAX, TCP_SEND_BUFFER_BYTES, UDP_BUFFER_BYTES};

/// Attempts to find a port that is free for both protocols.
const FREE_PORT_TRIES: usize = 16;

/// The space for the sockets of one message.
const ANCILLARY_BYTES: usize = rustix::cmsg_space!(ScmRights(3));

/// The two non-blocking sockets of one port.
pub(super) struct MediaPorts {
    pub(super) address: SocketAddr,
    pub(super) udp: UdpSocket,
    pub(super) tcp: TcpListener,
}

/// Binds the address. Port 0 picks a free one.
pub(super) fn open(address: SocketAddr) -> io::Result<MediaPorts> {
    let tries = if address.port() == 0 { FREE_PORT_TRIES } else { 1 };
    (1..tries).fold(bind(address), |bound, _| bound.or_else(|_| bind(address)))
}

fn bind(address: SocketAddr) -> io::Result<MediaPorts> {
    let tcp = socket(address, Type::STREAM)?;
    // Connections of a killed process must not block the port. Two listeners still conflict.
    tcp.set_reuse_address(true)?;
    tcp.set_send_buffer_size(TCP_SEND_BUFFER_BYTES)?;
    tcp.bind(&address.into())?;
    tcp.listen(TCP_PENDING_MAX as i32)?;
    let tcp = TcpListener::from(tcp);
    let address = tcp.local_addr()?;
    let udp = udp_socket(address)?;
    udp.bind(&address.into())?;
    // Only now, so that a port in use is still noticed. It admits sockets of this user alone.
    if address.ip().is_unspecified() {
        set_socket_reuseport(&udp, true)?;
    }
    Ok(MediaPorts { address, udp: udp.into(), tcp })
}

/// Binds one address of a media port that is open on the wildcard address.
pub(super) fn bind_beside(address: SocketAddr) -> io::Result<UdpSocket> {
    let udp = udp_socket(address)?;
    set_socket_reuseport(&udp, true)?;
    udp.bind(&address.into())?;
    Ok(udp.into())
}

/// Sends copies of up to three sockets over a Unix socket.
pub(super) fn send_sockets(over: impl AsFd, sockets: &[BorrowedFd<'_>]) -> io::Result<()> {
    let mut space = [MaybeUninit::uninit(); ANCILLARY_BYTES];
    let mut ancillary = SendAncillaryBuffer::new(&mut space);
    ancillary.push(SendAncillaryMessage::ScmRights(sockets));
    sendmsg(over, &[IoSlice::new(&[0])], &mut ancillary, SendFlags::NOSIGNAL)?;
    Ok(())
}

/// Receives what [`send_sockets`] sent.
pub(super) fn receive_sockets<const N: usize>(over: impl AsFd) -> io::Result<[OwnedFd; N]> {
    let mut space = [MaybeUninit::uninit(); ANCILLARY_BYTES];
    let mut ancillary = RecvAncillaryBuffer::new(&mut space);
    recvmsg(over, &mut [IoSliceMut::new(&mut [0])], &mut ancillary, RecvFlags::CMSG_CLOEXEC)?;
    let sockets = match ancillary.drain().next() {
        Some(RecvAncillaryMessage::ScmRights(sockets)) => sockets.collect(),
        _ => Vec::new(),
    };
    sockets.try_into().map_err(|_| io::Error::other("the node passed no sockets"))
}

fn udp_socket(address: SocketAddr) -> io::Result<Socket> {
    let udp = socket(address, Type::DGRAM)?;
    udp.set_recv_buffer_size(UDP_BUFFER_BYTES)?;
    udp.set_send_buffer_size(UDP_BUFFER_BYTES)?;
    Ok(udp)
}

fn socket(address: SocketAddr, kind: Type) -> io::Result<Socket> {
    let socket = Socket::new(Domain::for_address(address), kind, None)?;
    socket.set_nonblocking(true)?;
    Ok(socket)
}
