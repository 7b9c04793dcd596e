//! Applies setup and account commands: accounts, invite links, sessions and contexts.

pub(in crate::apply) mod account_changes;
pub(in crate::apply) mod audit_entries;

use greenroom_domain::accounts::person::{BY_INTERVIEW, CandidateContext, Person, Role, Session};
use greenroom_domain::command::{CommandOutcome, Envelope, NewPerson};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{ClusterId, PersonId, SessionId};
use greenroom_domain::limit::http::LOGINS_PER_PERSON_MAX;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::address::{before_33, changes, ties};
use super::{check_address_is_free, email_taken, existing};
use crate::apply::ApplyResult;
use crate::apply::hiring::search_index::keeping_cv_terms;
use crate::apply::practice::cv_corrections;
use crate::query::accounts::applicant_record;
use crate::{audit, query};

pub(in crate::apply) fn bootstrap(
    db: &Connection,
    envelope: &Envelope,
    cluster_id: ClusterId,
    signing_key: &str,
    link_key: &str,
) -> ApplyResult<CommandOutcome> {
    if query::operations::cluster::identity(db)?.is_some() {
        return Err(Refusal::conflict("this cluster has already been founded").into());
    }
    db.execute(
        "INSERT INTO cluster (one, id, signing_key, link_key, founded_at)
         VALUES (1, ?1, ?2, ?3, ?4)",
        params![cluster_id, signing_key, link_key, envelope.at.0],
    )?;
    audit::record(db, envelope, "cluster.found", cluster_id)?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn set_up(
    db: &Connection,
    envelope: &Envelope,
    organisation: &str,
    admin: &NewPerson,
    session: &Session,
) -> ApplyResult<CommandOutcome> {
    if query::operations::cluster::identity(db)?
        .is_none_or(|identity| identity.organisation.is_some())
    {
        return Err(Refusal::new(
            RefusalCode::SetupDone,
            "setup is already complete; sign in instead",
        )
        .into());
    }
    db.execute(
        "UPDATE cluster SET organisation = ?1, set_up_at = ?2",
        params![organisation, envelope.at.0],
    )?;
    let person = insert(db, envelope, admin)?;
    audit::record(db, envelope, "setup", person.id)?;
    insert_session(db, session)?;
    Ok(CommandOutcome::SignedIn { person: Box::new(person), session: session.clone() })
}

pub(in crate::apply) fn add(
    db: &Connection,
    envelope: &Envelope,
    new: &NewPerson,
) -> ApplyResult<CommandOutcome> {
    let person = insert(db, envelope, new)?;
    crate::apply::language::inherit(db, envelope, person.id)?;

    // An account's record is no new person, and an entry would tell a rival of the application.
    let is_tied = query::accounts::applicant_record::known(db)?
        && !query::accounts::address::accounts_of(db, person.id)?.is_empty();
    if !is_tied {
        audit::record(db, envelope, "person.add", person.id)?;
    }
    Ok(CommandOutcome::Person { person: Box::new(person) })
}

pub(in crate::apply) fn change(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    display_name: Option<&str>,
    email: Option<&Email>,
    role: Option<Role>,
    disabled: Option<bool>,
) -> ApplyResult<CommandOutcome> {
    let original = existing(db, id)?;
    if let Some(email) = email
        && applicant_record::known(db)?
    {
        changes::edit(db, envelope.at, id, email)?;
    }

    let before = existing(db, id)?;
    let mut person = before.clone();
    let was_last_admin = query::accounts::person::is_last_admin(db, &person)?;
    if let Some(name) = display_name {
        super::applicant_name::rename(db, envelope.by, &mut person, name)?;
    }
    if let Some(email) = email.filter(|email| **email != person.email) {
        before_33::edit(db, envelope, &mut person, email)?;
    }
    if role.is_some_and(|role| (role == Role::Service) != (person.role == Role::Service)) {
        let detail = "an account cannot be changed between a person and a service account; add \
             another account";
        return Err(Refusal::conflict(detail).into());
    }
    if role.is_some_and(|role| role != before.role && role != Role::Candidate) {
        crate::apply::accounts::check_promotion(db, &before)?;
    }
    person.role = role.unwrap_or(person.role);
    if before.is_guest() && !person.is_guest() {
        check_address_is_free(db, &person)?;
    }
    person.disabled = disabled.unwrap_or(person.disabled);
    let is_admin = person.role == Role::Admin && !person.disabled;
    if was_last_admin && !is_admin {
        let field = if person.role == Role::Admin { "disabled" } else { "role" };
        return Err(last_admin().about(field).with_key(ErrorKey::LastAdmin).into());
    }
    let mut update = db.prepare_cached(
        "UPDATE person SET display_name = ?2, role = ?3, disabled = ?4, email = ?5,
         invite_generation = ?6 WHERE id = ?1",
    )?;
    let values = params![
        id,
        person.display_name,
        person.role.as_str(),
        person.disabled,
        person.email.as_str(),
        person.invite_generation
    ];
    keeping_cv_terms(db, &person, || update.execute(values))?;
    crate::apply::groups::roster_order::renamed(db, &person)?;
    ties::share_holds(db, id)?;
    if person.disabled {
        revoke_all(db, id, envelope.at)?;
    }
    let person = account_changes::account_changed(db, envelope.at, &before, person)?;
    audit_entries::record(db, envelope, &original)?;
    Ok(CommandOutcome::Person { person: Box::new(person) })
}

pub(in crate::apply) fn renew_invite(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    expires_at: Time,
) -> ApplyResult<CommandOutcome> {
    let mut person = existing(db, id)?;
    if person.disabled {
        return Err(Refusal::conflict("this account is disabled; enable it first").into());
    }
    if person.role == Role::Service {
        let detail = "a service account cannot sign in; create an API token for it instead";
        return Err(Refusal::conflict(detail).into());
    }
    check_address_is_free(db, &person)?;
    person.invite_generation += 1;
    person.invite_expires_at = Some(expires_at);
    db.prepare_cached(
        "UPDATE person SET invite_generation = ?2, invite_expires_at = ?3 WHERE id = ?1",
    )?
    .execute(params![id, person.invite_generation, expires_at.0])?;
    audit::record(db, envelope, "person.invite", id)?;
    Ok(CommandOutcome::Person { person: Box::new(person) })
}

pub(in crate::apply) fn accept(
    db: &Connection,
    envelope: &Envelope,
    id: PersonId,
    generation: u32,
    display_name: Option<&str>,
    password_hash: &str,
    session: &Session,
) -> ApplyResult<CommandOutcome> {
    let mut person = existing(db, id)?;
    let is_valid = person.invite_generation == generation
        && !person.disabled
        && person.invite_expires_at.is_some_and(|end| end > envelope.at);
    if !is_valid {
        return Err(Refusal::not_found("invitation").into());
    }
    check_address_is_free(db, &person)?;
    account_changes::password_set_by_link(db, &person)?;
    if let Some(name) = display_name {
        super::applicant_name::rename(db, Some(id), &mut person, name)?;
        crate::apply::groups::roster_order::renamed(db, &person)?;
    }
    person.joined = true;
    person.invite_expires_at = None;
    // A new generation invalidates the link that was used.
    person.invite_generation += 1;
    let mut update = db.prepare_cached(
        "UPDATE person SET display_name = ?2, password_hash = ?3, invite_expires_at = NULL,
         invite_generation = ?4 WHERE id = ?1",
    )?;
    let values = params![id, person.display_name, password_hash, person.invite_generation];
    keeping_cv_terms(db, &person, || update.execute(values))?;
    // A reset may follow a compromise, so revoke every older session.
    revoke_all(db, id, envelope.at)?;
    insert_session(db, session)?;
    audit::record(db, envelope, "person.accept", id)?;
    Ok(CommandOutcome::SignedIn { person: Box::new(person), session: session.clone() })
}

pub(in crate::apply) fn open_session(
    db: &Connection,
    envelope: &Envelope,
    session: &Session,
) -> ApplyResult<CommandOutcome> {
    let person = existing(db, session.person)?;
    if person.disabled {
        return Err(
            Refusal::new(RefusalCode::AuthInvalid, "wrong email address or password").into()
        );
    }
    insert_session(db, session)?;
    // Older nodes do not write this entry, and all nodes must have the same rows.
    if query::schema_version::current(db)? >= schema_version::TRUST {
        audit::record(db, envelope, "session.open", session.person)?;
    }
    Ok(CommandOutcome::SignedIn { person: Box::new(person), session: session.clone() })
}

pub(in crate::apply) fn refresh_session(
    db: &Connection,
    at: Time,
    id: SessionId,
    generation: u32,
    expires_at: Time,
) -> ApplyResult<CommandOutcome> {
    let ended = || Refusal::new(RefusalCode::AuthExpired, "this session has ended; sign in again");
    let mut session = query::accounts::person::session(db, id)?.ok_or_else(ended)?;
    let person = existing(db, session.person)?;
    if session.revoked_at.is_some() || session.expires_at <= at || person.disabled {
        return Err(ended().into());
    }
    if session.generation != generation {
        // A reused token means that it or its successor was stolen. Return an outcome, because a
        // refusal would roll the revocation back.
        revoke(db, id, at)?;
        return Ok(CommandOutcome::Done);
    }
    session.generation += 1;
    session.expires_at = expires_at;
    db.prepare_cached("UPDATE session SET generation = ?2, expires_at = ?3 WHERE id = ?1")?
        .execute(params![id, session.generation, expires_at.0])?;
    Ok(CommandOutcome::SignedIn { person: Box::new(person), session })
}

pub(in crate::apply) fn close_session(
    db: &Connection,
    envelope: &Envelope,
    id: SessionId,
) -> ApplyResult<CommandOutcome> {
    revoke(db, id, envelope.at)?;
    if query::accounts::tokens_and_keys::token(db, id)?.is_some() {
        if let Some(session) = query::accounts::person::session(db, id)? {
            account_changes::end_token_shares(db, session.person, envelope.at)?;
        }
        audit::record(db, envelope, "token.remove", id)?;
    }
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn set_context(
    db: &Connection,
    at: Time,
    person: PersonId,
    context: &CandidateContext,
) -> ApplyResult<CommandOutcome> {
    cv_corrections::clear_if_cv_changed(db, person, &context.cv_text)?;
    db.prepare_cached(
        "INSERT OR REPLACE INTO context
         (person, cv_text, job_description, target_role, mode, assist_intensity, updated_at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
    )?
    .execute(params![
        person,
        context.cv_text,
        context.job_description,
        context.target_role,
        context.mode,
        context.assist_intensity,
        at.0
    ])?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn insert(
    db: &Connection,
    envelope: &Envelope,
    new: &NewPerson,
) -> ApplyResult<Person> {
    if is_taken(db, new)? {
        return Err(email_taken().into());
    }
    if let Some(refusal) = query::hiring::quota_checks::of_organisation(db, 1)? {
        return Err(refusal.into());
    }

    let (key, same_id) = query::accounts::person::legacy_key(db)?;
    db.prepare_cached(&format!(
        "INSERT INTO person
         (id, email, display_name, role, password_hash, created_at, invite_expires_at{key})
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7{same_id})"
    ))?
    .execute(params![
        new.id,
        new.email.as_str(),
        new.display_name,
        new.role.as_str(),
        new.password_hash,
        envelope.at.0,
        new.invite_expires_at.map(|end| end.0)
    ])?;

    let person = existing(db, new.id)?;
    ties::find_account(db, &person)?;
    ties::share_holds(db, new.id)?;
    Ok(person)
}

/// Only an applicant's record may share its address with an account.
fn is_taken(db: &Connection, new: &NewPerson) -> ApplyResult<bool> {
    if let Some(is_taken) = super::applicant_records::is_name_taken(db, new)? {
        return Ok(is_taken);
    }

    let is_applicant = new.role == Role::Candidate
        && new.password_hash.is_none()
        && new.invite_expires_at == Some(BY_INTERVIEW);
    Ok(if is_applicant {
        !applicant_record::with_address(db, new.email.as_str())?.open.is_empty()
    } else {
        query::accounts::person::by_email(db, new.email.as_str())?.is_some()
    })
}

/// The refusal to remove the last admin.
pub(in crate::apply) fn last_admin() -> Refusal {
    Refusal::conflict(
        "this is the last admin who can sign in; make another person an admin first, and wait \
         until they have joined",
    )
}

pub(super) fn insert_session(db: &Connection, session: &Session) -> ApplyResult<()> {
    crate::apply::operations::clock_return::note(db, session.created_at)?;

    // Prune this person's expired sessions, so that the table holds only those in use.
    if query::operations::clock::is_trusted(db, session.created_at)? {
        let observed = query::operations::clock::deletion_time(db, session.created_at)?;
        db.prepare_cached("DELETE FROM session WHERE person = ?1 AND expires_at <= ?2")?
            .execute(params![session.person, observed.0])?;
    }
    db.prepare_cached(
        "INSERT INTO session (id, person, generation, created_at, expires_at)
         VALUES (?1, ?2, ?3, ?4, ?5)",
    )?
    .execute(params![
        session.id,
        session.person,
        session.generation,
        session.created_at.0,
        session.expires_at.0
    ])?;
    // Older nodes keep them, and all nodes must have the same rows.
    if query::schema_version::current(db)? >= schema_version::OPERATIONS {
        end_unused(db, session)?;
    }
    Ok(())
}

/// Enforces the session limit: deletes revoked sessions first, then the least recently used. API
/// tokens have their own limit.
fn end_unused(db: &Connection, new: &Session) -> ApplyResult<()> {
    // Opening one guest link many times must not end the session of another.
    let rank = if query::hiring::position_access::known(db)? {
        "row_number() OVER (PARTITION BY interview ORDER BY expires_at DESC, id DESC),"
    } else {
        ""
    };
    db.prepare_cached(&format!(
        "DELETE FROM session WHERE id IN (
             SELECT s.id FROM session AS s WHERE s.person = ?1 AND s.id <> ?2
             AND NOT EXISTS (SELECT 1 FROM api_token AS t WHERE t.session = s.id)
             ORDER BY s.revoked_at IS NOT NULL, {rank} s.expires_at DESC, s.id DESC
             LIMIT -1 OFFSET ?3)"
    ))?
    .execute(params![new.person, new.id, LOGINS_PER_PERSON_MAX as i64 - 1])?;
    Ok(())
}

fn revoke(db: &Connection, id: SessionId, at: Time) -> ApplyResult<()> {
    db.prepare_cached("UPDATE session SET revoked_at = ?2 WHERE id = ?1 AND revoked_at IS NULL")?
        .execute(params![id, at.0])?;
    Ok(())
}

/// Ends every session, API token and link of a person.
pub(in crate::apply) fn revoke_all(db: &Connection, person: PersonId, at: Time) -> ApplyResult<()> {
    db.prepare_cached(
        "UPDATE session SET revoked_at = ?2 WHERE person = ?1 AND revoked_at IS NULL",
    )?
    .execute(params![person, at.0])?;
    account_changes::end_links(db, person, at)
}
