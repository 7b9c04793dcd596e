//! Removes the tags of WebVTT and SRT, and the Markdown around headings and labels.

use super::times::timestamp;

/// The tags of WebVTT and SRT. Any other text in angle brackets was spoken.
const TAGS: [&str; 9] = ["v", "c", "i", "b", "u", "lang", "ruby", "rt", "font"];

/// The longest tag, which is a voice tag with a long name.
const TAG_BYTES_MAX: usize = 512;

/// The longest character reference.
const REFERENCE_BYTES_MAX: usize = 10;

/// A row of a cue without markup. A voice tag starts a new one.
#[derive(Default)]
pub(super) struct CueRow {
    pub(super) voice: Option<String>,
    pub(super) text: String,
}

/// Removes the colour codes in the console output of Whisper tools.
pub(super) fn without_colours(text: &str) -> String {
    let mut pieces = text.split("\u{1b}[");
    let first = pieces.next();
    let rest = pieces.map(|piece| {
        piece
            .trim_start_matches(|c| matches!(c, '0'..='9' | ';'))
            .strip_prefix('m')
            .unwrap_or(piece)
    });
    first.into_iter().chain(rest).collect()
}

/// Removes the marks of headings and of bold labels.
pub(super) fn without_markdown(text: &str) -> String {
    let rows = text.lines().map(|row| {
        let row = row.trim();
        let row = row.trim_start_matches('#').strip_prefix(' ').unwrap_or(row);
        let has_bold_label = row.starts_with("**") || row.contains(":**") || row.contains(" **");
        if has_bold_label && !row.contains("***") && !row.contains(" ** ") {
            row.replace("**", "")
        } else {
            row.to_owned()
        }
    });
    rows.collect::<Vec<_>>().join("\n")
}

/// Appends a row without its tags and with its character references resolved.
pub(super) fn without_markup(mut rest: &str, rows: &mut Vec<CueRow>) {
    let mut row = CueRow::default();
    while let Some(first) = rest.chars().next() {
        let mut length = first.len_utf8();
        if let Some(tag) = enclosed(rest, "<", b'>', TAG_BYTES_MAX).filter(|tag| is_tag(tag)) {
            length = tag.len() + 2;
            if tag.split([' ', '\t', '.']).next() == Some("v") {
                if !row.text.trim().is_empty() {
                    rows.push(CueRow { text: unescaped(&row.text), voice: row.voice.take() });
                    row.text.clear();
                }
                row.voice = Some(unescaped(tag.split_once([' ', '\t']).unwrap_or_default().1));
            }
        } else if let Some(position) = enclosed(rest, "{\\", b'}', TAG_BYTES_MAX) {
            length = position.len() + 3;
        } else {
            row.text.push(first);
        }
        rest = &rest[length..];
    }
    rows.push(CueRow { text: unescaped(&row.text), ..row });
}

/// The text between `open`, at the start, and the next `close`.
fn enclosed<'a>(text: &'a str, open: &str, close: u8, bytes_max: usize) -> Option<&'a str> {
    let inner = text.strip_prefix(open)?;
    Some(&inner[..inner.bytes().take(bytes_max).position(|byte| byte == close)?])
}

fn is_tag(tag: &str) -> bool {
    let (name, annotation) = tag.split_once([' ', '\t']).unwrap_or((tag, ""));
    let name = name.trim_start_matches('/').split('.').next().unwrap_or_default();
    // In `a <b and c> d`, the words were spoken.
    let has_words =
        !annotation.is_empty() && !annotation.contains('=') && !["v", "lang"].contains(&name);
    !has_words && TAGS.iter().any(|known| known.eq_ignore_ascii_case(name))
        || timestamp(tag).is_some()
}

/// Resolves character references such as `&amp;` and `&#233;`.
fn unescaped(mut rest: &str) -> String {
    let mut text = String::with_capacity(rest.len());
    while let Some(first) = rest.chars().next() {
        let name = enclosed(rest, "&", b';', REFERENCE_BYTES_MAX);
        let resolved = name.and_then(|name| Some((character(name)?, name.len() + 2)));
        let (character, length) = resolved.unwrap_or((first, first.len_utf8()));
        text.push(character);
        rest = &rest[length..];
    }
    text
}

fn character(name: &str) -> Option<char> {
    Some(match name {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "apos" => '\'',
        "nbsp" => ' ',
        "lrm" => '\u{200e}',
        "rlm" => '\u{200f}',
        _ => {
            let digits = name.strip_prefix('#')?;
            let hex = digits.strip_prefix(['x', 'X']).map(|hex| u32::from_str_radix(hex, 16));
            char::from_u32(hex.unwrap_or_else(|| digits.parse()).ok()?)?
        }
    })
}
