//! The connection between a node and its call process: a Unix socket that first passes the media
//! port's sockets, and then one JSON message per line in each direction.

use std::io;
use std::net::{SocketAddr, TcpListener};
use std::os::fd::AsFd;
use std::os::unix::net::{UnixDatagram, UnixStream};

use greenroom_domain::id::InterviewId;
use serde::{Deserialize, Serialize};

use super::messages::{Identity, JoinError, LeaveReason, Sending};
use super::ports::{MediaPorts, receive_sockets, send_sockets};
use super::statistics::Statistics;

/// Identifies a participant's connection within a node.
pub(super) type PeerId = u64;

/// A person's request to join a call.
#[derive(Serialize, Deserialize)]
pub struct JoinRequest {
    /// The interview.
    pub interview: InterviewId,
    /// The person, whose access the caller has checked.
    pub identity: Identity,
    /// The client's name for its browser tab.
    pub device: String,
    /// Whether this is an automatic reconnect.
    pub resumes: bool,
    /// The tracks that are on from the start.
    pub sending: Sending,
    /// The SDP offer.
    pub offer: String,
    /// The addresses to announce.
    pub addresses: Vec<SocketAddr>,
}

/// A message to the call process.
#[derive(Serialize, Deserialize)]
pub(super) enum Instruction {
    /// With the addresses to announce for TCP alone.
    Join(PeerId, Box<JoinRequest>, Vec<SocketAddr>),
    Leave(InterviewId, PeerId, LeaveReason),
    Ping,
}

/// A message from the call process.
#[derive(Serialize, Deserialize)]
pub(super) enum Report {
    /// The SDP answer, or why there is none.
    Joined(PeerId, Result<String, JoinError>),
    /// A participant is gone. `error` is the last one of their connection.
    Left {
        id: PeerId,
        reason: LeaveReason,
        error: Option<String>,
    },
    Pong(Statistics),
}

/// A message as one line.
pub(super) fn line(message: &impl Serialize) -> io::Result<Vec<u8>> {
    let mut line = serde_json::to_vec(message)?;
    line.push(b'\n');
    Ok(line)
}

/// Passes copies of the sockets, and of the queue of connections from the HTTPS port. The node
/// keeps its own, so that they outlive the process.
pub(super) fn send_ports(
    control: &UnixStream,
    ports: &MediaPorts,
    handed_over: &UnixDatagram,
) -> io::Result<()> {
    send_sockets(control, &[ports.udp.as_fd(), ports.tcp.as_fd(), handed_over.as_fd()])
}

/// Receives what [`send_ports`] sent.
pub(super) fn receive_ports(control: &UnixStream) -> io::Result<(MediaPorts, UnixDatagram)> {
    let [udp, tcp, handed_over] = receive_sockets(control)?;
    let tcp = TcpListener::from(tcp);
    Ok((MediaPorts { address: tcp.local_addr()?, udp: udp.into(), tcp }, handed_over.into()))
}
