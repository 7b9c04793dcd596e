//! Queries for the adverse impact report.

use greenroom_domain::candidate_requests::Demographics;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::scorecard::HiringDecision;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension};

use super::privacy::NOBODY;
use super::scorecard::{self, ARE_ALL_IN};
use super::{Fault, id, position_access, time, word};

/// A decision that is the viewer's own, or that no scorecard is still blind to.
pub struct OpenDecision {
    /// The position.
    pub position: PositionId,
    /// The candidate.
    pub person: PersonId,
    /// The decision on them.
    pub outcome: HiringDecision,
    /// The candidate's answers, if they gave any.
    pub answers: Option<Demographics>,
    /// When the last of the decision, its scorecards and the answers came in.
    pub since: Time,
}

/// The open decisions of one position or of all, in the order in which they were made.
pub fn open_decisions(
    db: &Connection,
    viewer: PersonId,
    position: Option<PositionId>,
) -> Result<Vec<OpenDecision>, Fault> {
    if !scorecard::known(db)? {
        return Ok(Vec::new());
    }
    // Two statements, because a condition that fits both cases cannot use the index.
    let filter = if position.is_some() { "= ?1" } else { "IS NOT NULL AND ?1 IS NULL" };
    // `o` says that all cards were in until an interviewer was added, which closes nothing again.
    let mut statement = db.prepare_cached(&format!(
        "SELECT a.position, m.person, d.outcome, g.body, max(d.at, coalesce(g.at, 0), coalesce(
             (SELECT max(submitted_at) FROM scorecard WHERE interview = d.interview AND d.by <> ?2
              AND submitted_at <= coalesce(o.at, submitted_at)), 0)) AS since
         FROM decision AS d
         JOIN appointment AS a ON a.interview = d.interview AND a.position {filter}
         JOIN member AS m ON m.interview = d.interview AND m.part = 'candidate'
         LEFT JOIN demographics AS g ON g.person = m.person
         LEFT JOIN early_look AS o
             ON o.interview = d.interview AND o.person = '{NOBODY}' AND o.at >= d.at
         WHERE d.by = ?2 OR o.at IS NOT NULL OR {ARE_ALL_IN} ORDER BY d.at, d.number"
    ))?;
    let (mut rows, mut found) = (
        statement.query([position.map(|id| id.to_string()), Some(viewer.to_string())])?,
        Vec::new(),
    );
    while let Some(row) = rows.next()? {
        let body: Option<String> = row.get("body")?;
        let answers: Option<Demographics> = body.map(|b| serde_json::from_str(&b)).transpose()?;
        found.push(OpenDecision {
            position: id(row, "position")?,
            person: id(row, "person")?,
            outcome: word(row, "outcome")?,
            answers: answers.filter(|one| one.sex.is_some() || one.ethnicity.is_some()),
            since: time(row, "since")?,
        });
    }
    Ok(found)
}

/// Up to when a person has been shown a position's decisions.
pub fn cutoff(
    db: &Connection,
    person: PersonId,
    position: PositionId,
) -> Result<Option<Time>, Fault> {
    if !position_access::known(db)? {
        return Ok(None);
    }
    let found = db
        .prepare_cached("SELECT at FROM fairness_cutoff WHERE person = ?1 AND position = ?2")?
        .query_row([person.to_string(), position.to_string()], |row| time(row, "at"));
    Ok(found.optional()?)
}
