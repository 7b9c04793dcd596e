//! Reads an interview's chat, final code and runs with their authors' names, for exports.

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::code_run::CodeRun;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::pad_history::{self, OtherVersion, VersionReason};
use super::{pad, room};
use crate::query::accounts::person;
use crate::query::{Fault, time};

/// The text of one exported chat. An interview's events could hold forty times as much.
const CHAT_BYTES_MAX: usize = 4 << 20;

const TRUNCATED: &str = "The chat is longer than 4 MiB and ends here. The rest is at \
    GET /api/v1/interviews/{id}/events.";

/// What the members of an interview wrote besides its transcript. Empty lists are left out.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
pub struct ChatAndCode {
    /// The chat, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chat: Vec<ChatLine>,
    /// The final code of each question.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub code: Vec<FinalCode>,
    /// The runs, oldest first, as the members' browsers reported them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub runs: Vec<NamedRun>,
}

/// A chat message.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ChatLine {
    /// When it was sent.
    pub at: Time,
    /// Its author.
    pub display_name: String,
    /// The message.
    pub text: String,
}

/// The final code for one question.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct FinalCode {
    /// The question, if the code is for one.
    #[schema(required)]
    pub question: Option<String>,
    /// The programming language.
    pub language: String,
    /// The code.
    pub text: String,
    /// Code that an interviewer replaced, or that reached the server too late to be in the pad.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub other_versions: Vec<OtherVersion>,
}

/// A run with the name of who ran it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NamedRun {
    /// When it was recorded.
    pub at: Time,
    /// Who ran the code.
    pub display_name: String,
    /// Whether it ran other code than the final code. Omitted if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub earlier_code: bool,
    /// The run.
    #[serde(flatten)]
    pub run: CodeRun,
}

impl ChatAndCode {
    /// Whether neither the chat nor the pad was used.
    pub fn is_empty(&self) -> bool {
        self.chat.is_empty() && self.code.is_empty() && self.runs.is_empty()
    }
}

/// Loads them for one interview.
pub fn of(db: &Connection, interview: InterviewId) -> Result<ChatAndCode, Fault> {
    let Some(room) = room::load(db, interview)? else { return Ok(ChatAndCode::default()) };
    let mut found = ChatAndCode { chat: chat(db, interview)?, ..ChatAndCode::default() };
    let mut solutions = pad_history::of(db, &room)?.items;
    solutions.sort_by_key(|solution| solution.version);
    let mut final_runs: Vec<u64> = Vec::new();
    for solution in solutions {
        final_runs.extend(&solution.run_seqs);
        let question = solution.question_id.and_then(|id| room.question(id));
        let question = question.map(|question| question.text.clone());
        let (language, text) = (solution.language, solution.text);
        let mut other_versions = solution.other_versions;
        other_versions.retain(|other| other.reason != VersionReason::Rewritten);
        if !text.trim().is_empty() || !other_versions.is_empty() {
            found.code.push(FinalCode { question, language, text, other_versions });
        }
    }
    for stored in pad::runs(db, interview, 0, limit::RUNS_MAX)? {
        let author = person::by_id(db, stored.by)?.map(|account| account.display_name);
        found.runs.push(NamedRun {
            at: stored.at,
            display_name: name(author),
            earlier_code: !final_runs.contains(&stored.seq),
            run: stored.run,
        });
    }
    Ok(found)
}

fn chat(db: &Connection, interview: InterviewId) -> Result<Vec<ChatLine>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT e.at, p.display_name, e.data ->> 'text' AS text
         FROM event AS e LEFT JOIN person AS p ON p.id = e.by
         WHERE e.interview = ?1 AND e.kind = 'chat.message' ORDER BY e.seq",
    )?;
    let mut rows = statement.query([interview])?;
    let (mut lines, mut bytes) = (Vec::new(), 0);
    while let Some(row) = rows.next()? {
        let (at, text): (Time, String) = (time(row, "at")?, row.get("text")?);
        bytes += text.len();
        if bytes > CHAT_BYTES_MAX {
            lines.push(ChatLine { at, display_name: "Greenroom".into(), text: TRUNCATED.into() });
            break;
        }
        lines.push(ChatLine { at, display_name: name(row.get("display_name")?), text });
    }
    Ok(lines)
}

fn name(found: Option<String>) -> String {
    found.unwrap_or_else(|| "Erased person".to_owned())
}
