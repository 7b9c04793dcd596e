//! Parses WebVTT and SRT cues, and finds their speakers.

use super::labels::{self, SpeakerLabels};
use super::{TranscriptFileError, TranscriptLine, UNKNOWN_SPEAKER, is_header, timestamp};

/// The tags of WebVTT and SRT. Any other text in angle brackets was spoken.
const TAGS: [&str; 9] = ["v", "c", "i", "b", "u", "lang", "ruby", "rt", "font"];

/// The longest tag, which is a voice tag with a long name.
const TAG_BYTES_MAX: usize = 512;

/// The longest character reference.
const REFERENCE_BYTES_MAX: usize = 10;

/// One cue's times and rows.
struct Cue {
    from_ms: u64,
    to_ms: u64,
    rows: Vec<CueRow>,
}

/// A row of a cue without markup. A voice tag starts a new one.
#[derive(Default)]
struct CueRow {
    voice: Option<String>,
    text: String,
}

/// How a file names its speakers.
#[derive(Clone, Copy)]
enum LabelStyle {
    /// `<v Ada>Hello`: Teams.
    Voice,
    /// `Ada: Hello`: Zoom.
    Colon,
    /// `(Ada)` above the text: Meet.
    Brackets,
    /// `Ada` above the text: older Teams documents.
    FirstRow,
}

/// The start and end in a cue's timing row. Cue settings may follow them.
pub(super) fn times(row: &str) -> Option<(u64, u64)> {
    let (from, to) = row.split_once("-->")?;
    Some((timestamp(from.trim())?, timestamp(to.split_whitespace().next()?)?))
}

/// One line per cue and speaker. A cue without a label continues the previous speaker.
pub(super) fn parse(
    rows: &[&str],
    has_header: bool,
    known: &[&str],
) -> Result<Vec<TranscriptLine>, TranscriptFileError> {
    let cues = cues(rows)?;
    let first_rows = || cues.iter().filter_map(|cue| Some(cue.rows.first()?.text.trim()));
    let labels = SpeakerLabels::of(first_rows(), known);
    let colons = first_rows().filter_map(|row| labels.split(row)).count();
    let brackets = first_rows().filter_map(labels::in_brackets).count();
    let is_bare = !has_header && !rows.iter().any(|row| is_number(row));
    let named = cues.iter().filter(|cue| cue.rows.len() > 1 && labels::is_name(&cue.rows[0].text));
    let style = match () {
        () if cues.iter().flat_map(|cue| &cue.rows).any(|row| row.voice.is_some()) => {
            LabelStyle::Voice
        }
        () if is_bare && colons * 2 < cues.len() && named.count() * 2 > cues.len() => {
            LabelStyle::FirstRow
        }
        // A few captions such as "(laughter)" are not labels.
        () if brackets > colons && brackets * 4 >= cues.len() => LabelStyle::Brackets,
        () => LabelStyle::Colon,
    };
    let (mut lines, mut speaker) = (Vec::<TranscriptLine>::new(), UNKNOWN_SPEAKER);
    for cue in &cues {
        for (n, row) in cue.rows.iter().enumerate() {
            let text = row.text.as_str();
            let labelled = match style {
                LabelStyle::Voice => row.voice.as_deref().map(|voice| (voice, text)),
                LabelStyle::Colon if n == 0 => labels.split(text.trim()),
                LabelStyle::Colon => labels.split_inner(text.trim()),
                LabelStyle::Brackets => labels::in_brackets(text.trim()),
                LabelStyle::FirstRow if n > 0 => None,
                LabelStyle::FirstRow if cue.rows.len() > 1 => Some((text, "")),
                LabelStyle::FirstRow => Some((UNKNOWN_SPEAKER, text)),
            };
            let (label, text) = labelled.unwrap_or((speaker, text));
            speaker = if label.trim().is_empty() { UNKNOWN_SPEAKER } else { label };
            match lines.last_mut().filter(|line| n > 0 && line.speaker == speaker) {
                Some(line) => line.text.extend([" ", text]),
                None => lines.push(TranscriptLine {
                    speaker: speaker.to_owned(),
                    text: text.to_owned(),
                    from_ms: cue.from_ms,
                    to_ms: cue.to_ms,
                }),
            }
        }
    }
    Ok(lines)
}

/// Splits rows into cues. Blank rows are not relied on, because editors add and remove them.
fn cues(rows: &[&str]) -> Result<Vec<Cue>, TranscriptFileError> {
    let (mut cues, mut in_comment) = (Vec::<Cue>::new(), false);
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| !row.is_empty()) {
        let starts_block = at == 0 || rows[at - 1].is_empty();
        let is_comment = matches!(row.split_whitespace().next(), Some("NOTE" | "STYLE" | "REGION"));
        if starts_block {
            in_comment = is_comment || is_header(row);
        }
        if let Some((from_ms, to_ms)) = times(row) {
            cues.push(Cue { from_ms, to_ms: to_ms.max(from_ms), rows: Vec::new() });
            in_comment = false;
        } else if !in_comment && is_damaged_timing(row) {
            return Err(TranscriptFileError::CueTime(at + 1));
        } else if let Some(cue) = cues.last_mut().filter(|_| !in_comment) {
            let blanks = rows[at + 1..].iter().position(|row| !row.is_empty());
            let blanks_to_cue = blanks.filter(|blanks| times(rows[at + 1 + blanks]).is_some());
            let has_text = !cue.rows.is_empty();
            let is_identifier = match (starts_block, blanks_to_cue) {
                (true, Some(0)) => has_text || !row.contains(' '),
                (true, Some(_)) | (false, Some(0)) => has_text && is_cue_id(row),
                _ => false,
            };
            if !is_identifier {
                without_markup(row, &mut cue.rows);
            }
        }
    }
    Ok(cues)
}

fn is_number(row: &str) -> bool {
    !row.is_empty() && row.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a row is a cue's number, or the id that Teams gives it.
fn is_cue_id(row: &str) -> bool {
    let is_id = |byte: u8| byte.is_ascii_hexdigit() || b"-/".contains(&byte);
    is_number(row) || row.len() > 30 && row.bytes().all(is_id)
}

/// Whether a row starts with a time and has an arrow, or what is left of one.
fn is_damaged_timing(row: &str) -> bool {
    let Some((from, _)) = row.split_once('>') else { return false };
    let has_arrow = from.ends_with(['-', '–', '—']);
    has_arrow
        && from.starts_with(|c: char| c.is_ascii_digit())
        && from.contains(':')
        && from.split_whitespace().count() <= 2
}

/// Appends a row without its tags and with its character references resolved.
fn without_markup(mut rest: &str, rows: &mut Vec<CueRow>) {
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
    let name = tag.trim_start_matches('/').split([' ', '\t', '.']).next().unwrap_or_default();
    TAGS.iter().any(|known| known.eq_ignore_ascii_case(name)) || timestamp(tag).is_some()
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
