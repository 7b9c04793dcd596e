//! Applies guests' commands: adjustments, transcript disputes, demographics, consent and links.

use greenroom_domain::command::{CandidateCommand, CommandOutcome, Envelope};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::tasks;
use crate::apply::accounts::people::account_changes::replace_links;
use crate::apply::{ApplyResult, accounts};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    step: &CandidateCommand,
) -> ApplyResult<()> {
    let absent = || Refusal::not_found("interview");
    let person = envelope.by.ok_or_else(absent)?;
    let room = query::interviews::room::load(db, interview)?.ok_or_else(absent)?;
    may(person, AccessRequest::Room(RoomPermission::SpeakForSelf, &room))?;
    let (by, at) = (person.to_string(), envelope.at.0);
    match step {
        CandidateCommand::Adjust { adjustments } => {
            tasks::adjustments::request_in(db, envelope.at, (&room, person), adjustments)?;
        }
        CandidateCommand::Contest { contest, seq, passage, text } => {
            let before = query::hiring::guest_request::contests(db, interview, Some(person))?.len();
            if before >= limit::CONTESTS_MAX {
                let detail = "you have reached the limit of disputed passages; contact the person \
                     who sent you the link";
                return Err(Refusal::conflict(detail).into());
            }
            db.prepare_cached(
                "INSERT INTO contest (id, interview, person, seq, passage, text, at)
                 VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            )?
            .execute(params![
                contest,
                interview,
                by,
                *seq as i64,
                passage,
                text,
                at
            ])?;
        }
        CandidateCommand::Describe { demographics } => {
            db.prepare_cached(
                "INSERT OR REPLACE INTO demographics (person, body, at) VALUES (?1, ?2, ?3)",
            )?
            .execute(params![by, serde_json::to_string(demographics)?, at])?;
        }
    }
    Ok(())
}

/// Stores the guest session beside the newest consent. Staff can copy a guest's link, so a refusal
/// that another session reverses gets an audit row of its own.
pub(in crate::apply) fn note_guest_consent(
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
    .execute(params![interview, person, session])?;
    if query::interviews::guest_session::consent_reversed(db, interview, person)? {
        audit::record(db, envelope, "consent.reverse", interview)?;
    }
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn reissue_link(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    id: PersonId,
) -> ApplyResult<()> {
    if query::accounts::person::visit(db, id, interview)?.is_none() {
        return Err(Refusal::not_found("member").into());
    }
    if !accounts::existing(db, id)?.may_visit() {
        let detail = "this person signs in with an account and has no guest link";
        return Err(Refusal::conflict(detail).into());
    }
    replace_links(db, id, Some(interview), envelope.at)?;
    audit::record(db, envelope, "link.reissue", id)?;
    Ok(())
}
