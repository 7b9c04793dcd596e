//! The one step that proves an email address. `auth/DESIGN.md` has the rules.

use greenroom_domain::accounts::address::Proof;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::IDENTITY;
use greenroom_domain::text_validation::Email;
use rusqlite::{Connection, params};

use super::people;
use crate::apply::groups::joining;
use crate::apply::{ApplyResult, accounts};
use crate::{Fault, audit, query};

/// Gives an account the address, unless it already has a proven one. If another row has the
/// address, both stay, and `query::accounts::address` says whether they are one person.
pub(in crate::apply) fn prove(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    address: &Email,
    proof: &Proof,
) -> ApplyResult<()> {
    let person = accounts::existing(db, id)?;
    if query::operations::mail::is_reachable(&person) {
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

    if query::accounts::person::by_email(db, address.as_str())?.is_none() {
        people::change(db, envelope, id, None, Some(address), None, None)?;
    } else {
        db.execute(
            "UPDATE person SET sign_in_email = ?2, sign_in_email_confirmed = 1 WHERE id = ?1",
            params![id, address.as_str()],
        )?;
        audit::record(db, envelope, "person.change", id)?;
    }

    // Older nodes stop here, and all nodes must have the same rows.
    if query::schema_version::current(db)? >= IDENTITY {
        share_holds(db, id)?;
        joining::invitations::settle(db, id)?;
    }
    Ok(())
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

/// Gives a new address to an account and to the record that it has taken in, so that they stay one
/// person. Returns false if it has none. The caller stores the new generation of links.
pub(super) fn change_with_record(
    db: &Connection,
    envelope: &Envelope,
    account: &mut Person,
    address: &Email,
) -> ApplyResult<bool> {
    let Some(record) = query::accounts::address::record_with_address(db, account.id)? else {
        return Ok(false);
    };
    if query::schema_version::current(db)? < IDENTITY {
        return Ok(false);
    }

    people::change(db, envelope, record, None, Some(address), None, None)?;
    let sql = "UPDATE person SET sign_in_email = ?2 WHERE id = ?1";
    db.execute(sql, params![account.id, address.as_str()])?;

    account.sign_in_email = accounts::existing(db, account.id)?.sign_in_email;
    account.invite_generation += 1;
    Ok(true)
}

/// Keeps a record with its account when the record alone gets a new address. That needs an
/// application form, which proved the old address: one that staff typed may be another person's.
pub(super) fn keep_owner(db: &Connection, record: PersonId) -> Result<(), Fault> {
    if query::schema_version::current(db)? >= IDENTITY
        && let Some(account) = query::accounts::address::accounts_of(db, record)?.first()
    {
        let sql = "UPDATE person SET owner_account = ?2
                   WHERE id = ?1 AND EXISTS (SELECT 1 FROM application_form WHERE person = ?1)";
        db.execute(sql, [record, *account])?;
    }
    Ok(())
}

/// Copies the holds on each of a person's records to the others, so that every check finds them.
/// A copy's id is the hold's, a slash and the person's. It is not listed, and ends with the hold.
pub(in crate::apply) fn share_holds(db: &Connection, id: PersonId) -> Result<(), Fault> {
    if query::schema_version::current(db)? < IDENTITY
        || !db.prepare_cached("SELECT 1 FROM hold WHERE ended_at IS NULL")?.exists([])?
    {
        return Ok(());
    }

    db.prepare_cached(
        "INSERT OR IGNORE INTO hold (id, person, reason, by, at)
         SELECT h.id || '/' || other.value, other.value, '', h.by, h.at
         FROM hold AS h, json_each(?1) AS other
         WHERE h.person IN (SELECT value FROM json_each(?1)) AND h.person <> other.value
             AND h.ended_at IS NULL AND NOT instr(h.id, '/')",
    )?
    .execute([serde_json::to_string(&query::accounts::address::records(db, id)?)?])?;
    Ok(())
}
