//! Pause detection. Groups voiced frames into spans and chooses where to cut an overlong passage.

use std::ops::Range;

use super::detector::{AudioFrame, frames};

/// Shorter gaps occur within or between words, and do not end a span.
pub(super) const JOINED_FRAMES: usize = frames(0.3);

/// Shorter spans are clicks, coughs or other noise. The shortest words are twice as long.
const SPAN_FRAMES_MIN: usize = frames(0.1);

/// Added at both ends of a span to include soft consonants.
const MARGIN_FRAMES: usize = frames(0.1);

/// If the longest gap is shorter than this, the quietest point is a better cut.
const CUT_FRAMES_MIN: usize = 4;

/// Window size for finding the quietest point.
const QUIET_FRAMES: usize = 7;

/// The spans of speech, in order.
pub(super) fn spans(frames: &[AudioFrame]) -> Vec<Range<usize>> {
    let mut spans: Vec<Range<usize>> = Vec::new();
    for (at, _) in frames.iter().enumerate().filter(|(_, frame)| frame.has_voice) {
        match spans.last_mut() {
            Some(last) if at - last.end < JOINED_FRAMES => last.end = at + 1,
            _ => spans.push(at..at + 1),
        }
    }
    spans.retain(|span| span.len() >= SPAN_FRAMES_MIN);
    spans
}

/// Widens a span by the margin on both sides. Widened spans never overlap.
pub(super) fn with_margins(span: Range<usize>) -> Range<usize> {
    span.start.saturating_sub(MARGIN_FRAMES)..span.end + MARGIN_FRAMES
}

/// Where to cut a passage that has no long pause: in the longest gap of its second half, or at that
/// half's quietest point.
pub(super) fn cut(frames: &[AudioFrame]) -> usize {
    let half = frames.len() / 2;
    let (mut longest, mut gap) = (half..half, half..half);
    for (at, frame) in frames.iter().enumerate().skip(half) {
        gap = if frame.has_voice { at + 1..at + 1 } else { gap.start..at + 1 };
        if gap.len() > longest.len() {
            longest = gap.clone();
        }
    }
    if longest.len() >= CUT_FRAMES_MIN {
        return longest.start + longest.len() / 2;
    }
    let loudness = |frames: &[AudioFrame]| frames.iter().map(|frame| frame.level).sum::<f32>();
    let places = frames[half..].windows(QUIET_FRAMES).enumerate();
    let quietest = places.min_by(|(_, a), (_, b)| loudness(a).total_cmp(&loudness(b)));
    half + quietest.map_or(0, |(at, _)| at + QUIET_FRAMES / 2)
}
