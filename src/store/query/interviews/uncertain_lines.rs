//! The lines from a shared microphone or track that may be a person's.
//!
//! **Invariant:** an erasure and its preview select them with the same SQL.

use std::collections::BTreeSet;

use greenroom_domain::id::{InterviewId, PersonId};
use rusqlite::Connection;

use crate::Fault;

/// The `interview` and `seq` of each unknown or guessed line that the person `?1` may have spoken,
/// as a candidate or an interviewer. A removed member did not speak after their removal. An erased
/// line has no `spoken`.
pub(crate) const OF_PERSON: &str = "SELECT line.interview, line.seq FROM (
        SELECT interview FROM member WHERE person = ?1 AND part <> 'observer'
        UNION SELECT interview FROM event WHERE kind = 'member.added'
              AND json_extract(data, '$.person_id') = ?1 AND data ->> '$.part' <> 'observer'
        UNION SELECT id FROM interview WHERE owner = +?1
    ) AS joined CROSS JOIN event AS line ON line.interview = joined.interview
    AND line.seq <= coalesce((
        SELECT max(seq) FROM event WHERE interview = joined.interview AND kind = 'member.removed'
        AND data ->> '$.person_id' = ?1
        AND NOT EXISTS (SELECT 1 FROM member WHERE interview = joined.interview AND person = ?1)
    ), (SELECT last_seq FROM interview WHERE id = joined.interview))
    WHERE line.kind = 'transcript.final' AND line.data ->> '$.spoken' IS NOT NULL
    AND line.data ->> '$.attribution' IN ('unknown', 'guessed')";

/// How many of them an erasure takes from interviews that stay. An interview whose only candidate
/// is this person is deleted as a whole.
pub fn erased_with(db: &Connection, person: PersonId) -> Result<u64, Fault> {
    let sql = format!(
        "SELECT count(*) FROM ({OF_PERSON}) AS found WHERE ?1 IS NOT (
             SELECT group_concat(person) FROM member
             WHERE interview = found.interview AND part = 'candidate')"
    );
    let count: i64 = db.prepare_cached(&sql)?.query_row([person], |row| row.get(0))?;
    Ok(count as u64)
}

/// The interviews that have any of them.
pub(in crate::query) fn interviews(
    db: &Connection,
    person: PersonId,
) -> Result<BTreeSet<InterviewId>, Fault> {
    let found = db
        .prepare_cached(&format!("SELECT DISTINCT interview FROM ({OF_PERSON})"))?
        .query_map([person], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}
