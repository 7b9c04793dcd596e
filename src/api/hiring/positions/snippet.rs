//! Selects the passage of a document that shows why a search found it.

use greenroom_domain::search::fold;
use greenroom_store::query::hiring::intake::infix::Infix;
use greenroom_store::query::hiring::intake::search_word::SearchWord;
use greenroom_store::query::hiring::intake::terms::{self, DOT_NET};
use serde::Serialize;
use utoipa::ToSchema;

/// The context before the first match, which stays visible on a phone.
const CHARS_BEFORE: usize = 30;

/// About one line of the list.
const CHARS_MAX: usize = 150;

/// A line is searched in parts of this size, which is several times what is shown.
const PART_BYTES: usize = 1 << 10;

/// The folded text that each step of the search reads: ten pages. Folding can make a text eleven
/// times as long, so the size of a CV does not bound it.
const FOLDED_BYTES_MAX: usize = 32 << 10;

/// A piece of a passage.
#[derive(Serialize, ToSchema)]
pub(crate) struct SnippetPart {
    text: String,
    /// Whether it matches a word of the query.
    matches: bool,
}

/// The first passage with a whole word, or else with a longer or a broken one.
pub(super) fn best(texts: &[&str], query: &[SearchWord]) -> Vec<SnippetPart> {
    let passes = [false, true]
        .into_iter()
        .flat_map(|in_longer| texts.iter().map(move |text| around_first(text, query, in_longer)));
    let broken = texts.iter().map(|text| {
        around_first(&terms::rejoined_lines(text).collect::<Vec<_>>().join("\n"), query, true)
    });
    passes.chain(broken).find(|parts| !parts.is_empty()).unwrap_or_default()
}

/// The passage around the first match. `in_longer`: whether longer words match too.
fn around_first(text: &str, query: &[SearchWord], in_longer: bool) -> Vec<SnippetPart> {
    let words: Vec<String> = query.iter().flat_map(SearchWord::spellings).collect();
    let partial = query.iter().filter(|word| in_longer && word.finds_longer());
    let partial: Vec<String> = partial.flat_map(SearchWord::spellings).collect();
    let infixes: Vec<Infix<'_>> = partial.iter().filter_map(|word| Infix::new(word)).collect();
    let is_match = |piece: &str| {
        let is_unspaced = piece.starts_with(terms::is_unspaced);
        terms::indexed_words(piece).iter().any(|found| {
            let is_same = |word: &String| {
                found == word.trim_start_matches('.') || is_unspaced && word.starts_with(found)
            };
            words.iter().any(is_same)
                || partial.iter().any(|word| found.starts_with(word))
                || infixes.iter().any(|infix| infix.is_in(found))
        })
    };

    let Some((line, at)) = first_match(text, &words, is_match) else { return Vec::new() };
    let before = pieces(&line[line.floor_char_boundary(at.saturating_sub(PART_BYTES))..at]);
    let first = before.len();
    let pieces = [before, pieces(&line[at..line.floor_char_boundary(at + PART_BYTES)])].concat();
    let start = first - fitting(pieces[..first].iter().rev(), CHARS_BEFORE);
    let end = (start + fitting(pieces[start..].iter(), CHARS_MAX)).max(first + 1);
    let shown = (start > 0).then_some("…").into_iter().chain(pieces[start..end].iter().copied());
    let mut parts: Vec<SnippetPart> = Vec::new();
    for piece in shown.chain((end < pieces.len()).then_some("…")) {
        let matches = is_match(piece);
        let chars = piece.chars().take(CHARS_MAX);
        match parts.last_mut() {
            Some(last) if last.matches == matches => last.text.extend(chars),
            _ => parts.push(SnippetPart { text: chars.collect(), matches }),
        }
    }
    parts
}

/// The line and offset of the first matching piece. Beyond [`FOLDED_BYTES_MAX`], only words without
/// accents are found.
fn first_match<'a>(
    text: &'a str,
    words: &[String],
    is_match: impl Fn(&str) -> bool,
) -> Option<(&'a str, usize)> {
    let (mut folded_bytes, mut split_bytes) = (0, 0);
    for line in text.lines().map(str::trim) {
        for (mut at, part) in parts_of(line) {
            let plain =
                if folded_bytes < FOLDED_BYTES_MAX { fold(part) } else { part.to_lowercase() };
            folded_bytes += plain.len().max(part.len());
            let occurs = |word: &String| {
                plain.contains(word.as_str()) && (word != DOT_NET || terms::has_dot_net(part))
            };
            if !words.iter().any(occurs) {
                continue;
            }
            for piece in pieces(part) {
                if is_match(piece) {
                    return Some((line, at));
                }
                at += piece.len();
            }
            split_bytes += fold(part).len().max(part.len());
            if split_bytes > FOLDED_BYTES_MAX {
                return None;
            }
        }
    }
    None
}

/// The parts of a line with their offsets. Each ends at a space, if it has one.
fn parts_of(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end;
        end = line.floor_char_boundary(start + PART_BYTES);
        if end < line.len()
            && let Some(space) = line[start..end].rfind(' ')
        {
            end = start + space + 1;
        }
        (start < end).then(|| (start, &line[start..end]))
    })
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
