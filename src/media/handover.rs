//! Passes connections that arrived on the HTTPS port from the node to the call process.
//!
//! Each travels with one end of a socket pair, which the process holds as long as the connection.
//! The node therefore knows when to stop counting it, also if the process dies.

use std::io;
use std::net::TcpStream as StdTcpStream;
use std::os::fd::{AsFd, OwnedFd};
use std::os::unix::net::{UnixDatagram as StdUnixDatagram, UnixStream as StdUnixStream};

use socket2::SockRef;
use tokio::io::{AsyncReadExt, Interest};
use tokio::net::{TcpStream, UnixDatagram, UnixStream};

use super::limits::TCP_SEND_BUFFER_BYTES;
use super::ports::{receive_sockets, send_sockets};

/// Passes a connection on, and waits until the call process has closed it. Fails at once if too
/// many are queued.
pub(super) async fn send(queue: &StdUnixDatagram, stream: TcpStream) -> io::Result<()> {
    let stream = stream.into_std()?;
    SockRef::from(&stream).set_send_buffer_size(TCP_SEND_BUFFER_BYTES)?;
    let (ours, theirs) = StdUnixStream::pair()?;
    send_sockets(queue, &[stream.as_fd(), theirs.as_fd()])?;
    drop((stream, theirs));
    ours.set_nonblocking(true)?;
    UnixStream::from_std(ours)?.read(&mut [0]).await.map(drop)
}

/// The next connection, and what to hold for as long as it is open.
pub(super) async fn receive(queue: &UnixDatagram) -> io::Result<(TcpStream, OwnedFd)> {
    let [stream, held] = queue.async_io(Interest::READABLE, || receive_sockets(queue)).await?;
    Ok((TcpStream::from_std(StdTcpStream::from(stream))?, held))
}
