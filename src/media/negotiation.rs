//! Checks a client's SDP offer and answers it.
//!
//! Every connection has the same media sections and is never renegotiated. `DESIGN.md` lists them.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use str0m::change::SdpOffer;
use str0m::format::Codec;
use str0m::media::{Mid, Pt};
use str0m::net::TcpType;
use str0m::rtp::{Extension, ExtensionMap};
use str0m::{Candidate, Input, Output, Rtc};

use super::limits::{
    CHANNEL_BYTES_MAX, MESSAGE_BYTES_MAX, OFFER_BYTES_MAX, OFFER_SSRC_LINES_MAX, SEATS,
};
use super::messages::JoinError;

/// A track that a participant sends, in the order of the offer's first sections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Track {
    Microphone,
    Camera,
    Screen,
}

pub(super) const TRACKS: [Track; 3] = [Track::Microphone, Track::Camera, Track::Screen];

/// The streams that a participant receives: every seat's audio, every seat's camera, one screen.
pub(super) const SLOTS: usize = 2 * SEATS + 1;

/// The slot in which viewers receive a seat's track.
pub(super) fn slot_of(seat: usize, track: Track) -> usize {
    match track {
        Track::Microphone => seat,
        Track::Camera => SEATS + seat,
        Track::Screen => 2 * SEATS,
    }
}

/// The kind of track that a slot carries.
pub(super) fn track_in(slot: usize) -> Track {
    TRACKS[slot / SEATS]
}

/// A connection that has been negotiated but has not exchanged packets.
pub(super) struct Connection {
    pub(super) rtc: Rtc,
    /// The section of each of [`TRACKS`].
    pub(super) incoming: Vec<Mid>,
    /// The section of each slot.
    pub(super) outgoing: Vec<Mid>,
    pub(super) opus: Pt,
    pub(super) vp8: Pt,
    /// The candidate that all packets are attributed to. A socket on a wildcard address or behind
    /// NAT does not know which address the client used.
    pub(super) local: SocketAddr,
}

/// Returns the connection and its SDP answer, which announces `addresses` for UDP and TCP, and
/// `fallback` for TCP.
pub(super) fn accept(
    offer: &str,
    addresses: &[SocketAddr],
    fallback: &[SocketAddr],
) -> Result<(Connection, String), JoinError> {
    let offer = checked(offer)?;
    let mut incoming = section_ids(&offer)?;
    let outgoing = incoming.split_off(TRACKS.len());
    let mut rtc = Rtc::builder()
        .set_ice_lite(true)
        .set_rtp_mode(true)
        .set_extension_map(extensions())
        .clear_codecs()
        .enable_opus(true, false)
        .enable_vp8(true)
        .set_stats_interval(Some(Duration::from_secs(1)))
        .set_sctp_max_message_size(MESSAGE_BYTES_MAX as u32)
        .set_sctp_max_buffered_amount(CHANNEL_BYTES_MAX)
        .build(Instant::now());
    let local = announce(&mut rtc, addresses, fallback).ok_or(JoinError::Unavailable)?;
    let offer = SdpOffer::from_sdp_string(&offer).map_err(|_| invalid("is not valid SDP"))?;
    let answer = rtc.sdp_api().accept_offer(offer);
    let answer = answer.map_err(|error| invalid(format!("cannot be accepted: {error}")))?;
    let sent = TRACKS.into_iter().zip(&incoming);
    let sections = sent.chain((0..SLOTS).map(track_in).zip(&outgoing));
    // Packets are forwarded with one payload type per codec, so every section must have it.
    let payload_type = |codec, is_audio: bool| {
        let found = rtc.codec_config().find(|params| params.spec().codec == codec)?.pt();
        let mut own =
            sections.clone().filter(|(track, _)| (*track == Track::Microphone) == is_audio);
        let offers = |mid: Mid| rtc.media(mid).is_some_and(|one| one.remote_pts().contains(&found));
        own.all(|(_, mid)| offers(*mid)).then_some(found)
    };
    let codecs = payload_type(Codec::Opus, true).zip(payload_type(Codec::Vp8, false));
    let (opus, vp8) = codecs.ok_or_else(|| {
        invalid("must offer Opus in every audio section and VP8 in every video section")
    })?;
    let answer = group_by_seat(answer.to_sdp_string(), &rtc, &outgoing);
    Ok((Connection { rtc, incoming, outgoing, opus, vp8, local }, answer))
}

/// The fuzzing entry point: answers an offer, and lets the connection run its first timers.
///
/// # Errors
///
/// If the offer is refused.
pub fn answer_for_fuzzing(offer: &str) -> Result<String, JoinError> {
    let (mut connection, answer) =
        accept(offer, &[SocketAddr::from(([127, 0, 0, 1], 7_490))], &[])?;
    let (rtc, start) = (&mut connection.rtc, Instant::now());
    for seconds in 0..3 {
        let _ = rtc.handle_input(Input::Timeout(start + Duration::from_secs(seconds)));
        while let Ok(Output::Event(_) | Output::Transmit(_)) = rtc.poll_output() {}
    }
    Ok(answer)
}

/// The header extensions. Without the one for video orientation a phone rotates its picture before
/// it sends it, which viewers that ignore the extension need.
fn extensions() -> ExtensionMap {
    let mut kept = ExtensionMap::empty();
    for (id, extension) in ExtensionMap::standard().iter() {
        if *extension != Extension::VideoOrientation {
            kept.set(id, extension.clone());
        }
    }
    kept
}

/// Gives each seat's camera the stream id and CNAME of its audio, by which browsers decide what to
/// lip-sync.
fn group_by_seat(answer: String, rtc: &Rtc, outgoing: &[Mid]) -> String {
    let media = |seat, track| rtc.media(outgoing[slot_of(seat, track)]);
    let mut renamed = HashMap::new();
    for seat in 0..SEATS {
        if let Some((audio, video)) = media(seat, Track::Microphone).zip(media(seat, Track::Camera))
        {
            renamed.insert(("msid", video.stream_id()), audio.stream_id());
            renamed.insert(("cname", video.cname()), audio.cname());
        }
    }
    let rename = |word: &str| {
        let (name, value) = word.split_once(':')?;
        let value = renamed.get(&(name.trim_start_matches("a="), value))?;
        Some(format!("{name}:{value}"))
    };
    let line = |line: &str| {
        let words = line.split(' ').map(|word| rename(word).unwrap_or_else(|| word.to_owned()));
        words.collect::<Vec<_>>().join(" ") + "\r\n"
    };
    answer.lines().map(line).collect()
}

/// Adds a UDP and a TCP candidate for each usable address, and returns the first of them. Each
/// `fallback` address gets a TCP candidate.
fn announce(
    rtc: &mut Rtc,
    addresses: &[SocketAddr],
    fallback: &[SocketAddr],
) -> Option<SocketAddr> {
    let tcp = |address| Candidate::builder().tcp().host(address).tcptype(TcpType::Passive).build();
    let mut first = None;
    for &address in addresses {
        let udp = Candidate::builder().udp().host(address).build();
        if let (Ok(udp), Ok(tcp)) = (udp, tcp(address)) {
            rtc.add_local_candidate(udp);
            rtc.add_local_candidate(tcp);
            first.get_or_insert(address);
        }
    }
    for candidate in fallback.iter().filter_map(|address| tcp(*address).ok()) {
        rtc.add_local_candidate(candidate);
    }
    first
}

/// Enforces the limits and removes the client's candidates, so that the server sends only to
/// addresses from which it has received an authenticated packet.
fn checked(offer: &str) -> Result<String, JoinError> {
    if offer.len() > OFFER_BYTES_MAX {
        return Err(invalid(format!("must have at most {OFFER_BYTES_MAX} bytes")));
    }
    let lines: Vec<&str> = offer.split(['\r', '\n']).filter(|line| !line.is_empty()).collect();
    let count = |prefix| lines.iter().filter(|line| line.starts_with(prefix)).count();
    if count("a=ssrc") > OFFER_SSRC_LINES_MAX || count("a=rid") + count("a=simulcast") > 0 {
        return Err(invalid("must send one stream per track, without simulcast"));
    }
    let kept = lines.iter().filter(|line| !line.starts_with("a=candidate"));
    Ok(kept.flat_map(|line| [line, "\r\n"]).collect())
}

/// The ids of the audio and video sections, if the offer has the expected ones.
fn section_ids(offer: &str) -> Result<Vec<Mid>, JoinError> {
    let kind = |track| if track == Track::Microphone { "audio " } else { "video " };
    let sent = TRACKS.map(|track| (kind(track), "\na=sendonly\r"));
    let received = (0..SLOTS).map(|slot| (kind(track_in(slot)), "\na=recvonly\r"));
    let mut sections = offer.split("\nm=").skip(1);
    let ids: Option<Vec<Mid>> = (sent.into_iter().chain(received))
        .map(|(kind, direction)| {
            let fits = |section: &&str| section.starts_with(kind) && section.contains(direction);
            let mut lines = sections.next().filter(fits)?.lines();
            lines.find_map(|line| line.strip_prefix("a=mid:")).map(|id| Mid::from(id.trim_end()))
        })
        .collect();
    let has_channel = sections.next().is_some_and(|section| section.starts_with("application "));
    let are_distinct = |ids: &Vec<Mid>| (1..ids.len()).all(|n| !ids[..n].contains(&ids[n]));
    ids.filter(|ids| are_distinct(ids) && has_channel && sections.next().is_none()).ok_or_else(|| {
        invalid(format!(
            "must have these sections in order: 1 audio and 2 video (sendonly), {SEATS} audio and \
             {} video (recvonly), and a data channel",
            SEATS + 1
        ))
    })
}

fn invalid(detail: impl Into<String>) -> JoinError {
    JoinError::Offer(detail.into())
}
