//! Validates the interviewers and the lead that a request names.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::ScheduleCommand;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::application::PositionRole;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::limit;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};

/// The command that turns a room's panel into the requested one. What is not given stays. If the
/// lead leaves and no other is named, the first interviewer listed leads.
pub(super) async fn change(
    app: &SharedApp,
    (room, position): (&Room, Option<PositionId>),
    interviewers: Option<&[PersonId]>,
    lead: Option<PersonId>,
) -> Result<ScheduleCommand, ApiError> {
    let on_panel = room.members.iter().filter(|(_, part)| **part == MemberRole::Interviewer);
    let current: BTreeSet<PersonId> = on_panel.map(|(id, _)| *id).collect();
    let requested = interviewers.map_or(current.clone(), |ids| ids.iter().copied().collect());
    let add: BTreeSet<PersonId> = requested.difference(&current).copied().collect();
    let remove: Vec<PersonId> = current.difference(&requested).copied().collect();
    if requested != current {
        check_size(&requested)?;
    }
    if add.iter().any(|id| room.part(*id) == Some(MemberRole::Candidate)) {
        let detail = "the candidate cannot be their own interviewer";
        return Err(wrong("interviewers", detail)
            .with_key(ErrorKey::CandidateAsInterviewer)
            .into());
    }
    if let Some(error) = unfit(app, position, &add).await? {
        return Err(error.into());
    }
    let successor = interviewers.and_then(<[PersonId]>::first).copied();
    let lead = lead.or(successor.filter(|_| remove.contains(&room.plan.owner)));
    let lead = lead.filter(|lead| !room.is_owner(*lead) || remove.contains(lead));
    if let Some(lead) = lead {
        check_lead(lead, &requested)?;
        if let Some(error) = unfit(app, position, &BTreeSet::from([lead])).await? {
            return Err(error.about("lead").into());
        }
    }
    let (interview, add) = (room.plan.id, add.into_iter().collect());
    Ok(ScheduleCommand::ChangePanel { interview, add, remove, lead })
}

/// Whether a command from [`change`] changes nothing.
pub(super) fn is_unchanged(step: &ScheduleCommand) -> bool {
    matches!(step, ScheduleCommand::ChangePanel { add, remove, lead: None, .. }
        if add.is_empty() && remove.is_empty())
}

pub(crate) fn check_size(panel: &BTreeSet<PersonId>) -> Result<(), FieldError> {
    match panel.len() {
        0 => Err(wrong("interviewers", "choose at least one interviewer")
            .with_key(ErrorKey::InterviewerRequired)),
        1..=limit::INTERVIEWERS_MAX => Ok(()),
        _ => Err(wrong("interviewers", format!("at most {}", limit::INTERVIEWERS_MAX))
            .with_key(ErrorKey::TooManyPeople { max: limit::INTERVIEWERS_MAX })),
    }
}

pub(super) fn check_lead(lead: PersonId, panel: &BTreeSet<PersonId>) -> Result<(), FieldError> {
    if panel.contains(&lead) {
        Ok(())
    } else {
        Err(wrong("lead", "must be one of the interviewers").with_key(ErrorKey::LeadNotOnPanel))
    }
}

/// Why one of these people cannot interview for the position, if one cannot.
pub(crate) async fn unfit(
    app: &SharedApp,
    position: Option<PositionId>,
    people: &BTreeSet<PersonId>,
) -> Result<Option<FieldError>, ApiError> {
    let people = people.clone();
    let read = move |db: &Connection| {
        for id in people {
            if !query::accounts::person::by_id(db, id)?.as_ref().is_some_and(Person::can_interview)
            {
                let error = wrong("interviewers", format!("{id} is not an interviewer"));
                return Ok(Some(error.with_key(ErrorKey::NotAnInterviewer)));
            }
            if query::hiring::position_access::role(db, id, position)? == PositionRole::Applicant {
                let detail =
                    format!("{id} is a candidate for this position; choose another interviewer");
                let error = wrong("interviewers", detail);
                return Ok(Some(error.with_key(ErrorKey::CandidateAsInterviewer)));
            }
        }
        Ok(None)
    };
    Ok(app.replica.read(read).await?)
}

/// A round's interviewers, without those who have left.
pub(crate) async fn of_round(
    app: &SharedApp,
    position: PositionId,
    round: &Round,
) -> Result<Vec<PersonId>, ApiError> {
    let people = round.interviewers.clone();
    let read =
        move |db: &Connection| query::hiring::staffing::links::remaining(db, position, &people);
    Ok(app.replica.read(read).await?)
}
