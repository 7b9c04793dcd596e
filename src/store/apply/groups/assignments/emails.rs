//! Queues the emails about an assignment, within their limits.

use greenroom_domain::command::Envelope;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::assignment::{ANNOUNCEMENTS_PER_DAY_MAX, Assignment};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::{ASSIGNMENT_REMINDER, ASSIGNMENT_SET, QueuedEmail};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::operations::outbox::emails::queue;
use crate::query;
use crate::query::groups::roster::{self, RosterView};

/// Counts apart from the assignments, so that deleting one does not allow another email.
pub(super) fn announce(
    db: &Connection,
    envelope: &Envelope,
    assignment: &Assignment,
    to: &[PersonId],
) -> ApplyResult<()> {
    let today: u32 = db.query_row(
        "INSERT INTO announcement_usage (person, day, announced) VALUES (?1, ?2, 1)
         ON CONFLICT DO UPDATE SET announced = iif(day = ?2, announced, 0) + 1, day = ?2
         RETURNING announced",
        params![envelope.by, envelope.at.day().0],
        |row| row.get(0),
    )?;
    if today as usize > ANNOUNCEMENTS_PER_DAY_MAX {
        let max = ANNOUNCEMENTS_PER_DAY_MAX;
        let detail = format!("you can email {max} assignments a day; set this one without email");
        let key = ErrorKey::TooManyAnnouncements { max };
        return Err(Refusal::field("email_to", detail).with_key(key).into());
    }

    send(db, envelope, ASSIGNMENT_SET, assignment, Some(to))
}

pub(super) fn remind(
    db: &Connection,
    envelope: &Envelope,
    assignment: &Assignment,
    only: Option<&[PersonId]>,
) -> ApplyResult<()> {
    if assignment.next_reminder(envelope.at).is_some() {
        let detail = "an assignment has one reminder a day; try again tomorrow";
        return Err(Refusal::conflict(detail).into());
    }

    let sql = "UPDATE assignment SET reminded_at = ?2 WHERE id = ?1";
    db.execute(sql, params![assignment.id, envelope.at.0])?;
    send(db, envelope, ASSIGNMENT_REMINDER, assignment, only)
}

fn send(
    db: &Connection,
    envelope: &Envelope,
    event: &str,
    assignment: &Assignment,
    only: Option<&[PersonId]>,
) -> ApplyResult<()> {
    for (_, member) in roster::page(db, assignment, RosterView::NotHandedIn, None, query::ALL)? {
        if only.is_none_or(|only| only.contains(&member)) {
            let email = QueuedEmail {
                reference: assignment.id.to_string(),
                by: envelope.by,
                ..QueuedEmail::new(event, member)
            };
            queue(db, envelope.at, &email)?;
        }
    }
    Ok(())
}
