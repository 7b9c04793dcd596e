//! Parses the transcripts that meeting programs export: WebVTT, SRT, and the text of the documents
//! that Teams and Meet write.
//!
//! **Invariant:** the text of a cue is never dropped. A damaged cue is an error with its line.

mod cues;
mod labels;
mod turns;

#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};

/// The label of speech that the file attributes to no one.
pub const UNKNOWN_SPEAKER: &str = "Unknown speaker";

/// One cue, or one speaker's turn.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TranscriptLine {
    /// The speaker's label in the file.
    pub speaker: String,
    /// The text on one line, without markup. It is never empty.
    pub text: String,
    /// The start, in milliseconds since the meeting began.
    pub from_ms: u64,
    /// The end; the same as the start if the file does not give it.
    pub to_ms: u64,
}

/// Why a text is not a usable transcript.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TranscriptFileError {
    /// It has no cues and no speaker labels.
    #[error(
        "no speech was found in this file; upload the transcript as Teams, Zoom or Meet exports \
         it (WebVTT, SRT or DOCX)"
    )]
    Empty,
    /// A cue's times cannot be parsed. Holds the line number.
    #[error(
        "line {0} is not a valid cue time; write it like 00:01:02.000 --> 00:01:05.000, or export \
         the transcript again"
    )]
    CueTime(usize),
}

/// Parses a transcript and sorts it by time. Where a colon may or may not end a speaker's label,
/// the `known` labels decide.
pub fn parse(text: &str, known: &[&str]) -> Result<Vec<TranscriptLine>, TranscriptFileError> {
    let text = text.replace("\r\n", "\n").replace('\u{feff}', "");
    let rows: Vec<&str> = text.split(['\n', '\r']).map(str::trim).collect();
    let has_header = rows.iter().find(|row| !row.is_empty()).is_some_and(|row| is_header(row));
    let mut lines = if has_header || rows.iter().any(|row| cues::times(row).is_some()) {
        cues::parse(&rows, has_header, known)?
    } else {
        turns::parse(&rows, known)
    };
    for line in &mut lines {
        (line.speaker, line.text) = (one_line(&line.speaker), one_line(&line.text));
    }
    lines.retain(|line| !line.text.is_empty());
    // Teams writes overlapping cues in the order in which it recognised them.
    lines.sort_by_key(|line| line.from_ms);
    if lines.is_empty() { Err(TranscriptFileError::Empty) } else { Ok(lines) }
}

/// Collapses white space and control characters into single spaces.
pub fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

fn is_header(row: &str) -> bool {
    row.starts_with("WEBVTT")
}

/// Parses `[hours:]minutes:seconds[.fraction]` into milliseconds. SRT has a decimal comma, and
/// Teams does not pad with zeros: `0:0:2.90` is 2.09 seconds.
fn timestamp(text: &str) -> Option<u64> {
    let number = |digits: &str| {
        let is_number = digits.len() <= 4 && digits.bytes().all(|byte| byte.is_ascii_digit());
        digits.parse::<u64>().ok().filter(|_| is_number)
    };
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, "0"));
    if !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let is_unpadded = whole.find(':') == Some(1) && whole.matches(':').count() == 2;
    let ms = if is_unpadded && fraction.len() < 3 {
        number(fraction)?
    } else {
        number(&format!("{fraction:0<3.3}"))?
    };
    let seconds = match whole.split(':').map(number).collect::<Option<Vec<u64>>>()?[..] {
        [minutes, seconds] if seconds <= 60 => minutes * 60 + seconds,
        [hours, minutes, seconds] if minutes < 60 && seconds <= 60 => {
            (hours * 60 + minutes) * 60 + seconds
        }
        _ => return None,
    };
    Some(seconds * 1_000 + ms)
}
