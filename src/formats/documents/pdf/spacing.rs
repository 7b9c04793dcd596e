//! Measures the gaps of a line that is set wider or tighter than usual.

use super::{SPACE, TAB, TextRun};

/// This many single letters are one letter-spaced word, not a list.
const SPACED_LETTERS_MIN: usize = 4;

/// The narrowest space of a justified line, in font sizes.
const TIGHT_SPACE_MIN: f32 = 0.07;

/// This many equal gaps are spaces, and not kerning.
const TIGHT_SPACES_MIN: usize = 3;

/// The narrowest space after a large initial, in font sizes: that of common fonts.
const INITIAL_SPACE: f32 = 0.25;

/// The letter spacing, as in headings such as "S K I L L S".
pub(super) fn letter_spacing(runs: &[TextRun], size: f32) -> f32 {
    let letters: Vec<&TextRun> = runs.iter().filter(|run| run.text != " ").collect();
    let single = letters.iter().filter(|run| run.text.chars().count() == 1).count();
    let mut gaps: Vec<f32> = letters.windows(2).map(|two| two[1].x - two[0].end).collect();
    gaps.sort_by(f32::total_cmp);

    // Word gaps are larger, so use the lower quartile.
    let usual = gaps.get(gaps.len() / 4).copied().unwrap_or(0.0);
    let is_spaced = single >= SPACED_LETTERS_MIN
        && single * 5 >= letters.len() * 4
        && (SPACE * size..TAB * size).contains(&usual);
    if is_spaced { usual } else { 0.0 }
}

/// The gap that separates words, in font sizes. TeX draws no spaces, and shrinks all those of a
/// line alike, even below [`SPACE`].
pub(super) fn word_gap(runs: &[TextRun]) -> f32 {
    let gaps = runs.windows(2).map(|two| (two[1].x - two[0].end) / two[1].size);
    let mut gaps: Vec<f32> = gaps.filter(|gap| *gap >= TIGHT_SPACE_MIN).collect();
    gaps.sort_by(f32::total_cmp);
    let Some(&median) = gaps.get(gaps.len() / 2) else { return SPACE };

    let equal = gaps.iter().filter(|gap| (**gap - median).abs() < 0.05 * median).count();
    let letters: usize = runs.iter().map(|run| run.text.chars().count()).sum();
    let has_spaces = runs.iter().any(|run| run.text.contains(' '));
    let are_words = equal >= TIGHT_SPACES_MIN && letters >= 3 * gaps.len() && !has_spaces;
    if are_words { SPACE.min(0.85 * median) } else { SPACE }
}

/// The gap that separates words where a large initial precedes smaller capitals, in font sizes.
/// Such headings are often letter-spaced, which also widens the gap after the initial.
pub(super) fn after_initial(before: &TextRun, run: &TextRun) -> Option<f32> {
    let is_initial =
        before.text.chars().count() == 1 && before.text.starts_with(char::is_uppercase);
    let is_smaller = run.size < 0.95 * before.size && run.text.starts_with(char::is_uppercase);
    (is_initial && is_smaller).then_some(INITIAL_SPACE)
}
