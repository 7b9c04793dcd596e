//! Greenroom's side of `tests/speech/voice.py`. `cargo bench` runs it only by name.
//!
//! For each line of text on stdin it prints a line of JSON with the pieces and their phonemes.
//! Given the voice's folder, it adds the samples and the CPU time from text to samples.

use std::error::Error;

use greenroom_inference::voice::{self, Phonemiser, Voice};
use rustix::time::{ClockId, clock_gettime};
use serde_json::json;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args_os().nth(1);
    let voice = folder.map(|folder| Voice::load(folder.as_ref())).transpose()?;
    let phonemiser = Phonemiser::new()?;

    for text in std::io::stdin().lines() {
        let (before, mut samples) = (cpu_seconds(), Vec::new());
        let pieces = voice::sentences(&text?)?;
        if let Some(voice) = &voice {
            for piece in &pieces {
                samples.extend(voice.speak(piece)?);
            }
        }
        let seconds = cpu_seconds() - before;

        let phonemes: Vec<_> =
            pieces.iter().map(|piece| phonemiser.phonemes(piece)).collect::<Result<_, _>>()?;
        let spoken =
            json!({"pieces": pieces, "phonemes": phonemes, "samples": samples, "seconds": seconds});
        println!("{spoken}");
    }
    Ok(())
}

/// The CPU time of all threads.
fn cpu_seconds() -> f64 {
    let time = clock_gettime(ClockId::ProcessCPUTime);
    time.tv_sec as f64 + time.tv_nsec as f64 / 1e9
}
