//! The released functions that take or return frozen types. Each converts and delegates.

use greenroom_auth::error::SecretsError;
use greenroom_cli::exit::CliError;
use greenroom_config::compat::Settings;
use greenroom_config::help_and_template;
use greenroom_domain::compat::{
    Batch, Command, CommandOutcome, Envelope, Event, EventKind, Freeze, Refusal, RoomCommand,
    released_only,
};
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::interviews::room_rules;
use greenroom_domain::time::Time;
use greenroom_services::jobs::key_rotation;
use greenroom_store::compat::Applied;
use greenroom_store::compat::with_empty_views;
use greenroom_store::query::accounts::tokens_and_keys::StoredKeys;
use greenroom_store::query::hiring::quota_checks;
use greenroom_store::query::{Connection, idempotency};
use greenroom_store::{Fault, state};

pub fn fold(room: &mut Room, event: &Event) {
    room::fold(room, &event.clone().into());
}

pub fn decide(
    room: &Room,
    by: Option<PersonId>,
    command: &RoomCommand,
) -> Result<Vec<EventKind>, Refusal> {
    room_rules::decide(room, by, &command.clone().into()).map(released_only).freeze()
}

pub fn acting_as(room: &Room, by: PersonId, command: &RoomCommand) -> PersonId {
    room_rules::acting_as(room, by, &command.clone().into())
}

#[inline]
pub fn needed_by(command: &Command) -> u32 {
    greenroom_domain::command::Command::from(command.clone()).policy().schema_version
}

#[inline]
pub fn time_after(newest: Time, envelope: &Envelope, applied: &Applied) -> Time {
    state::time_after(newest, &envelope.clone().into(), &applied.into())
}

pub fn find(
    db: &Connection,
    scope: &str,
    key: &str,
    at: Time,
) -> Result<Option<(String, CommandOutcome)>, Fault> {
    let found = idempotency::find(db, scope, key, at)?;
    Ok(found.map(|(fingerprint, outcome)| (fingerprint, CommandOutcome::from_current(outcome))))
}

#[inline]
pub fn of_batch(db: &Connection, batch: &Batch) -> Result<Option<Refusal>, Fault> {
    Ok(with_empty_views(db, || quota_checks::of_batch(db, &batch.clone().into()))?.freeze())
}

pub fn of_panel(
    db: &Connection,
    room: &Room,
    command: &RoomCommand,
) -> Result<Option<Refusal>, Fault> {
    Ok(with_empty_views(db, || quota_checks::of_panel(db, room, &command.clone().into()))?.freeze())
}

#[inline]
pub fn command(keys: &StoredKeys, now: Time, at_once: bool) -> Result<Command, SecretsError> {
    let command = key_rotation::command(keys, now, at_once)?;
    Ok(command.try_into().expect("invariant: keys are rotated with released commands"))
}

pub fn show(settings: &Settings, origin: bool) -> String {
    help_and_template::show(&settings.into(), origin)
}

pub fn show_json(settings: &Settings) -> serde_json::Value {
    help_and_template::show_json(&settings.into())
}

pub async fn check(settings: &Settings) -> Result<(), CliError> {
    greenroom_cli::serve::check(&settings.into()).await
}
