//! An account as admins see it.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::PersonId;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_services::app::App;
use greenroom_store::Fault;
use greenroom_store::query::accounts::applicant_record;
use greenroom_store::query::operations::mail::is_reachable;
use greenroom_store::query::{Connection, groups};
use serde::Serialize;
use utoipa::ToSchema;

use super::sign_in_methods::{self, AccountMethod};
use crate::groups::last_coach::{self, GroupToHandOver};

/// A person's account, as admins see it.
#[derive(Serialize, ToSchema)]
pub(crate) struct PersonResponse {
    pub(super) id: PersonId,
    email: Email,
    /// The address that was typed on a group's join page, and that may be another person's. `email`
    /// is then a placeholder. Setting `email` replaces both.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    sign_in_email: Option<Email>,
    /// True if the address was only typed, and may be another person's. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    email_unconfirmed: bool,
    /// True for a candidate who was never invited to an account. An account can have the same
    /// `email`. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_applicant_record: bool,
    /// Only when reading: the records with this account's applications, which are disabled apart.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    applicant_ids: Vec<PersonId>,
    /// Only when reading: the address that it gave up, while it has no other.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    former_email: Option<Email>,
    /// Only when reading: how it signs in, with the password first. Absent if there is no way.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    sign_in_methods: Vec<AccountMethod>,
    display_name: String,
    role: Role,
    /// Only when reading: true if an admin has allowed them to coach. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_coach: bool,
    /// Only when reading: the active groups that would have no coach without them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    only_coach_of: Vec<GroupToHandOver>,
    state: AccountState,
    disabled: bool,
    created_at: Time,
    /// Only in the response to a write, while an invitation is pending. It is never shown to API
    /// tokens.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) invite_url: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) invite_expires_at: Option<Time>,
    /// Set if this request queued an email with a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) emailed: Option<bool>,
    /// Only in the list: why the email with the pending link could not be delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) email_error: Option<String>,
}

/// The status of an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum AccountState {
    Invited,
    Active,
    Disabled,
}

pub(super) fn view(person: &Person) -> PersonResponse {
    let state = match (person.disabled, person.joined || person.role == Role::Service) {
        (true, _) => AccountState::Disabled,
        (false, true) => AccountState::Active,
        (false, false) => AccountState::Invited,
    };
    PersonResponse {
        id: person.id,
        email: person.email.clone(),
        sign_in_email: person.sign_in_email.as_ref().map(|typed| typed.address.clone()),
        display_name: person.display_name.clone(),
        email_unconfirmed: person.is_unconfirmed(),
        is_applicant_record: person.is_guest() && person.role == Role::Candidate,
        applicant_ids: Vec::new(),
        former_email: None,
        sign_in_methods: Vec::new(),
        role: person.role,
        is_coach: false,
        only_coach_of: Vec::new(),
        state,
        disabled: person.disabled,
        created_at: person.created_at,
        emailed: None,
        email_error: None,
        invite_url: None,
        invite_expires_at: None,
    }
}

/// The same with the fields that only a read has, without the `hidden` applicant's records.
pub(super) fn describe(
    db: &Connection,
    app: &App,
    person: &Person,
    hidden: &BTreeSet<PersonId>,
) -> Result<PersonResponse, Fault> {
    let mut response = view(person);
    response.applicant_ids = applicant_record::of_account(db, person.id)?;
    response.applicant_ids.retain(|id| !hidden.contains(id));

    response.former_email = former_email(db, person)?;
    response.sign_in_methods = sign_in_methods::describe(db, app, person.id)?;

    response.is_coach = groups::access(db, person.id, None)?.is_allowed;
    if response.is_coach || person.role == Role::Admin {
        response.only_coach_of = last_coach::depending_on(db, person)?;
    }
    Ok(response)
}

/// The address that an account gave up, while it has no other.
pub(super) fn former_email(db: &Connection, person: &Person) -> Result<Option<Email>, Fault> {
    if is_reachable(person) { Ok(None) } else { applicant_record::former_address(db, person.id) }
}
