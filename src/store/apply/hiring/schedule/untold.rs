//! Raises the task to tell a candidate of a changed interview while email is off.

use greenroom_domain::command::{Delivery, Envelope};
use greenroom_domain::hiring::appointment::invitation::EmailKind;
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::interviews::interview::MemberRole;
use rusqlite::Connection;

use crate::apply::hiring::alerts::{self, NewAlert};
use crate::{Fault, query};

/// Replaces an update or a cancellation with a task for its author. The candidate's task covers
/// the panel. A candidate's own change needs none: the panel sees it on Today and in the agenda.
pub(super) fn raise(db: &Connection, envelope: &Envelope, email: &Delivery) -> Result<(), Fault> {
    let kind = match email.event.as_str() {
        event if event == EmailKind::Update.as_str() => AlertKind::Changed,
        event if event == EmailKind::Cancellation.as_str() => AlertKind::Cancelled,
        _ => return Ok(()),
    };
    let Some((person, author)) = email.person.zip(envelope.by) else { return Ok(()) };
    let part =
        query::interviews::room::load(db, email.interview)?.and_then(|room| room.part(person));
    if part != Some(MemberRole::Candidate) || author == person {
        return Ok(());
    }
    let subject = format!("{person}.{}", email.interview);
    alerts::clear(db, AlertKind::Changed, &subject)?;
    let alert = NewAlert {
        position: query::hiring::appointment::of(db, email.interview)?
            .and_then(|stored| stored.appointment.position),
        interview: Some(email.interview),
        assignee: Some(author),
        ..NewAlert::new(kind, person, subject)
    };
    alerts::raise(db, envelope.at, &alert)
}
