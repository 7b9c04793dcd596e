//! One call: its seats, and which tracks are forwarded to whom.
//!
//! **Invariant:** a participant is in every roster from the moment of joining, so no participant
//! can listen unseen.

use std::time::Instant;

use greenroom_domain::interviews::interview::MemberRole;
use str0m::rtp::RtpPacket;

use super::active_speaker::ActiveSpeaker;
use super::congestion::VideoAllowance;
use super::control::PeerId;
use super::limits::SEATS;
use super::messages::{Identity, JoinError, Roster, RosterEntry};
use super::negotiation::{SLOTS, Track, slot_of, track_in};
use super::peer::{Peer, PeerEvent};
use super::transport::Transport;

/// The lowest bitrate of a camera with one viewer, and with several. One viewer must not spoil the
/// picture for the others.
const CAMERA_FLOOR: [u32; 2] = [80_000, 150_000];

/// The same for a shared screen, whose text has to stay readable.
const SCREEN_FLOOR: [u32; 2] = [160_000, 450_000];

/// Bitrates are rounded down to this, so that not every small change is a new roster.
const BITRATE_STEP: u32 = 10_000;

/// The participants of one interview's call.
#[derive(Default)]
pub(super) struct Call {
    pub(super) seats: [Option<Box<Peer>>; SEATS],
    speaker: ActiveSpeaker,
    /// The seats that have spoken, the most recent first.
    speakers: Vec<usize>,
    /// The seat that shares its screen.
    presenter: Option<usize>,
}

impl Call {
    /// The occupied seats.
    pub(super) fn peers(&self) -> impl Iterator<Item = (usize, &Peer)> {
        self.seats.iter().enumerate().filter_map(|(seat, peer)| Some((seat, peer.as_deref()?)))
    }

    /// The seat for a person: their current one, or a free one. The last is kept for the candidate.
    pub(super) fn seat_for(&self, joining: &Identity) -> Result<usize, JoinError> {
        let own = self.peers().find(|(_, peer)| peer.identity.person_id == joining.person_id);
        if let Some((seat, _)) = own {
            return Ok(seat);
        }
        let is_candidate = |identity: &Identity| identity.part == MemberRole::Candidate;
        let has_candidate =
            is_candidate(joining) || self.peers().any(|(_, peer)| is_candidate(&peer.identity));
        let is_reserved = !has_candidate && self.peers().count() + 1 == SEATS;
        let free = self.seats.iter().position(Option::is_none);
        free.filter(|_| !is_reserved).ok_or(JoinError::CallFull)
    }

    /// Polls the peers that are due and forwards their media. Returns when the next one is due.
    pub(super) fn poll(&mut self, transport: &Transport, now: Instant) -> Option<Instant> {
        // Forwarding makes other peers due. A polled peer is not due again without new input.
        loop {
            let (seat, peer) = self.peers().min_by_key(|(_, peer)| peer.due_at())?;
            if peer.due_at() > now {
                return Some(peer.due_at());
            }
            while let Some(event) = self.seats[seat].as_mut()?.poll(transport, now) {
                match event {
                    PeerEvent::Media(track, packet) => self.forward(seat, track, &packet, now),
                    PeerEvent::KeyframeNeeded(slot) => self.relay_keyframe_request(seat, slot, now),
                    PeerEvent::SendingChanged => self.route(now),
                }
            }
        }
    }

    fn forward(&mut self, seat: usize, track: Track, packet: &RtpPacket, now: Instant) {
        let Some(sender) = &self.seats[seat] else { return };
        let (source, slot) = (Some(sender.id), slot_of(seat, track));
        if let (Track::Microphone, true, Some(level)) =
            (track, sender.sending.microphone, packet.header.ext_vals.audio_level)
        {
            self.speaker.record_level(seat, level);
        }
        for viewer in self.seats.iter_mut().flatten().filter(|peer| peer.source(slot) == source) {
            viewer.forward(slot, packet, now);
        }
    }

    fn relay_keyframe_request(&mut self, viewer: usize, slot: usize, now: Instant) {
        let source = self.seats[viewer].as_ref().and_then(|viewer| viewer.source(slot));
        self.want_keyframe(source, slot, now);
    }

    fn want_keyframe(&mut self, source: Option<PeerId>, slot: usize, now: Instant) {
        let sender = self.seats.iter_mut().flatten().find(|peer| Some(peer.id) == source);
        if let Some(sender) = sender.filter(|_| track_in(slot) != Track::Microphone) {
            sender.want_keyframe(track_in(slot), now);
        }
    }

    /// Updates the speaker and the routes, and sends rosters and heartbeats.
    pub(super) fn tick(&mut self, now: Instant) {
        self.speaker.update(now);
        if let Some(seat) = self.speaker.current() {
            self.speakers.retain(|other| *other != seat);
            self.speakers.insert(0, seat);
        }
        self.route(now);
        for seat in 0..SEATS {
            let roster = self.roster(seat, now);
            if let (Some(roster), Some(peer)) = (roster, &mut self.seats[seat]) {
                peer.request_keyframes(now);
                peer.send_roster(roster, now);
            }
        }
    }

    /// Selects the source of every slot of every viewer.
    fn route(&mut self, now: Instant) {
        let shares = |seat: &usize| self.seats[*seat].as_ref().is_some_and(|p| p.sending.screen);
        self.presenter = self.presenter.filter(shares).or_else(|| (0..SEATS).find(shares));
        for viewer in 0..SEATS {
            let seats = (0..SEATS).flat_map(|n| [(n, Track::Microphone), (n, Track::Camera)]);
            for (seat, track) in seats.chain([(self.presenter.unwrap_or(viewer), Track::Screen)]) {
                let (source, slot) = (self.source_for(viewer, seat, track), slot_of(seat, track));
                if self.seats[viewer].as_mut().is_some_and(|peer| peer.select(slot, source)) {
                    self.want_keyframe(source, slot, now);
                }
            }
        }
        let floors: [u32; SLOTS] = std::array::from_fn(|slot| self.floor(track_in(slot)));
        for viewer in self.seats.iter_mut().flatten() {
            let received = (0..SLOTS).filter(|slot| viewer.source(*slot).is_some());
            viewer.budget.floor = received.map(|slot| floors[slot]).sum();
        }
    }

    /// The bitrate below which a viewer loses a video instead.
    fn floor(&self, track: Track) -> u32 {
        let has_several_viewers = usize::from(self.peers().count() > 2);
        match track {
            Track::Microphone => 0,
            Track::Camera => CAMERA_FLOOR[has_several_viewers],
            Track::Screen => SCREEN_FLOOR[has_several_viewers],
        }
    }

    /// The bitrate that all viewers of a seat's video can take; `None` if none of them limits it.
    fn bitrate(&self, seat: usize, track: Track) -> Option<u32> {
        let (source, slot) = (Some(self.seats[seat].as_ref()?.id), slot_of(seat, track));
        let others = || self.peers().filter(|(other, _)| *other != seat).map(|(_, peer)| peer);
        let watches = |viewer: &&Peer| viewer.source(slot) == source;
        // If video is off for everyone, it stays small for the next try.
        let is_off = others().all(|viewer| viewer.allowance() == VideoAllowance::None);
        let viewers = others().filter(|viewer| is_off || watches(viewer));
        let lowest = viewers.filter_map(|viewer| viewer.budget.share(self.floor(track))).min()?;
        Some(lowest - lowest % BITRATE_STEP)
    }

    /// The connection in `seat`, if its track is to be forwarded to `viewer`.
    fn source_for(&self, viewer: usize, seat: usize, track: Track) -> Option<PeerId> {
        let receiver = self.seats[viewer].as_ref().filter(|peer| peer.is_connected())?;
        let sender = self.seats[seat].as_ref().filter(|_| seat != viewer)?;
        let wanted = match (track, receiver.allowance()) {
            (Track::Microphone, _) => sender.sending.microphone,
            (_, VideoAllowance::None) => false,
            (Track::Screen, _) => sender.may_send_video(),
            (Track::Camera, VideoAllowance::All) => sends_camera(sender),
            (Track::Camera, VideoAllowance::One) => self.only_camera(viewer) == Some(seat),
        };
        wanted.then_some(sender.id)
    }

    /// The one camera for a congested viewer: the latest speaker's, unless a screen is shared.
    fn only_camera(&self, viewer: usize) -> Option<usize> {
        if self.presenter.is_some_and(|seat| seat != viewer) {
            return None;
        }
        let mut seats = self.speakers.iter().copied().chain(0..SEATS);
        seats.find(|seat| *seat != viewer && self.seats[*seat].as_deref().is_some_and(sends_camera))
    }

    fn roster(&self, you: usize, now: Instant) -> Option<Roster> {
        let viewer = self.seats[you].as_ref()?;
        let receives = |seat, track| viewer.source(slot_of(seat, track)).is_some();
        let entry = |(seat, peer): (usize, &Peer)| RosterEntry {
            seat,
            identity: peer.identity.clone(),
            microphone: peer.sending.microphone,
            camera: peer.sending.camera,
            camera_forwarded: receives(seat, Track::Camera),
            quality: peer.quality(now),
        };
        Some(Roster {
            you,
            participants: self.peers().map(entry).collect(),
            speaker: self.speaker.current(),
            presenter: self.presenter,
            screen_forwarded: receives(you, Track::Screen),
            pause_video: !viewer.may_send_video(),
            camera_bitrate: self.bitrate(you, Track::Camera),
            screen_bitrate: self.bitrate(you, Track::Screen),
        })
    }
}

fn sends_camera(peer: &Peer) -> bool {
    peer.sending.camera && peer.may_send_video()
}
