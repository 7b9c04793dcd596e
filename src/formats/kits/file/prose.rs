//! Recognises sentences, list markers and durations in any script.

use super::vocabulary::MINUTE_UNITS;
use crate::tables::words::{fold, key};

/// The longest list marker, such as `Pregunta 12 :`.
const MARKER_CHARS_MAX: usize = 14;

const CHINESE_NUMERALS: [char; 10] = ['一', '二', '三', '四', '五', '六', '七', '八', '九', '十'];

fn unquoted(text: &str) -> &str {
    text.trim_end_matches(|c: char| c.is_whitespace() || "“”»」\u{200e}\u{200f}".contains(c))
}

pub(super) fn ends_question(text: &str) -> bool {
    let text = unquoted(text);
    let is_greek = || text.contains(|c: char| ('α'..='ω').contains(&c));
    text.ends_with(['?', '？', '؟', '\u{37e}', '፧']) || text.ends_with(';') && is_greek()
}

pub(super) fn ends_sentence(text: &str) -> bool {
    ends_question(text)
        || unquoted(text).ends_with(['.', '!', '。', '！', '．', '।', '۔', '։', '።'])
}

/// Whether a cell is a sentence, and not a label such as “Lfd. Nr.”.
pub(super) fn is_sentence(cell: &str) -> bool {
    let words = cell.split_whitespace().count();
    words > 6 || ends_sentence(cell) && (words > 2 || !cell.ends_with('.'))
}

/// Whether a cell has several words. In scripts without spaces, its length tells.
pub(super) fn is_phrase(cell: &str) -> bool {
    cell.contains(' ') || cell.chars().filter(|c| *c >= '\u{e00}').count() > 6
}

/// The number in `7`, `7,0`, `7 Min.` or `７分`.
pub(super) fn minutes(cell: &str) -> Option<u32> {
    let text = fold(cell.trim());
    let (number, rest) =
        text.split_at(text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len()));
    let unit = rest.strip_prefix(['.', ',']).map_or(rest, |rest| rest.trim_start_matches('0'));
    let is_minutes = matches!(unit, "" | "'" | "’") || MINUTE_UNITS.has(&key(unit));
    number.parse().ok().filter(|_| is_minutes)
}

/// The text after `1.`, `1、`, `（１）`, `1.-` or `Frage 1:`.
pub(super) fn after_number(line: &str) -> Option<&str> {
    let is_digit = |c: char| c.is_numeric() || CHINESE_NUMERALS.contains(&c);
    let (at, _) = line.char_indices().take(MARKER_CHARS_MAX).find(|(_, c)| is_digit(*c))?;
    let (label, number) = line.split_at(at);
    let label = fold(label.trim());
    let labels = ["", "(", "q", "question", "frage", "pregunta", "問", "質問", "问题"];
    let rest = number.trim_start_matches(is_digit).trim_start_matches([' ', '\u{a0}']);
    let text = rest.trim_start_matches(['.', ')', ':', '-', '–', '°', 'º', '、', '．', '）', '：']);
    let marker = &rest[..rest.len() - text.len()];
    // “1.5 hours” and “3-shift work” start with no marker, and “1.,Why?” is a row of a table.
    let is_attached = text.starts_with(|c: char| c.is_alphabetic() || c == '¿')
        && !matches!(marker, "-" | "–" | "°" | "º");
    let is_apart = text.starts_with(char::is_whitespace) || marker.ends_with(['、', '）']);
    let is_marker = labels.contains(&label.as_str()) && !marker.is_empty();
    (is_marker && (is_apart || is_attached)).then(|| text.trim_start())
}

/// The name of a section that is numbered as in `一、专业能力`.
pub(super) fn chinese_section(line: &str) -> Option<&str> {
    after_number(line).filter(|name| line.starts_with(CHINESE_NUMERALS) && !ends_sentence(name))
}
