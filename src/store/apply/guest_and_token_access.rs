//! Ties links, consents and passwords to the credential that created them, and ends them with it.
//!
//! **Invariant:** below schema version [`ACCESS`] nothing here changes a row, because older nodes
//! must reach the same state.

use greenroom_domain::command::{AccessCommand, CandidateCommand, CommandOutcome, Envelope};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::super::query;
use super::people::account_changes::replace_links;
use super::{ApplyResult, guests, kits, people, privacy, shares};
use crate::audit;

pub(super) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &AccessCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        AccessCommand::TokenShare { share, interview, token_hash, expires_at, token } => {
            let session = query::person::session(db, *token)?;
            let session = session.filter(|session| session.revoked_at.is_none());
            let session = session.ok_or_else(|| Refusal::denied("this token was revoked"))?;
            let expires_at = session.expires_at.min(*expires_at);
            let outcome = shares::share(db, envelope, *share, *interview, token_hash, expires_at)?;
            db.prepare_cached("UPDATE share SET token = ?2 WHERE id = ?1")?
                .execute([share.to_string(), token.to_string()])?;
            Ok(outcome)
        }
        AccessCommand::GuestConsent { interview, person, given, text, sha256, session } => {
            privacy::consent(db, envelope, *interview, *person, *given, (text, sha256))?;
            note_guest_consent(db, envelope, *interview, *person, *session)
        }
        AccessCommand::GuestDemographics { interview, demographics, session } => {
            let demographics = *demographics;
            guests::apply(db, envelope, *interview, &CandidateCommand::Describe { demographics })?;
            db.prepare_cached("UPDATE demographics SET reader = ?2 WHERE person = ?1")?
                .execute(params![envelope.by.map(|by| by.to_string()), session.to_string()])?;
            Ok(CommandOutcome::Done)
        }
        AccessCommand::ReissueLink { interview, person, tell: notifications } => {
            reissue_link(db, envelope, *interview, *person)?;
            super::outbox::send(db, notifications, envelope.at)?;
            Ok(CommandOutcome::Done)
        }
        AccessCommand::DeleteKit { id } => kits::delete(db, envelope, id),
    }
}

/// Stores the guest session beside the newest consent. Staff can copy a guest's link, so a refusal
/// that another session reverses gets an audit row of its own.
fn note_guest_consent(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    person: PersonId,
    session: SessionId,
) -> ApplyResult<CommandOutcome> {
    db.prepare_cached(
        "UPDATE consent SET guest_session = ?3 WHERE interview = ?1 AND person = ?2
         AND number = (SELECT max(number) FROM consent WHERE interview = ?1 AND person = ?2)",
    )?
    .execute([interview.to_string(), person.to_string(), session.to_string()])?;
    if query::guest_session::consent_reversed(db, interview, person)? {
        audit::record(db, envelope, "consent.reverse", &interview.to_string())?;
    }
    Ok(CommandOutcome::Done)
}

fn reissue_link(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    id: PersonId,
) -> ApplyResult<()> {
    if query::person::visit(db, id, interview)?.is_none() {
        return Err(Refusal::not_found("member").into());
    }
    if !people::existing(db, id)?.may_visit() {
        let detail = "this person signs in with an account and has no guest link";
        return Err(Refusal::conflict(detail).into());
    }
    replace_links(db, id, Some(interview), envelope.at)?;
    audit::record(db, envelope, "link.reissue", &id.to_string())?;
    Ok(())
}
