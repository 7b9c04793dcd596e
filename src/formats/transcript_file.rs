//! Parses the transcripts that meeting programs and transcription tools export.
//!
//! There are four families of layouts: caption `cues`, a copy of the `teams_pane`, `headers` with a
//! name and a time above each turn, and `dialogue` with a label or a time at the start of a row.
//! Each only says what the `parts` of the file are, and one function turns those into the result.
//!
//! **Invariant:** every word is imported, is structure (a time, a label, a cue id or markup), or is
//! listed as skipped. A text that fits no layout is an error.

mod cue_speakers;
mod cues;
mod dates;
mod dialogue;
mod headers;
mod inline_turns;
mod labels;
mod markers;
mod markup;
mod non_speech;
mod parts;
mod teams_pane;
mod times;

#[cfg(test)]
mod tests;

use greenroom_domain::text_validation::with_plain_line_breaks;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The label of speech that the file attributes to no one.
pub const UNKNOWN_SPEAKER: &str = greenroom_domain::interviews::speakers::UNKNOWN_SPEAKER;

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

/// What a transcript file contains.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transcript {
    /// The speech, sorted by time.
    pub lines: Vec<TranscriptLine>,
    /// The text that is not speech.
    pub skipped: Vec<Skipped>,
}

/// Neighbouring rows of a transcript file that are not imported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Skipped {
    /// The rows, separated by line breaks.
    pub text: String,
    /// Why they are not speech.
    pub reason: SkipReason,
}

/// Why text in a transcript file is not imported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SkipReason {
    /// It comes before the first turn, like a title or a list of attendees.
    Preamble,
    /// It is a notice or a footer of the meeting program.
    Notice,
    /// It is a summary or an action item.
    Summary,
    /// It is a comment or a style in a caption file, or a label without speech.
    Comment,
    /// Rolling captions show it again. It is imported once.
    Repeated,
}

/// Why a text is not a usable transcript.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TranscriptFileError {
    /// It has no speech in a known layout.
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

/// Why [`read`] refuses a text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TranscriptReadError {
    /// It is empty or damaged.
    #[error(transparent)]
    File(#[from] TranscriptFileError),
    /// It has text, but fits no layout.
    #[error(
        "this file is not in a known transcript layout; export the transcript as WebVTT or SRT, or \
         start each turn with the speaker's name and a colon"
    )]
    UnknownLayout,
    /// It has a summary and no turns.
    #[error(
        "this file looks like notes or a summary, not a transcript; export the transcript itself, \
         or import the recording"
    )]
    Notes,
    /// It has typed messages.
    #[error(
        "this file looks like a chat log, not a transcript; export the meeting's transcript or \
         captions, or import the recording"
    )]
    Chat,
}

/// A row of the file that is not blank.
#[derive(Clone, Copy)]
struct Row<'a> {
    text: &'a str,
    /// Its line number, from 1.
    number: usize,
    /// Whether it is the first row or follows a blank one.
    starts_block: bool,
}

/// Reads a transcript. Where a colon may or may not end a speaker's label, the `known` labels
/// decide.
pub fn read(text: &str, known: &[&str]) -> Result<Transcript, TranscriptReadError> {
    let text = text.replace("\r\r\n", "\n").replace("\r\n", "\n").replace('\u{feff}', "");
    let text = with_plain_line_breaks(&text).replace('\u{a0}', " ");
    let text = markup::without_colours(&text.replace('\u{202f}', " "));
    let rows = rows_of(&text);
    if non_speech::is_chat(&rows) {
        return Err(TranscriptReadError::Chat);
    }
    let mut transcript = if rows.is_empty() || cues::is_caption_file(&rows) {
        cue_speakers::read(&cues::split(&rows)?, known)
    } else {
        let text = dates::remove(markup::without_markdown(&text));
        read_document(&rows_of(&text), known)?
    };
    // Teams writes overlapping cues in the order in which it recognised them.
    transcript.lines.sort_by_key(|line| line.from_ms);
    if transcript.lines.is_empty() {
        Err(TranscriptFileError::Empty.into())
    } else {
        Ok(transcript)
    }
}

/// Like [`read`], but returns only the speech.
pub fn parse(text: &str, known: &[&str]) -> Result<Vec<TranscriptLine>, TranscriptFileError> {
    match read(text, known) {
        Ok(transcript) => Ok(transcript.lines),
        Err(TranscriptReadError::File(error)) => Err(error),
        Err(_) => Err(TranscriptFileError::Empty),
    }
}

fn read_document(rows: &[Row<'_>], known: &[&str]) -> Result<Transcript, TranscriptReadError> {
    let turns = inline_turns::split(rows, known);
    let transcript = teams_pane::read(rows)
        .or_else(|| headers::read(&turns))
        .or_else(|| dialogue::read(&turns, known));
    transcript.filter(|transcript| !transcript.lines.is_empty()).ok_or_else(|| {
        let has = |test: fn(&str) -> bool| rows.iter().any(|row| test(row.text));
        if has(non_speech::is_summary_heading) && !has(non_speech::is_transcript_heading) {
            TranscriptReadError::Notes
        } else {
            TranscriptReadError::UnknownLayout
        }
    })
}

fn rows_of(text: &str) -> Vec<Row<'_>> {
    let mut rows = Vec::new();
    let mut starts_block = true;
    for (at, text) in text.lines().map(str::trim).enumerate() {
        if !text.is_empty() {
            rows.push(Row { text, number: at + 1, starts_block });
        }
        starts_block = text.is_empty();
    }
    rows
}

/// Collapses white space and control characters into single spaces.
pub fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}
