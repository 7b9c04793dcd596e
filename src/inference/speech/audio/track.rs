//! Decodes one audio track to mono at `RATE`, and measures the level of each of its channels.

use std::collections::VecDeque;

use super::codec::PacketDecoder;
use super::container::{TimedPacket, TrackPackets};
use super::downmix::{Downmix, sanitize};
use super::{AudioError, DecodedPacket, LEVELS_PER_SECOND, RATE, Resampler};

/// Packets that may fail to decode: about a second. Each is replaced by silence.
const DAMAGED_PACKETS_MAX: u32 = 40;

/// A packet that starts this much too late follows a gap. Less is jitter in the timestamps.
const GAP_SECONDS_MIN: f64 = 0.15;

/// The most channels whose levels are measured. All channels are mixed.
const MEASURED_CHANNELS_MAX: usize = 8;

/// The level of full scale. Levels are decibels, and 0 is silence.
const FULL_SCALE_DB: f32 = 100.0;

/// A track that is being decoded.
pub(super) struct AudioTrack {
    packets: TrackPackets,
    decoder: PacketDecoder,
    next: Option<TimedPacket>,
    /// The timestamp at which the recording starts. With `None`, timestamps are ignored.
    origin_s: Option<f64>,
    /// Seconds decoded, including gaps.
    position_s: f64,
    /// The duration of the last valid packet; `None` before the first.
    packet_s: Option<f64>,
    damaged: u32,
    downmix: Downmix,
    /// The current sample rate with its resampler.
    resampler: Option<(u32, Resampler)>,
    samples: Vec<f32>,
    /// The mean power of each channel, for the frames after `frames_taken`.
    powers: VecDeque<[f32; MEASURED_CHANNELS_MAX]>,
    frames_taken: usize,
    pub(super) measured_channels: usize,
}

impl AudioTrack {
    pub(super) fn new(
        mut packets: TrackPackets,
        decoder: PacketDecoder,
        origin_s: Option<f64>,
    ) -> Result<AudioTrack, AudioError> {
        Ok(AudioTrack {
            next: packets.next_packet()?,
            // Some headers omit the channels of a stereo track.
            measured_channels: decoder.channels().clamp(2, MEASURED_CHANNELS_MAX),
            packets,
            decoder,
            origin_s,
            position_s: 0.0,
            packet_s: None,
            damaged: 0,
            downmix: Downmix::default(),
            resampler: None,
            samples: Vec::new(),
            powers: VecDeque::new(),
            frames_taken: 0,
        })
    }

    /// The next second of samples, or less at the end.
    pub(super) fn next_second(&mut self) -> Result<Vec<f32>, AudioError> {
        while self.samples.len() < RATE as usize {
            let Some(next) = &self.next else {
                self.flush();
                break;
            };
            let gap_s = self.origin_s.map_or(0.0, |origin| next.start_s - origin - self.position_s);
            // Tracks start exactly, so that copies of one sound do not echo.
            let tolerance_s = if self.packet_s.is_some() { GAP_SECONDS_MIN } else { 0.001 };
            if gap_s > tolerance_s {
                self.add_silence(if gap_s > 2.0 { 1.0 } else { gap_s });
                continue;
            }
            let decoded = self.decoder.decode(&next.packet);
            self.next = self.packets.next_packet()?;
            let is_all_damaged = self.next.is_none() && self.packet_s.is_none();
            match decoded {
                Ok(decoded) => self.add(&decoded)?,
                Err(_) if self.damaged < DAMAGED_PACKETS_MAX && !is_all_damaged => {
                    self.damaged += 1;
                    self.add_silence(self.packet_s.unwrap_or(0.0));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(self.samples.drain(..self.samples.len().min(RATE as usize)).collect())
    }

    /// The level of each measured channel in the next frame.
    pub(super) fn next_levels(&mut self) -> impl Iterator<Item = u8> {
        self.frames_taken += 1;
        let powers = self.powers.pop_front().unwrap_or_default();
        let level = |power: f32| (FULL_SCALE_DB + 10.0 * power.log10()).round() as u8;
        powers.into_iter().take(self.measured_channels).map(level)
    }

    fn add(&mut self, decoded: &DecodedPacket) -> Result<(), AudioError> {
        if self.resampler.as_ref().is_none_or(|(rate, _)| *rate != decoded.rate) {
            self.flush();
            self.resampler = Some((decoded.rate, Resampler::new(decoded.rate)?));
        }
        self.measure(decoded);
        let mono = self.downmix.mean(&decoded.interleaved, decoded.channels);
        if let Some((_, resampler)) = &mut self.resampler {
            resampler.push(&mono, &mut self.samples);
        }
        let seconds = mono.len() as f64 / f64::from(decoded.rate);
        self.packet_s = Some(seconds);
        self.position_s += seconds;
        Ok(())
    }

    fn measure(&mut self, decoded: &DecodedPacket) {
        let first = self.position_s * LEVELS_PER_SECOND as f64 - self.frames_taken as f64;
        let step = LEVELS_PER_SECOND as f64 / f64::from(decoded.rate);
        for (n, samples) in decoded.interleaved.chunks_exact(decoded.channels).enumerate() {
            let frame = (first + n as f64 * step) as usize;
            if frame >= self.powers.len() {
                self.powers.resize(frame + 1, Default::default());
            }
            for (power, sample) in self.powers[frame].iter_mut().zip(samples) {
                *power += sanitize(*sample).powi(2) * step as f32;
            }
        }
    }

    fn add_silence(&mut self, seconds: f64) {
        let silence = |rate: u32| vec![0.0; (seconds * f64::from(rate)).round() as usize];
        match &mut self.resampler {
            Some((rate, resampler)) => resampler.push(&silence(*rate), &mut self.samples),
            None => self.samples.extend(silence(RATE)),
        }
        self.position_s += seconds;
    }

    fn flush(&mut self) {
        if let Some((_, mut resampler)) = self.resampler.take() {
            let mut last = Vec::new();
            resampler.end(&mut last);
            self.samples.extend(last);
        }
    }
}
