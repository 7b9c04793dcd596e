//! The one step that proves an email address. `auth/DESIGN.md` has the rules.

pub(super) mod before_33;
pub(in crate::apply) mod changes;
#[cfg(test)]
mod tests;
pub(in crate::apply) mod ties;

use greenroom_domain::accounts::address::Proof;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::IDENTITY;
use greenroom_domain::text_validation::Email;
use rusqlite::{Connection, params};

use super::identities::details;
use super::people;
use crate::apply::groups::joining;
use crate::apply::{ApplyResult, accounts};
use crate::query;
use crate::query::accounts::address::account_with;
use crate::query::accounts::applicant_record;

/// Gives an account the address, unless it already has a proven one, and takes in the records with
/// it. If another enabled account has the address, both stay.
pub(in crate::apply) fn prove(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    address: &Email,
    proof: &Proof,
) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    if query::operations::mail::is_reachable(&person) {
        if person.shown_email() == address {
            ties::take_in(db, &person)?;
        }
        return Ok(());
    }
    if person.is_unconfirmed() && person.shown_email() != address {
        let detail = "this account has another email address; sign out and open the link again";
        return Err(Refusal::conflict(detail).into());
    }

    if let Proof::Mailbox { password_hash } = proof {
        db.execute(
            "UPDATE person SET password_hash = ?2, invite_expires_at = NULL,
             invite_generation = invite_generation + 1 WHERE id = ?1",
            params![id, password_hash],
        )?;
        db.execute("DELETE FROM outside_identity WHERE person = ?1", [id])?;
        people::revoke_all(db, id, envelope.at)?;
    }

    let email = address.as_str();
    if applicant_record::known(db)? && make_free(db, envelope, email)? {
        changes::rename(db, envelope, id, address)?;
    } else if query::accounts::person::by_email(db, email)?.is_none() {
        people::change(db, envelope, id, None, Some(address), None, None)?;
    } else {
        db.execute(
            "UPDATE person SET sign_in_email = ?2, sign_in_email_confirmed = 1 WHERE id = ?1",
            params![id, email],
        )?;
        ties::take_in(db, &accounts::existing(db, id)?)?;
        people::audit_entries::record(db, envelope, &person)?;
    }

    // Older nodes stop here, and all nodes must have the same rows.
    if query::schema_version::current(db)? >= IDENTITY {
        ties::share_holds(db, id)?;
        joining::invitations::settle(db, id)?;
    }
    Ok(())
}

/// Has a leaver give the address up, and returns whether no account has it then.
fn make_free(db: &Connection, envelope: &Envelope, email: &str) -> ApplyResult<bool> {
    if let Some(leaver) = account_with(db, email)?.filter(|holder| holder.disabled) {
        details::release(db, envelope, leaver.id)?;
    }
    Ok(account_with(db, email)?.is_none())
}

/// Proves the address that was typed for an account, if any.
pub(in crate::apply) fn prove_typed(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    proof: &Proof,
) -> ApplyResult<()> {
    let Some(typed) = accounts::existing(db, id)?.sign_in_email else { return Ok(()) };
    prove(db, envelope, id, &typed.address, proof)
}
