//! Recognises the bullet, number or letter before a list item.

use super::wording::{asks, is_request};
use crate::kits::file::prose::{after_number, chinese_section};
use crate::tables::words::{WordList, key};

const BULLETS: &str = "•●·∙・■□‣⁃►▶▸➢➤➔→⇒❖◆◇♦★✓✔✅☐☑☒❑❏❓🔹🔸👉";

/// The second and third levels of Word and Google Docs.
const SUB_BULLETS: &str = "◦○▪▫\u{f0a7}";

/// A longer number is a year or an amount.
const DIGITS_MAX: usize = 3;

static QUESTION_LABELS: WordList = WordList::new(
    "q qn question frage pregunta pergunta domanda vraag pytanie вопрос 問 質問 问题",
);

/// The style of a marker. Without indentation, a later one is nested in an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Marker {
    /// `II.` or `二、`
    UpperRoman,
    /// `Q:` or `Question 2`
    Question,
    /// The number of parts: two in `1.2` and `1b`.
    Number(usize),
    UpperLetter,
    Letter,
    Roman,
    Bullet,
    SubBullet,
}

/// A line's marker and the text after it, which is empty if the marker is alone.
pub(super) fn split(line: &str) -> Option<(Marker, &str)> {
    let section = || Some((Marker::UpperRoman, chinese_section(line)?));
    let other_script = || {
        let rest =
            line.strip_prefix(|c| ('①'..='⒛').contains(&c)).or_else(|| after_number(line))?;
        let marker = &line[..line.len() - rest.len()];
        let is_range = marker.contains(['-', '–']) && rest.starts_with(char::is_numeric);
        let is_short = marker.matches(char::is_numeric).count() <= DIGITS_MAX;
        (is_short && !is_range).then_some((Marker::Number(1), rest))
    };

    let found = bullet(line).or_else(|| labelled(line)).or_else(section).or_else(other_script);
    let found = found.or_else(|| number(line, false)).or_else(|| keycaps(line));
    let (marker, rest) = found.or_else(|| letter(line))?;
    Some((marker, rest.trim_start()))
}

fn first_word(line: &str) -> (&str, &str) {
    line.split_at(line.find(char::is_whitespace).unwrap_or(line.len()))
}

fn bullet(line: &str) -> Option<(Marker, &str)> {
    if let Some(rest) = line.strip_prefix(|c| SUB_BULLETS.contains(c)) {
        return Some((Marker::SubBullet, rest.trim_start_matches('\u{fe0f}')));
    }

    // Word copies the bullets of its symbol fonts as private characters, or as these letters.
    let is_glyph = |c: char| BULLETS.contains(c) || ('\u{f020}'..='\u{f0ff}').contains(&c);
    let boxed = ["[ ]", "[]", "[x]", "[X]", "( )"].iter().find_map(|one| line.strip_prefix(one));
    if let Some(rest) = line.strip_prefix(is_glyph).or(boxed) {
        return Some((Marker::Bullet, rest.trim_start_matches('\u{fe0f}')));
    }

    let (word, rest) = first_word(line);
    let is_apart = || rest.starts_with('\t') || rest.starts_with("  ") || is_capital_request(rest);
    match word {
        "-" | "--" | "->" | "*" | "+" | "–" | "—" => Some((Marker::Bullet, rest)),
        "o" | "§" if is_apart() => Some((Marker::SubBullet, rest)),
        "Ø" | "ü" | "v" | "q" if is_apart() => Some((Marker::Bullet, rest)),
        _ => Some((
            Marker::Bullet,
            line.strip_prefix(['-', '*', '–']).filter(|rest| is_capital_request(rest))?,
        )),
    }
}

fn is_capital_request(text: &str) -> bool {
    let text = text.trim_start();
    text.starts_with(|c: char| c.is_uppercase() || c == '¿') && is_request(text)
}

/// `Q:`, `Q1`, `Q.1)` or `Question #1 –`.
fn labelled(line: &str) -> Option<(Marker, &str)> {
    let (label, after) = line.split_at(line.find(|c: char| !c.is_alphabetic())?);
    let is_initial =
        matches!(label, "F" | "P") && after.trim_start_matches(char::is_numeric).starts_with(':');
    if !is_initial && !QUESTION_LABELS.has(&key(label)) {
        return None;
    }

    let number = after.trim_start_matches([' ', '#', '.']).trim_start_matches("n°");
    let has_number = number.starts_with(char::is_numeric);
    let mut rest = if has_number { number.trim_start_matches(char::is_numeric) } else { after };
    let total = [" of ", "/", "."].iter().find_map(|between| rest.strip_prefix(between));
    if let Some(total) = total.filter(|total| total.starts_with(char::is_numeric)) {
        rest = total.trim_start_matches(char::is_numeric);
    }

    let punctuated = rest.trim_start().strip_prefix([':', '：', '.', ')', '、', '–', '—']);
    let text = punctuated.or_else(|| rest.trim_start().strip_prefix("- "));
    // “Q4 sales fell” has no marker.
    let is_apart =
        rest.is_empty() || rest.trim_start().starts_with(|c: char| c.is_uppercase() || c == '¿');
    Some((Marker::Question, text.or((has_number && is_apart).then_some(rest))?))
}

/// `1.2.`, `[3]` or `4b)`. A bare number counts before a request, or in a list that has several.
pub(super) fn number(line: &str, takes_bare: bool) -> Option<(Marker, &str)> {
    let (word, rest) = first_word(line);
    let closing = ['.', ')', ']', ':', '/', '\u{fe0f}', '\u{20e3}'];
    let core = word.trim_start_matches(['(', '[', '#']).trim_end_matches(closing);
    let digits = core.strip_suffix(|c| ('a'..='h').contains(&c)).unwrap_or(core);
    let is_number = |part: &str| part.len() <= DIGITS_MAX && part.parse::<u16>().is_ok();
    if !digits.split('.').all(is_number) {
        return None;
    }

    let text = rest.trim_start().trim_start_matches("— ");
    let is_marker = word.ends_with(closing)
        || rest.starts_with('\t')
        || is_capital_request(text)
        || takes_bare && text.starts_with(char::is_uppercase);
    let parts = digits.split('.').count() + usize::from(digits != core);
    is_marker.then_some((Marker::Number(parts), text))
}

/// The emoji numbers from ten on: one sign for ten, and then one for each digit.
fn keycaps(line: &str) -> Option<(Marker, &str)> {
    let (word, rest) = first_word(line);
    let is_part = |c: char| c.is_ascii_digit() || matches!(c, '\u{fe0f}' | '\u{20e3}');
    let is_number = word == "🔟" || word.ends_with('\u{20e3}') && word.chars().all(is_part);
    is_number.then_some((Marker::Number(1), rest))
}

fn letter(line: &str) -> Option<(Marker, &str)> {
    let (word, rest) = first_word(line);
    let core = word.trim_start_matches('(').strip_suffix(['.', ')'])?.trim_end_matches('.');
    let is_roman = |digits: &str| !core.is_empty() && core.chars().all(|c| digits.contains(c));

    let marker = match core.as_bytes() {
        _ if is_roman("ivx") => Marker::Roman,
        _ if is_roman("IVX") => Marker::UpperRoman,
        [b'a'..=b'z'] => Marker::Letter,
        // Unlike “E. coli”.
        [b'A'..=b'Z'] if !rest.trim_start().starts_with(char::is_lowercase) => Marker::UpperLetter,
        _ => return None,
    };
    Some((marker, rest))
}

/// Splits `1. Why us? 2. Why now?` before each consecutive number, or before each bullet.
pub(super) fn items(line: &str) -> Vec<&str> {
    let mut starts = Vec::new();
    let mut expected = None;
    let mut offset = 0;
    for word in line.split_inclusive([' ', '\t', '？', '。']) {
        let (before, rest) = line.split_at(offset);
        offset += word.len();

        let value = word.trim_matches(|c: char| !c.is_ascii_digit()).parse::<u16>().ok();
        let is_first = || before.trim().is_empty() || value == Some(1) && before.ends_with(": ");
        let is_next = value.is_some() && expected.map_or_else(is_first, |next| value == Some(next));
        let is_bullet = word == "• " && line.starts_with('•');
        if is_bullet || is_next && split(rest).is_some_and(|(_, text)| !text.is_empty()) {
            // “From 1 to 5. Why?” is one question, also if it is the fourth.
            let follows_sentence = !before.trim_end().ends_with(char::is_alphanumeric);
            starts.push((before.len(), follows_sentence));
            expected = value.map(|value| value.saturating_add(1));
        }
    }

    let ends = starts.iter().skip(1).map(|(at, _)| *at).chain([line.len()]);
    let mut items: Vec<&str> =
        starts.iter().zip(ends).map(|((at, _), end)| &line[*at..end]).collect();
    let asking = items.iter().filter_map(|item| split(item.trim())).filter(|(_, text)| asks(text));
    if !matches!(starts[..], [_, (_, true)] | [_, _, _, ..]) || asking.count() < 2 {
        return vec![line];
    }

    items.insert(0, &line[..starts[0].0]);
    items
}
