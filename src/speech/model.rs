//! Reads speech with Whisper models (Radford et al., Robust Speech Recognition via Large-Scale Weak
//! Supervision, 2022) from the single files of whisper.cpp.
//!
//! The encoder turns sound into positions, fifty a second; the decoder writes the text about them,
//! token by token. Where it looks meanwhile says when each word was spoken.
//!
//! **Invariant:** a text that the model is not sure of is not told, only that there was one.

mod align;
pub(super) mod convert;
mod decoder;
mod encoder;
mod file;
mod layers;
mod mel;
mod numbers;
mod rows;
mod sizes;
mod tokens;
mod unreadable;
mod words;
mod writer;

#[cfg(test)]
mod tests;

use std::path::Path;

use super::{Heard, Passage, RATE, Wish};
use crate::insight::Stop;
use crate::tensor::vector;
pub use unreadable::Unreadable;

use decoder::Decoder;
use encoder::Encoder;
use sizes::{AUDIO_LENGTH, POSITIONS_PER_SECOND, Sizes};
use tokens::Tokens;
use writer::{Writer, Written};

/// A model hears eight seconds at least: with seven it reads as well as with thirty, with five it
/// says the same again and again.
const LENGTH_MIN: usize = 8 * POSITIONS_PER_SECOND;

/// Silence that a model hears after the passage: it tells that nothing follows.
const SILENCE_LENGTH: usize = POSITIONS_PER_SECOND;

/// Below this mean logarithm of its tokens' probabilities a long text is a guess. Speech with an
/// accent has -0.6 and more; Spanish, read by a model for English, has less.
const SURE_MIN: f32 = -0.7;

/// How far a single token may lie below that. The mean of several varies less, as their root does.
const SURE_RANGE: f32 = 0.8;

/// A guess about what was silence with this probability is about music or noise. Quiet speech has
/// up to 0.28.
const SILENCE_OF_GUESS: f32 = 0.3;

/// The mark and the sizes at the start of a model's file.
pub(super) const HEAD_BYTES: u64 = 48;

/// A model in memory. One can serve several threads at once.
pub struct Model {
    about: About,
    sizes: Sizes,
    encoder: Encoder,
    decoder: Decoder,
    tokens: Tokens,
}

/// What the head of a model's file says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct About {
    /// The model's name, for example `tiny.en`.
    pub name: String,
    /// Whether it knows other languages than English.
    pub multilingual: bool,
}

/// Reads the head of a model's file.
pub fn look(path: &Path) -> Result<About, Unreadable> {
    file::read_sizes(path).map(|sizes| About::of(&sizes))
}

/// Checks the first [`HEAD_BYTES`] of a model's file, before the rest is downloaded.
pub(super) fn look_at_head(head: &[u8]) -> Result<About, Unreadable> {
    file::sizes_in(head).map(|sizes| About::of(&sizes))
}

impl About {
    fn of(sizes: &Sizes) -> About {
        About { name: sizes.name(), multilingual: sizes.is_multilingual() }
    }
}

impl Model {
    /// Reads a model's file.
    pub fn open(path: &Path) -> Result<Model, Unreadable> {
        let file::Parts { sizes, filters, words, mut tensors } = file::read(path)?;
        Ok(Model {
            about: About::of(&sizes),
            tokens: Tokens::new(words, sizes.vocabulary)?,
            encoder: Encoder::take(&mut tensors, &sizes, mel::Mel::new(filters))?,
            decoder: Decoder::take(&mut tensors, &sizes)?,
            sizes,
        })
    }

    /// What it is called, for example `tiny.en`.
    pub fn name(&self) -> &str {
        &self.about.name
    }

    /// Whether it knows other languages than English.
    pub fn is_multilingual(&self) -> bool {
        self.about.multilingual
    }

    /// Reads a passage on this thread: its first thirty seconds, and nothing where nobody speaks.
    /// When it is told to stop, it soon returns nothing. What was said before is not looked at: it
    /// made more errors than it spared, and sentences were said twice.
    pub fn read(&self, passage: &Passage, wish: &Wish, stop: &Stop) -> Heard {
        let positions = passage.samples.len() * POSITIONS_PER_SECOND / RATE as usize;
        let length = (positions + SILENCE_LENGTH).clamp(LENGTH_MIN, AUDIO_LENGTH);
        let mut written = self.write(passage, wish, length, stop);
        if !wish.quick && written.as_ref().is_some_and(Written::is_doubtful) {
            // With all the context that it was trained with, a model seldom loses its way.
            written = self.write(passage, wish, AUDIO_LENGTH, stop);
        }
        let Some(written) = written else { return Heard::default() };
        let text = self.tokens.text(&written.tokens);
        if written.is_silence() || !text.contains(char::is_alphanumeric) {
            return Heard::default();
        }
        let language = written.language.map(|token| self.tokens.language(token).to_owned());
        let is_foreign = written.language.zip(self.due(wish)).is_some_and(|(is, due)| is != due);
        if is_foreign || written.is_doubtful() {
            return Heard { language, unclear: true, ..Heard::default() };
        }
        let words = match wish.quick {
            true => Vec::new(),
            false => words::words(&self.tokens, &written, passage, self.sizes.behind()),
        };
        let language = language.or_else(|| Some("en".to_owned()));
        Heard { text, words, language, unclear: false }
    }

    /// The token of the language that is wished for, if the model knows it.
    fn due(&self, wish: &Wish) -> Option<usize> {
        wish.language.as_ref().and_then(|code| self.tokens.of_language(code))
    }

    fn write(&self, passage: &Passage, wish: &Wish, length: usize, stop: &Stop) -> Option<Written> {
        if passage.voiced.is_empty() {
            return None;
        }
        let heard = self.encoder.hear(&passage.samples, length, stop)?;
        let writer = Writer {
            decoder: &self.decoder,
            tokens: &self.tokens,
            is_multilingual: self.is_multilingual(),
            language: self.due(wish),
            watched: if wish.quick { Vec::new() } else { self.sizes.watched() },
            voiced: &passage.voiced,
        };
        writer.write(&heard, stop)
    }
}

impl Written {
    /// Whether it is more of a guess than a text.
    fn is_doubtful(&self) -> bool {
        let count = self.tokens.len().max(1) as f32;
        self.is_loop || self.sure < SURE_MIN - SURE_RANGE / count.sqrt()
    }

    /// Whether it was written about something else than speech.
    fn is_silence(&self) -> bool {
        self.silence >= SILENCE_OF_GUESS && self.sure < SURE_MIN
    }
}
