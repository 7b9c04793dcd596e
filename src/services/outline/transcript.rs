//! Reads an interview's events into corrected lines and asked questions, in order of speaking.

use std::collections::BTreeMap;

use greenroom_domain::id::{PersonId, QuestionId};
use greenroom_domain::interviews::event::AudioSpan;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::interviews::speakers::SpeakerAttribution;
use greenroom_domain::limit;
use greenroom_domain::operations::privacy::ERASED_TEXT;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::query::interviews::event::StoredEvent;
use greenroom_store::query::{self, Connection};
use serde::Deserialize;

/// The text that is read, as for an export: about 70 hours of speech.
const TEXT_BYTES_MAX: usize = 4 << 20;

/// One `transcript.final` event.
#[derive(Clone, Debug)]
pub struct TranscriptLine {
    /// The event.
    pub seq: u64,
    /// The speaker, if known.
    pub by: Option<PersonId>,
    /// Whether the speaker was a candidate at the time.
    pub by_candidate: bool,
    /// When its first word was spoken.
    pub at: Time,
    /// When its last word ended.
    pub until: Time,
    /// Its text, with the speaker's corrections.
    pub text: String,
    /// The question that the speaker's client named.
    pub(super) question_id: Option<QuestionId>,
    /// When its event was written.
    pub(super) written_at: Time,
    /// When its audio stream or its file began.
    source_at: Time,
}

/// A question that was asked in the room since the last reset.
pub(super) struct AskedQuestion {
    pub(super) seq: u64,
    pub(super) at: Time,
    pub(super) id: QuestionId,
    pub(super) text: String,
    pub(super) auto: bool,
    /// The time and event of its skip, or of the end of the interview.
    pub(super) closed: Option<(Time, u64)>,
}

#[derive(Default)]
pub(super) struct Transcript {
    pub(super) lines: Vec<TranscriptLine>,
    pub(super) asked: Vec<AskedQuestion>,
    pub(super) started_at: Option<Time>,
    pub(super) truncated: bool,
    roles: BTreeMap<PersonId, MemberRole>,
    bytes: usize,
}

/// The fields that are read, of all kinds of event. Word timings are skipped.
#[derive(Default, Deserialize)]
#[serde(default)]
struct EventData {
    text: String,
    question_id: Option<QuestionId>,
    spoken: Option<AudioSpan>,
    attribution: Option<SpeakerAttribution>,
    of: u64,
    auto: bool,
    person_id: Option<PersonId>,
    part: Option<MemberRole>,
}

impl Transcript {
    /// Reads the events page by page. The room's budget of events bounds them.
    pub(super) fn load(db: &Connection, room: &Room) -> Result<Transcript, Fault> {
        let mut read = Transcript { roles: room.members.clone(), ..Transcript::default() };
        let mut after = 0;
        // A clock correction moves the room's start, but not the events that offsets refer to.
        let mut start = room.started_at;
        loop {
            let page =
                query::interviews::event::after(db, room.plan.id, after, limit::EVENTS_PAGE_MAX)?;
            let Some(last) = page.last() else { break };
            after = last.seq;
            if let Some(event) = page.iter().rfind(|event| &*event.kind == "interview.started") {
                start = start.and(Some(event.at));
            }
            page.iter().try_for_each(|event| read.add(event))?;
        }
        read.place_erased_lines();
        read.lines.sort_by_key(|line| line.at);
        let first = read.lines.first();
        let start = start.filter(|at| first.is_none_or(|first| *at <= first.at));
        read.started_at = start.or(first.map(|first| first.source_at));
        Ok(read)
    }

    fn add(&mut self, event: &StoredEvent) -> Result<(), Fault> {
        let StoredEvent { seq, at, .. } = *event;
        let data = || serde_json::from_str::<EventData>(&event.data);
        match &*event.kind {
            "transcript.final" | "transcript.corrected" if self.bytes > TEXT_BYTES_MAX => {
                self.truncated = true;
                if &*event.kind == "transcript.final" {
                    self.add_line(event, EventData::default());
                }
            }
            "transcript.final" => self.add_line(event, data()?),
            "transcript.corrected" => {
                let EventData { of, text, .. } = data()?;
                if let Ok(line) = self.lines.binary_search_by_key(&of, |line| line.seq) {
                    self.bytes += text.len();
                    self.lines[line].text = text;
                }
            }
            "question.asked" => {
                let EventData { question_id, text, auto, .. } = data()?;
                let asked = |id| AskedQuestion { seq, at, id, text, auto, closed: None };
                self.asked.extend(question_id.map(asked));
            }
            "question.skipped" | "interview.finished" => {
                let only = data()?.question_id;
                for asked in self.asked.iter_mut().filter(|it| only.is_none_or(|id| id == it.id)) {
                    asked.closed.get_or_insert((at, seq));
                }
            }
            "interview.reset" => self.asked.clear(),
            "member.added" => {
                let EventData { person_id, part, .. } = data()?;
                self.roles.extend(person_id.zip(part));
            }
            _ => {}
        }
        Ok(())
    }

    fn add_line(&mut self, event: &StoredEvent, data: EventData) {
        let span = data.spoken.map(|it| (it.at, it.from_ms as i64, it.to_ms as i64));
        let (at, from_ms, to_ms) = span.unwrap_or((event.at, 0, 0));
        self.bytes += data.text.len();
        let by = event.by.filter(|_| data.attribution != Some(SpeakerAttribution::Unknown));
        self.lines.push(TranscriptLine {
            seq: event.seq,
            by,
            by_candidate: by.and_then(|by| self.roles.get(&by)) == Some(&MemberRole::Candidate),
            at,
            until: at.plus_ms((to_ms - from_ms).max(0)),
            text: data.text,
            question_id: data.question_id,
            written_at: event.at,
            source_at: at.plus_ms(-from_ms),
        });
    }

    /// An erased line has lost its time of speaking, and in an import it would move to the end.
    fn place_erased_lines(&mut self) {
        let times = |line: &TranscriptLine| (line.at, line.source_at);
        let first = self.lines.iter().find(|line| line.text != ERASED_TEXT);
        let Some(mut before) = first.map(times) else { return };
        for line in &mut self.lines {
            if line.text == ERASED_TEXT {
                (line.at, line.until, line.source_at) = (before.0, before.0, before.1);
            }
            before = times(line);
        }
    }
}
