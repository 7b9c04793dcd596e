//! Queries for the adverse impact report.

use std::collections::BTreeMap;

use greenroom_domain::hiring::candidate_requests::Demographics;
use greenroom_domain::hiring::scorecard::HiringDecision;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::limit;
use greenroom_domain::schema_version::OPEN_DECISIONS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};

use super::hiring_todos::raised_at;
use crate::query::operations::privacy::NOBODY;
use crate::query::{Fault, optional_time, time, word};

/// The condition that no scorecard is due in the interview of the decision `d`.
const ARE_ALL_IN: &str = "NOT EXISTS (SELECT 1 FROM (
        SELECT person FROM member WHERE interview = d.interview AND part = 'interviewer'
        UNION ALL SELECT person FROM scorecard WHERE interview = d.interview
        AND saved_at >= (SELECT started_at FROM interview WHERE id = d.interview)) AS rater
    WHERE NOT EXISTS (SELECT 1 FROM scorecard
        WHERE interview = d.interview AND person = rater.person AND state <> 'draft')
    AND NOT EXISTS (SELECT 1 FROM early_look
        WHERE interview = d.interview AND person = rater.person))";

/// A decision that the report counts.
#[derive(Clone, Copy)]
pub struct OpenDecision {
    /// The position.
    pub position: PositionId,
    /// The candidate.
    pub person: PersonId,
    /// The decision on them.
    pub outcome: HiringDecision,
    /// The candidate's answers, if they gave any.
    pub answers: Option<Demographics>,
    /// When it began to count.
    pub since: Time,
}

/// The first decision on a candidate.
pub struct FirstDecision {
    /// The candidate.
    pub person: PersonId,
    /// When it was made.
    pub at: Time,
    /// Whether they answered the survey.
    pub has_answers: bool,
}

/// The candidates of a position whom retention has not taken out of the report, earliest first.
pub fn first_decisions(db: &Connection, position: PositionId) -> Result<Vec<FirstDecision>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT m.person AS person, min(d.at) AS first_at, g.body AS body
         FROM appointment AS a
         CROSS JOIN decision AS d ON d.interview = a.interview
         CROSS JOIN member AS m ON m.interview = a.interview AND m.part = 'candidate'
         LEFT JOIN demographics AS g ON g.person = m.person
         WHERE a.position = ?1 GROUP BY m.person
         HAVING first_at > coalesce((SELECT decided_until FROM early_deletion WHERE position = ?1), -1)
         ORDER BY first_at, m.person",
    )?;

    let (mut rows, mut found) = (statement.query([position])?, Vec::new());
    while let Some(row) = rows.next()? {
        let (person, at) = (row.get("person")?, time(row, "first_at")?);
        found.push(FirstDecision { person, at, has_answers: answers(row)?.is_some() });
    }
    Ok(found)
}

/// The time up to which candidates leave the report when these people are deleted, if it counts any
/// of them.
pub(crate) fn last_to_leave(
    db: &Connection,
    position: PositionId,
    people: &[PersonId],
) -> Result<Option<Time>, Fault> {
    let counted = first_decisions(db, position)?;
    let Some(last) = counted.iter().rposition(|one| people.contains(&one.person)) else {
        return Ok(None);
    };

    let answered = counted.iter().enumerate().filter(|(_, one)| one.has_answers);
    let group_end = answered.take(limit::GROUP_MIN).last().map_or(0, |(index, _)| index);
    Ok(counted.get(last.max(group_end)).map(|one| one.at))
}

fn answers(row: &Row<'_>) -> Result<Option<Demographics>, Fault> {
    let body: Option<String> = row.get("body")?;
    let answers: Option<Demographics> = body.map(|b| serde_json::from_str(&b)).transpose()?;
    Ok(answers.filter(|one| one.sex.is_some() || one.ethnicity.is_some()))
}

/// The decisions of one position or of all, in the order in which they were made.
///
/// Before [`OPEN_DECISIONS`] a colleague's decision counted from its last scorecard. Those keep that
/// time, or get the upgrade's, because a report that changed by one would reveal that one's answers.
pub fn open_decisions(
    db: &Connection,
    viewer: PersonId,
    position: Option<PositionId>,
) -> Result<Vec<OpenDecision>, Fault> {
    let upgraded_at = raised_at(db, OPEN_DECISIONS)?.map_or(0, |at| at.0);

    // Two statements, because a condition that fits both cases cannot use the index.
    let filter = if position.is_some() { "= ?1" } else { "IS NOT NULL AND ?1 IS NULL" };
    // `o` says that all cards were in until an interviewer was added, which closes nothing again.
    let mut statement = db.prepare_cached(&format!(
        "SELECT a.position, m.person, d.outcome, g.body, max(d.at, coalesce(g.at, 0),
             min(?3, iif(d.by = ?2 OR o.at IS NOT NULL OR {ARE_ALL_IN}, coalesce(
             (SELECT max(submitted_at) FROM scorecard WHERE interview = d.interview AND d.by <> ?2
              AND submitted_at <= coalesce(o.at, submitted_at)), 0), ?3))) AS since
         FROM decision AS d
         JOIN appointment AS a ON a.interview = d.interview AND a.position {filter}
         JOIN member AS m ON m.interview = d.interview AND m.part = 'candidate'
         LEFT JOIN demographics AS g ON g.person = m.person
         LEFT JOIN early_look AS o
             ON o.interview = d.interview AND o.person = '{NOBODY}' AND o.at >= d.at
         WHERE since < 9223372036854775807 ORDER BY d.at, d.number"
    ))?;
    let (mut rows, mut found) =
        (statement.query(params![position, viewer, upgraded_at])?, Vec::new());
    while let Some(row) = rows.next()? {
        found.push(OpenDecision {
            position: row.get("position")?,
            person: row.get("person")?,
            outcome: word(row, "outcome")?,
            answers: answers(row)?,
            since: time(row, "since")?,
        });
    }
    found.extend(implied_offers(db, (viewer, upgraded_at), &found)?);
    Ok(found)
}

/// A candidate who was hired or declined an offer was selected, whatever the last decision says.
/// Undoing that status is a further entry, so that what a viewer was shown never changes.
fn implied_offers(
    db: &Connection,
    (viewer, upgraded_at): (PersonId, i64),
    decisions: &[OpenDecision],
) -> Result<Vec<OpenDecision>, Fault> {
    let latest: BTreeMap<(PositionId, PersonId), &OpenDecision> =
        decisions.iter().map(|item| ((item.position, item.person), item)).collect();
    let mut statement = db.prepare_cached(
        "SELECT e.position, e.person, e.at,
             max(e.at, coalesce((SELECT min(?2, max(s.submitted_at)) FROM interview_candidate AS c
                 CROSS JOIN appointment AS a USING (interview) CROSS JOIN scorecard AS s
                 WHERE c.person = e.person AND a.position = e.position
                 AND s.interview = c.interview AND s.person = ?1), 0)) AS since,
             (SELECT min(at) FROM application_event
              WHERE person = e.person AND position = e.position AND number > e.number
              AND kind IN ('reinstated', 'rejected', 'applied')) AS undone_at
         FROM application_event AS e WHERE e.kind IN ('hired', 'offer_declined')
         ORDER BY e.position, e.at",
    )?;
    let mut rows = statement.query(params![viewer, upgraded_at])?;
    let mut offers = Vec::new();
    while let Some(row) = rows.next()? {
        let Some(&&last) = latest.get(&(row.get("position")?, row.get("person")?)) else {
            continue;
        };
        if matches!(last.outcome, HiringDecision::Advance | HiringDecision::Offer) {
            continue;
        }
        let since = time(row, "since")?.max(last.since);
        offers.push(OpenDecision { outcome: HiringDecision::Offer, since, ..last });
        let undone_at = optional_time(row, "undone_at")?;
        offers.extend(undone_at.map(|at| OpenDecision { since: at.max(since), ..last }));
    }
    Ok(offers)
}

/// Up to when a person has been shown a position's decisions.
pub fn cutoff(
    db: &Connection,
    person: PersonId,
    position: PositionId,
) -> Result<Option<Time>, Fault> {
    let found = db
        .prepare_cached("SELECT at FROM fairness_cutoff WHERE person = ?1 AND position = ?2")?
        .query_row(params![person, position], |row| time(row, "at"));
    Ok(found.optional()?)
}
