//! All calls of a node: admits participants and passes each packet to its connection.
//!
//! **Invariant:** a packet from an unknown address costs one lookup and at most one signature
//! check. It allocates nothing that lasts and gets no response.

use std::collections::HashMap;
use std::sync::mpsc::Sender;
use std::time::Instant;

use greenroom_domain::id::InterviewId;
use str0m::ice::StunMessage;

use super::call::Call;
use super::control::{PeerId, Report};
use super::limits::PARTICIPANTS_MAX;
use super::messages::{JoinError, LeaveReason};
use super::peer::Peer;
use super::statistics::Statistics;
use super::transport::{Remote, Transport};
use super::udp_sockets::is_stun;

/// A call and a seat in it.
type Place = (InterviewId, usize);

/// The calls and the lookup tables for incoming packets.
pub(super) struct Forwarder {
    pub(super) transport: Transport,
    reports: Sender<Report>,
    /// Each call, and when it must be polled.
    calls: HashMap<InterviewId, (Call, Instant)>,
    by_username: HashMap<String, Place>,
    by_remote: HashMap<Remote, Place>,
    /// What has happened since the last report.
    counted: Statistics,
}

impl Forwarder {
    pub(super) fn new(transport: Transport, reports: Sender<Report>) -> Forwarder {
        let (calls, by_username, by_remote, counted) = Default::default();
        Forwarder { transport, reports, calls, by_username, by_remote, counted }
    }

    /// Tells the node, unless it has gone.
    pub(super) fn report(&self, report: Report) {
        let _ = self.reports.send(report);
    }

    /// Seats a peer. It replaces the same person's connection, unless it `resumes` a call that has
    /// moved to another device.
    pub(super) fn join(
        &mut self,
        interview: InterviewId,
        mut peer: Box<Peer>,
        resumes: bool,
    ) -> Result<(), JoinError> {
        let call = self.calls.get(&interview).map(|(call, _)| call);
        let seat = call.map_or(Ok(0), |call| call.seat_for(&peer.identity))?;
        match call.and_then(|call| call.seats[seat].as_ref()) {
            Some(old) if resumes && old.device != peer.device => {
                return Err(JoinError::OtherDevice);
            }
            Some(_) => self.remove((interview, seat), LeaveReason::Replaced),
            None if self.by_username.len() >= PARTICIPANTS_MAX => return Err(JoinError::NodeFull),
            None => {}
        }
        let now = Instant::now();
        self.counted.joins += 1;
        self.by_username.insert(peer.username(), (interview, seat));
        let (call, due_at) = self.calls.entry(interview).or_insert((Call::default(), now));
        (call.seats[seat], *due_at) = (Some(peer), now);
        Ok(())
    }

    /// Removes a peer, if it is still in its call.
    pub(super) fn leave(&mut self, interview: InterviewId, id: PeerId, reason: LeaveReason) {
        let call = self.calls.get(&interview);
        let seat = call.and_then(|(call, _)| call.peers().find(|(_, peer)| peer.id == id));
        if let Some((seat, _)) = seat {
            self.remove((interview, seat), reason);
        }
    }

    fn remove(&mut self, place: Place, reason: LeaveReason) {
        let (interview, seat) = place;
        let Some((call, _)) = self.calls.get_mut(&interview) else { return };
        let Some(mut peer) = call.seats[seat].take() else { return };
        if call.peers().next().is_none() {
            self.calls.remove(&interview);
        }
        self.counted.connect_failures += u64::from(peer.media_from.is_none());
        peer.send_bye(reason, &self.transport, Instant::now());
        self.by_username.remove(&peer.username());
        for remote in &peer.remotes {
            // The address may have moved to a newer connection.
            if self.by_remote.get(remote) == Some(&place) {
                self.disconnect(*remote);
            }
        }
        self.report(Report::Left { id: peer.id, reason, error: peer.last_error.take() });
    }

    /// Forgets an address, and closes its connection if it has one.
    pub(super) fn disconnect(&mut self, remote: Remote) {
        self.by_remote.remove(&remote);
        match remote {
            Remote::Udp(address) => self.transport.udp.forget(address),
            Remote::Tcp(address) => drop(self.transport.tcp.remove(&address)),
        }
    }

    /// Handles a packet, and returns whether a connection accepted it.
    pub(super) fn receive(&mut self, from: Remote, packet: &[u8]) -> bool {
        let Some((interview, seat)) = self.addressee(from, packet) else { return false };
        let Some((call, due_at)) = self.calls.get_mut(&interview) else { return false };
        let now = Instant::now();
        if !call.seats[seat].as_mut().is_some_and(|peer| peer.receive(from, packet, now)) {
            return false;
        }
        self.by_remote.insert(from, (interview, seat));
        *due_at = call.poll(&self.transport, now).unwrap_or(now);
        true
    }

    /// A STUN request names its connection. Other packets belong to their sender's.
    fn addressee(&self, from: Remote, packet: &[u8]) -> Option<Place> {
        if !is_stun(packet) {
            return self.by_remote.get(&from).copied();
        }
        let request = StunMessage::parse(packet).ok().filter(StunMessage::is_binding_request)?;
        self.by_username.get(request.split_username()?.0).copied()
    }

    /// The state of all calls, and what has happened since the last time.
    pub(super) fn take_statistics(&mut self) -> Statistics {
        let mut statistics = Statistics {
            calls: self.calls.len() as u32,
            sent_bytes: self.transport.sent_bytes.take(),
            dropped_packets: self.transport.dropped_packets.take(),
            ..std::mem::take(&mut self.counted)
        };
        for (_, peer) in self.calls.values().flat_map(|(call, _)| call.peers()) {
            if let Some(path) = peer.media_from.and_then(|from| self.transport.path(from)) {
                statistics.participants[path as usize] += 1;
                statistics.reduced += u32::from(peer.is_reduced());
            }
        }
        statistics
    }

    /// Polls the calls that are due.
    pub(super) fn poll(&mut self, now: Instant) {
        for (call, due_at) in self.calls.values_mut().filter(|(_, due_at)| *due_at <= now) {
            *due_at = call.poll(&self.transport, now).unwrap_or(now);
        }
    }

    /// When the next call must be polled; `None` if there is no call.
    pub(super) fn due_at(&self) -> Option<Instant> {
        self.calls.values().map(|(_, due_at)| *due_at).min()
    }

    /// Removes the peers that are gone and updates every call.
    pub(super) fn tick(&mut self, now: Instant) {
        let gone: Vec<Place> = (self.calls.iter())
            .flat_map(|(interview, (call, _))| {
                let gone = call.peers().filter(move |(_, peer)| peer.is_gone(now));
                gone.map(move |(seat, _)| (*interview, seat))
            })
            .collect();
        gone.into_iter().for_each(|place| self.remove(place, LeaveReason::Disconnected));
        for (call, due_at) in self.calls.values_mut() {
            call.tick(now);
            *due_at = now;
        }
    }
}
