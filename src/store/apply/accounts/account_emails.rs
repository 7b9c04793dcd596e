//! Queues account invitations and password resets, and sets a password through such an email.

use greenroom_domain::accounts::address::Proof;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::{
    ACCOUNT_INVITATION, PASSWORD_FORGOT, PASSWORD_RESET, QueuedEmail,
};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::{Connection, params};

use crate::apply::accounts::sign_in_methods::hide_survey_answers;
use crate::apply::accounts::{address, people};
use crate::apply::operations::outbox::emails::queue;
use crate::apply::{ApplyResult, accounts};
use crate::query::accounts::account_emails::{is_in_use, may_request_reset};
use crate::{audit, query};

pub(in crate::apply) fn approve(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    send: bool,
) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    if !person.is_invited(envelope.at) {
        return Ok(());
    }
    db.prepare_cached("INSERT OR REPLACE INTO approved_invitation VALUES (?1, ?2)")?
        .execute(params![id.to_string(), person.invite_generation])?;
    if !send {
        return Ok(());
    }
    let event = if is_in_use(db, &person)? { PASSWORD_RESET } else { ACCOUNT_INVITATION };
    queue(db, envelope.at, &QueuedEmail { by: envelope.by, ..link_email(event, &person) })
}

pub(in crate::apply) fn forgot_password(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    if !may_request_reset(db, &person, envelope.at)? {
        return Ok(());
    }
    queue(db, envelope.at, &link_email(PASSWORD_FORGOT, &person))
}

/// An email that is valid for the current generation of the account's links.
fn link_email(event: &str, to: &Person) -> QueuedEmail {
    QueuedEmail { reference: to.invite_generation.to_string(), ..QueuedEmail::new(event, to.id) }
}

pub(in crate::apply) fn reset_password(
    db: &Connection,
    envelope: &Envelope,
    (id, generation): (PersonId, u32),
    password_hash: &str,
) -> ApplyResult<()> {
    let changed = db.execute(
        "UPDATE person SET password_hash = ?3, invite_expires_at = NULL, invite_generation = ?2 + 1
         WHERE id = ?1 AND invite_generation = ?2 AND NOT disabled",
        params![id, generation, password_hash],
    )?;
    if changed == 0 {
        return Err(Refusal::not_found("reset link").into());
    }
    // An admin can redirect the email, so its link must not open answers that were given before.
    hide_survey_answers(db, id)?;
    people::revoke_all(db, id, envelope.at)?;

    if query::schema_version::current(db)? >= IDENTITY {
        let proof = Proof::Mailbox { password_hash: Some(password_hash.to_owned()) };
        address::prove_typed(db, envelope, id, &proof)?;
    }
    Ok(audit::record(db, envelope, "person.reset", id)?)
}

/// Opens or dismisses the admins' task to help a person sign in.
pub(in crate::apply) fn set_password_request(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    is_open: bool,
) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    db.execute("DELETE FROM password_request WHERE person = ?1", [id])?;

    if is_open {
        let sql = "INSERT INTO password_request (person, generation, at) VALUES (?1, ?2, ?3)";
        db.execute(sql, params![id, person.invite_generation, envelope.at.0])?;
    }
    Ok(())
}
