//! Queries for the quotes of scorecards, and for the lines that they point to.

use std::collections::BTreeMap;

use greenroom_domain::hiring::quote::Quote;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::speakers::SpeakerAttribution;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::{Fault, time};

/// An event with words: speech, a correction of it, a typed answer or a chat message.
#[derive(Clone, Debug)]
pub struct QuotableLine {
    /// The speaker, whose account may have been erased.
    pub by: Option<PersonId>,
    /// How certain that is, if people shared a microphone or track.
    pub attribution: Option<SpeakerAttribution>,
    /// When it was said or written.
    pub at: Time,
    /// Its text, without later corrections.
    pub text: String,
    /// Whether it replaces the text of an earlier event.
    pub is_correction: bool,
}

/// The quotes of one scorecard, in order of speaking.
pub fn of(db: &Connection, interview: InterviewId, author: PersonId) -> Result<Vec<Quote>, Fault> {
    let mut quotes = Vec::new();
    let mut statement = db.prepare_cached(
        "SELECT * FROM scorecard_quote WHERE interview = ?1 AND person = ?2
         ORDER BY at, parts ->> '$[0].seq', parts ->> '$[0].from', id",
    )?;
    let mut rows = statement.query(params![interview, author])?;
    while let Some(row) = rows.next()? {
        quotes.push(Quote {
            id: row.get("id")?,
            competency: row.get("competency")?,
            at: time(row, "at")?,
            parts: serde_json::from_str(&row.get::<_, String>("parts")?)?,
        });
    }
    Ok(quotes)
}

/// The words of an event. `None` if it has none, as after the removal of its import.
pub fn line(
    db: &Connection,
    interview: InterviewId,
    seq: u64,
) -> Result<Option<QuotableLine>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT by, at, data ->> '$.spoken.at' AS spoken_at, data ->> '$.text' AS text,
                kind = 'transcript.corrected' AS is_correction, data -> '$.attribution' AS attribution
         FROM event WHERE interview = ?1 AND seq = ?2 AND kind IN
              ('transcript.final', 'transcript.corrected', 'answer.analysed', 'chat.message')",
    )?;
    let found = statement.query_row(params![interview, seq as i64], |row| {
        let spoken_at: Option<String> = row.get("spoken_at")?;
        let attribution: Option<String> = row.get("attribution")?;
        Ok(QuotableLine {
            attribution: attribution.and_then(|json| serde_json::from_str(&json).ok()),
            by: row.get("by")?,
            at: spoken_at.as_deref().and_then(Time::parse).unwrap_or(time(row, "at")?),
            text: row.get("text")?,
            is_correction: row.get("is_correction")?,
        })
    });
    Ok(found.optional()?)
}

/// The event of the latest correction, for each corrected line.
pub fn corrections(db: &Connection, interview: InterviewId) -> Result<BTreeMap<u64, u64>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT data ->> '$.of', max(seq) FROM event
         WHERE interview = ?1 AND kind = 'transcript.corrected' GROUP BY 1",
    )?;
    let rows = statement.query_map([interview], |row| {
        Ok((row.get::<_, i64>(0)? as u64, row.get::<_, i64>(1)? as u64))
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether `second` is the next event of the same kind and speaker after `first`.
pub fn follows(
    db: &Connection,
    interview: InterviewId,
    first: u64,
    second: u64,
) -> Result<bool, Fault> {
    let next: Option<i64> = db
        .prepare_cached(
            "SELECT seq FROM event WHERE interview = ?1 AND seq > ?2 AND seq <= ?3
             AND (kind, by) = (SELECT kind, by FROM event WHERE interview = ?1 AND seq = ?2)
             ORDER BY seq LIMIT 1",
        )?
        .query_row(params![interview, first as i64, second as i64], |row| row.get(0))
        .optional()?;
    Ok(next == Some(second as i64))
}
