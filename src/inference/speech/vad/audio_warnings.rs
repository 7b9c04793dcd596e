//! Audio diagnostics. Detects microphone problems and gives the speaker advice.

use super::detector::{AudioFrame, frames};

/// A problem with the incoming audio.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AudioProblem {
    /// No signal at all: a mute switch, a missing permission or the wrong device.
    Dead,
    /// There is a signal, but no speech for a while.
    Silent,
    /// The signal is clipping.
    Clipped,
    /// Steady noise that is about as loud as the voice.
    Noisy,
}

/// How long a constant signal is tolerated. Some microphones output zeros during silence, so the
/// limit is longer once speech was detected.
const DEAD_SECONDS: u64 = 3;

/// See [`DEAD_SECONDS`].
const DEAD_AFTER_VOICE_SECONDS: u64 = 8;

/// How long audio without speech is tolerated.
const SILENT_FRAMES: usize = frames(8.0);

/// A sample at or very near full scale.
const FULL: u16 = 32_760;

/// Above this, a repeated sample counts as clipped, because loud audio never stays constant. This
/// also detects clipping before a later volume reduction.
const LOUD: u16 = 8_192;

/// Time constant of the clipping average, so that a slammed door is not reported.
const CLIPPED_SECONDS: f32 = 1.5;

/// The share of clipped samples at which words are distorted.
const CLIPPED_SHARE: f32 = 0.02;

/// The share below which clipping is over. A pause takes a few seconds to get there.
const FINE_SHARE: f32 = 0.005;

/// Averaging window for the noise and voice levels.
const MEMORY_FRAMES: usize = frames(3.0);

/// Noise below this level, in decibels, is harmless however quiet the voice is.
const NOISE_MIN: f32 = -50.0;

/// Noise above this level, in decibels, is reported even before any speech is detected.
const NOISE_MAX: f32 = -30.0;

/// Minimum signal-to-noise ratio, in decibels.
const DISTANCE_MIN: f32 = 6.0;

/// Hysteresis in decibels, so that the noise warning does not flap.
const NOISE_SLACK: f32 = 3.0;

/// Monitors the audio of one microphone.
pub(super) struct AudioMonitor {
    rate: u32,
    last: i16,
    /// Consecutive samples equal to the last one.
    same: u64,
    /// Moving average of the share of clipped samples.
    clipped: f32,
    is_clipped: bool,
    is_noisy: bool,
    noise: LevelAverage,
    voice: LevelAverage,
    /// Frames since the last voiced one.
    quiet: usize,
}

/// Moving average of a level.
#[derive(Default)]
struct LevelAverage {
    level: f32,
    frames: usize,
}

impl AudioProblem {
    /// The problem's stable code.
    pub fn code(self) -> &'static str {
        match self {
            AudioProblem::Dead => "dead",
            AudioProblem::Silent => "silent",
            AudioProblem::Clipped => "clipped",
            AudioProblem::Noisy => "noisy",
        }
    }

    /// Advice for the speaker.
    pub fn advice(self) -> &'static str {
        match self {
            AudioProblem::Dead => {
                "Your microphone is not picking up any sound. Choose another one in the browser's \
                 address bar, or check its mute switch."
            }
            AudioProblem::Silent => {
                "We cannot hear you. If you are speaking, move closer to the microphone, or \
                 choose another one in the browser's address bar."
            }
            AudioProblem::Clipped => {
                "Your microphone is set too high, which distorts your words. Lower its level in \
                 the sound settings, or move away from it."
            }
            AudioProblem::Noisy => {
                "Background noise is drowning out your voice. Move closer to the microphone, or \
                 use a headset."
            }
        }
    }
}

impl AudioMonitor {
    pub(super) fn new(rate: u32) -> AudioMonitor {
        AudioMonitor {
            rate,
            last: 0,
            same: 0,
            clipped: 0.0,
            is_clipped: false,
            is_noisy: false,
            noise: LevelAverage::default(),
            voice: LevelAverage::default(),
            quiet: 0,
        }
    }

    /// Checks raw samples for clipping and for a constant signal.
    pub(super) fn samples(&mut self, pcm: &[i16]) {
        let step = 1.0 / (CLIPPED_SECONDS * self.rate as f32);
        for sample in pcm {
            let (height, is_same) = (sample.unsigned_abs(), *sample == self.last);
            let is_cut = height >= FULL || height >= LOUD && is_same;
            self.clipped += (f32::from(u8::from(is_cut)) - self.clipped) * step;
            self.is_clipped =
                self.clipped >= if self.is_clipped { FINE_SHARE } else { CLIPPED_SHARE };
            self.same = if is_same { self.same + 1 } else { 0 };
            self.last = *sample;
        }
    }

    /// Updates the levels with a frame that the detector has classified.
    pub(super) fn frame(&mut self, frame: &AudioFrame) {
        if frame.has_voice {
            self.quiet = 0;
            self.voice.add(frame.level);
            // Every frame contains the noise, so the noise cannot be much louder than this one.
            if frame.level < self.noise.level - NOISE_SLACK {
                self.noise.add(frame.level);
            }
        } else {
            self.quiet += 1;
            self.noise.add(frame.level);
        }
        let slack = if self.is_noisy { NOISE_SLACK } else { 0.0 };
        self.is_noisy = match (self.noise.known(), self.voice.known()) {
            (None, _) => false,
            (Some(noise), None) => noise > NOISE_MAX - slack,
            (Some(noise), Some(voice)) => {
                noise > NOISE_MIN - slack && voice - noise < DISTANCE_MIN + slack
            }
        };
    }

    pub(super) fn problem(&self) -> Option<AudioProblem> {
        let had_voice = self.voice.frames > 0;
        let believed = if had_voice { DEAD_AFTER_VOICE_SECONDS } else { DEAD_SECONDS };
        if self.same >= believed * u64::from(self.rate) {
            Some(AudioProblem::Dead)
        } else if self.is_clipped {
            Some(AudioProblem::Clipped)
        } else if self.is_noisy {
            Some(AudioProblem::Noisy)
        } else if self.quiet >= SILENT_FRAMES {
            Some(AudioProblem::Silent)
        } else {
            None
        }
    }
}

impl LevelAverage {
    fn add(&mut self, level: f32) {
        self.frames = (self.frames + 1).min(MEMORY_FRAMES);
        self.level += (level - self.level) / self.frames as f32;
    }

    /// The level, once enough frames were averaged.
    fn known(&self) -> Option<f32> {
        (self.frames >= MEMORY_FRAMES / 2).then_some(self.level)
    }
}
