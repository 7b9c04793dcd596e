//! The connection between a node and its call process: a Unix socket that first passes the media
//! port's sockets, and then one JSON message per line in each direction.

use std::io::{self, IoSlice, IoSliceMut};
use std::mem::MaybeUninit;
use std::net::{SocketAddr, TcpListener};
use std::os::fd::AsFd;
use std::os::unix::net::UnixStream;

use greenroom_domain::id::InterviewId;
use rustix::net::{
    RecvAncillaryBuffer, RecvAncillaryMessage, RecvFlags, SendAncillaryBuffer,
    SendAncillaryMessage, SendFlags, recvmsg, sendmsg,
};
use serde::{Deserialize, Serialize};

use super::messages::{Identity, JoinError, LeaveReason, Sending};
use super::ports::MediaPorts;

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
    Join(PeerId, Box<JoinRequest>),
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
    Pong,
}

/// A message as one line.
pub(super) fn line(message: &impl Serialize) -> io::Result<Vec<u8>> {
    let mut line = serde_json::to_vec(message)?;
    line.push(b'\n');
    Ok(line)
}

/// Passes copies of the sockets. The node keeps its own, so that the port outlives the process.
pub(super) fn send_ports(control: &UnixStream, ports: &MediaPorts) -> io::Result<()> {
    let sockets = [ports.udp.as_fd(), ports.tcp.as_fd()];
    let mut space = [MaybeUninit::uninit(); rustix::cmsg_space!(ScmRights(2))];
    let mut ancillary = SendAncillaryBuffer::new(&mut space);
    ancillary.push(SendAncillaryMessage::ScmRights(&sockets));
    sendmsg(control, &[IoSlice::new(&[0])], &mut ancillary, SendFlags::NOSIGNAL)?;
    Ok(())
}

/// Receives what [`send_ports`] sent.
pub(super) fn receive_ports(control: &UnixStream) -> io::Result<MediaPorts> {
    let mut space = [MaybeUninit::uninit(); rustix::cmsg_space!(ScmRights(2))];
    let mut ancillary = RecvAncillaryBuffer::new(&mut space);
    recvmsg(control, &mut [IoSliceMut::new(&mut [0])], &mut ancillary, RecvFlags::CMSG_CLOEXEC)?;
    if let Some(RecvAncillaryMessage::ScmRights(mut sockets)) = ancillary.drain().next()
        && let Some((udp, tcp)) = sockets.next().zip(sockets.next())
    {
        let tcp = TcpListener::from(tcp);
        return Ok(MediaPorts { address: tcp.local_addr()?, udp: udp.into(), tcp });
    }
    Err(io::Error::other("the node passed no sockets"))
}
