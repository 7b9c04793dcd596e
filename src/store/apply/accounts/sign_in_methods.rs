//! Links identities to accounts, and moves sign-in methods and issuers.

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::accounts::sign_in_method::{
    LINK_EMAIL, MOVE_EMAIL, MOVES_MAX, SignInMethod, SignInMethodCommand, rank,
};
use greenroom_domain::command::{CommandOutcome, Envelope, ExternalSubject};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::access_policies::change_role;
use super::identities::{self, details};
use super::people::{self, account_changes};
use super::private_work;
use crate::apply::operations::outbox::emails::queue;
use crate::apply::{ApplyResult, RoomCache, accounts};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    command: &SignInMethodCommand,
) -> ApplyResult<CommandOutcome> {
    if command.may_move_work() {
        rooms.clear();
    }

    match command {
        SignInMethodCommand::Link { person, generation, identity, role, by_password } => {
            let account = accounts::existing(db, *person)?;
            if account.invite_generation != *generation {
                return Err(Refusal::conflict("this account has just changed; try again").into());
            }
            if !by_password {
                remove_password(db, envelope, *person)?;
                hide_survey_answers(db, *person)?;
            }
            link(db, envelope, *person, identity, *role)?;
            let key = (identity.issuer.as_str(), identity.subject.as_str());
            identities::replace(db, envelope, *person, key, !by_password)?;
        }
        SignInMethodCommand::SendLink { person } => {
            let reference = accounts::existing(db, *person)?.invite_generation.to_string();
            if query::accounts::sign_in_method::has_link_emails_left(db, *person, envelope.at)? {
                let email = QueuedEmail { reference, ..QueuedEmail::new(LINK_EMAIL, *person) };
                queue(db, envelope.at, &email)?;
            }
        }
        SignInMethodCommand::EndInvitation { person } => end_invitation(db, *person)?,
        SignInMethodCommand::RecordClaimedEmail { issuer, subject, email } => {
            db.execute(
                "UPDATE outside_identity SET claimed_email = ?3 WHERE issuer = ?1 AND subject = ?2",
                params![issuer, subject, email.as_str()],
            )?;
        }
        SignInMethodCommand::Move { from, to, method } => {
            let from = accounts::existing(db, *from)?;
            let to = accounts::existing(db, *to)?;
            move_method(db, envelope, &from, &to, method)?;
        }
        SignInMethodCommand::MoveIssuer { from, to } => move_issuer(db, envelope, from, to)?,
        SignInMethodCommand::ReleaseAddress { person } => details::release(db, envelope, *person)?,
        SignInMethodCommand::Follow { person, identity, details } => {
            details::follow(db, envelope, *person, identity, details)?;
        }
        SignInMethodCommand::Disconnect { person, issuer, subject } => {
            identities::disconnect(db, envelope, *person, (issuer, subject))?;
        }
        SignInMethodCommand::Reassign { person, address, invite_expires_at } => {
            identities::reassign(db, envelope, *person, address, *invite_expires_at)?;
        }
        SignInMethodCommand::Separate { accounts, leaver } => {
            identities::separate(db, envelope, *accounts, *leaver)?;
        }
        SignInMethodCommand::Reconnect { entries } => {
            for entry in entries {
                identities::reconnect(db, envelope, entry)?;
            }
        }
        SignInMethodCommand::ResetSecondFactor { person, keep } => {
            super::credentials::reset_second_factor(db, envelope, *person, *keep)?;
        }
    }
    Ok(CommandOutcome::Done)
}

fn link(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    identity: &ExternalSubject,
    role: Role,
) -> ApplyResult<()> {
    let ExternalSubject { issuer, subject, said_at, .. } = identity;
    if query::accounts::access_policy::is_outdated(db, issuer, subject, *said_at)? {
        return Err(ExternalSubject::stale_token().into());
    }

    let inserted = db.execute(
        "INSERT OR IGNORE INTO outside_identity (issuer, subject, person, role, said_at)
         VALUES (?1, ?2, ?3, ?4, ?5)",
        params![issuer, subject, person, role.as_str(), said_at.0],
    )?;
    if inserted == 0 {
        return Err(Refusal::conflict("this identity has an account by now; sign in again").into());
    }

    // Any password that is left was just presented by the identity's holder.
    db.execute("UPDATE person SET password_by_link = NULL WHERE id = ?1", [person])?;
    attach(db, envelope, person, issuer, subject)?;
    Ok(audit::record(db, envelope, "person.link", person)?)
}

/// Makes an identity open this account. Its claim can raise the account's role, but not lower it.
fn attach(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    issuer: &str,
    subject: &str,
) -> ApplyResult<()> {
    let account = accounts::existing(db, person)?;
    let known = query::accounts::access_policy::identity(db, issuer, subject)?;
    let claimed = known.map_or(Role::Candidate, |known| known.role);

    db.execute(
        "UPDATE outside_identity SET person = ?3, keeps_role = ?4, claimed_email = NULL
         WHERE issuer = ?1 AND subject = ?2",
        params![issuer, subject, person, rank(account.role) > rank(claimed)],
    )?;
    // Candidate is also the claim of a person in no group.
    if claimed != Role::Candidate && rank(claimed) > rank(account.role) {
        change_role(db, envelope, account, claimed)?;
    }
    end_invitation(db, person)
}

fn move_method(
    db: &Connection,
    envelope: &Envelope,
    from: &Person,
    to: &Person,
    method: &SignInMethod,
) -> ApplyResult<()> {
    method.check_move(from, to, envelope.by)?;
    let methods = query::accounts::sign_in_method::list(db, from.id)?;
    if !methods.contains(method) {
        return Err(Refusal::not_found("sign-in method").into());
    }

    match method {
        SignInMethod::Password {} => {
            remove_password(db, envelope, to.id)?;
            db.execute(
                "UPDATE person SET (password_hash, password_by_link) =
                     (SELECT password_hash, password_by_link FROM person WHERE id = ?1)
                 WHERE id = ?2",
                [from.id, to.id],
            )?;
            db.execute(REMOVE_PASSWORD, [from.id])?;
            end_invitation(db, to.id)?;
        }
        SignInMethod::Provider { issuer, subject } => {
            // A stranger may have typed the address and chosen that password.
            if to.is_unconfirmed() {
                remove_password(db, envelope, to.id)?;
            }
            // This undoes a disconnection, after which the work went with the identity.
            let is_back = query::accounts::identity::was_disconnected(db, to.id, issuer, subject)?;
            if is_back && methods.len() == 1 {
                private_work::bring_along(db, envelope.at, from.id, to.id)?;
            }
            attach(db, envelope, to.id, issuer, subject)?;
            identities::replace(db, envelope, to.id, (issuer, subject), false)?;
        }
    }
    if methods.len() == 1 && query::accounts::person::is_last_admin(db, from)? {
        return Err(people::last_admin().into());
    }
    let (from, to) = &details::follow_move(db, envelope, (from, to), method)?;

    db.execute(
        "UPDATE session SET revoked_at = ?2 WHERE person = ?1 AND revoked_at IS NULL",
        params![from.id, envelope.at.0],
    )?;
    account_changes::end_token_shares(db, from.id, envelope.at)?;
    end_invitation(db, from.id)?;
    hide_survey_answers(db, to.id)?;

    report_move(db, envelope, (from, to.id), method, false)?;
    report_move(db, envelope, (to, from.id), method, true)?;
    audit::record(db, envelope, "person.method_out", from.id)?;
    Ok(audit::record(db, envelope, "person.method_in", to.id)?)
}

/// Records a move for the account's owner, and emails them.
fn report_move(
    db: &Connection,
    envelope: &Envelope,
    (account, other): (&Person, PersonId),
    method: &SignInMethod,
    is_added: bool,
) -> ApplyResult<()> {
    let seq = query::accounts::sign_in_method::moves(db, account.id)?.len();
    if seq >= MOVES_MAX {
        let detail = "this account's sign-in methods were moved too often; create a reset link";
        return Err(Refusal::conflict(detail).into());
    }
    db.execute(
        "INSERT INTO sign_in_move (person, seq, other, is_added, issuer, by, at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
        params![
            account.id,
            seq as i64,
            other,
            is_added,
            method.issuer(),
            envelope.by,
            envelope.at.0
        ],
    )?;

    if !query::operations::mail::is_reachable(account) {
        return Ok(());
    }
    queue(db, envelope.at, &QueuedEmail::new(MOVE_EMAIL, account.id))
}

fn move_issuer(db: &Connection, envelope: &Envelope, from: &str, to: &str) -> ApplyResult<()> {
    if !db.prepare("SELECT 1 FROM outside_identity WHERE issuer = ?1")?.exists([from])? {
        return Err(Refusal::field("from", "no account signs in with this issuer").into());
    }

    // A subject that got a second account at the new address is listed among the duplicates.
    db.execute(
        "UPDATE outside_identity AS later SET claimed_email = coalesce(p.sign_in_email, p.email)
         FROM outside_identity AS earlier JOIN person AS p ON p.id = earlier.person
         WHERE earlier.issuer = ?1 AND later.issuer = ?2 AND later.subject = earlier.subject
         AND later.person <> earlier.person",
        [from, to],
    )?;
    // A person who has already linked the new address needs only that row.
    db.execute(
        "DELETE FROM outside_identity WHERE issuer = ?1 AND ?1 <> ?2 AND (subject, person) IN (
             SELECT subject, person FROM outside_identity WHERE issuer = ?2)",
        [from, to],
    )?;
    // An account keeps the identity that it has at the new address. Older nodes give it both.
    db.execute(
        "UPDATE OR IGNORE outside_identity SET issuer = ?2 WHERE issuer = ?1
         AND NOT (?3 AND person IN (SELECT person FROM outside_identity WHERE issuer = ?2))",
        params![from, to, query::accounts::identity::known(db)?],
    )?;
    Ok(audit::record(db, envelope, "issuer.move", format!("{from} → {to}"))?)
}

const REMOVE_PASSWORD: &str =
    "UPDATE person SET password_hash = NULL, password_by_link = NULL WHERE id = ?1";

/// Removes the password, and ends everything that its holder could have opened.
pub(super) fn remove_password(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
) -> ApplyResult<()> {
    db.execute(REMOVE_PASSWORD, [person])?;
    people::revoke_all(db, person, envelope.at)
}

/// Ends the account's invitation and reset links.
pub(super) fn end_invitation(db: &Connection, person: PersonId) -> ApplyResult<()> {
    db.execute(
        "UPDATE person SET invite_expires_at = NULL, invite_generation = invite_generation + 1
         WHERE id = ?1",
        [person],
    )?;
    Ok(())
}

/// A sign-in method that an admin can arrange must not open earlier survey answers.
pub(super) fn hide_survey_answers(db: &Connection, person: PersonId) -> ApplyResult<()> {
    db.execute("UPDATE demographics SET reader = '' WHERE person = ?1 OR reader = ?1", [person])?;
    Ok(())
}
