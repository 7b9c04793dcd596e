//! Reads a person's stories.

use greenroom_domain::id::{PersonId, StoryId};
use greenroom_domain::operations::privacy::RetentionKind;
use greenroom_domain::practice::questions::KeptAnswer;
use greenroom_domain::practice::story::{Fact, RESTORABLE_MS, Source, Story, cue_words};
use greenroom_domain::time::Time;
use rusqlite::{Connection, Row, params};

use super::saved_question::{document, rows};
use crate::query::{Fault, time};

/// Stories that one retention command deletes. The job repeats the command until none is due.
const EXPIRED_MAX: i64 = 500;

/// The stories of person `?1`, each with the words of its kept attempt.
const SELECT: &str = "SELECT s.*,
        (SELECT text FROM answer WHERE id = s.kept ->> 'attempt' AND person = s.person) AS said
    FROM story AS s WHERE person = ?1 AND deleted_at IS NULL";

/// A person's stories, newest first.
pub fn of(db: &Connection, person: PersonId) -> Result<Vec<Story>, Fault> {
    rows(db, &format!("{SELECT} ORDER BY created_at DESC, id DESC"), [person], story)
}

/// One of them.
pub fn find(db: &Connection, person: PersonId, id: StoryId) -> Result<Option<Story>, Fault> {
    Ok(rows(db, &format!("{SELECT} AND id = ?2"), params![person, id], story)?.pop())
}

/// The deleted stories that can no longer be restored, and those that the retention rule for
/// practices deletes. A hold keeps both, and a job keeps the evidence for its needs.
pub fn due(db: &Connection, now: Time) -> Result<Vec<(PersonId, StoryId)>, Fault> {
    // Without the `+`, SQLite reads all stories in the order of an index.
    let sql = "SELECT person, id FROM story AS s
        WHERE (deleted_at <= ?1 - ?4
            OR updated_at <= ?1 - (SELECT days FROM retention WHERE kind = ?2) * 86400000
            AND NOT EXISTS (SELECT 1 FROM job_ad AS a JOIN job_plan AS p ON p.job_ad = a.id
                WHERE a.person = s.person AND instr(p.needs, s.id)))
          AND NOT EXISTS (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = s.person)
        ORDER BY +updated_at, id LIMIT ?3";
    let values = (now.0, RetentionKind::Practice.as_str(), EXPIRED_MAX, RESTORABLE_MS);
    rows(db, sql, values, |row| Ok((row.get("person")?, row.get("id")?)))
}

fn story(row: &Row<'_>) -> Result<Story, Fault> {
    let mut notes: String = row.get("notes")?;
    let mut saved: Option<Vec<Fact>> = document(row, "facts")?;
    for fact in saved.iter_mut().flatten().filter(|fact| fact.cue.is_empty()) {
        fact.cue = cue_words(&fact.text);
    }

    let kept: Option<KeptAnswer> = document(row, "kept")?;
    let said: Option<String> = row.get("said")?;

    let (facts, source) = match (saved, kept) {
        (Some(facts), _) => (facts, Source::Facts),
        (None, Some(KeptAnswer::Edited(text))) => {
            (Fact::all_in(&text), Source::Answer(KeptAnswer::Edited(text)))
        }
        (None, Some(attempt)) => (Fact::all_in(&said.unwrap_or_default()), Source::Answer(attempt)),
        (None, None) => (Fact::all_in(&notes), Source::Notes(std::mem::take(&mut notes))),
    };
    Ok(Story {
        id: row.get("id")?,
        job_ad: row.get("job_ad")?,
        title: row.get("title")?,
        facts,
        notes,
        source,
        revision: row.get("revision")?,
        created_at: time(row, "created_at")?,
        updated_at: time(row, "updated_at")?,
    })
}
