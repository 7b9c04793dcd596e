//! Meeting transcripts: `cargo +nightly fuzz run --fuzz-dir tests/fuzz transcript`.

#![no_main]

use greenroom_formats::transcript_file::{parse};
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    let lines = parse(text, &[]).unwrap_or_default();
    assert!(lines.is_sorted_by_key(|line| line.from_ms));
    for line in lines {
        assert!(!line.text.is_empty() && !line.text.contains(char::is_control));
        assert!(line.from_ms <= line.to_ms);
    }
});
