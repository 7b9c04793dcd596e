//! Picks the active speaker from the audio levels that browsers put in RTP headers (RFC 6464).

use std::time::{Duration, Instant};

use super::limits::SEATS;

/// Levels below this, in dBov, are background noise.
const NOISE_FLOOR: i8 = -50;

/// The share of a score that is left after one tick.
const DECAY: f32 = 0.8;

/// A score below this is silence: less than one packet of normal speech.
const SILENCE: f32 = 15.0;

/// How long a speaker stays active at least, so that a cough does not move the highlight.
const HOLD: Duration = Duration::from_secs(1);

/// The recent loudness of each seat.
#[derive(Default)]
pub(super) struct ActiveSpeaker {
    scores: [f32; SEATS],
    /// The most recent speaker, and since when.
    latest: Option<(usize, Instant)>,
}

impl ActiveSpeaker {
    /// Records one audio packet's level.
    pub(super) fn record_level(&mut self, seat: usize, level: i8) {
        self.scores[seat] += f32::from(level.saturating_sub(NOISE_FLOOR).max(0));
    }

    /// Ages the scores and picks the speaker. Called once per tick.
    pub(super) fn update(&mut self, now: Instant) {
        let loudest = (0..SEATS).max_by(|a, b| self.scores[*a].total_cmp(&self.scores[*b]));
        let loudest = loudest.filter(|seat| self.scores[*seat] >= SILENCE);
        let held = |seat| self.latest.is_some_and(|(old, since)| old == seat || now < since + HOLD);
        if let Some(seat) = loudest.filter(|seat| !held(*seat)) {
            self.latest = Some((seat, now));
        }
        self.scores = self.scores.map(|score| score * DECAY);
    }

    /// The seat that is speaking now.
    pub(super) fn current(&self) -> Option<usize> {
        self.latest.map(|(seat, _)| seat).filter(|seat| self.scores[*seat] >= SILENCE)
    }
}
