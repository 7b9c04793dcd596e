//! Speech-to-text, on the node's own CPU or a configured server.
//!
//! `vad` detects speech in an audio stream and splits it into passages, `model` transcribes a
//! passage, and `scheduler` schedules the work. This module knows nothing of rooms, requests or the
//! state.
//!
//! **Invariant:** audio is never stored, and is kept only until it is transcribed.

pub mod audio;
pub mod decoder_process;
pub mod diarization;
pub mod marks;
mod mel;
pub mod model;
mod names;
mod noise_guard;
pub(crate) mod parakeet;
pub mod recording;
pub mod remote;
pub mod sentences;
mod stammer;
pub mod terms;
pub mod vad;
pub mod whisper;
mod years;

use audio::AudioError;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};

/// The sample rate of all audio in this module.
pub const RATE: u32 = 16_000;

/// Maximum length of a passage. The models take 30 seconds at once.
pub const PASSAGE_SECONDS_MAX: f64 = 28.0;

/// Stands for speech that could not be transcribed.
pub const GAP_TEXT: &str = "[inaudible]";

/// In place of a language code: detect the language, even if the server has one configured.
pub const ANY_LANGUAGE: &str = "auto";

/// Shorter speech does not identify its language: "yes" and "ja" sound alike.
pub const LANGUAGE_SECONDS_MIN: f64 = 2.0;

/// Less speech than this may be a cough or a breath, so no gap is marked if it gives no text.
const GAP_SECONDS_MIN: f64 = 0.6;

/// A segment of audio that is transcribed in one pass.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Passage {
    /// Mono at `RATE`, from -1 to 1.
    pub samples: Vec<f32>,
    /// Start time, in seconds since the stream began.
    pub from_s: f64,
    /// Spans of speech, in seconds from the passage's start: in order, without overlap.
    pub voiced: Vec<(f64, f64)>,
}

/// Options for transcribing a passage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TranscriptionOptions {
    /// ISO 639-1 code. With `None`, a multilingual model detects the language.
    pub language: Option<String>,
    /// Preview only: no retry on low confidence, and no word timestamps where they cost time.
    pub quick: bool,
    /// The end of the speaker's previous text, for transcribers that take a prompt.
    pub before: String,
}

impl TranscriptionOptions {
    /// Makes the end of a passage's text the context of the next passage.
    pub fn follow(&mut self, text: &str) {
        if !text.is_empty() {
            let mut letters = text.char_indices().rev().map(|(at, _)| at);
            let from = letters.nth(limit::SPOKEN_BEFORE_CHARS - 1).unwrap_or(0);
            self.before = text[from..].to_owned();
        }
    }
}

/// The transcription of a passage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transcription {
    /// The text; empty if there was no speech.
    pub text: String,
    /// Each word with its timestamps; may be empty for a preview.
    pub words: Vec<TranscribedWord>,
    /// ISO 639-1 code of the spoken language, if known.
    pub language: Option<String>,
    /// The speech was unintelligible or not in the requested language. `text` is then empty.
    pub unclear: bool,
}

/// A word with its timestamps, in seconds since the stream began.
#[derive(Clone, Debug, PartialEq)]
pub struct TranscribedWord {
    /// The word with its punctuation.
    pub text: String,
    /// Start time.
    pub from_s: f64,
    /// End time.
    pub to_s: f64,
}

impl Passage {
    /// The duration in seconds.
    pub fn seconds(&self) -> f64 {
        self.samples.len() as f64 / f64::from(RATE)
    }

    /// Whether its speech is long enough to be words.
    fn has_words(&self) -> bool {
        self.voiced.iter().map(|(from, to)| to - from).sum::<f64>() >= GAP_SECONDS_MIN
    }

    /// A copy with only its times.
    pub fn without_samples(&self) -> Passage {
        Passage { samples: Vec::new(), from_s: self.from_s, voiced: self.voiced.clone() }
    }

    /// The start and end of its speech, in seconds since the stream began.
    pub fn speech_span(&self) -> (f64, f64) {
        let begin = self.voiced.first().map_or(0.0, |(from, _)| *from);
        let end = self.voiced.last().map_or(0.0, |(_, to)| *to);
        (self.from_s + begin, self.from_s + end)
    }
}

impl Transcription {
    /// Whether the passage has speech that was not transcribed.
    pub fn is_gap(&self, passage: &Passage) -> bool {
        self.text.is_empty() && (self.unclear || passage.has_words())
    }
}

/// The refusal for a recording that cannot be decoded.
pub fn refusal(error: &AudioError) -> Refusal {
    let code = match error {
        AudioError::Foreign(_)
        | AudioError::Container(_)
        | AudioError::Codec(_)
        | AudioError::NoTrack
        | AudioError::Coding { .. }
        | AudioError::Rate(_) => RefusalCode::InputUnsupportedType,
        AudioError::Long(_) | AudioError::Over { .. } => RefusalCode::InputTooLarge,
        AudioError::Empty
        | AudioError::Damaged(_)
        | AudioError::Undecodable(_)
        | AudioError::File(_)
        | AudioError::Begin => RefusalCode::InputUnreadable,
    };
    Refusal::new(code, error.to_string()).with_key(error_key(error))
}

fn error_key(error: &AudioError) -> ErrorKey {
    let too_long = |minutes: u64, max: u64| ErrorKey::RecordingTooLong {
        minutes: minutes as usize,
        max: max as usize,
    };
    match error {
        AudioError::Empty => ErrorKey::RecordingEmpty,
        AudioError::Foreign(_)
        | AudioError::Container(_)
        | AudioError::Coding { .. }
        | AudioError::Rate(_) => ErrorKey::RecordingUnsupported,
        AudioError::Codec("AMR" | "AMR-WB") => ErrorKey::RecordingAmr,
        AudioError::Codec(codec) => ErrorKey::RecordingCodec { codec: (*codec).to_owned() },
        AudioError::NoTrack => ErrorKey::RecordingWithoutAudio,
        AudioError::Long(minutes) => {
            too_long(*minutes, u64::from(audio::RECORDING_SECONDS_MAX / 60))
        }
        AudioError::Over { minutes, most } => too_long(*minutes, *most),
        AudioError::Damaged(_) | AudioError::Undecodable(_) | AudioError::File(_) => {
            ErrorKey::RecordingDamaged
        }
        AudioError::Begin => ErrorKey::Invalid,
    }
}
