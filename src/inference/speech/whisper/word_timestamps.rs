//! Joins aligned tokens into words with timestamps.

use std::ops::Range;

use super::dimensions::POSITIONS_PER_SECOND;
use super::greedy_decoding::DecodedText;
use super::token_timestamps::align;
use super::tokens::WhisperTokens;
use crate::speech::{Passage, TranscribedWord};

/// An audio position that contains speech.
struct VoicedPosition {
    at: usize,
    /// Index of its voiced span in the passage.
    stretch: usize,
}

/// The words with their timestamps. No word extends across a pause. `alignment_offset` is the
/// offset of the model's attention from the speech, in positions.
pub(super) fn words(
    tokens: &WhisperTokens,
    written: &DecodedText,
    passage: &Passage,
    alignment_offset: isize,
) -> Vec<TranscribedWord> {
    let voices = voices(&passage.voiced, written.length);
    if voices.is_empty() || written.tokens.is_empty() {
        return Vec::new();
    }
    let seen = |voice: &VoicedPosition| {
        voice.at.saturating_add_signed(alignment_offset).min(written.length - 1)
    };
    let seen: Vec<usize> = voices.iter().map(seen).collect();
    let ranges = align(&written.attention_weights, written.tokens.len(), written.length, &seen);
    let mut words: Vec<(Vec<u8>, Range<usize>)> = Vec::new();
    for (token, range) in written.tokens.iter().zip(ranges) {
        let bytes = tokens.bytes(*token);
        match words.last_mut() {
            // A timestamp token has no text, but absorbs the pause after the last word.
            _ if bytes.is_empty() => {}
            Some((word, of)) if !begins_word(word, bytes) => {
                word.extend(bytes);
                of.end = range.end;
            }
            _ => words.push((bytes.to_vec(), range)),
        }
    }
    let words = words.into_iter().map(|(word, range)| {
        let text = String::from_utf8_lossy(&word).trim().to_owned();
        let (from_s, to_s) = times(&voices, range, &passage.voiced);
        TranscribedWord { text, from_s: passage.from_s + from_s, to_s: passage.from_s + to_s }
    });
    words.filter(|word| !word.text.is_empty()).collect()
}

/// The voiced positions, in order.
fn voices(voiced: &[(f64, f64)], length: usize) -> Vec<VoicedPosition> {
    let position = |seconds: f64| seconds * POSITIONS_PER_SECOND as f64;
    let mut voices: Vec<VoicedPosition> = Vec::new();
    for (stretch, (from, to)) in voiced.iter().enumerate() {
        let free = voices.last().map_or(0, |voice| voice.at + 1);
        let positions =
            free.max(position(*from) as usize)..length.min(position(*to).ceil() as usize);
        voices.extend(positions.map(|at| VoicedPosition { at, stretch }));
    }
    voices
}

/// A word's start and end. If it straddles a pause, its longer part is used.
fn times(voices: &[VoicedPosition], range: Range<usize>, voiced: &[(f64, f64)]) -> (f64, f64) {
    let first = &voices[range.start.min(voices.len() - 1)];
    let sides = voices[range].chunk_by(|a, b| a.stretch == b.stretch);
    let side = sides.max_by_key(|side| side.len()).unwrap_or_default();
    let first = side.first().unwrap_or(first);
    let end = side.last().map_or(first.at, |last| last.at + 1);
    let (least, most) = voiced[first.stretch];
    let time = |at: usize| (at as f64 / POSITIONS_PER_SECOND as f64).max(least).min(most);
    (time(first.at), time(end))
}

/// Whether a token starts a new word: after a space, or at each character in scripts that use no
/// spaces.
fn begins_word(word: &[u8], token: &[u8]) -> bool {
    let first = str::from_utf8(token).ok().and_then(|token| token.chars().next());
    token.starts_with(b" ") || first.is_some_and(is_unspaced) && str::from_utf8(word).is_ok()
}

/// Thai to Burmese, Khmer, Japanese and Chinese.
fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{e00}'..='\u{109f}' | '\u{1780}'..='\u{17ff}' | '\u{3040}'..='\u{9fff}')
}
