//! Creates a candidate together with their CV, from an application or from a file that staff have.
//!
//! **Invariant:** an existing account stays as its owner sees it, and so does the CV of an
//! application that is still being considered.

use greenroom_domain::accounts::person::{BY_INTERVIEW, Role};
use greenroom_domain::command::{CommandOutcome, Envelope, NewPerson, ProfileCommand};
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::candidate_profile::ImportedProfile;
use greenroom_domain::hiring::document::NewDocument;
use greenroom_domain::hiring::intake::{
    ApplicationAnswer, CandidateWithCv, RECEIPT_EMAIL, no_page,
};
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::schema_version::LATER_STEPS;
use greenroom_domain::text_coverage::TextCoverage;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{notification, uploads};
use crate::apply::ApplyResult;
use crate::apply::accounts::address::ties;
use crate::apply::accounts::{applicant_name, existing, people};
use crate::apply::hiring::alerts::{self, NewAlert};
use crate::apply::hiring::{application_state, candidate_profile, documents, positions};
use crate::apply::operations::outbox;
use crate::query;
use crate::query::accounts::applicant_record;
use crate::query::hiring::candidate_profile::cv_in;
use crate::query::hiring::intake::ApplicantState;
use crate::query::hiring::typed_address::{self, Typist};

pub(super) fn apply(
    db: &Connection,
    envelope: &Envelope,
    (candidate, further): (&CandidateWithCv, &[NewDocument]),
    (answers, other_positions): (&[ApplicationAnswer], bool),
    link_issued_at: Time,
) -> ApplyResult<()> {
    let position = candidate.position;
    query::hiring::intake::opening(db, position)?.ok_or_else(no_page)?;
    let sender = (&candidate.email, candidate.name.as_str());
    let state = query::hiring::intake::applicant_state(db, position, sender, link_issued_at)?;
    if state == ApplicantState::Applied {
        return Ok(());
    }
    // The link names the author, whoever is signed in on that device.
    let mut envelope = Envelope { by: None, ..envelope.clone() };
    let (person, earlier_name) = record_for_form(db, &envelope, candidate)?;
    envelope.by = Some(person);
    applicant_name::sent(db, person, &candidate.name)?;

    let is_restart = state == ApplicantState::MayApply
        && query::hiring::position::has_applicant(db, position, person)?
        && query::schema_version::current(db)? >= LATER_STEPS;
    if state == ApplicantState::MayApply {
        if !query::operations::privacy::is_held(db, person)? {
            let application = (person, ProfileScope::Position(position));
            documents::delete_own(db, envelope.at, application, &candidate.file)?;
        }
        // Before the candidate is added, which would adopt a CV from outside any position.
        add_cv_if_missing(db, &envelope, person, candidate)?;
        enter(db, &envelope, person, candidate)?;
        // A returning applicant is listed among the newest. The history keeps the first date.
        db.prepare_cached("UPDATE applicant SET at = ?3 WHERE position = ?1 AND person = ?2")?
            .execute(params![position, person, envelope.at.0])?;
        application_state::change(db, &envelope, (position, person), ApplicationChange::Apply)?;
    } else {
        add_cv_if_missing(db, &envelope, person, candidate)?;
    }

    // If another CV was kept, theirs follows it.
    let (file, text) = (candidate.file.clone(), candidate.text.clone());
    let cv = NewDocument { file, text, coverage: TextCoverage::default() };
    for document in [&cv].into_iter().chain(further) {
        documents::add_from_form(db, &envelope, (position, person), document)?;
    }

    touch_profile(db, envelope.at, person, candidate)?;
    db.prepare_cached(
        "INSERT INTO application_form (person, position, number, at, name, body)
         SELECT ?1, ?2, count(*) + 1, ?3, ?4, ?5 FROM application_form
         WHERE person = ?1 AND position = ?2",
    )?
    .execute(params![
        person,
        position,
        envelope.at.0,
        candidate.name,
        serde_json::to_string(answers)?
    ])?;
    ties::follow_form(db, &existing(db, person)?, &earlier_name)?;
    if query::hiring::screening::known(db)? {
        complete_form(db, person, candidate, other_positions)?;
        if is_restart {
            let subject = alerts::subject_of((position, person));
            let task = NewAlert::new(AlertKind::Reapplied, person, subject);
            alerts::raise(db, envelope.at, &NewAlert { position: Some(position), ..task })?;
        } else if state == ApplicantState::MayApply {
            notification::queue(db, envelope.at, position)?;
        }
    }
    let receipt = QueuedEmail {
        position: Some(position),
        candidate: Some(person),
        ..QueuedEmail::new(RECEIPT_EMAIL, person)
    };
    outbox::emails::queue(db, envelope.at, &receipt)
}

pub(super) fn import(
    db: &Connection,
    envelope: &Envelope,
    candidate: &CandidateWithCv,
) -> ApplyResult<CommandOutcome> {
    let typist = Typist { person: envelope.by, position: Some(candidate.position) };
    let found = typed_address::record(db, typist, &candidate.email, &candidate.name)?;
    let person = found.map_or_else(|| add(db, envelope, candidate), |record| Ok(record.id))?;
    applicant_name::listed(db, person, &candidate.name)?;

    let is_known = query::hiring::position::has_applicant(db, candidate.position, person)?;
    add_cv_if_missing(db, envelope, person, candidate)?;
    if !is_known {
        enter(db, envelope, person, candidate)?;
        let application = (candidate.position, person);
        application_state::change(db, envelope, application, ApplicationChange::Import)?;
    }
    touch_profile(db, envelope.at, person, candidate)?;
    Ok(CommandOutcome::Entered { added: u64::from(!is_known), known: u64::from(is_known) })
}

/// Stores what older schema versions do not, and has the answers indexed. The applicant's phone
/// number replaces an earlier one, unless a legal hold keeps that.
fn complete_form(
    db: &Connection,
    person: PersonId,
    CandidateWithCv { position, phone, .. }: &CandidateWithCv,
    other_positions: bool,
) -> ApplyResult<()> {
    db.prepare_cached(
        "UPDATE application_form SET allows_other_positions = nullif(?3, 0)
         WHERE person = ?1 AND position = ?2 AND number =
             (SELECT max(number) FROM application_form WHERE person = ?1 AND position = ?2)",
    )?
    .execute(params![person, position, other_positions])?;
    db.prepare_cached(
        "UPDATE candidate_profile SET phone = coalesce(?3, phone)
         WHERE person = ?1 AND scope = ?2 AND (phone IS NULL OR NOT ?4)",
    )?
    .execute(params![
        person,
        position,
        phone,
        query::operations::privacy::is_held(db, person)?
    ])?;
    db.prepare_cached("UPDATE search_entry SET terms = NULL WHERE person = ?1 AND position = ?2")?
        .execute(params![person, position])?;
    Ok(())
}

/// Returns the record and its name so far. The applicant's own name replaces one that staff typed
/// for this position alone.
fn record_for_form(
    db: &Connection,
    envelope: &Envelope,
    candidate: &CandidateWithCv,
) -> ApplyResult<(PersonId, String)> {
    let CandidateWithCv { position, email, name, .. } = candidate;
    let Some(record) = applicant_record::for_form(db, *position, (email, name))? else {
        return Ok((add(db, envelope, candidate)?, name.clone()));
    };

    if applicant_record::has_own_names(db)?
        && record.display_name != *name
        && applicant_record::is_unclaimed(db, *position, record.id)?
    {
        let envelope = Envelope { by: Some(record.id), ..envelope.clone() };
        people::change(db, &envelope, record.id, Some(name), None, None, None)?;
    }
    Ok((record.id, record.display_name))
}

fn add(db: &Connection, envelope: &Envelope, candidate: &CandidateWithCv) -> ApplyResult<PersonId> {
    let person = NewPerson {
        id: candidate.new_id,
        email: candidate.email.clone(),
        display_name: candidate.name.clone(),
        role: Role::Candidate,
        password_hash: None,
        invite_expires_at: Some(BY_INTERVIEW),
    };
    people::add(db, envelope, &person)?;
    Ok(person.id)
}

/// Adds the person to the position, and fills in the details that are missing.
fn enter(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    candidate: &CandidateWithCv,
) -> ApplyResult<()> {
    positions::add_candidates(db, envelope, candidate.position, &[person])?;
    let profiles = vec![ImportedProfile {
        person,
        phone: candidate.phone.clone(),
        source: Some(candidate.source.clone()),
        other: Vec::new(),
    }];
    let scopes = [ProfileScope::Position(candidate.position)];
    candidate_profile::apply(db, envelope, Some(&scopes), &ProfileCommand::Import { profiles })?;
    Ok(())
}

fn add_cv_if_missing(
    db: &Connection,
    envelope: &Envelope,
    person: PersonId,
    candidate: &CandidateWithCv,
) -> ApplyResult<()> {
    if cv_in(db, person, Some(ProfileScope::Position(candidate.position)))?.is_some() {
        return Ok(());
    }
    uploads::keep(db, envelope.at, person, &candidate.file)?;
    db.prepare_cached(
        "INSERT INTO candidate_cv (person, scope, file, by, at, text)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![
        person,
        candidate.position,
        candidate.file.id,
        envelope.by.unwrap_or(person).to_string(),
        envelope.at.0,
        candidate.text
    ])?;
    Ok(())
}

/// Retention finds a CV and a form by the profile's row.
fn touch_profile(
    db: &Connection,
    at: Time,
    person: PersonId,
    candidate: &CandidateWithCv,
) -> ApplyResult<()> {
    db.prepare_cached(
        "INSERT INTO candidate_profile (person, scope, updated_at) VALUES (?1, ?2, ?3)
         ON CONFLICT DO UPDATE SET updated_at = ?3",
    )?
    .execute(params![person, candidate.position, at.0])?;
    Ok(())
}
