//! Gives an account or a record another address, or frees a leaver's. From schema version 33.
//!
//! **Invariant:** a record's address follows its account's, and never the other way round.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::ties;
use crate::apply::ApplyResult;
use crate::apply::accounts::people::{account_changes, audit_entries};
use crate::apply::accounts::{email_taken, existing};
use crate::apply::hiring::search_index::keeping_cv_terms;
use crate::audit;
use crate::query::accounts::account_emails::is_in_use;
use crate::query::accounts::{address, applicant_record, person};
use crate::query::operations::mail::is_reachable;

/// Gives an account an address that is proven to be its person's. Its records follow, and it takes
/// in those that have the new address. Refused if another account has it.
pub(in crate::apply) fn rename(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    email: &Email,
) -> ApplyResult<()> {
    let account = existing(db, id)?;
    if account.email != *email {
        if address::account_with(db, email.as_str())?.is_some() {
            return Err(email_taken().into());
        }
        store_with_records(db, envelope.at, &account, email)?;
        audit_entries::record(db, envelope, &account)?;
    }
    Ok(ties::take_in(db, &existing(db, id)?)?)
}

/// Frees a disabled account's address for a successor. The account and the records with the address
/// keep it only as history. That includes records without an account, which may be the leaver's.
pub(in crate::apply) fn release(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
) -> ApplyResult<()> {
    let account = existing(db, id)?;
    if !account.disabled {
        return Err(Refusal::conflict("this account is in use; disable it first").into());
    }
    if !is_reachable(&account) {
        return Ok(());
    }

    let email = account.shown_email().clone();
    let mut rows = vec![account];
    for (row, _) in person::all_by_email(db, email.as_str())? {
        let accounts = address::accounts_of(db, row.id)?;
        let is_unowned = accounts.is_empty() && address::is_guest(db, &row)?;
        if row.id != id && (is_unowned || accounts.contains(&id)) {
            rows.push(row);
        }
    }

    for row in rows {
        let placeholder = Email::new("email", &format!("{}@former.invalid", row.id));
        remember(db, envelope.at, row.id, &email)?;
        store(db, envelope.at, &row, &placeholder.map_err(Refusal::from)?)?;
    }
    Ok(audit::record(db, envelope, "person.change", id)?)
}

/// Stores an address that staff typed. An account gains no record by it. A candidate's correction
/// changes their record alone, and may name an address that an account has.
pub(in crate::apply) fn edit(
    db: &Connection,
    at: Time,
    id: PersonId,
    email: &Email,
) -> ApplyResult<()> {
    let before = existing(db, id)?;
    if before.email == *email {
        return Ok(());
    }
    if is_taken(db, &before, email)? {
        return Err(email_taken().into());
    }

    if address::is_record(db, &before)? {
        ties::untie_typed(db, &before)?;
    }
    store_with_records(db, at, &before, email)?;
    Ok(ties::find_account(db, &existing(db, id)?)?)
}

fn is_taken(db: &Connection, row: &Person, email: &Email) -> ApplyResult<bool> {
    if address::is_guest(db, row)? && applicant_record::has_applications(db, row.id)? {
        return Ok(!applicant_record::with_address(db, email.as_str())?.open.is_empty());
    }

    // An invitation takes in no record until it is accepted, so it may name any guest's address.
    let is_invited = !row.is_guest() && !is_in_use(db, row)?;
    let own = address::taken_in(db, row.id)?;
    let holders = person::all_by_email(db, email.as_str())?;
    Ok(holders
        .iter()
        .any(|(other, _)| !(other.is_guest() && (is_invited || own.contains(&other.id)))))
}

/// A record that staff have given another address keeps that one.
fn store_with_records(db: &Connection, at: Time, row: &Person, email: &Email) -> ApplyResult<()> {
    store(db, at, row, email)?;

    for id in address::taken_in(db, row.id)? {
        let record = existing(db, id)?;
        let is_shared = record.email == row.email || record.email == *row.shown_email();
        if is_shared && record.email != *email {
            remember(db, at, id, &record.email)?;
            store(db, at, &record, email)?;
        }
    }
    Ok(())
}

/// Ends the links that were sent to the old address, which may be in a stranger's mailbox. Emails
/// are addressed when they are sent, so those in the queue go to the new one.
fn store(db: &Connection, at: Time, before: &Person, email: &Email) -> ApplyResult<()> {
    let after = Person {
        email: email.clone(),
        sign_in_email: None,
        invite_generation: before.invite_generation + 1,
        ..before.clone()
    };
    let mut update = db.prepare_cached(
        "UPDATE person SET email = ?2, sign_in_email = NULL, sign_in_email_confirmed = NULL,
         invite_generation = ?3 WHERE id = ?1",
    )?;
    let values = params![after.id, email.as_str(), after.invite_generation];
    keeping_cv_terms(db, &after, || update.execute(values))?;

    account_changes::account_changed(db, at, before, after).map(drop)
}

fn remember(db: &Connection, at: Time, id: PersonId, email: &Email) -> ApplyResult<()> {
    db.prepare_cached("INSERT OR REPLACE INTO former_address VALUES (?1, ?2, ?3)")?
        .execute(params![id, email.as_str(), at.0])?;
    Ok(())
}
