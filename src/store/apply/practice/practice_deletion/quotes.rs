//! Removes the inconsistencies that quote deleted answers from their owner's later answers.

use std::collections::BTreeSet;

use greenroom_domain::interviews::analysis::{Conflict, Quote};
use greenroom_domain::limit;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;
use crate::query::interviews::interview::StoredAnswer;

/// The answers after one that can quote it: each is compared with the newest few. The rest allows
/// for answers that were analysed at the same time.
const LATER_ANSWERS_MAX: usize = limit::EARLIER_ANSWERS_MAX + 10;

/// Writes the conflicts `?2` to every copy of the analysis of the answer `?1`.
const REWRITES: [&str; 3] = [
    "UPDATE answer SET analysis = json_replace(analysis, '$.conflicts', json(?2)) WHERE id = ?1",
    "UPDATE content_check SET analysis = json_replace(analysis, '$.conflicts', json(?2)),
     unchecked = json_replace(unchecked, '$.conflicts', json(?2)) WHERE answer = ?1",
    "UPDATE event SET data = json_replace(data, '$.analysis.conflicts', json(?2))
     WHERE (interview, seq) = (SELECT interview, seq FROM answer WHERE id = ?1)",
];

/// A practice that changes loses its report, which is built again. A held one does not change.
pub(super) fn remove(db: &Connection, owner: &str, deleted: &[StoredAnswer]) -> ApplyResult<()> {
    let texts: Vec<Vec<char>> = deleted.iter().map(|one| one.text.chars().collect()).collect();
    for (interview, answer) in later_answers(db, owner, deleted)? {
        let stored: String = db
            .prepare_cached(
                "SELECT coalesce(analysis -> '$.conflicts', '[]') FROM answer WHERE id = ?1",
            )?
            .query_row([&answer], |row| row.get(0))?;
        let (removed, kept): (Vec<_>, Vec<_>) = serde_json::from_str::<Vec<Conflict>>(&stored)?
            .into_iter()
            .partition(|conflict| texts.iter().any(|text| is_from(&conflict.a, text)));
        if removed.is_empty()
            || query::operations::legal_hold::newest_on(db, owner, &interview)?.is_some()
        {
            continue;
        }
        for sql in REWRITES {
            db.prepare_cached(sql)?.execute([&answer, &serde_json::to_string(&kept)?])?;
        }
        db.execute("DELETE FROM report WHERE interview = ?1", [&interview])?;
    }
    Ok(())
}

/// The ids of the practices and answers that may quote a deleted answer.
fn later_answers(
    db: &Connection,
    owner: &str,
    deleted: &[StoredAnswer],
) -> ApplyResult<BTreeSet<(String, String)>> {
    let mut statement = db.prepare_cached(
        "SELECT a.interview, a.id FROM answer AS a CROSS JOIN interview AS i ON i.id = a.interview
         WHERE a.person = ?1 AND a.at >= ?2 AND i.kind = 'practice' ORDER BY a.at, a.id LIMIT +?3",
    )?;
    let mut found = BTreeSet::new();
    for answer in deleted {
        let values = params![owner, answer.at.0, LATER_ANSWERS_MAX as i64];
        for row in statement.query_map(values, |row| Ok((row.get(0)?, row.get(1)?)))? {
            found.insert(row?);
        }
    }
    Ok(found)
}

/// A quote does not name its answer, so it is recognised by its words and their position.
fn is_from(quote: &Quote, answer: &[char]) -> bool {
    let mut rest = answer.iter().skip(quote.from as usize);
    quote.source != "cv" && quote.text.chars().all(|letter| rest.next() == Some(&letter))
}
