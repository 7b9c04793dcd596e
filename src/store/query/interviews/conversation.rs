//! Reads what was asked, said and noted in an interview, with names and corrections, for exports.
//!
//! The caller checks permissions: notes are readable only once the scorecards are.

use std::collections::BTreeMap;

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::event::AudioSpan;
use greenroom_domain::interviews::speakers::SpeakerAttribution;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{event, interview, notebook, room};
use crate::query::Fault;
use crate::query::accounts::person;

/// The text of one exported transcript. An hour of speech has about 60 kB, but an interview's
/// events could hold hundreds of megabytes.
const TRANSCRIPT_BYTES_MAX: usize = 4 << 20;

const TRUNCATED: &str = "The transcript is longer than 4 MiB and ends here. The rest is at \
    GET /api/v1/interviews/{id}/events.";

/// The notes and the transcript of one interview.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Conversation {
    /// The interviewers' notes, oldest first.
    pub notes: Vec<ConversationNote>,
    /// Questions, speech and written answers, in the order in which they were said.
    pub transcript: Vec<ConversationLine>,
}

/// A note that an interviewer took in the room. A scorecard's private note is not one of these.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ConversationNote {
    /// When it was saved.
    pub at: Time,
    /// Its author.
    pub display_name: String,
    /// The question that it is about.
    #[schema(required)]
    pub question: Option<String>,
    /// The note.
    pub text: String,
}

/// One line of a transcript.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ConversationLine {
    /// Its event.
    pub seq: u64,
    /// When it was said or written.
    pub at: Time,
    /// What it is.
    pub kind: ConversationLineKind,
    /// The speaker. Null for a question that was asked automatically.
    #[schema(required)]
    pub display_name: Option<String>,
    /// The text, with the speaker's corrections.
    pub text: String,
}

/// The kind of a transcript line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ConversationLineKind {
    /// A question.
    Question,
    /// Transcribed speech.
    Speech,
    /// A submitted answer.
    Answer,
    /// The last line of a transcript that is over the size limit.
    Truncated,
}

/// The fields that all events with text share.
#[derive(Deserialize)]
struct TextEvent {
    text: String,
    question_id: Option<QuestionId>,
    spoken: Option<AudioSpan>,
    attribution: Option<SpeakerAttribution>,
    /// The event that a correction replaces.
    of: Option<u64>,
}

/// A transcript while its events are read.
#[derive(Default)]
struct TranscriptBuilder {
    lines: BTreeMap<u64, (Option<PersonId>, Option<QuestionId>, ConversationLine)>,
    /// The event that asked each question.
    asked: BTreeMap<QuestionId, u64>,
    attributions: BTreeMap<u64, SpeakerAttribution>,
    bytes: usize,
}

/// Loads an interview's notes and transcript.
pub fn of(db: &Connection, id: InterviewId) -> Result<Conversation, Fault> {
    let built = transcript(db, id)?;
    let mut names = BTreeMap::new();
    let mut name = |person: PersonId| -> Result<String, Fault> {
        if let Some(known) = names.get(&person) {
            return Ok(String::clone(known));
        }
        let found = person::by_id(db, person)?;
        let found =
            found.map_or_else(|| "Erased person".to_owned(), |account| account.display_name);
        names.insert(person, found.clone());
        Ok(found)
    };
    let mut conversation = Conversation::default();
    for note in interview::notes(db, id)? {
        let asked = note.question_id.and_then(|question| built.asked.get(&question));
        let question = asked.and_then(|seq| built.lines.get(seq)).map(|line| line.2.text.clone());
        let (at, display_name) = (note.at, name(note.by)?);
        conversation.notes.push(ConversationNote { at, display_name, question, text: note.text });
    }
    let planned = room::load(db, id)?;
    for entry in notebook::entries(db, id)?.into_iter().filter(|it| !it.text.trim().is_empty()) {
        let question = entry.question_id.and_then(|id| planned.as_ref()?.question(id));
        let question = question.map(|question| question.text.clone());
        let (at, display_name) = (entry.saved_at, entry.author);
        conversation.notes.push(ConversationNote { at, display_name, question, text: entry.text });
    }
    conversation.notes.sort_by_key(|note| note.at);
    for (by, _, line) in built.lines.into_values() {
        let display_name = by.map(&mut name).transpose()?;
        let attribution = built.attributions.get(&line.seq).copied();
        let display_name = display_name.map(|name| SpeakerAttribution::label(attribution, name));
        conversation.transcript.push(ConversationLine { display_name, ..line });
    }
    // Speech is transcribed some seconds after it is spoken.
    let is_last = |line: &ConversationLine| line.kind == ConversationLineKind::Truncated;
    conversation.transcript.sort_by_key(|line| (is_last(line), line.at));
    Ok(conversation)
}

/// Reads the events page by page. The room's budget of events bounds them.
fn transcript(db: &Connection, id: InterviewId) -> Result<TranscriptBuilder, Fault> {
    let (mut built, mut after) = (TranscriptBuilder::default(), 0);
    loop {
        let page = event::after(db, id, after, limit::EVENTS_PAGE_MAX)?;
        let Some(last) = page.last() else { return Ok(built) };
        after = last.seq;
        for event in &page {
            built.add(event)?;
            if built.bytes > TRANSCRIPT_BYTES_MAX {
                let (seq, kind) = (event.seq + 1, ConversationLineKind::Truncated);
                let text = TRUNCATED.to_owned();
                let line = ConversationLine { seq, at: event.at, kind, display_name: None, text };
                built.lines.insert(seq, (None, None, line));
                return Ok(built);
            }
        }
    }
}

impl TranscriptBuilder {
    fn add(&mut self, event: &event::StoredEvent) -> Result<(), Fault> {
        let kind = match &*event.kind {
            "question.asked" => ConversationLineKind::Question,
            "transcript.final" | "transcript.corrected" => ConversationLineKind::Speech,
            "answer.analysed" => ConversationLineKind::Answer,
            "interview.reset" => {
                self.lines.retain(|_, line| line.2.kind != ConversationLineKind::Question);
                return Ok(());
            }
            _ => return Ok(()),
        };
        let TextEvent { text, question_id, spoken, attribution, of } =
            serde_json::from_str(&event.data)?;
        self.attributions.extend(attribution.map(|attribution| (event.seq, attribution)));
        self.bytes += text.len();
        if let Some(of) = of {
            self.lines.entry(of).and_modify(|line| line.2.text = text);
            return Ok(());
        }
        match (kind, question_id) {
            (ConversationLineKind::Question, Some(question)) => {
                self.asked.insert(question, event.seq);
            }
            // An answer that was assembled from speech is in the transcript already.
            (ConversationLineKind::Answer, Some(on)) if self.speech(event.by, on) == text => {
                return Ok(());
            }
            _ => {}
        }
        let at = spoken.map_or(event.at, |spoken| spoken.at);
        let line = ConversationLine { seq: event.seq, at, kind, display_name: None, text };
        self.lines.insert(event.seq, (event.by, question_id, line));
        Ok(())
    }

    /// What a person has said since a question was asked, joined as [`event::said`] joins it.
    fn speech(&self, speaker: Option<PersonId>, question: QuestionId) -> String {
        let since = self.asked.get(&question).copied().unwrap_or_default();
        let own = self.lines.range(since..).filter(|(_, (by, on, line))| {
            let is_speech = line.kind == ConversationLineKind::Speech;
            is_speech && *by == speaker && on.is_none_or(|on| on == question)
        });
        own.map(|(_, (_, _, line))| line.text.as_str()).collect::<Vec<_>>().join(" ")
    }
}
