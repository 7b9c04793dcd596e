//! Deletes the booking links, requests and alerts of something that is being deleted.

use greenroom_domain::id::{PersonId, PositionId};
use rusqlite::{Connection, params_from_iter};

use crate::Fault;
use crate::apply::hiring::alerts::are_triggered;

/// Call it after the person's interviews have new leads.
pub(super) fn of_person(db: &Connection, person: &str) -> Result<(), Fault> {
    let statements = [
        "DELETE FROM booking_link WHERE person = ?1",
        "DELETE FROM adjustment_request WHERE person = ?1",
        "DELETE FROM alert WHERE person = ?1",
        "UPDATE alert SET assignee = (SELECT owner FROM interview AS i
         WHERE i.id = alert.interview AND alert.position IS NULL)
         WHERE id IN (SELECT id FROM alert WHERE assignee = ?1 AND done
                      UNION ALL SELECT id FROM alert WHERE assignee = ?1 AND NOT done)",
    ];
    run(db, &statements, &[person])
}

pub(super) fn of_interview(db: &Connection, interview: &str) -> Result<(), Fault> {
    let statements =
        ["DELETE FROM booking_link WHERE interview = ?1", "DELETE FROM alert WHERE interview = ?1"];
    run(db, &statements, &[interview])
}

/// The candidate still has their links, which go on saying whom to ask.
pub(in crate::apply) fn of_application(
    db: &Connection,
    (position, person): (PositionId, PersonId),
) -> Result<(), Fault> {
    let statements = [
        "INSERT OR IGNORE INTO retired_booking_link
         SELECT id, position, 'stopped' FROM booking_link WHERE person = ?1 AND position = ?2",
        "DELETE FROM booking_link WHERE person = ?1 AND position = ?2",
        "DELETE FROM adjustment_request WHERE person = ?1 AND position = ?2",
        "DELETE FROM alert WHERE person = ?1 AND position = ?2",
    ];
    run(db, &statements, &[&person.to_string(), &position.to_string()])
}

/// Each second condition selects a partial index.
pub(in crate::apply) fn of_position(db: &Connection, position: &str) -> Result<(), Fault> {
    let statements = [
        "DELETE FROM retired_booking_link WHERE position = ?1 AND position <> ''",
        "DELETE FROM booking_link WHERE position = ?1 AND position <> ''",
        "DELETE FROM adjustment_request WHERE position = ?1 AND position <> ''",
        "DELETE FROM alert WHERE position = ?1 AND position <> ''",
    ];
    run(db, &statements, &[position])
}

fn run(db: &Connection, statements: &[&str], key: &[&str]) -> Result<(), Fault> {
    if !are_triggered(db)? {
        for sql in statements {
            db.prepare_cached(sql)?.execute(params_from_iter(key))?;
        }
    }
    Ok(())
}
