//! Finds the finished interviews that still need something from a person, and those that are moot.
//!
//! Every query starts from the person's own memberships and positions. `CROSS JOIN` fixes that
//! order for SQLite's planner.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::schema_version::HIRING;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::appointment::format::MINUTES_UNTIL_PAST;
use super::scorecard::OpenInterviewTask;
use super::{applicant_status, final_decisions, position_access};
use crate::query::schema_version::RAISED;
use crate::query::{Fault, optional_time, time};

/// A finished interview that may need something from a person.
#[derive(Clone, Copy, Debug)]
pub struct PendingInterview {
    /// The interview.
    pub interview: InterviewId,
    /// When it finished.
    pub at: Time,
    /// Whether the person's own scorecard is due.
    pub rates: bool,
    /// Whether only a newer contest is left to read: scorecards and a decision are moot.
    pub moot: bool,
}

/// The time since which nothing is gained by working on the interview `i`, or NULL: its candidate
/// was withdrawn (no later time counts), its position was closed, a later round of the candidate
/// was decided, or the candidate was declined in another round since it finished.
///
/// Rounds are in the position's order; a repeated or removed round is placed by its start. Only
/// decisions `d` that meet the condition `counts` are considered.
fn moot_since(counts: &str) -> String {
    format!(
        "(
    SELECT CASE WHEN c.person IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM applicant WHERE position = p.id AND person = c.person)
        -- A candidate who was added as a member only never applied, and so was not withdrawn.
        AND NOT EXISTS (SELECT 1 FROM event WHERE interview = i.id AND kind = 'member.added'
                        AND data ->> 'part' = 'candidate' AND data ->> 'person_id' <> c.person)
        THEN 9223372036854775807
        ELSE coalesce(p.closed_at, (
            SELECT max(d.at) FROM member AS o CROSS JOIN appointment AS b CROSS JOIN decision AS d
            WHERE o.person = c.person AND o.part = 'candidate' AND o.interview <> i.id
            AND b.interview = o.interview AND b.position = p.id AND d.interview = b.interview
            AND {counts}
            AND (coalesce(nullif(
                     (SELECT key FROM json_each(p.body, '$.rounds') WHERE value ->> 'id' = b.round)
                   - (SELECT key FROM json_each(p.body, '$.rounds') WHERE value ->> 'id' = a.round),
                     0), b.starts_at - a.starts_at) > 0
                 -- Rounds can be reordered or repeated. As for the stage, a final decision
                 -- ends what came before it, and any other what came before its interview.
                 AND coalesce(i.started_at, a.starts_at) <= max(
                     (SELECT coalesce(started_at, b.starts_at) FROM interview
                      WHERE id = b.interview),
                     iif(d.outcome IN ('offer', 'decline'), d.at, 0))
                 OR (d.outcome = 'decline' AND d.at >= i.finished_at AND d.number =
                     (SELECT max(number) FROM decision WHERE interview = b.interview))))) END
    FROM appointment AS a CROSS JOIN position AS p
    LEFT JOIN member AS c ON c.interview = i.id AND c.part = 'candidate'
    WHERE a.interview = i.id AND p.id = a.position)"
    )
}

/// The condition that the viewer `?1` is a manager or an admin.
const OVERSEES: &str =
    "EXISTS (SELECT 1 FROM person WHERE id = ?1 AND role IN ('manager', 'admin'))";

/// Interviews in which the person `?1` owes a scorecard. A final decision ends the wait for it.
fn own_cards(is_final: &str) -> String {
    format!(
        "
    SELECT m.interview, 1 AS rates FROM member AS m WHERE m.person = ?1 AND m.part = 'interviewer'
    AND NOT EXISTS (SELECT 1 FROM scorecard AS s WHERE s.interview = m.interview
                    AND s.person = ?1 AND s.state <> 'draft')
    AND NOT EXISTS (SELECT 1 FROM decision AS d WHERE interview = m.interview AND {is_final})
    AND NOT EXISTS (SELECT 1 FROM early_look WHERE interview = m.interview AND person = ?1)"
    )
}

/// Interviews that the manager or admin `?1` leads, or whose position they own or are named in. An
/// interview's owner is always one of its members. Admins stand in for a position's missing owner.
const OVERSEEN: &str = "SELECT m.interview FROM member AS m CROSS JOIN interview AS i
    WHERE ?2 AND m.person = ?1 AND i.id = m.interview AND i.owner = ?1 AND i.kind = 'live'
    UNION ALL SELECT a.interview FROM position AS p CROSS JOIN appointment AS a
    WHERE ?2 AND (p.owner = ?1 OR instr(p.body, ?1) > 0
        OR ((SELECT role FROM person WHERE id = ?1) = 'admin' AND NOT EXISTS (SELECT 1 FROM person
            WHERE id = p.owner AND NOT disabled AND role IN ('manager', 'admin'))))
    AND a.position = p.id";

/// Those of `interviews` that are newly contested, on hold or undecided.
fn undecided(interviews: &str, is_final: &str) -> String {
    format!(
        "SELECT x.interview, 0 FROM ({interviews}) AS x
    WHERE coalesce((SELECT NOT ({is_final}) OR d.at <
                        coalesce((SELECT max(at) FROM contest WHERE interview = x.interview), 0)
                    FROM decision AS d WHERE interview = x.interview
                    ORDER BY number DESC LIMIT 1), 1)
    AND (EXISTS (SELECT 1 FROM scorecard WHERE interview = x.interview AND state = 'submitted')
         OR EXISTS (SELECT 1 FROM appointment WHERE interview = x.interview AND position NOT NULL)
         OR EXISTS (SELECT 1 FROM member AS m WHERE m.interview = x.interview
             AND m.part = 'interviewer'
             AND NOT EXISTS (SELECT 1 FROM scorecard AS s WHERE s.interview = m.interview
                             AND s.person = m.person AND s.state <> 'draft')
             AND NOT EXISTS (SELECT 1 FROM early_look AS e WHERE e.interview = m.interview
                             AND e.person = m.person)))"
    )
}

/// What may need a person: their own scorecards first, then what they oversee; each oldest first.
pub fn pending(db: &Connection, person: PersonId) -> Result<Vec<PendingInterview>, Fault> {
    let oversees: bool =
        db.prepare_cached(&format!("SELECT {OVERSEES}"))?.query_row([person], |row| row.get(0))?;
    pending_of(db, person, oversees, None)
}

/// The same for one interview, or for all. `oversees`: whether its decision is the person's task.
pub(super) fn pending_of(
    db: &Connection,
    person: PersonId,
    oversees: bool,
    only: Option<InterviewId>,
) -> Result<Vec<PendingInterview>, Fault> {
    let is_final = final_decisions::condition(db)?;
    let (own_cards, moot_since) = (own_cards(&is_final), moot_since(&is_final));
    let (selected, overseen) = match only {
        Some(_) => ("m.interview = ?4", undecided("SELECT ?4 AS interview WHERE ?2", &is_final)),
        None => ("?4 IS NULL", undecided(OVERSEEN, &is_final)),
    };
    // An interview from before scorecards existed needs none, unless one was begun since.
    let mut statement = db.prepare_cached(&format!(
        "WITH found AS MATERIALIZED (
             SELECT i.id, i.finished_at, w.rates, w.oversees,
                 CASE WHEN i.finished_at < ?3
                     AND NOT EXISTS (SELECT 1 FROM scorecard WHERE interview = i.id)
                 THEN ?3 ELSE {moot_since} END AS moot_since
             FROM (SELECT interview, max(rates) AS rates, NOT min(rates) AS oversees
                   FROM ({own_cards} AND {selected} UNION ALL {overseen})
                   GROUP BY interview) AS w
             CROSS JOIN interview AS i
             WHERE i.id = w.interview AND i.kind = 'live' AND i.state = 'finished')
         SELECT id, finished_at, rates AND moot_since IS NULL AS due, moot_since FROM found
         WHERE moot_since IS NULL OR (oversees
             AND EXISTS (SELECT 1 FROM contest WHERE interview = found.id AND at > moot_since))
         ORDER BY due DESC, finished_at, id"
    ))?;
    let since = raised_at(db, HIRING)?.map(|at| at.0);
    let rows = statement.query_map(params![person, oversees, since, only], |row| {
        Ok(PendingInterview {
            interview: row.get("id")?,
            at: time(row, "finished_at")?,
            rates: row.get("due")?,
            moot: optional_time(row, "moot_since")?.is_some(),
        })
    })?;
    let mut found = Vec::new();
    for task in rows {
        let task = task?;
        if !applicant_status::is_abandoned(db, task.interview)? {
            found.push(task);
        }
    }
    Ok(found)
}

/// Interviews that were never started although their time has passed, and in which the person owes
/// a scorecard: they were probably held elsewhere.
pub fn unstarted(
    db: &Connection,
    person: PersonId,
    now: Time,
) -> Result<Vec<PendingInterview>, Fault> {
    first_unstarted(db, person, now, crate::query::ALL)
}

/// The first `items_max` of [`unstarted`].
pub(super) fn first_unstarted(
    db: &Connection,
    person: PersonId,
    now: Time,
    items_max: usize,
) -> Result<Vec<PendingInterview>, Fault> {
    let own_cards =
        own_cards(&final_decisions::condition(db)?).replacen("member", "open_member", 1);
    let mut statement = db.prepare_cached(&format!(
        "SELECT i.id, a.starts_at + a.minutes * 60000 AS ended_at
         FROM ({own_cards} AND m.ahead_at <= ?2) AS w
         CROSS JOIN interview AS i CROSS JOIN appointment AS a
         WHERE i.id = w.interview AND i.kind = 'live' AND i.state IN ('scheduled', 'lobby')
         AND a.interview = i.id AND a.starts_at + {MINUTES_UNTIL_PAST} * 60000 <= ?2"
    ))?;
    let (mut rows, mut found) = (statement.query(params![person, now.0])?, Vec::new());
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        let (interview, at) = (row.get("id")?, time(row, "ended_at")?);
        if !is_moot(db, interview)? && !position_access::hides_interview(db, interview, person)? {
            found.push(PendingInterview { interview, at, rates: true, moot: false });
        }
    }
    Ok(found)
}

/// Finished live interviews that need a person: first for their own card, then, for a manager or
/// admin who oversees them, for other cards or a decision. Oldest first.
pub fn waiting(
    db: &Connection,
    person: PersonId,
    items_max: usize,
) -> Result<Vec<OpenInterviewTask>, Fault> {
    let pending = pending(db, person)?.into_iter().take(items_max);
    Ok(pending.map(|task| OpenInterviewTask { interview: task.interview, at: task.at }).collect())
}

/// Whether nothing is gained any more by holding or rating an interview.
pub fn is_moot(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    Ok(is_moot_by(db, interview, &final_decisions::condition(db)?)?
        || applicant_status::is_abandoned(db, interview)?)
}

/// Whether an interview needs a decision once its scorecards are in: it has none and no later round
/// has one, or a scorecard has arrived since it was put on hold.
pub fn needs_decision(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    if super::pipeline::is_left_behind(db, interview)? {
        return Ok(false);
    }

    let sql = format!(
        "SELECT NOT ({}) AND d.at < coalesce((SELECT max(submitted_at) FROM scorecard
             WHERE interview = ?1 AND state <> 'draft'), 0)
         FROM decision AS d WHERE d.interview = ?1 ORDER BY d.number DESC LIMIT 1",
        final_decisions::condition(db)?
    );
    let latest = db.prepare_cached(&sql)?.query_row([interview], |row| row.get(0)).optional()?;
    match latest {
        Some(has_new_card) => Ok(has_new_card),
        None => Ok(!is_moot_by(db, interview, "1")?),
    }
}

fn is_moot_by(db: &Connection, interview: InterviewId, counts: &str) -> Result<bool, Fault> {
    let sql =
        format!("SELECT {} IS NOT NULL FROM interview AS i WHERE i.id = ?1", moot_since(counts));
    let moot = db.prepare_cached(&sql)?.query_row([interview], |row| row.get(0)).optional()?;
    Ok(moot.unwrap_or(true))
}

/// Whether a person's scorecard for an interview is outstanding and still of use.
pub fn owes_card(db: &Connection, interview: InterviewId, person: PersonId) -> Result<bool, Fault> {
    let own_cards = own_cards(&final_decisions::condition(db)?);
    let is_open = db
        .prepare_cached(&format!("{own_cards} AND m.interview = ?2"))?
        .exists(params![person, interview])?;
    Ok(is_open
        && !super::scorecard_wait::is_over(db, interview)?
        && !super::attendance::is_missed(db, interview)?)
}

/// When an upgrade brought a schema version. `None` for an installation that was set up with it.
pub(super) fn raised_at(db: &Connection, version: u32) -> Result<Option<Time>, Fault> {
    // The subject reads `9 to 14`; a cast takes the number that a text begins with.
    let since = db
        .prepare_cached(
            "SELECT at FROM audit WHERE action = ?1 AND CAST(subject AS INTEGER) < ?2
             AND CAST(substr(subject, instr(subject, ' to ') + 4) AS INTEGER) >= ?2
             AND seq > (SELECT min(seq) FROM audit WHERE action = 'setup')
             ORDER BY seq DESC LIMIT 1",
        )?
        .query_row(params![RAISED, version], |row| time(row, "at"))
        .optional()?;
    Ok(since)
}
