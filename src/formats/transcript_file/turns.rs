//! Parses transcripts that are documents: a title, and then one paragraph for each turn.

use super::labels::{self, SpeakerLabels};
use super::{TranscriptLine, timestamp};

/// The last word of the heading above a transcript, in the languages that are most common.
const HEADINGS: [&str; 6] =
    ["transcript", "transkript", "transcription", "transcripción", "transcrição", "trascrizione"];

/// How the notices that Meet adds begin.
const NOTICE_STARTS: [&str; 3] =
    ["This editable transcript was computer", "Transcription ended after ", "Meeting ended after "];

/// How the notices that Teams adds end.
const NOTICE_ENDS: [&str; 4] = [
    " started transcription",
    " stopped transcription",
    " Transkription gestartet",
    " Transkription beendet",
];

/// One line per turn. Rows before the first speaker are the title and are skipped.
pub(super) fn parse(rows: &[&str], known: &[&str]) -> Vec<TranscriptLine> {
    let is_notice = |row: &str| {
        NOTICE_STARTS.iter().any(|start| row.starts_with(start))
            || !row.contains(": ") && NOTICE_ENDS.iter().any(|end| row.ends_with(end))
    };
    let rows: Vec<&str> = rows.iter().copied().filter(|r| !r.is_empty() && !is_notice(r)).collect();
    let labels = SpeakerLabels::of(rows.iter().map(|row| after_time(row).1), known);
    let colons = rows.iter().filter_map(|row| labels.split(after_time(row).1)).count();
    let headers = |is_wide| rows.iter().filter_map(|row| header(row, is_wide)).count();
    match (headers(true), headers(false)) {
        (wide, _) if wide > 0 && wide * 4 >= colons => with_headers(&rows, true),
        (_, narrow) if narrow > colons => with_headers(&rows, false),
        _ => with_colons(&rows[title_rows(&rows, &labels)..], &labels),
    }
}

/// Parses a row like `Ada Lovelace   1:02`. Teams puts a wide gap before the time.
fn header(row: &str, is_wide: bool) -> Option<(&str, u64)> {
    let (name, time) = row.rsplit_once(char::is_whitespace)?;
    let from_ms = timestamp(time.trim_matches(['(', ')', '[', ']']))?;
    let has_gap = name.ends_with(char::is_whitespace) || row[name.len()..].starts_with('\t');
    let name = name.trim();
    let name = labels::in_brackets(name).filter(|(_, rest)| rest.is_empty()).map_or(name, |n| n.0);
    let is_header = if is_wide {
        has_gap && labels::is_short(name)
    } else {
        labels::is_name(name) && !name.contains(':')
    };
    is_header.then_some((name, from_ms))
}

fn with_headers(rows: &[&str], is_wide: bool) -> Vec<TranscriptLine> {
    let mut lines = Vec::new();
    for row in rows {
        match header(row, is_wide) {
            Some((speaker, from_ms)) => lines.push(line(speaker, "", from_ms)),
            None => append(&mut lines, row),
        }
    }
    lines
}

/// Parses rows like `Ada: Hello`. A time applies to all rows up to the next one.
fn with_colons(rows: &[&str], labels: &SpeakerLabels<'_>) -> Vec<TranscriptLine> {
    let (mut lines, mut from_ms) = (Vec::new(), 0);
    for row in rows {
        let (time, rest) = after_time(row);
        match labels.split(rest) {
            Some((speaker, text)) => {
                from_ms = time.unwrap_or(from_ms);
                lines.push(line(speaker, text, from_ms));
            }
            None if rest.is_empty() => from_ms = time.unwrap_or(from_ms),
            None => append(&mut lines, row),
        }
    }
    lines
}

/// The number of rows up to the heading. A title, or the notes that Meet puts before the
/// transcript, may have colons too.
fn title_rows(rows: &[&str], labels: &SpeakerLabels<'_>) -> usize {
    let is_heading = |row: &&str| {
        let title = row.rsplit(['-', '–']).next().unwrap_or(row);
        let title = title.trim_matches(|c: char| !c.is_alphanumeric() && c != '.').to_lowercase();
        HEADINGS.contains(&title.as_str())
    };
    let first_time = rows.iter().position(|row| timestamp(row).is_some()).unwrap_or(rows.len());
    let last_turn = rows.iter().rposition(|row| labels.split(after_time(row).1).is_some());
    let before = &rows[..first_time.min(last_turn.unwrap_or(0))];
    before.iter().rposition(is_heading).map_or(0, |at| at + 1)
}

/// Splits off the time at the start of a row.
fn after_time(row: &str) -> (Option<u64>, &str) {
    let (first, rest) = row.split_once(char::is_whitespace).unwrap_or((row, ""));
    match timestamp(first.trim_matches(['(', ')', '[', ']'])) {
        Some(ms) => (Some(ms), rest.trim()),
        None => (None, row),
    }
}

fn line(speaker: &str, text: &str, from_ms: u64) -> TranscriptLine {
    TranscriptLine { speaker: speaker.to_owned(), text: text.to_owned(), from_ms, to_ms: from_ms }
}

fn append(lines: &mut [TranscriptLine], row: &str) {
    if let Some(line) = lines.last_mut() {
        line.text.extend([" ", row]);
    }
}
