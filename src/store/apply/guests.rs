//! Applies candidates' own commands: adjustments, transcript disputes and demographics.

use greenroom_domain::command::{CandidateCommand, Envelope};
use greenroom_domain::id::InterviewId;
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::super::query;
use super::{ApplyResult, tasks};

pub(super) fn apply(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    step: &CandidateCommand,
) -> ApplyResult<()> {
    let absent = || Refusal::not_found("interview");
    let person = envelope.by.ok_or_else(absent)?;
    let room = query::room::load(db, interview)?.ok_or_else(absent)?;
    may(person, AccessRequest::Room(RoomPermission::SpeakForSelf, &room))?;
    let (id, by, at) = (interview.to_string(), person.to_string(), envelope.at.0);
    match step {
        CandidateCommand::Adjust { adjustments } => {
            tasks::adjustments::request_in(db, envelope.at, (&room, person), adjustments)?;
        }
        CandidateCommand::Contest { contest, seq, passage, text } => {
            let before = query::guest_request::contests(db, interview, Some(person))?.len();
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
                contest.to_string(),
                id,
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
