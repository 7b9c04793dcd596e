//! The media thread's loop: reads the sockets, runs the timers and handles the node's requests.
//!
//! It has its own thread, so that packets never wait for an offer. Without a call it sets no timer.

use std::io;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::mpsc::Sender;
use std::time::Instant;

use greenroom_domain::id::InterviewId;
use tokio::net::{TcpListener, TcpStream, UdpSocket};
use tokio::sync::mpsc;
use tokio::time::sleep_until;

use super::control::{PeerId, Report};
use super::forwarder::Forwarder;
use super::ice_tcp::{self, PendingConnections, TcpInput};
use super::limits::{PACKET_BYTES_MAX, TCP_QUEUE_PACKETS_MAX, TICK};
use super::messages::LeaveReason;
use super::peer::Peer;
use super::ports::MediaPorts;
use super::transport::{Remote, Transport, canonical};

/// A request to the media thread.
pub(super) enum Request {
    Join {
        interview: InterviewId,
        peer: Box<Peer>,
        resumes: bool,
        /// The SDP answer, to report if there is a seat.
        answer: String,
    },
    Leave(InterviewId, PeerId, LeaveReason),
    Ping,
}

/// The sockets and calls of the media thread.
pub(super) struct EventLoop {
    forwarder: Forwarder,
    listener: TcpListener,
    /// False from a failed `accept` until the next tick, because the error may repeat at once.
    accepting: bool,
    pending: PendingConnections,
    tick_at: Instant,
}

impl EventLoop {
    /// Registers the sockets with the current runtime.
    pub(super) fn new(ports: MediaPorts, reports: Sender<Report>) -> io::Result<EventLoop> {
        Ok(EventLoop {
            forwarder: Forwarder::new(Transport::new(UdpSocket::from_std(ports.udp)?), reports),
            listener: TcpListener::from_std(ports.tcp)?,
            accepting: true,
            pending: PendingConnections::default(),
            tick_at: Instant::now(),
        })
    }

    /// Runs until every sender of `requests` is dropped.
    pub(super) async fn run(mut self, mut requests: mpsc::UnboundedReceiver<Request>) {
        let (tcp_sender, mut tcp_inputs) = mpsc::channel(TCP_QUEUE_PACKETS_MAX);
        let mut buffer = [0; PACKET_BYTES_MAX];
        let mut timer = pin!(sleep_until(self.tick_at.into()));
        loop {
            let wake_at = self.wake_at().map(tokio::time::Instant::from);
            if let Some(at) = wake_at.filter(|at| *at != timer.deadline()) {
                timer.as_mut().reset(at);
            }
            tokio::select! {
                Ok((length, from)) = self.forwarder.transport.udp.recv_from(&mut buffer) => {
                    self.forwarder.receive(Remote::Udp(canonical(from)), &buffer[..length]);
                }
                Some(input) = tcp_inputs.recv() => self.receive_tcp(input),
                accepted = self.listener.accept(), if self.accepting => match accepted {
                    Ok((stream, from)) => self.connect(stream, canonical(from), &tcp_sender),
                    Err(_) => self.accepting = false,
                },
                request = requests.recv() => match request {
                    Some(request) => self.handle(request),
                    None => return,
                },
                () = &mut timer, if wake_at.is_some() => self.run_timers(Instant::now()),
            }
        }
    }

    fn wake_at(&self) -> Option<Instant> {
        let is_waiting = !self.pending.is_empty() || !self.accepting;
        match self.forwarder.due_at() {
            Some(due_at) => Some(due_at.min(self.tick_at)),
            None => is_waiting.then_some(self.tick_at),
        }
    }

    fn run_timers(&mut self, now: Instant) {
        if now >= self.tick_at {
            (self.tick_at, self.accepting) = (now + TICK, true);
            for address in self.pending.expired(now) {
                self.forwarder.disconnect(Remote::Tcp(address));
            }
            self.forwarder.tick(now);
        }
        self.forwarder.poll(now);
    }

    fn handle(&mut self, request: Request) {
        match request {
            Request::Join { interview, peer, resumes, answer } => {
                let id = peer.id;
                let joined = self.forwarder.join(interview, peer, resumes);
                self.forwarder.report(Report::Joined(id, joined.map(|()| answer)));
            }
            Request::Leave(interview, id, reason) => self.forwarder.leave(interview, id, reason),
            Request::Ping => self.forwarder.report(Report::Pong),
        }
    }

    fn connect(&mut self, stream: TcpStream, from: SocketAddr, inputs: &mpsc::Sender<TcpInput>) {
        // A client can reach two of our addresses from one port. Keep the first connection.
        if self.forwarder.transport.tcp.contains_key(&from) {
            return;
        }
        self.forwarder.transport.tcp.insert(from, ice_tcp::spawn(stream, from, inputs.clone()));
        if let Some(evicted) = self.pending.add(from, Instant::now()) {
            self.forwarder.disconnect(Remote::Tcp(evicted));
        }
    }

    /// Handles a packet or the end of a connection. The first packet must authenticate it.
    fn receive_tcp(&mut self, (from, packet): TcpInput) {
        if !self.forwarder.transport.tcp.contains_key(&from) {
            return;
        }
        let is_first = self.pending.remove(from);
        let keep = packet.is_some_and(|packet| {
            let accepted = self.forwarder.receive(Remote::Tcp(from), &packet);
            accepted || !is_first
        });
        if !keep {
            self.forwarder.disconnect(Remote::Tcp(from));
        }
    }
}
