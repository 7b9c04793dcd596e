//! Accounts: people, sessions, sign-in, the directory and tokens.

pub(super) mod access_policies;
pub(super) mod account_emails;
pub(super) mod address;
pub(super) mod applicant_name;
pub(super) mod applicant_records;
pub(super) mod credentials;
pub(super) mod directory;
mod identities;
pub(super) mod people;
pub(super) mod person_index;
pub(super) mod private_work;
pub(super) mod sign_in_methods;
pub(super) mod sign_in_policy;
pub(super) mod tokens_and_keys;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::Connection;

use super::ApplyResult;
use crate::query;

/// Loads an account, or refuses the command.
pub(super) fn existing(db: &Connection, id: PersonId) -> ApplyResult<Person> {
    Ok(query::accounts::person::by_id(db, id)?.ok_or_else(|| Refusal::not_found("person"))?)
}

/// Refuses to make staff or a coach of an account that anyone could have created. Older nodes
/// allow it, and all nodes must decide alike.
pub(super) fn check_promotion(db: &Connection, person: &Person) -> ApplyResult<()> {
    if !person.is_unconfirmed() || query::schema_version::current(db)? < IDENTITY {
        return Ok(());
    }

    let detail = "this address is not confirmed, so the account may belong to another person; \
        ask them to confirm it, or add the person to invite them";
    Err(Refusal::conflict(detail).about("role").with_key(ErrorKey::RoleNeedsAddress).into())
}

/// Refuses to make an account of a guest whose address an account has.
fn check_address_is_free(db: &Connection, person: &Person) -> ApplyResult<()> {
    let holder = query::accounts::address::account_with(db, person.email.as_str())?;
    if holder.is_some_and(|holder| holder.id != person.id) {
        return Err(email_taken().into());
    }
    Ok(())
}

/// The refusal for a duplicate email address.
fn email_taken() -> Refusal {
    let key = ErrorKey::EmailTaken;
    Refusal::conflict("an account with this email address already exists")
        .about("email")
        .with_key(key)
}
