//! Recordings: `cargo +nightly fuzz run --fuzz-dir tests/fuzz sound`.

#![no_main]

use greenroom_inference::speech::audio::wav;
use greenroom_inference::speech::recording::Recording;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| match wav(bytes) {
    Ok(samples) => {
        // The slowest sound has a byte for each sample, and becomes twice as fast.
        assert!((1..=2 * bytes.len()).contains(&samples.len()), "{} samples", samples.len());
        assert!(samples.iter().all(|sample| (-1.0..=1.0).contains(sample)), "no sound");
    }
    Err(_) if bytes.get(4..8) == Some(b"ftyp") => {
        if let Ok(recording) = Recording::of_compressed(bytes.into(), 60) {
            assert!((0.0..61.0).contains(&recording.seconds()));
        }
    }
    Err(why) => assert!(!why.to_string().is_empty(), "a reason"),
});
