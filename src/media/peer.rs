//! One participant's WebRTC connection: its limits, its measurements and its outgoing streams.
//!
//! **Invariant:** str0m must be polled after every change. Each change makes the peer due.

use std::time::{Duration, Instant};

use str0m::channel::ChannelId;
use str0m::media::KeyframeRequestKind;
use str0m::net::Receive;
use str0m::rtp::{ExtensionValues, RtpPacket, RtpWrite, Vp8Descriptor};
use str0m::stats::PeerStats;
use str0m::{Event, Input, Output};

use super::congestion::{CongestionControl, VideoAllowance};
use super::control::PeerId;
use super::limits::{self, PACKET_COST_MIN};
use super::messages::{Identity, LeaveReason, Quality, Roster, Sending, ServerMessage};
use super::negotiation::{Connection, SLOTS, TRACKS, Track, track_in};
use super::rewriter::{Counters, Rewriter};
use super::token_bucket::TokenBucket;
use super::transport::{Remote, Transport};
use super::udp_sockets::is_stun;
use super::video_budget::VideoBudget;

/// What a peer's packets mean for the rest of its call.
pub(super) enum PeerEvent {
    Media(Track, Box<RtpPacket>),
    /// The peer cannot decode the video in this slot.
    KeyframeNeeded(usize),
    SendingChanged,
}

/// One outgoing stream.
struct Slot {
    /// The connection whose track it carries.
    source: Option<PeerId>,
    /// That track's SSRC. A browser may change it, and its numbering with it.
    ssrc: u32,
    rewriter: Rewriter,
}

/// One incoming track.
struct Upload {
    budget: TokenBucket,
    keyframe_wanted: bool,
    next_keyframe_at: Instant,
}

/// A participant's connection.
pub(super) struct Peer {
    pub(super) id: PeerId,
    pub(super) identity: Identity,
    /// The client's name for its browser tab.
    pub(super) device: String,
    pub(super) sending: Sending,
    /// The addresses that have authenticated as this peer.
    pub(super) remotes: Vec<Remote>,
    /// The one that it sends from; `None` until it has connected.
    pub(super) media_from: Option<Remote>,
    pub(super) budget: VideoBudget,
    /// The last error of its connection, for the log.
    pub(super) last_error: Option<String>,
    connection: Connection,
    channel: Option<ChannelId>,
    slots: Vec<Slot>,
    uploads: [Upload; 3],
    ssrcs: Vec<[u8; 4]>,
    ingress: TokenBucket,
    keyframe_requests: TokenBucket,
    uplink: CongestionControl,
    downlink: CongestionControl,
    last_rtt: Option<Duration>,
    joined_at: Instant,
    last_received_at: Instant,
    last_roster: Option<Roster>,
    last_sent_at: Instant,
    due_at: Instant,
}

impl Peer {
    pub(super) fn new(
        (id, identity, device): (PeerId, Identity, String),
        sending: Sending,
        connection: Connection,
    ) -> Peer {
        let now = Instant::now();
        let slot = |slot| {
            let clock_rate = if track_in(slot) == Track::Microphone { 48_000 } else { 90_000 };
            Slot { source: None, ssrc: 0, rewriter: Rewriter::new(clock_rate, now) }
        };
        let upload = |rate| Upload {
            budget: TokenBucket::new(rate, now),
            keyframe_wanted: false,
            next_keyframe_at: now,
        };
        Peer {
            id,
            identity,
            device,
            sending,
            remotes: Vec::new(),
            media_from: None,
            budget: VideoBudget::default(),
            last_error: None,
            connection,
            channel: None,
            slots: (0..SLOTS).map(slot).collect(),
            uploads: [limits::MICROPHONE_RATE, limits::CAMERA_RATE, limits::SCREEN_RATE]
                .map(upload),
            ssrcs: Vec::new(),
            ingress: TokenBucket::new(limits::INGRESS_RATE, now),
            keyframe_requests: TokenBucket::new(limits::KEYFRAME_REQUEST_RATE, now),
            uplink: CongestionControl::new(),
            downlink: CongestionControl::new(),
            last_rtt: None,
            joined_at: now,
            last_received_at: now,
            last_roster: None,
            last_sent_at: now,
            due_at: now,
        }
    }

    /// The ICE username fragment by which the client addresses this connection.
    pub(super) fn username(&mut self) -> String {
        self.connection.rtc.direct_api().local_ice_credentials().ufrag
    }

    /// Handles a packet. Returns whether it was accepted: a packet from a new address must be a
    /// STUN request that is signed with this connection's password.
    pub(super) fn receive(&mut self, from: Remote, packet: &[u8], now: Instant) -> bool {
        let (protocol, source) = from.parts();
        let Ok(received) = Receive::new(protocol, source, self.connection.local, packet) else {
            return false;
        };
        let input = Input::Receive(now, received);
        let is_new = !self.remotes.contains(&from);
        let has_space = self.remotes.len() < limits::ADDRESSES_MAX;
        if is_new && !(has_space && self.connection.rtc.accepts(&input)) {
            return false;
        }
        if !self.ingress.take(packet.len().max(PACKET_COST_MIN), now) || !self.admits(packet) {
            return false;
        }
        self.remotes.extend(is_new.then_some(from));
        if !is_stun(packet) {
            self.media_from = Some(from);
        }
        (self.last_received_at, self.due_at) = (now, now);
        if let Err(error) = self.connection.rtc.handle_input(input) {
            self.last_error = Some(error.to_string());
        }
        true
    }

    /// Limits the number of RTP streams, because str0m keeps state for each.
    fn admits(&mut self, packet: &[u8]) -> bool {
        let [128..192, second, _, _, _, _, _, _, a, b, c, d, ..] = *packet else { return true };
        let is_rtcp = (64..96).contains(&(second & 0x7f));
        if is_rtcp || self.ssrcs.contains(&[a, b, c, d]) {
            return true;
        }
        let has_space = self.ssrcs.len() < limits::STREAMS_MAX;
        self.ssrcs.extend(has_space.then_some([a, b, c, d]));
        has_space
    }

    /// When the connection must be polled.
    pub(super) fn due_at(&self) -> Instant {
        self.due_at
    }

    /// Sends what is ready, and returns the next event for the call. `None` means that nothing is
    /// left until `due_at`.
    pub(super) fn poll(&mut self, transport: &Transport, now: Instant) -> Option<PeerEvent> {
        let mut advanced = false;
        loop {
            let result = match self.connection.rtc.poll_output() {
                Ok(Output::Transmit(packet)) => {
                    transport.send(packet);
                    Ok(())
                }
                Ok(Output::Event(event)) => match self.handle(event, now) {
                    Some(event) => return Some(event),
                    None => Ok(()),
                },
                Ok(Output::Timeout(at)) if at <= now && !advanced => {
                    advanced = true;
                    self.connection.rtc.handle_input(Input::Timeout(now))
                }
                Ok(Output::Timeout(at)) => {
                    self.due_at = at.max(now + limits::POLL_INTERVAL_MIN);
                    return None;
                }
                Err(error) => Err(error),
            };
            if let Err(error) = result {
                self.last_error = Some(error.to_string());
                self.connection.rtc.disconnect();
            }
        }
    }

    fn handle(&mut self, event: Event, now: Instant) -> Option<PeerEvent> {
        match event {
            Event::RtpPacket(packet) => {
                let mid = self.connection.rtc.direct_api().stream_rx(&packet.header.ssrc)?.mid();
                let index = self.connection.incoming.iter().position(|own| *own == mid)?;
                let cost = packet.payload.len().max(PACKET_COST_MIN);
                let allowed = self.uploads[index].budget.take(cost, now);
                return allowed.then(|| PeerEvent::Media(TRACKS[index], Box::new(packet)));
            }
            Event::KeyframeRequest(request) => {
                let slot = self.connection.outgoing.iter().position(|mid| *mid == request.mid)?;
                let allowed = self.keyframe_requests.take(1, now);
                return allowed.then_some(PeerEvent::KeyframeNeeded(slot));
            }
            Event::ChannelData(message) => {
                self.sending = serde_json::from_slice(&message.data).ok()?;
                return Some(PeerEvent::SendingChanged);
            }
            Event::ChannelOpen(id, _) if self.channel.is_none() => self.channel = Some(id),
            // A client has one channel for as long as it is in the call.
            Event::ChannelOpen(..) | Event::ChannelClose(_) | Event::Closed => {
                self.connection.rtc.disconnect();
            }
            Event::PeerStats(stats) => self.measure(&stats),
            _ => {}
        }
        None
    }

    fn measure(&mut self, stats: &PeerStats) {
        // Without traffic, str0m repeats the last round-trip time.
        let rtt = stats.rtt.filter(|_| stats.rtt != self.last_rtt);
        self.last_rtt = stats.rtt;
        if self.budget.measure(stats.egress_loss_fraction, rtt) {
            self.downlink.postpone_step_down();
        }
        self.downlink.measure(stats.egress_loss_fraction, rtt);
        self.uplink.measure(stats.ingress_loss_fraction, None);
    }

    /// The connection whose track a slot carries.
    pub(super) fn source(&self, slot: usize) -> Option<PeerId> {
        self.slots[slot].source
    }

    /// Selects a slot's source, and returns whether the slot waits for a packet to start with.
    pub(super) fn select(&mut self, slot: usize, source: Option<PeerId>) -> bool {
        let slot = &mut self.slots[slot];
        if std::mem::replace(&mut slot.source, source) != source {
            slot.rewriter.interrupt();
        }
        source.is_some() && slot.rewriter.is_interrupted()
    }

    /// Queues another participant's packet in a slot.
    pub(super) fn forward(&mut self, slot: usize, packet: &RtpPacket, now: Instant) {
        let is_video = track_in(slot) != Track::Microphone;
        let vp8 = is_video.then(|| Vp8Descriptor::parse(&packet.payload).ok()).flatten();
        let can_start = !is_video || vp8.is_some_and(|vp8| vp8.starts_keyframe(&packet.payload));
        let (picture, base_layer) =
            vp8.map_or((None, None), |vp8| (vp8.picture_id(), vp8.tl0_pic_idx()));
        let header = &packet.header;
        let received = Counters {
            sequence: *packet.seq_no,
            timestamp: header.timestamp,
            picture: picture.unwrap_or(0),
            base_layer: base_layer.unwrap_or(0),
        };
        let Slot { ssrc, rewriter, .. } = &mut self.slots[slot];
        if std::mem::replace(ssrc, *header.ssrc) != *header.ssrc {
            rewriter.interrupt();
        }
        let Some(sent) = rewriter.rewrite(received, can_start, now) else { return };
        let Connection { rtc, outgoing, opus, vp8: video, .. } = &mut self.connection;
        let extensions = ExtensionValues {
            audio_level: header.ext_vals.audio_level,
            voice_activity: header.ext_vals.voice_activity,
            ..ExtensionValues::default()
        };
        let (codec, payload) = (if is_video { *video } else { *opus }, packet.payload.clone());
        let mut write = RtpWrite::new(codec, sent.sequence.into(), sent.timestamp, now, payload)
            .marker(header.marker)
            .ext_vals(extensions);
        let patch = vp8.filter(|_| picture.is_some()).and_then(|vp8| {
            let patch = vp8.patch().picture_id(sent.picture);
            base_layer.map_or(patch, |_| patch.tl0_pic_idx(sent.base_layer)).build().ok()
        });
        if let Some(patch) = patch {
            write = write.vp8_patch(patch);
        }
        if let Some(stream) = rtc.direct_api().stream_tx_by_mid(outgoing[slot], None) {
            // str0m panics if it is asked to resend on a stream without an SSRC for that.
            let can_resend = is_video && stream.rtx().is_some();
            stream.write_rtp(write.nackable(can_resend));
            self.budget.forwarded_bytes += if is_video { packet.payload.len() } else { 0 };
            self.due_at = now;
        }
    }

    /// Asks the client for a keyframe, now or when the last request is old enough.
    pub(super) fn want_keyframe(&mut self, track: Track, now: Instant) {
        self.uploads[track as usize].keyframe_wanted = true;
        self.request_keyframes(now);
    }

    /// Sends the keyframe requests that are due.
    pub(super) fn request_keyframes(&mut self, now: Instant) {
        let mut api = self.connection.rtc.direct_api();
        for (upload, mid) in self.uploads.iter_mut().zip(&self.connection.incoming) {
            if upload.keyframe_wanted
                && upload.next_keyframe_at <= now
                && let Some(stream) = api.stream_rx_by_mid(*mid, None)
            {
                stream.request_keyframe(KeyframeRequestKind::Pli);
                upload.keyframe_wanted = false;
                (upload.next_keyframe_at, self.due_at) = (now + limits::KEYFRAME_INTERVAL, now);
            }
        }
    }

    /// Sends the roster if it has changed, or else a heartbeat if one is due.
    pub(super) fn send_roster(&mut self, roster: Roster, now: Instant) {
        if self.last_roster.as_ref() != Some(&roster) {
            self.last_roster = self.send(&ServerMessage::Roster(&roster), now).then_some(roster);
        } else if now >= self.last_sent_at + limits::HEARTBEAT {
            self.send(&ServerMessage::Heartbeat, now);
        }
    }

    fn send(&mut self, message: &ServerMessage<'_>, now: Instant) -> bool {
        let channel = self.channel.and_then(|id| self.connection.rtc.channel(id));
        let (Some(mut channel), Ok(json)) = (channel, serde_json::to_vec(message)) else {
            return false;
        };
        (self.last_sent_at, self.due_at) = (now, now);
        channel.write(false, &json).unwrap_or(false)
    }

    /// Tells the client why the connection ends. If that is lost, the client joins again and gets
    /// the reason then.
    pub(super) fn send_bye(&mut self, reason: LeaveReason, transport: &Transport, now: Instant) {
        self.send(&ServerMessage::Bye { reason }, now);
        while self.poll(transport, now).is_some() {}
    }

    pub(super) fn is_connected(&self) -> bool {
        self.connection.rtc.is_connected()
    }

    /// Whether the connection has closed or timed out.
    pub(super) fn is_gone(&self, now: Instant) -> bool {
        let deadline = match self.channel {
            Some(_) => self.last_received_at + limits::SILENCE_TIMEOUT,
            None => self.joined_at + limits::CONNECT_TIMEOUT,
        };
        !self.connection.rtc.is_alive() || now >= deadline
    }

    /// How much video the client can receive.
    pub(super) fn allowance(&self) -> VideoAllowance {
        self.downlink.allowance()
    }

    /// Whether the client's upload has room for video.
    pub(super) fn may_send_video(&self) -> bool {
        self.uplink.allowance() != VideoAllowance::None
    }

    /// Whether the connection costs the client video, or the quality of it.
    pub(super) fn is_reduced(&self) -> bool {
        self.allowance() != VideoAllowance::All || !self.may_send_video() || self.budget.is_tight()
    }

    pub(super) fn quality(&self, now: Instant) -> Quality {
        if self.is_connected() && now < self.last_received_at + limits::SILENCE_SHOWN {
            self.uplink.quality().max(self.downlink.quality())
        } else {
            Quality::Connecting
        }
    }
}
