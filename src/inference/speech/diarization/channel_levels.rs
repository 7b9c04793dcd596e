//! Describes where speech comes from by its balance: how loud it is on each channel of each track.
//!
//! A microphone has the same balance throughout a recording. So a mixed, duplicate or silent track
//! needs no special treatment, and neither does a microphone that also picks up the other person.

use crate::speech::TranscribedWord;
use crate::speech::audio::LEVELS_PER_SECOND;

/// A channel this far below the loudest counts as silent.
const RANGE_DB: u8 = 20;

/// A channel that is less than this above its own noise floor counts as silent.
const NOISE_MARGIN_DB: u8 = 6;

/// Balances this far apart are different sources. Moving before a stereo microphone changes less.
pub(super) const SOURCE_DISTANCE_DB: i16 = 10;

/// The levels of all channels during a passage.
pub struct ChannelLevels {
    from_s: f64,
    channels: usize,
    /// Decibels, frame by frame. Background noise is 0.
    levels: Vec<u8>,
}

/// The balance of a span of speech.
#[derive(Clone, Debug)]
pub struct ChannelBalance {
    /// How many decibels each channel is below the loudest.
    attenuation: Vec<u8>,
    /// The frames that it was measured on. With none, the balance is unknown.
    pub(super) frames: usize,
}

impl ChannelLevels {
    pub(crate) fn new(from_s: f64, channels: usize, mut levels: Vec<u8>) -> ChannelLevels {
        for channel in 0..channels {
            let floor = percentile(levels.iter().skip(channel).step_by(channels).copied(), 5);
            for level in levels.iter_mut().skip(channel).step_by(channels) {
                if level.saturating_sub(floor) < NOISE_MARGIN_DB {
                    *level = 0;
                }
            }
        }
        ChannelLevels { from_s, channels, levels }
    }

    /// The median balance between two times, which a short interjection does not change.
    pub fn balance(&self, from_s: f64, to_s: f64) -> ChannelBalance {
        let index = |at: f64| ((at - self.from_s) * LEVELS_PER_SECOND as f64).round() as usize;
        let span = self.levels.chunks_exact(self.channels).take(index(to_s)).skip(index(from_s));
        let mut frames: Vec<_> =
            span.map(|frame| (frame, frame.iter().copied().max().unwrap_or(0))).collect();
        // Quiet frames are mostly reverberation.
        let typical = percentile(frames.iter().map(|(_, loudest)| *loudest), 70);
        frames.retain(|(_, loudest)| *loudest > typical.saturating_sub(RANGE_DB / 2));
        let median = |channel: usize| {
            let below = frames.iter().map(|(frame, loudest)| loudest - frame[channel]);
            percentile(below, 50).min(RANGE_DB)
        };
        ChannelBalance {
            attenuation: (0..self.channels).map(median).collect(),
            frames: frames.len(),
        }
    }

    /// The indices of the words at which another source takes over within a sentence. Each side
    /// needs two words, because word timestamps are not exact.
    pub fn source_changes(&self, words: &[TranscribedWord]) -> Vec<usize> {
        let balances: Vec<_> = words.iter().map(|it| self.balance(it.from_s, it.to_s)).collect();
        let differs = |n: usize| balances[n - 1].distance(&balances[n]) >= SOURCE_DISTANCE_DB;
        let continues = |n: usize| !differs(n) && !words[n - 1].text.ends_with(['.', '?', '!']);
        let is_known = |n: &usize| balances[n - 2..n + 2].iter().all(|it| it.frames > 0);
        (2..words.len().saturating_sub(1))
            .filter(is_known)
            .filter(|n| continues(n - 1) && differs(*n) && continues(n + 1))
            .collect()
    }
}

impl ChannelBalance {
    /// For sound without words, so that a track with music does not count as a speaker.
    pub fn with_least_weight(self) -> ChannelBalance {
        ChannelBalance { frames: self.frames.min(1), ..self }
    }

    /// The largest change in the level of one channel relative to another, in decibels.
    pub(super) fn distance(&self, other: &ChannelBalance) -> i16 {
        let pairs = self.attenuation.iter().zip(&other.attenuation);
        let changes = pairs.map(|(a, b)| i16::from(*a) - i16::from(*b));
        changes.clone().max().unwrap_or(0) - changes.min().unwrap_or(0)
    }
}

fn percentile(levels: impl Iterator<Item = u8>, percent: usize) -> u8 {
    let mut levels: Vec<u8> = levels.collect();
    levels.sort_unstable();
    levels.get(levels.len() * percent / 100).copied().unwrap_or(0)
}
