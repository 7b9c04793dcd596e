//! Queries for scorecards, decisions and the kits pinned to interviews.

use greenroom_domain::hiring::scorecard::{Amendment, Card, CardState, HiringDecision};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::kit::Kit;
use greenroom_domain::permission::CardProgress;
use greenroom_domain::schema_version::{ACCESS, OPEN_DECISIONS, OPERATIONS};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};

use crate::query::accounts::person::NOBODY;
use crate::query::{Fault, optional_time, schema_version, time, word};

/// Whether the schema version has scorecards.
pub(crate) fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(crate::query::schema_version::current(db)? >= greenroom_domain::schema_version::HIRING)
}

/// A scorecard with its metadata and amendments.
#[derive(Clone, Debug)]
pub struct StoredCard {
    /// The interview.
    pub interview: InterviewId,
    /// Its author.
    pub person: PersonId,
    /// Its state.
    pub state: CardState,
    /// Its content, without amendments.
    pub card: Card,
    /// Visible only to the author.
    pub private_note: String,
    /// The reason for declining to rate.
    pub reason: Option<String>,
    /// When it was last saved.
    pub saved_at: Time,
    /// When it was submitted or declined.
    pub submitted_at: Option<Time>,
    /// Its amendments, in order.
    pub amendments: Vec<Amendment>,
}

impl StoredCard {
    /// The card as it was submitted, which is what statistics count.
    pub fn counted(&self) -> Option<&Card> {
        (self.state == CardState::Submitted).then_some(&self.card)
    }
}

/// A decision on a candidate.
#[derive(Clone, Debug)]
pub struct StoredDecision {
    /// The decision maker.
    pub by: PersonId,
    /// Its time.
    pub at: Time,
    /// The decision.
    pub outcome: HiringDecision,
    /// The reason.
    pub reason: String,
    /// The justification for deciding despite missing ratings.
    pub anyway: Option<String>,
}

/// The audit action for opening scorecards early.
pub const LOOKED: &str = "scorecard.open";

/// The progress of an interview's scorecards.
pub fn standing(db: &Connection, interview: InterviewId) -> Result<CardProgress, Fault> {
    let mut progress = CardProgress::default();
    let key = interview.to_string();
    progress.cards = db
        .prepare_cached("SELECT person, state FROM scorecard WHERE interview = ?1")?
        .query_map([&key], |row| Ok((row.get("person")?, word(row, "state")?)))?
        .collect::<Result<_, _>>()?;
    progress.looked = db
        .prepare_cached("SELECT person FROM early_look WHERE interview = ?1 AND person <> ?2")?
        .query_map([&*key, NOBODY], |row| row.get("person"))?
        .collect::<Result<_, _>>()?;
    // Older nodes wait for current members only, and all nodes must decide alike.
    if schema_version::current(db)? >= OPERATIONS {
        progress.unfinished = db
            .prepare_cached(
                "SELECT s.person FROM scorecard AS s JOIN interview AS i ON i.id = s.interview
                 WHERE s.interview = ?1 AND s.state = 'draft' AND s.saved_at >= i.started_at",
            )?
            .query_map([&key], |row| row.get("person"))?
            .collect::<Result<_, _>>()?;
    }
    progress.absent = super::attendance::absent(db, interview)?;
    progress.is_wait_over = progress.cards.values().any(|state| *state != CardState::Draft)
        && schema_version::current(db)? >= OPEN_DECISIONS
        && super::scorecard_wait::is_over(db, interview)?;
    Ok(progress)
}

/// When a new interviewer closed the cards again, after they had all been open to managers.
pub fn were_open(db: &Connection, interview: InterviewId) -> Result<Option<Time>, Fault> {
    if schema_version::current(db)? < OPERATIONS {
        return Ok(None);
    }
    let until = db
        .prepare_cached("SELECT at FROM early_look WHERE interview = ?1 AND person = ?2")?
        .query_row([&*interview.to_string(), NOBODY], |row| time(row, "at"))
        .optional()?;
    Ok(until)
}

/// Whether a person was a manager or an admin at any time since the first card of an interview was
/// submitted.
pub fn was_manager_since_first_card(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> Result<bool, Fault> {
    if schema_version::current(db)? < ACCESS {
        return Ok(false);
    }
    let found = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM person AS p, scorecard AS s
                 WHERE p.id = ?2 AND s.interview = ?1 AND s.state = 'submitted'
                 AND (p.role IN ('manager', 'admin') OR p.demoted_at >= s.submitted_at))",
        )?
        .query_row(params![interview, person], |row| row.get(0))?;
    Ok(found)
}

/// All cards of an interview.
pub fn all(db: &Connection, interview: InterviewId) -> Result<Vec<StoredCard>, Fault> {
    let mut cards = Vec::new();
    let mut statement =
        db.prepare_cached("SELECT * FROM scorecard WHERE interview = ?1 ORDER BY person")?;
    let mut rows = statement.query([interview])?;
    while let Some(row) = rows.next()? {
        cards.push(card(db, row)?);
    }
    Ok(cards)
}

/// One card of an interview.
pub fn of(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> Result<Option<StoredCard>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT * FROM scorecard WHERE interview = ?1 AND person = ?2")?;
    let mut rows = statement.query(params![interview, person])?;
    rows.next()?.map(|row| card(db, row)).transpose()
}

fn card(db: &Connection, row: &Row<'_>) -> Result<StoredCard, Fault> {
    let (interview, person): (InterviewId, PersonId) = (row.get("interview")?, row.get("person")?);
    Ok(StoredCard {
        interview,
        person,
        state: word(row, "state")?,
        card: serde_json::from_str(&row.get::<_, String>("body")?)?,
        private_note: row.get("private_note")?,
        reason: row.get("reason")?,
        saved_at: time(row, "saved_at")?,
        submitted_at: optional_time(row, "submitted_at")?,
        amendments: amendments(db, interview, person)?,
    })
}

/// A card's amendments, in order.
pub fn amendments(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> Result<Vec<Amendment>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT body FROM amendment WHERE interview = ?1 AND person = ?2 ORDER BY number",
    )?;
    let key = params![interview, person];
    let rows = statement.query_map(key, |row| row.get::<_, String>(0))?;
    rows.map(|body| Ok(serde_json::from_str(&body?)?)).collect()
}

/// The reason given for opening scorecards early, if the audit entry records that action.
pub fn why_early(
    db: &Connection,
    entry: &crate::audit::AuditEntry,
) -> Result<Option<String>, Fault> {
    if entry.action != LOOKED {
        return Ok(None);
    }
    let reason = db
        .prepare_cached("SELECT reason FROM early_look WHERE interview = ?1 AND person = ?2")?
        .query_row(params![entry.subject, entry.by], |row| row.get(0))
        .optional()?;
    Ok(reason)
}

/// The decisions on an interview's candidate, in order; the last one counts.
pub fn decisions(db: &Connection, interview: InterviewId) -> Result<Vec<StoredDecision>, Fault> {
    let found = db
        .prepare_cached("SELECT * FROM decision WHERE interview = ?1 ORDER BY number")?
        .query_map([interview], |row| {
            Ok(StoredDecision {
                by: row.get("by")?,
                at: time(row, "at")?,
                outcome: word(row, "outcome")?,
                reason: row.get("reason")?,
                anyway: row.get("anyway")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// The kit pinned to a live interview. One from before pinning gets the newest stored version;
/// built-in kits are left to the caller.
pub fn kit(db: &Connection, interview: InterviewId) -> Result<Option<Kit>, Fault> {
    let body: Option<String> = db
        .prepare_cached(
            "SELECT p.body FROM interview_kit AS i JOIN pinned_kit AS p ON p.sha256 = i.kit
         WHERE i.interview = ?1",
        )?
        .query_row([interview], |row| row.get(0))
        .optional()?;
    if let Some(body) = body {
        return Ok(Some(serde_json::from_str(&body)?));
    }

    // Replay runs this on schemas whose kits have only a body.
    let newest: Option<String> = db
        .prepare_cached(
            "SELECT k.body FROM interview AS i JOIN kit AS k ON k.id = i.kit_id
             WHERE i.id = ?1 ORDER BY k.version DESC LIMIT 1",
        )?
        .query_row([interview], |row| row.get(0))
        .optional()?;
    Ok(newest.map(|body| serde_json::from_str(&body)).transpose()?)
}

/// A range of interview end times.
#[derive(Clone, Debug, Default)]
pub struct TimeRange {
    /// The inclusive start.
    pub from: Option<Time>,
    /// The exclusive end.
    pub to: Option<Time>,
}

/// A page of the live interviews that have ended and have a submitted card, the newest first.
pub fn rated(
    db: &Connection,
    period: &TimeRange,
    before: Option<InterviewId>,
    items_max: usize,
) -> Result<Vec<InterviewId>, Fault> {
    let (from, to) = (period.from.map_or(i64::MIN, |t| t.0), period.to.map_or(i64::MAX, |t| t.0));
    let found = db
        .prepare_cached(
            "SELECT i.id FROM interview AS i WHERE i.kind <> 'practice'
             AND i.id < coalesce(?4, 'g')
             AND coalesce(i.finished_at, i.created_at) >= ?1
             AND coalesce(i.finished_at, i.created_at) < ?2
             AND EXISTS (SELECT 1 FROM scorecard AS s
                         WHERE s.interview = i.id AND s.state = 'submitted')
             ORDER BY i.id DESC LIMIT ?3",
        )?
        .query_map(params![from, to, items_max as i64, before], |row| row.get("id"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// A page of the live interviews in which this person has submitted a scorecard, the newest first.
pub fn rated_by(
    db: &Connection,
    person: PersonId,
    before: Option<InterviewId>,
    items_max: usize,
) -> Result<Vec<InterviewId>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT interview FROM scorecard WHERE person = ?1 AND state = 'submitted'
             AND interview < coalesce(?3, 'g') ORDER BY interview DESC LIMIT ?2",
        )?
        .query_map(params![person, items_max as i64, before], |row| row.get("interview"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// A finished interview that still needs something from a person.
#[derive(Clone, Copy, Debug)]
pub struct OpenInterviewTask {
    /// The interview.
    pub interview: InterviewId,
    /// When it finished.
    pub at: Time,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schema;

    fn key(n: u32) -> String {
        format!("019a0b1c-2d3e-7f40-8a5b-{n:012x}")
    }

    /// Consecutive interviews, each owned by the manager (1) and rated by the interviewer (2), with
    /// the state of that card and whether there is a decision.
    fn hired(interviews: &[(Option<&str>, bool)]) -> Connection {
        let mut db = Connection::open_in_memory().unwrap();
        schema::migrate(&mut db, schema::STATE).unwrap();
        for (n, role) in [(1, "manager"), (2, "interviewer")] {
            let add = "INSERT INTO person (id, legacy_key, email, display_name, role, created_at)
                       VALUES (?1, ?1, ?1 || '@example.org', 'P', ?2, 0)";
            db.execute(add, params![key(n), role]).unwrap();
        }
        for (at, (card, decided)) in (10..).zip(interviews) {
            let (id, manager, rater) = (key(at), key(1), key(2));
            db.execute(
                "INSERT INTO interview (id, owner, kind, state, title, auto_ask, created_at,
                 finished_at, last_seq) VALUES (?1, ?2, 'live', 'finished', 'T', 0, 0, ?3, 0)",
                params![id, manager, at],
            )
            .unwrap();
            db.execute(
                "INSERT INTO member (interview, person, part) VALUES (?1, ?2, 'interviewer')",
                [&id, &rater],
            )
            .unwrap();
            db.execute(
                "INSERT INTO member (interview, person, part) VALUES (?1, ?2, 'observer')",
                [&id, &manager],
            )
            .unwrap();
            if let Some(state) = card {
                let add = "INSERT INTO scorecard (interview, person, state, body, private_note,
                           saved_at) VALUES (?1, ?2, ?3, '{}', '', 0)";
                db.execute(add, params![id, rater, state]).unwrap();
            }
            if *decided {
                let add = "INSERT INTO decision (interview, number, by, at, outcome, reason)
                           VALUES (?1, 1, ?2, 1, 'advance', 'R')";
                db.execute(add, [&id, &manager]).unwrap();
            }
        }
        db
    }

    #[test]
    fn finished_tasks_do_not_count_towards_the_pending_limit() {
        let submitted = Some("submitted");
        let db = hired(&[
            (submitted, true),
            (submitted, false),
            (submitted, true),
            (submitted, false),
            (None, true),
            (Some("declined"), false),
            (Some("draft"), false),
        ]);
        let waits = |person: u32, items_max| -> Vec<i64> {
            let found = crate::query::hiring::hiring_todos::waiting(
                &db,
                key(person).parse().unwrap(),
                items_max,
            )
            .unwrap();
            found.iter().map(|one| one.at.0 - 10).collect()
        };
        assert_eq!(waits(2, 2), [6], "cards that are still to be written, unless decided");
        assert_eq!(waits(1, 9), [1, 3, 6], "decisions, and a card to be reminded of");
        // An owner who also rates gets their own card first.
        db.execute(
            "REPLACE INTO member (interview, person, part) VALUES (?1, ?2, 'interviewer')",
            [key(15), key(1)],
        )
        .unwrap();
        assert_eq!(waits(1, 2), [5, 1]);
    }
}
