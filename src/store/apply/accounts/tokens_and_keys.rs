//! Applies API token commands and signing key rotation.

use greenroom_domain::accounts::person::Session;
use greenroom_domain::command::{CommandOutcome, Envelope, KeyCommand, KeyRotation, KeyStep};
use greenroom_domain::id::SessionId;
use greenroom_domain::limit::http as limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::SUCCESSORS;
use greenroom_domain::time::{Day, Time};
use rusqlite::{Connection, OptionalExtension, params};

use super::people;
use crate::apply::operations::key_rotation;
use crate::apply::{ApplyResult, accounts};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &KeyCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        KeyCommand::RotateAll(keys) => key_rotation::change(db, envelope, keys),
        KeyCommand::RotateNow(KeyRotation { signing_key, former, until }) => {
            rotate(db, envelope, signing_key, former, *until)
        }
        KeyCommand::RotateInSteps { step: KeyStep::Prepare { signing_key, public_key } } => {
            prepare(db, envelope, signing_key, public_key)
        }
        KeyCommand::RotateInSteps { step: KeyStep::Turn { public_key, former, until } } => {
            activate_prepared_key(db, envelope, public_key, former, *until)
        }
    }
}

pub(in crate::apply) fn open(
    db: &Connection,
    envelope: &Envelope,
    session: &Session,
    name: &str,
    read_only: bool,
) -> ApplyResult<CommandOutcome> {
    let person = accounts::existing(db, session.person)?;
    if person.disabled {
        return Err(Refusal::conflict("this account is disabled; enable it first").into());
    }
    let held = query::accounts::tokens_and_keys::tokens(db, person.id, envelope.at)?.len();
    if held >= limit::TOKENS_PER_PERSON_MAX {
        let max = limit::TOKENS_PER_PERSON_MAX;
        let detail = format!("an account can have at most {max} tokens; revoke one first");
        return Err(Refusal::conflict(detail).into());
    }
    people::insert_session(db, session)?;
    db.execute(
        "INSERT INTO api_token (session, person, name, read_only) VALUES (?1, ?2, ?3, ?4)",
        params![session.id, person.id, name, read_only],
    )?;
    audit::record(db, envelope, "token.add", session.id)?;
    Ok(CommandOutcome::SignedIn { person: Box::new(person), session: session.clone() })
}

fn rotate(
    db: &Connection,
    envelope: &Envelope,
    signing_key: &str,
    former: &str,
    until: Time,
) -> ApplyResult<CommandOutcome> {
    // Two concurrent rotations would lose the public key of the one in between.
    let taken: bool = db.query_row(
        "SELECT EXISTS (SELECT 1 FROM former_key WHERE public_key = ?1)",
        [former],
        |row| row.get(0),
    )?;
    if taken {
        let detail = "the key was just rotated by another request; check the keys, then try again";
        return Err(Refusal::conflict(detail).into());
    }
    db.execute("DELETE FROM former_key WHERE until <= ?1", [envelope.at.0])?;
    db.execute(
        "INSERT INTO former_key (public_key, until) VALUES (?1, ?2)",
        params![former, until.0],
    )?;
    // A prepared key is either the new key, or may have leaked with the current one.
    if query::schema_version::current(db)? >= SUCCESSORS {
        db.execute("DELETE FROM next_key", [])?;
    }
    db.execute("UPDATE cluster SET signing_key = ?1", [signing_key])?;
    db.execute(
        "INSERT OR REPLACE INTO signing_key_age (one, made_at) VALUES (1, ?1)",
        [envelope.at.0],
    )?;
    audit::record(db, envelope, "key.rotate", former)?;
    Ok(CommandOutcome::Done)
}

fn prepare(
    db: &Connection,
    envelope: &Envelope,
    signing_key: &str,
    public_key: &str,
) -> ApplyResult<CommandOutcome> {
    // Replacing it would withdraw a key that clients may have cached.
    let has_next_key: bool =
        db.query_row("SELECT EXISTS (SELECT 1 FROM next_key)", [], |row| row.get(0))?;
    if has_next_key {
        return Err(Refusal::conflict("the next key already exists; check the keys").into());
    }
    db.execute(
        "INSERT INTO next_key (one, signing_key, public_key, made_at) VALUES (1, ?1, ?2, ?3)",
        params![signing_key, public_key, envelope.at.0],
    )?;
    audit::record(db, envelope, "key.prepare", public_key)?;
    Ok(CommandOutcome::Done)
}

fn activate_prepared_key(
    db: &Connection,
    envelope: &Envelope,
    public_key: &str,
    former: &str,
    until: Time,
) -> ApplyResult<CommandOutcome> {
    let waiting: Option<String> = db
        .query_row("SELECT signing_key FROM next_key WHERE public_key = ?1", [public_key], |row| {
            row.get(0)
        })
        .optional()?;
    let Some(signing_key) = waiting else {
        let detail = "the prepared key no longer exists; check the keys, then try again";
        return Err(Refusal::conflict(detail).into());
    };
    rotate(db, envelope, &signing_key, former, until)
}

/// Not audited, because that would turn the audit log into an activity log.
pub(in crate::apply) fn record_uses(
    db: &Connection,
    day: Day,
    tokens: &[SessionId],
) -> ApplyResult<CommandOutcome> {
    let mut note = db.prepare_cached(
        "UPDATE api_token SET last_used_on = ?1
         WHERE session = ?2 AND (last_used_on IS NULL OR last_used_on < ?1)",
    )?;
    for token in tokens {
        note.execute(params![day.0, token])?;
    }
    Ok(CommandOutcome::Done)
}
