//! Selects the passage of a CV that shows why a search found it.

use greenroom_domain::search::fold;
use greenroom_store::query::intake::terms;
use serde::Serialize;
use utoipa::ToSchema;

/// The context before the first match, which stays visible on a phone.
const CHARS_BEFORE: usize = 30;

/// About one line of the list.
const CHARS_MAX: usize = 150;

/// A piece of a passage.
#[derive(Serialize, ToSchema)]
pub(crate) struct SnippetPart {
    text: String,
    /// Whether it matches a word of the query.
    matches: bool,
}

/// The passage around the first match. `by_prefix`: whether longer words match too.
pub(super) fn of(text: &str, words: &[String], by_prefix: bool) -> Vec<SnippetPart> {
    let is_match = |piece: &str| {
        let is_unspaced = piece.starts_with(terms::is_unspaced);
        terms::indexed_words(piece).iter().any(|found| {
            words.iter().any(|word| {
                found == word
                    || (by_prefix && terms::is_prefix(word) && found.starts_with(word.as_str()))
                    || (is_unspaced && word.starts_with(found.as_str()))
            })
        })
    };
    let may_match = |line: &&str| {
        let folded = fold(line);
        words.iter().any(|word| folded.contains(word.as_str()))
    };
    for line in text.lines().filter(may_match) {
        let pieces = pieces(line.trim());
        let Some(first) = pieces.iter().position(|piece| is_match(piece)) else { continue };
        let start = first - fitting(pieces[..first].iter().rev(), CHARS_BEFORE);
        let end = (start + fitting(pieces[start..].iter(), CHARS_MAX)).max(first + 1);
        let shown =
            (start > 0).then_some("…").into_iter().chain(pieces[start..end].iter().copied());
        let mut parts: Vec<SnippetPart> = Vec::new();
        for piece in shown.chain((end < pieces.len()).then_some("…")) {
            let matches = is_match(piece);
            let chars = piece.chars().take(CHARS_MAX);
            match parts.last_mut() {
                Some(last) if last.matches == matches => last.text.extend(chars),
                _ => parts.push(SnippetPart { text: chars.collect(), matches }),
            }
        }
        return parts;
    }
    Vec::new()
}

/// Splits a line into words and single separators. A character of a script without spaces is a
/// piece of its own.
fn pieces(line: &str) -> Vec<&str> {
    let stands_alone = |c: char| {
        let is_punctuation = c.is_ascii_punctuation() && !matches!(c, '\'' | '+' | '#');
        c.is_whitespace() || is_punctuation || terms::is_unspaced(c)
    };
    let mut pieces = Vec::new();
    let mut start = 0;
    for (at, separator) in line.match_indices(stands_alone) {
        pieces.extend([&line[start..at], separator]);
        start = at + separator.len();
    }
    pieces.push(&line[start..]);
    pieces.retain(|piece| !piece.is_empty());
    pieces
}

/// How many pieces fit into this many characters.
fn fitting(pieces: impl Iterator<Item = impl AsRef<str>>, chars_max: usize) -> usize {
    let mut chars = 0;
    pieces
        .take_while(|piece| {
            chars += piece.as_ref().chars().count();
            chars <= chars_max
        })
        .count()
}
