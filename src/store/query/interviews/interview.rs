//! Lists of interviews, answers, notes.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{AnswerId, InterviewId, NoteId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::{Analysis, QuestionType, TimedWord};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};

use super::room;
use crate::query::{Fault, optional_time, time, word};

/// An interview as shown in lists.
#[derive(Clone, Debug)]
pub struct InterviewSummary {
    /// Its id.
    pub id: InterviewId,
    /// Practice or live.
    pub kind: InterviewKind,
    /// Its lifecycle state.
    pub state: InterviewState,
    /// Its title.
    pub title: String,
    /// The job role that it is for.
    pub role: Option<String>,
    /// The calibration mode.
    pub mode: Option<String>,
    /// The creation time.
    pub created_at: Time,
    /// The scheduled time.
    pub scheduled_at: Option<Time>,
    /// When it began.
    pub started_at: Option<Time>,
    /// When it ended.
    pub finished_at: Option<Time>,
    /// The last event's sequence number.
    pub last_seq: u64,
    /// Whether the report can be read.
    pub report_ready: bool,
    /// The report's score.
    pub score: Option<Milli>,
    /// The candidates' names, unless the reader is a candidate.
    pub candidates: Option<String>,
}

/// A stored answer with its analysis.
#[derive(Clone, Debug)]
pub struct StoredAnswer {
    /// Its id.
    pub id: AnswerId,
    /// The question.
    pub question_id: QuestionId,
    /// The question's text.
    pub question: String,
    /// The event.
    pub seq: u64,
    /// Its time.
    pub at: Time,
    /// The answer.
    pub text: String,
    /// Its stored analysis.
    pub analysis: Option<Analysis>,
}

/// A stored note.
#[derive(Clone, Debug)]
pub struct StoredNote {
    /// Its id.
    pub id: NoteId,
    /// Its time.
    pub at: Time,
    /// Its author.
    pub by: PersonId,
    /// The note.
    pub text: String,
    /// The question that it relates to.
    pub question_id: Option<QuestionId>,
}

/// An interview's title with its candidates' names, to tell equal titles apart.
pub fn named(db: &Connection, interview: InterviewId) -> Result<String, Fault> {
    let sql = format!("SELECT i.title, ({CANDIDATES}) FROM interview AS i WHERE i.id = ?1");
    let found = db
        .prepare_cached(&sql)?
        .query_row([interview], |row| {
            let (title, with): (String, Option<String>) = (row.get(0)?, row.get(1)?);
            Ok(with.map_or(title.clone(), |with| format!("{title}: {with}")))
        })
        .optional()?;
    Ok(found.unwrap_or_default())
}

/// The names of the candidates of the interview `i`.
const CANDIDATES: &str = "SELECT group_concat(display_name, ', ') FROM (
    SELECT p.display_name FROM member AS c JOIN person AS p ON p.id = c.person
    WHERE c.interview = i.id AND c.part = 'candidate' AND i.kind = 'live' ORDER BY p.id)";

/// Interviews of a member, newest first, before an id.
pub fn of_member(
    db: &Connection,
    person: PersonId,
    before: Option<InterviewId>,
    items_max: usize,
) -> Result<Vec<InterviewSummary>, Fault> {
    let before = before.map_or_else(|| "~".to_owned(), |id| id.to_string());
    let sql = format!(
        "SELECT i.*, r.score AS score, r.interview IS NOT NULL AS reported,
             CASE WHEN m.part <> 'candidate' THEN ({CANDIDATES}) END AS candidates
         FROM member AS m JOIN interview AS i ON i.id = m.interview
         LEFT JOIN report AS r ON r.interview = i.id
         WHERE m.person = ?1 AND m.interview < ?2 ORDER BY m.interview DESC LIMIT ?3"
    );
    let summaries = db
        .prepare_cached(&sql)?
        .query_map(params![person, before, items_max as i64], summary)?
        .collect::<Result<_, _>>()?;
    Ok(summaries)
}

/// A person's practices that have a report, newest first.
pub fn reported_practices(
    db: &Connection,
    person: PersonId,
    items_max: usize,
) -> Result<Vec<InterviewSummary>, Fault> {
    let summaries = db
        .prepare_cached(
            "SELECT i.*, r.score AS score, 1 AS reported, NULL AS candidates
             FROM member AS m JOIN interview AS i ON i.id = m.interview
             JOIN report AS r ON r.interview = i.id
             WHERE m.person = ?1 AND i.kind = 'practice' ORDER BY m.interview DESC LIMIT ?2",
        )?
        .query_map(params![person, items_max as i64], summary)?
        .collect::<Result<_, _>>()?;
    Ok(summaries)
}

/// The answers of an interview in order, each with its newest analysis.
pub fn answers(db: &Connection, interview: InterviewId) -> Result<Vec<StoredAnswer>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT a.id, a.question_id, q.text AS question, a.seq, a.at, a.text, a.analysis
         FROM answer AS a JOIN question AS q ON q.id = a.question_id
         WHERE a.interview = ?1 ORDER BY a.seq",
    )?;
    let mut answers = Vec::new();
    let rows = statement.query_map([interview], |row| {
        let answer = StoredAnswer {
            id: row.get("id")?,
            question_id: row.get("question_id")?,
            question: row.get("question")?,
            seq: row.get::<_, i64>("seq")? as u64,
            at: time(row, "at")?,
            text: row.get("text")?,
            analysis: None,
        };
        Ok((answer, row.get::<_, Option<String>>("analysis")?))
    })?;
    let mut checked = super::content_check::results(db, interview)?;
    for row in rows {
        let (mut answer, analysis) = row?;
        let analysis = checked.remove(&answer.id).or(analysis);
        answer.analysis = analysis.map(|text| serde_json::from_str(&text)).transpose()?;
        answers.push(answer);
    }
    Ok(answers)
}

/// The analysis of one answer.
pub fn analysis(db: &Connection, answer: AnswerId) -> Result<Option<Analysis>, Fault> {
    let text: Option<Option<String>> = db
        .prepare_cached("SELECT analysis FROM answer WHERE id = ?1")?
        .query_row([answer], |row| row.get(0))
        .optional()?;
    Ok(text.flatten().map(|text| serde_json::from_str(&text)).transpose()?)
}

/// An answer of a person.
#[derive(Clone, Debug)]
pub struct OwnAnswer {
    /// Its id.
    pub id: AnswerId,
    /// Its interview.
    pub interview: InterviewId,
    /// Its question.
    pub question_id: QuestionId,
    /// The question's text.
    pub question: String,
    /// The answer.
    pub text: String,
}

/// A person's earlier answers, newest first. Only one kind of interview is read, because practice
/// and hiring data are kept separate.
pub fn own_answers(
    db: &Connection,
    person: PersonId,
    kind: InterviewKind,
    items_max: usize,
) -> Result<Vec<OwnAnswer>, Fault> {
    let answers = db
        .prepare_cached(
            "SELECT a.id, a.interview, a.question_id, a.text,
                 (SELECT text FROM question WHERE id = a.question_id) AS question
             FROM answer AS a JOIN interview AS i ON i.id = a.interview
             WHERE a.person = ?1 AND i.kind = ?2 ORDER BY a.at DESC, a.id DESC LIMIT ?3",
        )?
        .query_map(params![person, kind.as_str(), items_max as i64], |row| {
            Ok(OwnAnswer {
                id: row.get("id")?,
                interview: row.get("interview")?,
                question_id: row.get("question_id")?,
                question: row.get("question")?,
                text: row.get("text")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(answers)
}

/// An answer with all inputs of its analysis, except the candidate's context.
#[derive(Clone, Debug)]
pub struct ScoredAnswer {
    /// Its id.
    pub id: AnswerId,
    /// The question's text.
    pub question: String,
    /// The question's type, if the kit states one.
    pub asks: Option<QuestionType>,
    /// The answer.
    pub text: String,
    /// Word timings.
    pub words: Option<Vec<TimedWord>>,
    /// How long it took.
    pub duration: Option<Milli>,
    /// The interview's mode.
    pub mode: Option<String>,
    /// The interview's kind.
    pub kind: InterviewKind,
    /// Its stored analysis.
    pub analysis: Option<Analysis>,
}

/// All people's answers before this id, newest first; `None` starts at the newest.
pub fn answers_before(
    db: &Connection,
    before: Option<AnswerId>,
    items_max: usize,
) -> Result<Vec<ScoredAnswer>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT a.id, q.text AS question, a.text, a.words, a.duration_ms, a.analysis, i.mode,
             i.kind, q.*
         FROM answer AS a JOIN question AS q ON q.id = a.question_id
         JOIN interview AS i ON i.id = a.interview
         WHERE ?1 IS NULL OR a.id < ?1 ORDER BY a.id DESC LIMIT ?2",
    )?;
    let mut answers = Vec::new();
    let mut rows = statement.query(params![before, items_max as i64])?;
    while let Some(row) = rows.next()? {
        let (words, analysis): (Option<String>, Option<String>) =
            (row.get("words")?, row.get("analysis")?);
        answers.push(ScoredAnswer {
            id: row.get("id")?,
            question: row.get("question")?,
            asks: room::asks(row)?,
            text: row.get("text")?,
            words: words.map(|text| serde_json::from_str(&text)).transpose()?,
            duration: row.get::<_, Option<i64>>("duration_ms")?.map(Milli),
            mode: row.get("mode")?,
            kind: word(row, "kind")?,
            analysis: analysis.map(|text| serde_json::from_str(&text)).transpose()?,
        });
    }
    Ok(answers)
}

/// Finished interviews whose report is still missing.
pub fn unreported(db: &Connection, items_max: usize) -> Result<Vec<InterviewId>, Fault> {
    let ids = db
        .prepare_cached(
            "SELECT id FROM interview AS i WHERE state = 'finished'
             AND NOT EXISTS (SELECT 1 FROM report WHERE interview = i.id) ORDER BY id LIMIT ?1",
        )?
        .query_map([items_max as i64], |row| row.get("id"))?
        .collect::<Result<_, _>>()?;
    Ok(ids)
}

/// An abandoned interview.
#[derive(Clone, Copy, Debug)]
pub struct AbandonedInterview {
    /// Its id.
    pub interview: InterviewId,
    /// Its last event.
    pub seen: u64,
}

/// Running interviews with no event since `quiet_since`, and unstarted ones that were due before
/// `due_before`.
pub fn forgotten(
    db: &Connection,
    quiet_since: Time,
    due_before: Time,
    items_max: usize,
) -> Result<Vec<AbandonedInterview>, Fault> {
    // SQLite uses a partial index only if the query repeats its condition verbatim.
    let found = db
        .prepare_cached(
            "SELECT i.id, i.last_seq FROM interview AS i
             WHERE i.state IN ('scheduled', 'lobby', 'live') AND i.state = 'live'
                 AND COALESCE((SELECT e.at FROM event AS e
                 WHERE e.interview = i.id AND e.seq = i.last_seq), i.created_at) < ?1
             UNION ALL
             SELECT i.id, i.last_seq FROM interview AS i
             WHERE i.state IN ('scheduled', 'lobby', 'live') AND i.state <> 'live'
                 AND MAX(i.created_at, COALESCE(i.scheduled_at, 0)) < ?2
             LIMIT ?3",
        )?
        .query_map(params![quiet_since.0, due_before.0, items_max as i64], |row| {
            let seen = row.get::<_, i64>("last_seq")? as u64;
            Ok(AbandonedInterview { interview: row.get("id")?, seen })
        })?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The notes of an interview in order.
pub fn notes(db: &Connection, interview: InterviewId) -> Result<Vec<StoredNote>, Fault> {
    let notes = db
        .prepare_cached("SELECT * FROM note WHERE interview = ?1 ORDER BY at, id")?
        .query_map([interview], |row| {
            Ok(StoredNote {
                id: row.get("id")?,
                at: time(row, "at")?,
                by: row.get("by")?,
                text: row.get("text")?,
                question_id: row.get("question_id")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(notes)
}

fn summary(row: &Row<'_>) -> Result<InterviewSummary, rusqlite::Error> {
    Ok(InterviewSummary {
        id: row.get("id")?,
        kind: word(row, "kind")?,
        state: word(row, "state")?,
        title: row.get("title")?,
        role: row.get("role")?,
        mode: row.get("mode")?,
        created_at: time(row, "created_at")?,
        scheduled_at: optional_time(row, "scheduled_at")?,
        started_at: optional_time(row, "started_at")?,
        finished_at: optional_time(row, "finished_at")?,
        last_seq: row.get::<_, i64>("last_seq")? as u64,
        report_ready: row.get("reported")?,
        score: row.get::<_, Option<i64>>("score")?.map(Milli),
        candidates: row.get("candidates")?,
    })
}

/// The candidates of an interview.
pub fn candidates(db: &Connection, interview: InterviewId) -> Result<Vec<PersonId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT person FROM member WHERE interview = ?1 AND part = 'candidate' ORDER BY person",
    )?;
    let rows = statement.query_map([interview], |row| row.get("person"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}
