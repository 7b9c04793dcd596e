//! Reads a meeting's transcript from WebVTT, SRT or a document. The result is a
//! [`transcript_file::Transcript`].

use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use serde::{Deserialize, Serialize};

use super::{UploadParser, json, unreadable};
use crate::documents::{self, DocumentKind};
use crate::tables::encoding;
use crate::transcript_file;

/// The most lines of a transcript: half of an interview's events. Two hours have about 2,500 cues.
const LINES_MAX: usize = 10_000;

/// The most rows of a file that are not blank. A cue has an id, its times and some text.
const ROWS_MAX: usize = 10 * LINES_MAX;

/// The most text of a transcript, which is one log entry. Two hours have about 120 kB.
const TEXT_BYTES_MAX: usize = 1 << 20;

/// The next step after a file that is no transcript.
pub const EXPORT_AGAIN: &str = "export the transcript as WebVTT, SRT or DOCX";

const SHORTEN: &str = "import only the part with the interview";

/// A transcript that a meeting program exported.
#[derive(Serialize, Deserialize)]
pub struct TranscriptFile {
    /// Speaker labels that are known to occur.
    pub speakers: Vec<String>,
}

impl UploadParser for TranscriptFile {
    const KIND: &'static str = "transcript";
    const ADVICE: &'static str = "export the transcript again, or as WebVTT";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        let text = text_of(file)?;
        let mut rows = text.split(['\n', '\r']).filter(|row| !row.trim().is_empty());
        let is_too_long =
            text.matches("-->").nth(2 * LINES_MAX).is_some() || rows.nth(ROWS_MAX).is_some();
        if is_too_long {
            let detail = format!("this transcript has more than {LINES_MAX} lines; {SHORTEN}");
            return Err(ErrorKey::TranscriptTooLong
                .explain(detail)
                .refuse(RefusalCode::InputTooLarge));
        }
        let speakers: Vec<&str> = self.speakers.iter().map(String::as_str).collect();
        let transcript = transcript_file::read(&text, &speakers).map_err(refusal)?;
        let lines = &transcript.lines;
        check_length(lines.len(), lines.iter().map(|line| line.text.len()).sum())?;
        Ok(json(&transcript))
    }
}

fn text_of(file: &[u8]) -> Result<String, Refusal> {
    let Some(kind) = DocumentKind::of(file) else {
        return encoding::decode(file).map(|decoded| decoded.text).map_err(|cause| {
            Refusal::new(RefusalCode::InputUnsupportedType, format!("{cause}; {EXPORT_AGAIN}"))
                .with_key(ErrorKey::TranscriptUnsupported)
        });
    };
    documents::read_text(kind, file).map(|document| document.text).map_err(|why| {
        // The document parser's own advice is about CVs.
        let cause = why.detail.split("; ").next().unwrap_or_default();
        let detail = format!("{cause}; {}", TranscriptFile::ADVICE);
        unreadable(Explanation { detail, ..why })
    })
}

fn refusal(error: transcript_file::TranscriptReadError) -> Refusal {
    use transcript_file::TranscriptFileError::{CueTime, Empty};
    use transcript_file::TranscriptReadError::{Chat, File, Notes, UnknownLayout};
    let key = match error {
        File(Empty) => ErrorKey::TranscriptUnsupported,
        File(CueTime(line)) => ErrorKey::TranscriptCueTime { line },
        UnknownLayout => ErrorKey::TranscriptLayout,
        Notes => ErrorKey::TranscriptIsNotes,
        Chat => ErrorKey::TranscriptIsChat,
    };
    unreadable(key.explain(error.to_string()))
}

/// Refuses a transcript with too many lines or bytes of text.
pub fn check_length(lines: usize, bytes: usize) -> Result<(), Refusal> {
    if lines <= LINES_MAX && bytes <= TEXT_BYTES_MAX {
        return Ok(());
    }
    let detail = format!(
        "this transcript has {lines} lines and {bytes} bytes of text, and the limits are \
         {LINES_MAX} and {TEXT_BYTES_MAX}; {SHORTEN}"
    );
    Err(ErrorKey::TranscriptTooLong.explain(detail).refuse(RefusalCode::InputTooLarge))
}
