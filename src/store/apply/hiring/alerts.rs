//! Raises alerts, and ends them with their cause.
//!
//! **Invariant:** below schema version [`PLAN_CHANGES`] nothing here changes a row, because that
//! version's triggers do.

use std::fmt::Display;

use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::schema_version::PLAN_CHANGES;
use greenroom_domain::time::Time;
use rusqlite::{Connection, Params, params};

use crate::Fault;
use crate::query::hiring::position_access;
use crate::query::{self, schema_version};

/// An alert to raise. Its id is made of its kind and its subject.
pub(in crate::apply) struct NewAlert {
    pub(in crate::apply) kind: AlertKind,
    pub(in crate::apply) subject: String,
    pub(in crate::apply) person: PersonId,
    pub(in crate::apply) position: Option<PositionId>,
    pub(in crate::apply) interview: Option<InterviewId>,
    pub(in crate::apply) round: Option<String>,
    pub(in crate::apply) assignee: Option<PersonId>,
}

impl NewAlert {
    pub(in crate::apply) fn new(
        kind: AlertKind,
        person: PersonId,
        subject: impl Display,
    ) -> NewAlert {
        let subject = subject.to_string();
        Self { kind, subject, person, position: None, interview: None, round: None, assignee: None }
    }

    /// An alert about a person's own settings.
    pub(super) fn personal(kind: AlertKind, person: PersonId) -> NewAlert {
        NewAlert { assignee: Some(person), ..NewAlert::new(kind, person, person) }
    }
}

/// The subject of an alert about an application.
pub(super) fn subject_of((position, person): (PositionId, PersonId)) -> String {
    format!("{person}.{position}")
}

/// Opens an alert. One that is still open sends no second email.
pub(super) fn raise(db: &Connection, at: Time, alert: &NewAlert) -> Result<(), Fault> {
    // Every link that is sent repeats the request for hours, which is no news.
    let is_news = alert.kind != AlertKind::Hours;
    execute(
        db,
        "INSERT INTO alert (id, kind, person, position, interview, round, assignee, at)
         VALUES (?1 || '.' || ?2, ?1, ?3, ?4, ?5, ?6, ?7, ?8)
         ON CONFLICT (id) DO UPDATE SET at = iif(?9, ?8, at), assignee = ?7, done = 0,
         notified = notified AND NOT (done AND ?9)",
        params![
            serde_json::to_value(alert.kind)?.as_str(),
            alert.subject,
            alert.person,
            alert.position,
            alert.interview,
            alert.round,
            alert.assignee,
            at.0,
            is_news
        ],
    )
}

/// Deletes an alert, if it exists.
pub(super) fn clear(db: &Connection, kind: AlertKind, subject: impl Display) -> Result<(), Fault> {
    let sql = "DELETE FROM alert WHERE id = ?1 || '.' || ?2";
    execute(db, sql, params![serde_json::to_value(kind)?.as_str(), subject.to_string()])
}

/// Settles a position's alerts, except that a person who missed an email must still be told.
pub(super) fn position_closed(db: &Connection, position: PositionId) -> Result<(), Fault> {
    let sql = "UPDATE alert SET done = 1 WHERE position = ?1 AND NOT done
        AND kind NOT IN ('bounce', 'cancelled')";
    execute(db, sql, [position])
}

/// Outside a position, an interview's alerts belong to its lead.
pub(super) fn lead_changed(
    db: &Connection,
    interview: InterviewId,
    lead: PersonId,
) -> Result<(), Fault> {
    let sql = "UPDATE alert SET assignee = ?2 WHERE interview = ?1 AND position IS NULL";
    execute(db, sql, params![interview, lead])
}

/// Ends the alerts that a room's new events make pointless.
pub(in crate::apply) fn follow_room(
    db: &Connection,
    room: &Room,
    events: &[Event],
) -> Result<(), Fault> {
    let interview = room.plan.id;
    for event in events.iter().filter(|_| room.plan.kind == InterviewKind::Live) {
        match event.what {
            EventKind::MemberRemoved { person_id } => {
                let sql = "DELETE FROM alert WHERE interview = ?1 AND person = ?2";
                execute(db, sql, params![interview, person_id])?;
            }
            // A position's candidate still needs an interview, so their alerts stay.
            EventKind::Cancelled {} => {
                let sql = "DELETE FROM alert WHERE interview = ?1 AND position IS NULL";
                execute(db, sql, [interview])?;
            }
            EventKind::Finished {} if !are_triggered(db)? => interview_held(db, interview)?,
            _ => {}
        }
    }
    Ok(())
}

/// A request for adjustments needs nothing more after the last interview that it applies to.
fn interview_held(db: &Connection, interview: InterviewId) -> Result<(), Fault> {
    execute(db, "DELETE FROM alert WHERE interview = ?1", [interview])?;
    let Some(position) = position_access::position_of(db, interview)? else { return Ok(()) };
    for person in query::interviews::interview::candidates(db, interview)? {
        let applied = !query::hiring::guest_request::adjustments(db, interview, person)?.is_empty();
        if applied
            && query::hiring::tasks::adjustments::interviews_ahead(db, position, person)?.is_empty()
        {
            let alert = query::hiring::tasks::adjustments::alert_id(person, position);
            execute(db, "UPDATE alert SET done = 1 WHERE id = ?1", [alert])?;
        }
    }
    Ok(())
}

/// Whether the schema version leaves alerts and the end of booking links to its triggers.
pub(in crate::apply) fn are_triggered(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? < PLAN_CHANGES)
}

fn execute(db: &Connection, sql: &str, values: impl Params) -> Result<(), Fault> {
    if !are_triggered(db)? {
        db.prepare_cached(sql)?.execute(values)?;
    }
    Ok(())
}
