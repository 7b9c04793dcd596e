//! The interviewer's voice: English text to sound, with a Piper voice that `rten` runs.
//!
//! [`sentences`] writes a text out in words and splits it. [`Voice::speak`] turns one of the
//! pieces into phonemes, and those into samples.

mod lexicon;
mod normaliser;
mod numbers;
mod phonemiser;
#[cfg(test)]
mod tests;

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use greenroom_config::models::{VOICE_CONFIG, VOICE_WEIGHTS};
pub use phonemiser::Phonemiser;
use rten::{Model, ModelOptions, OpRegistry, RunOptions, ThreadPool, Value};
use serde::Deserialize;

/// The longest text that [`sentences`] accepts.
pub const TEXT_CHARS_MAX: usize = 4_000;

/// The longest piece that [`sentences`] returns: about 13 seconds of ordinary speech.
pub const SENTENCE_CHARS_MAX: usize = 200;

/// Spelled letters make a piece last far longer than its length suggests, and the network's
/// memory grows with the duration. So one run gets at most this many phonemes.
const RUN_PHONEMES_MAX: usize = 260;

/// The silence after a sentence, and after a part of a long one.
const SENTENCE_PAUSE_MS: u32 = 300;
const CLAUSE_PAUSE_MS: u32 = 80;

/// The loudest sample of a sentence.
const PEAK: f32 = 0.9 * i16::MAX as f32;

/// Why a text cannot be spoken.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum VoiceError {
    /// The text is over its limit.
    #[error("the voice reads at most {max} characters at a time; shorten the text")]
    TooLong {
        /// The limit.
        max: usize,
    },
    /// A file of the voice cannot be read.
    #[error("{path} cannot be read: {error}")]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// The operating system's error.
        error: io::Error,
    },
    /// The files are not a Piper voice that Greenroom can run.
    #[error("the voice is damaged ({0}); install it again")]
    Damaged(String),
    /// The network failed.
    #[error("the voice failed: {0}")]
    Failed(String),
}

/// The pieces in which `text` is spoken, in order, with numbers and abbreviations written out.
/// Emoji and scripts other than Latin are left out, so there may be none.
pub fn sentences(text: &str) -> Result<Vec<String>, VoiceError> {
    check_length(text, TEXT_CHARS_MAX)?;

    let written = normaliser::normalise(text);
    let sentences = written.split_inclusive(['.', '?', '!']);
    let pieces = sentences.flat_map(|sentence| split(sentence, SENTENCE_CHARS_MAX));
    Ok(pieces.map(str::to_owned).collect())
}

fn check_length(text: &str, max: usize) -> Result<(), VoiceError> {
    text.chars().nth(max).map_or(Ok(()), |_| Err(VoiceError::TooLong { max }))
}

/// Parts of at most `max` characters, which end at a comma if possible, or else with a word.
fn split(text: &str, max: usize) -> Vec<&str> {
    let (mut parts, mut rest) = (Vec::new(), text.trim());
    while let Some((limit, _)) = rest.char_indices().nth(max) {
        let fitting = &rest[..limit];
        let comma = fitting.rfind(',').map(|at| at + 1).filter(|&end| end > limit / 4);
        let (part, after) = rest.split_at(comma.or(fitting.rfind(' ')).unwrap_or(limit));
        parts.push(part);
        rest = after.trim_start();
    }
    parts.extend((!rest.is_empty()).then_some(rest));
    parts
}

#[derive(Deserialize)]
struct PiperConfig {
    audio: AudioConfig,
    inference: InferenceConfig,
    phoneme_id_map: HashMap<char, Vec<i32>>,
}

#[derive(Deserialize)]
struct AudioConfig {
    sample_rate: u16,
}

#[derive(Deserialize)]
struct InferenceConfig {
    noise_scale: f32,
    length_scale: f32,
    noise_w: f32,
}

/// A loaded voice. Several threads can use one at the same time.
pub struct Voice {
    model: Model,
    config: PiperConfig,
    phonemiser: Phonemiser,
}

impl Voice {
    /// Loads [`VOICE_WEIGHTS`] and [`VOICE_CONFIG`] from a folder.
    pub fn load(folder: &Path) -> Result<Voice, VoiceError> {
        let unreadable = |path: PathBuf, error| VoiceError::Unreadable { path, error };

        let path = folder.join(VOICE_CONFIG);
        let config = fs::read(&path).map_err(|error| unreadable(path, error))?;
        let config = serde_json::from_slice(&config)
            .map_err(|error| VoiceError::Damaged(format!("{VOICE_CONFIG}: {error}")))?;

        let path = folder.join(VOICE_WEIGHTS);
        fs::File::open(&path).map_err(|error| unreadable(path.clone(), error))?;
        // The optimiser makes this network no faster, and leaves a thread for each core running.
        let model = ModelOptions::with_ops(operators())
            .enable_optimization(false)
            .load_file(path)
            .map_err(|error| VoiceError::Damaged(format!("{VOICE_WEIGHTS}: {error}")))?;

        Ok(Voice { model, config, phonemiser: Phonemiser::new()? })
    }

    /// Samples per second.
    pub fn sample_rate(&self) -> u32 {
        self.config.audio.sample_rate.into()
    }

    /// The mono samples of one piece of [`sentences`], with the pause that follows it. They vary
    /// a little from call to call. It uses one core, at the priority of the calling thread.
    pub fn speak(&self, sentence: &str) -> Result<Vec<i16>, VoiceError> {
        let mut sound = Vec::new();
        for phonemes in split(&self.phonemiser.phonemes(sentence)?, RUN_PHONEMES_MAX) {
            let run = self.run(phonemes).map_err(|error| VoiceError::Failed(error.to_string()));
            sound.extend(run?);
        }

        let gain = PEAK / sound.iter().fold(0.01, |peak: f32, sample| peak.max(sample.abs()));
        let ends = sentence.ends_with(['.', '?', '!']);
        let pause_ms = if ends { SENTENCE_PAUSE_MS } else { CLAUSE_PAUSE_MS };
        let pause = std::iter::repeat_n(0, (self.sample_rate() * pause_ms / 1_000) as usize);
        Ok(sound.iter().map(|sample| (sample * gain) as i16).chain(pause).collect())
    }

    fn run(&self, phonemes: &str) -> Result<Vec<f32>, Box<dyn std::error::Error>> {
        // Piper marks the start and the end, and pads after each symbol.
        let padded = std::iter::once('^').chain(phonemes.chars()).flat_map(|symbol| [symbol, '_']);
        let known =
            padded.chain(['$']).filter_map(|symbol| self.config.phoneme_id_map.get(&symbol));
        let ids: Vec<i32> = known.flatten().copied().collect();

        let InferenceConfig { noise_scale, length_scale, noise_w } = self.config.inference;
        let scales = Value::from_shape([3], vec![noise_scale, length_scale, noise_w])?;
        let length = Value::from_shape([1], vec![i32::try_from(ids.len())?])?;
        let inputs = vec![
            (self.model.node_id("input")?, Value::from_shape([1, ids.len()], ids)?.into()),
            (self.model.node_id("input_lengths")?, length.into()),
            (self.model.node_id("scales")?, scales.into()),
        ];

        // rten always runs in a pool. A thread that starts here inherits the caller's priority.
        let pool = Arc::new(ThreadPool::with_num_threads(1));
        let options = RunOptions::default().with_thread_pool(Some(pool));
        let [sound] = self.model.run_n(inputs, [self.model.node_id("output")?], Some(options))?;
        Ok(sound.into_shape_vec::<f32, 4>()?.1)
    }
}

/// Only the operators of a Piper voice, so that the linker drops the others.
#[rustfmt::skip]
fn operators() -> OpRegistry {
    rten::op_registry!(
        Add, And, Cast, Ceil, Clip, Concat, ConstantOfShape, Conv, ConvTranspose, CumSum, Div, Equal,
        Erf, Exp, Expand, Gather, GatherElements, GatherND, GreaterOrEqual, LeakyRelu, Less,
        LessOrEqual, MatMul, Mul, Neg, NonZero, Not, Pad, Pow, RandomNormalLike, Range, ReduceMax,
        ReduceMean, ReduceSum, Relu, Reshape, ScatterND, Shape, Sigmoid, Slice, Softmax, Softplus,
        Split, Sqrt, Squeeze, Sub, Tanh, Transpose, Unsqueeze, Where
    )
}
