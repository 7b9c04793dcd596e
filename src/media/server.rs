//! The node's handle to its media port and call process.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;

use greenroom_domain::id::{InterviewId, PersonId};
use tokio::sync::{mpsc, oneshot};

use super::control::{Instruction, JoinRequest, PeerId};
use super::messages::{Identity, JoinError, LeaveReason};
use super::ports;
use super::seats::{Reservation, Seats};
use super::supervisor::Supervisor;

/// Where calls are served.
#[derive(Clone, Copy, Debug)]
pub struct MediaOptions {
    /// The address to bind, for UDP and TCP.
    pub listen: SocketAddr,
    /// Whether a free port may be used if that one cannot be opened.
    pub any_port: bool,
    /// The address to announce first. Port 0 stands for the bound port.
    pub public: Option<SocketAddr>,
}

/// The forwarding unit of a node. Its process ends when this and all seats are dropped.
pub struct MediaServer {
    options: MediaOptions,
    address: Option<SocketAddr>,
    problem: Option<String>,
    seats: Arc<Seats>,
    /// Unbounded, but each entry belongs to a seat or to a running HTTP request.
    instructions: mpsc::UnboundedSender<Instruction>,
}

/// A participant's place in a call. Dropping it ends their media.
pub struct CallSeat {
    interview: InterviewId,
    id: PeerId,
    reason: LeaveReason,
    vacated: oneshot::Receiver<()>,
    instructions: mpsc::UnboundedSender<Instruction>,
}

impl MediaServer {
    /// Opens the port and starts the call process. After a failure, every join is refused and
    /// [`MediaServer::problem`] says why.
    pub fn start(options: MediaOptions) -> MediaServer {
        MediaServer::start_observed(options, Box::new(|| {}))
    }

    /// Like [`MediaServer::start`], and calls `on_restart` whenever the process is replaced.
    pub fn start_observed(options: MediaOptions, on_restart: Box<dyn Fn() + Send>) -> MediaServer {
        let (instructions, received) = mpsc::unbounded_channel();
        let (seats, mut problem) = (Arc::<Seats>::default(), None);
        let mut note = |error: &io::Error| {
            problem = Some(format!("cannot open port {}: {error}", options.listen.port()));
        };
        let opened = ports::open(options.listen).inspect_err(&mut note).or_else(|error| {
            let free = SocketAddr::new(options.listen.ip(), 0);
            if options.any_port { ports::open(free) } else { Err(error) }
        });
        let supervise = |ports| {
            spawn(Supervisor { ports, seats: seats.clone(), instructions: received, on_restart })
        };
        let address = opened.and_then(supervise).inspect_err(note).ok();
        MediaServer { options, address, problem, seats, instructions }
    }

    /// The bound address; `None` if calls are unavailable.
    pub fn address(&self) -> Option<SocketAddr> {
        self.address
    }

    /// The configured public address with its port, if calls are available.
    pub fn public_address(&self) -> Option<SocketAddr> {
        let (public, bound) = self.options.public.zip(self.address)?;
        Some(if public.port() == 0 { SocketAddr::new(public.ip(), bound.port()) } else { public })
    }

    /// Why the wanted port is not in use, if it is not.
    pub fn problem(&self) -> Option<&str> {
        self.problem.as_deref()
    }

    /// Adds a participant to a call, and returns their seat and the SDP answer.
    pub async fn join(&self, request: JoinRequest) -> Result<(CallSeat, String), JoinError> {
        let sponsor = request.identity.person_id;
        self.join_sponsored(request, sponsor).await
    }

    /// Like [`MediaServer::join`], with the seat counted against the share of `sponsor`.
    pub async fn join_sponsored(
        &self,
        request: JoinRequest,
        sponsor: PersonId,
    ) -> Result<(CallSeat, String), JoinError> {
        self.address.ok_or(JoinError::Unavailable)?;
        let Reservation { id, answer, vacated } = self.seats.reserve(&request, sponsor)?;
        // The seat exists first, so that a cancelled request leaves no participant behind.
        let (reason, instructions) = (LeaveReason::Disconnected, self.instructions.clone());
        let seat = CallSeat { interview: request.interview, id, reason, vacated, instructions };
        let _ = self.instructions.send(Instruction::Join(id, Box::new(request)));
        Ok((seat, answer.await.map_err(|_| JoinError::Restarting)??))
    }

    /// The people in a call.
    pub async fn participants(&self, interview: InterviewId) -> Vec<Identity> {
        self.seats.participants(interview)
    }
}

/// Starts the supervisor on a thread of its own, and returns the port's address.
fn spawn(supervisor: Supervisor) -> io::Result<SocketAddr> {
    let address = supervisor.ports.address;
    let (report, started) = std::sync::mpsc::channel();
    std::thread::Builder::new().name("call-supervisor".to_owned()).spawn(move || {
        match tokio::runtime::Builder::new_current_thread().enable_all().build() {
            Ok(runtime) => {
                let _ = report.send(Ok(address));
                runtime.block_on(supervisor.run());
            }
            Err(error) => drop(report.send(Err(error))),
        }
    })?;
    started.recv().map_err(io::Error::other)?
}

impl CallSeat {
    /// Waits until the participant is no longer in the call. Call it once.
    pub async fn vacated(&mut self) {
        let _ = (&mut self.vacated).await;
    }

    /// Ends the participant's media and tells them why.
    pub fn end(mut self, reason: LeaveReason) {
        self.reason = reason;
    }
}

impl Drop for CallSeat {
    fn drop(&mut self) {
        let _ = self.instructions.send(Instruction::Leave(self.interview, self.id, self.reason));
    }
}
