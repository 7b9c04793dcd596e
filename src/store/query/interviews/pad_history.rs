//! Derives each question's last code, and the versions that were replaced, from a pad's edits.
//!
//! Every release has stored all edits, so this works for all interviews. The limits of the edits
//! and drafts bound the work.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::interview::{InterviewKind, MemberRole};
use greenroom_domain::interviews::pad::{Pad, TextChange, apply_stored};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::pad::{self, StoredDraft, StoredEdit};
use crate::query::{Fault, time};

/// The replaced versions that are listed per question and reason. The edits have the older ones.
const REPLACED_MAX: usize = 10;

/// Deleting less than a short line is a correction, and leaves no version behind.
const DELETED_UNITS_MIN: usize = 20;

/// The code of an interview, by question.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = PadQuestionListResponse)]
pub struct PadHistory {
    /// The pad's version.
    pub version: u64,
    /// The questions that have or had code, in the order in which they were started.
    pub items: Vec<WrittenCode>,
    /// By the id of each question that the pad has left: the `seq` of the newest `question.asked`
    /// event at that moment. It shows whether the pad was moved away since a question was asked.
    pub left_after: BTreeMap<String, u64>,
}

/// One question's last code.
#[derive(Clone, Debug, Default, Serialize, ToSchema)]
#[schema(as = PadQuestionResponse)]
pub struct WrittenCode {
    /// Null for code outside a question.
    #[schema(required)]
    pub question_id: Option<QuestionId>,
    /// The programming language.
    pub language: String,
    /// The code. If an interviewer emptied the pad, the code before that.
    pub text: String,
    /// The pad's last version for this question.
    pub version: u64,
    /// When the pad was first used for it.
    pub started_at: Time,
    /// When its code last changed.
    pub updated_at: Time,
    /// The `seq` of each run of this very code. The results of other runs do not describe it.
    pub run_seqs: Vec<u64>,
    /// Other code for this question, oldest first.
    pub other_versions: Vec<OtherVersion>,
    /// How many older replaced versions are only in the pad's edits.
    pub versions_omitted: usize,
}

/// Code that is not its question's last.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = OtherCodeVersion)]
pub struct OtherVersion {
    /// Why it is not.
    pub reason: VersionReason,
    /// When it was replaced, or when it arrived.
    pub at: Time,
    /// Who replaced it, or who sent it.
    pub by: PersonId,
    /// The programming language.
    pub language: String,
    /// The code.
    pub text: String,
}

/// Why some code is not its question's last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum VersionReason {
    /// An interviewer deleted some or all of the candidate's code.
    Replaced,
    /// Any other edit deleted at least half of it.
    Rewritten,
    /// It is a draft of code that has changed since.
    Unmerged,
    /// It is a draft that arrived after the interview.
    Late,
}

/// A text in UTF-16 units, in which the offsets of an edit need no search.
type Units = Vec<u16>;

/// One question during the replay. The texts of `code` are filled in at the end.
#[derive(Default)]
struct Track {
    code: WrittenCode,
    text: Units,
    others: Vec<(OtherVersion, Units)>,
    /// Whether the text has typing that no other version has.
    is_typed: bool,
    is_candidates: bool,
    /// The candidate's last text, and how much interviewers have deleted since.
    taken_over: Option<(OtherVersion, Units, usize)>,
    is_cleared: bool,
    /// The draft that `text` comes from.
    draft: Option<OtherVersion>,
    left_at: Option<Time>,
}

impl VersionReason {
    /// The reason as a phrase for exports.
    pub fn label(self) -> &'static str {
        match self {
            VersionReason::Replaced => "before an interviewer changed it",
            VersionReason::Rewritten => "before it was rewritten",
            VersionReason::Unmerged => "typed while another member changed it",
            VersionReason::Late => "received after the interview ended",
        }
    }
}

/// Replays an interview's edits and drafts.
pub fn of(db: &Connection, room: &Room) -> Result<PadHistory, Fault> {
    let (interview, mut state) = (room.plan.id, Pad::default());
    let version = pad::current(db, interview)?.version;
    let is_candidate = |by: PersonId| {
        room.plan.kind == InterviewKind::Practice
            || room.members.get(&by) == Some(&MemberRole::Candidate)
    };
    let mut drafts = pad::drafts(db, interview)?.into_iter().peekable();
    let mut tracks: BTreeMap<Option<QuestionId>, Track> = BTreeMap::new();
    let mut add_drafts = |tracks: &mut BTreeMap<_, Track>, state: &Pad, text: &[u16]| {
        while let Some(draft) = drafts.next_if(|draft| draft.base_version == state.version) {
            let track = tracks.entry(state.question_id).or_insert(Track::new(state, draft.at));
            track.add_draft(&draft, changed(text, &draft.changes), is_candidate(draft.by));
        }
    };
    add_drafts(&mut tracks, &state, &[]);
    let runs = pad::runs_by_version(db, interview)?;
    let mut runs_by_code: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    replay(db, interview, version, |edit, text| {
        let question = edit.question_id.or(state.question_id);
        let moves = question != state.question_id;
        if moves && let Some(left) = tracks.get_mut(&state.question_id) {
            left.left_at = Some(edit.at);
        }
        (state.question_id, state.version) = (question, edit.version);
        if let Some(language) = &edit.language {
            state.language.clone_from(language);
        }
        let track = tracks.entry(question).or_insert_with(|| Track::new(&state, edit.at));
        if moves || !edit.changes.is_empty() {
            track.add_edit(edit, text, is_candidate(edit.by));
        }
        track.code.version = state.version;
        track.code.language.clone_from(&state.language);
        add_drafts(&mut tracks, &state, text);
        if let Some(seqs) = runs.get(&edit.version) {
            let code = fingerprint(&state.language, &String::from_utf16_lossy(text));
            runs_by_code.entry(code).or_default().extend(seqs);
        }
    })?;
    let left_after = left_after(db, interview, &tracks)?;
    let mut items: Vec<WrittenCode> = tracks.into_values().map(Track::finish).collect();
    items.retain(|code| !code.text.trim().is_empty() || !code.other_versions.is_empty());
    items.sort_by_key(|code| (code.started_at, code.version));
    for code in &mut items {
        let seqs = runs_by_code.get(&fingerprint(&code.language, &code.text));
        code.run_seqs = seqs.cloned().unwrap_or_default();
    }
    Ok(PadHistory { version, items, left_after })
}

/// Stands for some code while the edits are replayed. Blank lines at its end do not count.
fn fingerprint(language: &str, text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    (language, text.trim_end()).hash(&mut hasher);
    hasher.finish()
}

/// The pad's text at a version, if it has had that version.
pub fn text_at(
    db: &Connection,
    interview: InterviewId,
    version: u64,
) -> Result<Option<String>, Fault> {
    let now = pad::current(db, interview)?;
    if version >= now.version {
        return Ok((version == now.version).then_some(now.text));
    }
    Ok(Some(String::from_utf16_lossy(&replay(db, interview, version, |_, _| ())?)))
}

impl Track {
    fn new(pad: &Pad, at: Time) -> Track {
        let code = WrittenCode {
            question_id: pad.question_id,
            language: pad.language.clone(),
            started_at: at,
            updated_at: at,
            ..WrittenCode::default()
        };
        Track { code, ..Track::default() }
    }

    fn add_edit(&mut self, edit: &StoredEdit, after: &[u16], by_candidate: bool) {
        let draft = self.draft.take();
        if self.text == after {
            return;
        }
        let before = std::mem::replace(&mut self.text, after.to_vec());
        // An edit that names its question loads a text, or brings one from another question.
        let deleted = match edit.question_id {
            Some(_) => before.len(),
            None => edit.changes.iter().map(|(from, to, _)| to.saturating_sub(*from)).sum(),
        };
        let is_typed = edit.question_id.is_none() || edit.language.is_none();
        let is_rewrite = deleted >= DELETED_UNITS_MIN.max(before.len() / 2);
        if let Some(draft) = draft {
            self.keep(draft, before);
        } else if self.is_candidates && !by_candidate {
            let version = self.version(VersionReason::Replaced, edit.by, edit.at);
            self.taken_over = Some((version, before, 0));
        } else if self.is_typed && (is_rewrite || !is_typed) {
            self.keep(self.version(VersionReason::Rewritten, edit.by, edit.at), before);
        }
        if let Some((version, text, earlier)) = self.taken_over.take().filter(|_| !by_candidate) {
            if earlier + deleted >= DELETED_UNITS_MIN.min(text.len().div_ceil(2)) {
                self.keep(OtherVersion { by: edit.by, at: edit.at, ..version }, text);
            } else {
                self.taken_over = Some((version, text, earlier + deleted));
            }
        }
        self.is_cleared = !by_candidate && is_blank(after);
        let is_restored = || self.others.iter().any(|(_, text)| text == after);
        self.is_candidates = by_candidate && (is_typed || is_restored());
        self.is_typed = is_typed;
        self.code.updated_at = edit.at;
    }

    /// A candidate's draft is the question's code, until an edit that lacks it follows.
    fn add_draft(&mut self, draft: &StoredDraft, text: Units, by_candidate: bool) {
        let reason = if draft.late { VersionReason::Late } else { VersionReason::Unmerged };
        let version = self.version(reason, draft.by, draft.at);
        if draft.late || !by_candidate || self.draft.is_some() {
            return self.keep(version, text);
        }
        (self.text, self.draft, self.taken_over) = (text, Some(version), None);
        (self.is_typed, self.is_candidates, self.is_cleared) = (true, true, false);
        self.code.updated_at = draft.at;
    }

    fn version(&self, reason: VersionReason, by: PersonId, at: Time) -> OtherVersion {
        OtherVersion { reason, at, by, language: self.code.language.clone(), text: String::new() }
    }

    fn keep(&mut self, version: OtherVersion, text: Units) {
        if is_blank(&text) {
            return;
        }
        let reason = version.reason;
        self.others.retain(|(other, known)| other.reason != reason || *known != text);
        self.others.push((version, text));
        let mut alike = (0..self.others.len()).filter(|n| self.others[*n].0.reason == reason);
        if matches!(reason, VersionReason::Replaced | VersionReason::Rewritten)
            && let Some(oldest) = alike.nth_back(REPLACED_MAX)
        {
            self.others.remove(oldest);
            self.code.versions_omitted += 1;
        }
    }

    fn finish(self) -> WrittenCode {
        let mut code = WrittenCode { text: String::from_utf16_lossy(&self.text), ..self.code };
        for (version, text) in self.others {
            let version = OtherVersion { text: String::from_utf16_lossy(&text), ..version };
            if self.is_cleared
                && matches!(version.reason, VersionReason::Replaced | VersionReason::Unmerged)
            {
                (code.text, code.language) = (version.text.clone(), version.language.clone());
            }
            code.other_versions.push(version);
        }
        code.other_versions.retain(|other| other.text != code.text);
        code.other_versions.sort_by_key(|other| other.at);
        code
    }
}

/// Visits the edits up to a version, each with the text after it. Returns the last text.
fn replay(
    db: &Connection,
    interview: InterviewId,
    until: u64,
    mut visit: impl FnMut(&StoredEdit, &[u16]),
) -> Result<Units, Fault> {
    let (mut text, mut version) = (Units::new(), 0);
    while version < until {
        let wanted = limit::EVENTS_PAGE_MAX.min((until - version) as usize);
        let page = pad::edits(db, interview, version, wanted)?;
        version = page.last().map_or(until, |edit| edit.version);
        for edit in &page {
            apply_stored(&mut text, &edit.changes);
            visit(edit, &text);
        }
    }
    Ok(text)
}

fn changed(text: &[u16], changes: &[TextChange]) -> Units {
    let mut result = text.to_vec();
    apply_stored(&mut result, changes);
    result
}

fn is_blank(text: &[u16]) -> bool {
    text.iter().all(|unit| *unit <= u16::from(b' '))
}

fn left_after(
    db: &Connection,
    interview: InterviewId,
    tracks: &BTreeMap<Option<QuestionId>, Track>,
) -> Result<BTreeMap<String, u64>, Fault> {
    let asked: Vec<(i64, Time)> = db
        .prepare_cached(
            "SELECT seq, at FROM event WHERE interview = ?1 AND kind = 'question.asked'",
        )?
        .query_map([interview], |row| Ok((row.get("seq")?, time(row, "at")?)))?
        .collect::<Result<_, _>>()?;
    let left = tracks.iter().filter_map(|(question, track)| {
        let (question, left_at) = question.zip(track.left_at)?;
        let (seq, _) = asked.iter().filter(|(_, at)| *at <= left_at).max()?;
        Some((question.to_string(), *seq as u64))
    });
    Ok(left.collect())
}
