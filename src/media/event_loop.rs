//! The media thread's loop: reads the sockets, runs the timers and handles the node's requests.
//!
//! It has its own thread, so that packets never wait for an offer. Without a call it sets no timer.

use std::io;
use std::net::SocketAddr;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixDatagram as StdUnixDatagram;
use std::pin::pin;
use std::sync::mpsc::Sender;
use std::time::Instant;

use greenroom_domain::id::InterviewId;
use tokio::net::{TcpListener, TcpStream, UdpSocket, UnixDatagram};
use tokio::sync::mpsc;
use tokio::time::sleep_until;

use super::control::{PeerId, Report};
use super::forwarder::Forwarder;
use super::handover;
use super::ice_tcp::{self, PendingConnections, TcpInput};
use super::limits::{PACKET_BYTES_MAX, TCP_QUEUE_PACKETS_MAX, TICK};
use super::messages::LeaveReason;
use super::peer::Peer;
use super::ports::MediaPorts;
use super::statistics::Path;
use super::transport::{Remote, TcpConnection, Transport};
use super::udp_sockets::{UdpSockets, canonical};

/// A request to the media thread.
pub(super) enum Request {
    Join {
        interview: InterviewId,
        peer: Box<Peer>,
        resumes: bool,
        /// The SDP answer, to report if there is a seat.
        answer: String,
        /// The addresses that it announces for UDP.
        addresses: Vec<SocketAddr>,
    },
    Leave(InterviewId, PeerId, LeaveReason),
    Ping,
}

/// The sockets and calls of the media thread.
pub(super) struct EventLoop {
    forwarder: Forwarder,
    listener: TcpListener,
    /// The queue of connections from the HTTPS port.
    handed_over: UnixDatagram,
    /// False from a failed `accept` until the next tick, because the error may repeat at once.
    accepting: bool,
    pending: PendingConnections,
    tick_at: Instant,
}

impl EventLoop {
    /// Registers the sockets with the current runtime.
    pub(super) fn new(
        ports: MediaPorts,
        handed_over: StdUnixDatagram,
        reports: Sender<Report>,
    ) -> io::Result<EventLoop> {
        let udp = UdpSockets::new(UdpSocket::from_std(ports.udp)?, ports.address);
        Ok(EventLoop {
            forwarder: Forwarder::new(Transport::new(udp), reports),
            listener: TcpListener::from_std(ports.tcp)?,
            handed_over: UnixDatagram::from_std(handed_over)?,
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
                Ok((length, arrival)) = self.forwarder.transport.udp.receive(&mut buffer) => {
                    if self.forwarder.receive(Remote::Udp(arrival.from), &buffer[..length]) {
                        self.forwarder.transport.udp.confirm(arrival, &buffer[..length]);
                    }
                }
                Some(input) = tcp_inputs.recv() => self.receive_tcp(input),
                accepted = self.listener.accept(), if self.accepting => match accepted {
                    Ok((stream, _)) => self.connect(stream, None, &tcp_sender),
                    Err(_) => self.accepting = false,
                },
                passed = handover::receive(&self.handed_over), if self.accepting => match passed {
                    Ok((stream, held)) => self.connect(stream, Some(held), &tcp_sender),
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
            Request::Join { interview, peer, resumes, answer, addresses } => {
                self.forwarder.transport.udp.open(&addresses);
                let id = peer.id;
                let joined = self.forwarder.join(interview, peer, resumes);
                self.forwarder.report(Report::Joined(id, joined.map(|()| answer)));
            }
            Request::Leave(interview, id, reason) => self.forwarder.leave(interview, id, reason),
            Request::Ping => {
                let statistics = self.forwarder.take_statistics();
                self.forwarder.report(Report::Pong(statistics));
            }
        }
    }

    /// Serves a connection. One from the HTTPS port comes with a socket to hold while it is open.
    fn connect(
        &mut self,
        stream: TcpStream,
        held: Option<OwnedFd>,
        inputs: &mpsc::Sender<TcpInput>,
    ) {
        let Ok(from) = stream.peer_addr().map(canonical) else { return };
        // A client can reach two of our addresses from one port. Keep the first connection.
        if self.forwarder.transport.tcp.contains_key(&from) {
            return;
        }
        let path = if held.is_some() { Path::Https } else { Path::Tcp };
        let queue = ice_tcp::spawn(stream, held, from, inputs.clone());
        self.forwarder.transport.tcp.insert(from, TcpConnection { queue, path });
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
