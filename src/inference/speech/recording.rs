//! Reads a recording of any supported format as a stream of passages.
//!
//! **Invariant:** a compressed recording is never in memory as a whole in decoded form.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use super::audio::{self, AudioError, AudioSource, CompressedAudio};
use super::vad::{PassageLength, SpeechSegmenter};
use super::{Passage, RATE};

/// The longest compressed recording: a long interview.
pub const COMPRESSED_SECONDS_MAX: u64 = 2 * 3_600;

/// The largest WAV file, which is read as a whole. An hour of 48 kHz stereo audio is 0.7 GB.
const WAV_BYTES_MAX: u64 = 1 << 30;

/// The bytes at a file's start that identify its format.
const HEAD_BYTES: usize = 4_096;

/// A recording that is being decoded.
pub struct Recording {
    samples: RecordingSamples,
    seconds: f64,
    seconds_max: u64,
    samples_read: u64,
    segmenter: SpeechSegmenter,
}

enum RecordingSamples {
    Wav(std::vec::IntoIter<f32>),
    Compressed(Box<CompressedAudio>),
    Ended,
}

impl Recording {
    /// Opens a file of up to [`COMPRESSED_SECONDS_MAX`].
    pub fn open(path: &Path) -> Result<Recording, AudioError> {
        let unread = |error: std::io::Error| AudioError::File(error.to_string());
        let (file, mut bytes) = (File::open(path).map_err(unread)?, Vec::new());
        (&file).take(HEAD_BYTES as u64).read_to_end(&mut bytes).map_err(unread)?;
        let is_compressed = audio::is_compressed(&bytes);
        if is_compressed && path.is_file() {
            return Recording::of_file(file);
        }
        file.take(WAV_BYTES_MAX).read_to_end(&mut bytes).map_err(unread)?;
        if bytes.len() as u64 > WAV_BYTES_MAX {
            return Err(AudioError::File(format!("it is larger than {} GiB", WAV_BYTES_MAX >> 30)));
        }
        // A pipe cannot be read twice.
        if is_compressed {
            return Recording::of_compressed(bytes.into(), COMPRESSED_SECONDS_MAX);
        }
        let samples = audio::wav(&bytes)?;
        let seconds = samples.len() as f64 / f64::from(RATE);
        Recording::new(RecordingSamples::Wav(samples.into_iter()), seconds, COMPRESSED_SECONDS_MAX)
    }

    /// Opens a regular file of any supported format, and never holds all of it in memory.
    pub fn of_file(file: File) -> Result<Recording, AudioError> {
        Recording::compressed(&AudioSource::File(Arc::new(file)), COMPRESSED_SECONDS_MAX)
    }

    /// Opens a compressed file that is in memory.
    pub fn of_compressed(bytes: Arc<[u8]>, seconds_max: u64) -> Result<Recording, AudioError> {
        Recording::compressed(&AudioSource::Memory(bytes), seconds_max)
    }

    fn compressed(source: &AudioSource, most: u64) -> Result<Recording, AudioError> {
        let audio = CompressedAudio::open(source)?;
        let seconds = audio.seconds;
        Recording::new(RecordingSamples::Compressed(Box::new(audio)), seconds, most)
    }

    fn new(samples: RecordingSamples, seconds: f64, most: u64) -> Result<Recording, AudioError> {
        let segmenter = SpeechSegmenter::new(RATE, 0.0)?;
        let recording =
            Recording { samples, seconds, seconds_max: most, samples_read: 0, segmenter };
        recording.check_length().map(|()| recording)
    }

    /// Changes the length of its passages, which are short by default.
    pub fn with_length(self, length: PassageLength) -> Recording {
        Recording { segmenter: self.segmenter.with_length(length), ..self }
    }

    /// The length in seconds. It is exact once everything has been read.
    pub fn seconds(&self) -> f64 {
        self.seconds
    }

    /// The number of measured channels, and their levels during the last samples.
    pub(super) fn levels(&self) -> (usize, &[u8]) {
        match &self.samples {
            RecordingSamples::Compressed(audio) => (audio.channels(), &audio.levels),
            RecordingSamples::Wav(_) | RecordingSamples::Ended => (0, &[]),
        }
    }

    /// The next samples; `None` at the end.
    pub fn next_samples(&mut self) -> Result<Option<Vec<f32>>, AudioError> {
        let block = match &mut self.samples {
            RecordingSamples::Wav(samples) => samples.by_ref().take(RATE as usize).collect(),
            RecordingSamples::Compressed(audio) => audio.next_second()?,
            RecordingSamples::Ended if self.samples_read == 0 => return Err(AudioError::Empty),
            RecordingSamples::Ended => return Ok(None),
        };
        self.samples_read += block.len() as u64;
        let given_s = self.samples_read as f64 / f64::from(RATE);
        self.seconds = self.seconds.max(given_s);
        if block.is_empty() {
            (self.samples, self.seconds) = (RecordingSamples::Ended, given_s);
        }
        // The container may understate the length.
        self.check_length().map(|()| Some(block))
    }

    /// The next passage of speech; `None` at the end.
    pub fn next_passage(&mut self) -> Result<Option<Passage>, AudioError> {
        loop {
            if let Some(passage) = self.segmenter.finished() {
                return Ok(Some(passage));
            }
            let Some(samples) = self.next_samples()? else {
                self.segmenter.end();
                return Ok(self.segmenter.finished());
            };
            self.segmenter.take(&samples);
        }
    }

    fn check_length(&self) -> Result<(), AudioError> {
        // Encoders add a few milliseconds.
        if self.seconds < self.seconds_max as f64 + 1.0 {
            return Ok(());
        }
        let minutes = (self.seconds / 60.0).ceil() as u64;
        Err(AudioError::Over { minutes, most: self.seconds_max / 60 })
    }
}
