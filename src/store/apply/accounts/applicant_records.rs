//! Moves the applications of a row that is also an account to a record of their own.
//!
//! **Invariant:** from schema version 33, no command leaves an account with an application.

pub(in crate::apply) mod by_name;
mod rows;

use greenroom_domain::accounts::person::{BY_INTERVIEW, Person, Role};
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::command::{AccountCommand, Command, Envelope, NewPerson, PositionCommand};
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use sha2::{Digest, Sha256};
use uuid::Builder;

use super::address::ties;
use crate::apply::{ApplyResult, RoomCache};
use crate::query::accounts::{address, applicant_record, person};
use crate::{Fault, query};

/// The records with one email address. Every look-up of the address reads them all.
const RECORDS_PER_ADDRESS_MAX: usize = 100;

/// A row that a command may turn into an account, as it was before.
pub(in crate::apply) struct Pending {
    before: Person,
    /// Whether the command proves the row's address.
    is_proof: bool,
}

/// Call it before the command, which may change the name.
pub(in crate::apply) fn pending(db: &Connection, command: &Command) -> Result<Vec<Pending>, Fault> {
    let mut found = Vec::new();
    for part in command.parts() {
        if let Some(id) = part.may_make_account()
            && applicant_record::known(db)?
        {
            let is_proof = !matches!(
                part,
                Command::Account(AccountCommand::Update { .. })
                    | Command::SignInMethod(SignInMethodCommand::Move { .. })
            );
            found.extend(person::by_id(db, id)?.map(|before| Pending { before, is_proof }));
        }
    }
    Ok(found)
}

/// Follows up the rows that a command has made accounts, and the accounts that it made candidates.
pub(in crate::apply) fn follow(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    pending: Vec<Pending>,
) -> Result<(), Fault> {
    for Pending { before, is_proof } in pending {
        let Some(account) = account(db, before.id)? else { continue };
        db.prepare_cached("UPDATE person SET owner_account = NULL WHERE id = ?1")?
            .execute([account.id])?;

        if applicant_record::has_applications(db, account.id)? {
            let form = "SELECT 1 FROM application_form WHERE person = ?1";
            let has_sent_name = db.prepare_cached(form)?.exists([account.id])?;
            let name = if has_sent_name { &before.display_name } else { &account.display_name };
            separate(db, envelope.at, &account, name)?;
            rooms.clear();
        }
        if is_proof {
            ties::take_in(db, &account)?;
        }
    }

    // The proposer found a record, or an earlier schema version, and that has changed since.
    for part in envelope.command.parts() {
        if let Command::Position(PositionCommand::AddCandidates { people, .. }) = part
            && applicant_record::known(db)?
            && separate_each(db, envelope.at, people)?
        {
            rooms.clear();
        }
    }
    Ok(())
}

/// Whether a record with a new guest's address and name exists. `None` if the address alone decides.
pub(super) fn is_name_taken(db: &Connection, new: &NewPerson) -> ApplyResult<Option<bool>> {
    let email = new.email.as_str();
    let may_share = new.role == Role::Candidate
        || (new.role == Role::Observer && address::account_with(db, email)?.is_none());
    let is_guest = new.password_hash.is_none() && new.invite_expires_at == Some(BY_INTERVIEW);
    if !is_guest || !may_share || !applicant_record::has_own_names(db)? {
        return Ok(None);
    }

    let records = applicant_record::with_address(db, email)?.open;
    if records.len() >= RECORDS_PER_ADDRESS_MAX {
        let detail = format!("too many candidates have the email address {email}; use another");
        return Err(Refusal::conflict(detail).into());
    }
    Ok(Some(records.iter().any(|record| record.display_name == new.display_name)))
}

/// Completes the upgrade to schema version 33. Each account's rows are found by an index, so the
/// work grows with what is moved.
pub(in crate::apply) fn separate_all(db: &Connection, at: Time) -> Result<(), Fault> {
    let applicants: Vec<PersonId> = db
        .prepare(
            "SELECT person FROM applicant UNION SELECT person FROM application_event
             UNION SELECT m.person FROM appointment AS a CROSS JOIN member AS m USING (interview)
             WHERE a.position IS NOT NULL AND m.part = 'candidate' ORDER BY 1",
        )?
        .query_map([], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    separate_each(db, at, &applicants)?;

    let own_names =
        "UPDATE person SET display_name = nickname, nickname = NULL WHERE nickname IS NOT NULL";
    db.execute(own_names, [])?;
    Ok(())
}

/// Returns whether it has moved anything.
fn separate_each(db: &Connection, at: Time, applicants: &[PersonId]) -> Result<bool, Fault> {
    let mut has_moved = false;
    for id in applicants {
        if let Some(account) = account(db, *id)?
            && applicant_record::has_applications(db, *id)?
        {
            separate(db, at, &account, &account.display_name)?;
            has_moved = true;
        }
    }
    Ok(has_moved)
}

/// The row with this id, unless it is a record.
fn account(db: &Connection, id: PersonId) -> Result<Option<Person>, Fault> {
    Ok(match person::by_id(db, id)? {
        Some(row) if !address::is_record(db, &row)? => Some(row),
        _ => None,
    })
}

/// The account keeps its id. What an admin has disabled stays so, but a departure from the
/// directory does not stop an application.
fn separate(db: &Connection, at: Time, account: &Person, name: &str) -> Result<(), Fault> {
    let mut bytes = [0; 10];
    bytes.copy_from_slice(&Sha256::digest(format!("record of {}", account.id))[..10]);
    let id = PersonId(Builder::from_unix_timestamp_millis(at.0.unsigned_abs(), &bytes).into_uuid());

    let is_reachable = query::operations::mail::is_reachable(account);
    let email = if is_reachable { account.shown_email() } else { &account.email };
    db.prepare_cached(
        "INSERT INTO person
         (id, legacy_key, email, display_name, role, created_at, invite_expires_at, disabled)
         SELECT ?1, ?1, ?2, ?3, 'candidate', created_at, ?4, disabled AND NOT EXISTS (
             SELECT 1 FROM outside_identity WHERE person = ?5 AND status = 'disabled')
         FROM person WHERE id = ?5",
    )?
    .execute(params![id, email.as_str(), name, BY_INTERVIEW.0, account.id])?;

    ties::tie(db, id, account.id)?;
    rows::move_applications(db, account.id, id)
}
