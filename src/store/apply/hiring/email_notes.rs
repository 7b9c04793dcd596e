//! Stores the notes that staff add to booking links and cancellations. A later note does not
//! replace an earlier one, because each is a record of what a candidate was told.

use greenroom_domain::command::Envelope;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

/// Notes on the booking links of one application: several for each of many rounds.
const PER_APPLICATION_MAX: i64 = 50;

pub(in crate::apply) fn add_to_link(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    round: &str,
    text: &str,
) -> ApplyResult<()> {
    let link = query::hiring::booking::of_round(db, (position, person), round)?;
    let link = link.ok_or_else(|| Refusal::not_found("booking link"))?;
    let earlier: i64 = db
        .prepare_cached("SELECT count(*) FROM email_note WHERE person = ?1 AND position = ?2")?
        .query_row(params![person, position], |row| row.get(0))?;
    if earlier >= PER_APPLICATION_MAX {
        let detail =
            format!("a candidate can get {PER_APPLICATION_MAX} notes; send the link without one");
        let key = ErrorKey::TooManyNotes { max: PER_APPLICATION_MAX as usize };
        return Err(Refusal::field("note", detail).with_key(key).into());
    }
    db.prepare_cached(
        "INSERT OR REPLACE INTO email_note (person, topic, sent_at, position, by, text)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![person, link.id.to_string(), link.sent_at.0, position, link.by, text])?;
    Ok(())
}

pub(in crate::apply) fn add_to_cancellation(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    text: &str,
) -> ApplyResult<()> {
    db.prepare_cached(
        "INSERT OR IGNORE INTO email_note (person, topic, sent_at, interview, by, text)
         SELECT person, ?1, ?2, ?1, ?3, ?4 FROM member WHERE interview = ?1 AND part = 'candidate'",
    )?
    .execute(params![interview, envelope.at.0, envelope.by, text])?;
    Ok(())
}
