//! Withdraws an application through the applicant's link.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::intake::OwnApplicationState;
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{PersonId, PositionId};
use rusqlite::Connection;

use crate::apply::hiring::alerts::{self, NewAlert};
use crate::apply::hiring::{application_state, booking};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::query;

pub(super) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    application @ (position, person): (PositionId, PersonId),
    note: &str,
) -> ApplyResult<Applied> {
    match query::hiring::documents::own_state(db, position, person)? {
        OwnApplicationState::Withdrawn => return Ok(CommandOutcome::Done.into()),
        state => state.check_open()?,
    }

    // The link names the author, whoever is signed in on that device.
    let envelope = Envelope { by: Some(person), ..envelope.clone() };
    let before =
        query::hiring::applicant_status::of(db, position, person)?.map(|stored| stored.status);
    application_state::change(db, &envelope, application, ApplicationChange::Withdraw(note))?;

    // Nobody is waiting for an applicant who has not been screened.
    if before != Some(CandidateStatus::New) || !note.is_empty() {
        let task = NewAlert::new(AlertKind::Withdrawal, person, alerts::subject_of(application));
        alerts::raise(db, envelope.at, &NewAlert { position: Some(position), ..task })?;
    }
    booking::cancel_after_withdrawal(db, rooms, &envelope, application)
}
