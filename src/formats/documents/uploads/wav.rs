//! Decodes a WAV recording. The result is its samples as little-endian floats.

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_inference::speech::{self, RATE, audio};
use serde::{Deserialize, Serialize};

use super::UploadParser;

/// A recording of one answer.
#[derive(Serialize, Deserialize)]
pub struct WavFile;

impl UploadParser for WavFile {
    const KIND: &'static str = "wav";
    const ADVICE: &'static str = "convert it to 16 kHz mono, or split it into parts";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        let samples = audio::wav(file).map_err(|error| speech::refusal(&error))?;
        let seconds = (samples.len() as u64).div_ceil(RATE.into());
        if seconds > limit::RECORDING_SECONDS_MAX {
            let (minutes, most) = (seconds.div_ceil(60), limit::RECORDING_SECONDS_MAX / 60);
            let detail = format!(
                "this recording lasts {minutes} minutes, and the limit is {most}; split it into \
                 parts"
            );
            let key = ErrorKey::RecordingTooLong { minutes: minutes as usize, max: most as usize };
            return Err(key.explain(detail).refuse(RefusalCode::InputTooLarge));
        }
        Ok(samples.into_iter().flat_map(f32::to_le_bytes).collect())
    }
}

/// The samples of a result.
pub fn samples(result: &[u8]) -> Vec<f32> {
    result.as_chunks().0.iter().copied().map(f32::from_le_bytes).collect()
}
