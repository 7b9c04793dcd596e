//! Shows a coach who gets the email about an assignment, and sends it to those people.

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Command;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::assignment::{Assignment, AssignmentCommand};
use greenroom_domain::groups::{GroupRole, SEATS_MAX};
use greenroom_domain::id::{AssignmentId, GroupId, PersonId};
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::search::fold;
use greenroom_domain::text_validation::Email;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::notify::mail_server;
use greenroom_services::notify::reminders::sync_email_setting;
use greenroom_store::Fault;
use greenroom_store::query::groups::roster::Submissions;
use greenroom_store::query::{self, Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{AssignmentResponse, view};
use crate::groups::{assignment_for, group_for};

/// Who would get an email about an assignment.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupRecipients {
    /// False if the server cannot send this email.
    sends_email: bool,
    /// All members by name, then all who are only invited: at most 1,000 of each.
    people: Vec<GroupRecipient>,
}

/// A member, or an invited person.
#[derive(Serialize, ToSchema)]
pub(crate) struct GroupRecipient {
    /// Null if they have not joined.
    #[schema(required)]
    person_id: Option<PersonId>,
    display_name: String,
    email: Email,
    /// Null if they get it.
    #[schema(required)]
    left_out: Option<NoEmailReason>,
}

/// Why a person gets no email about an assignment.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum NoEmailReason {
    HandedIn,
    Excused,
    Disabled,
    Unconfirmed,
    NoAddress,
    NotJoined,
}

/// A reminder. It shows on the Practise page of every member who still owes answers.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AssignmentReminder {
    /// Emails only these people, from `GET /api/v1/assignments/{id}/recipients`. Defaults to all.
    #[serde(default)]
    email_to: Option<Vec<PersonId>>,
}

pub(crate) async fn of_new_assignment(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<GroupId>,
) -> Result<Json<GroupRecipients>, ApiError> {
    let group = group_for(&app, caller.person()?, id, Coach).await?;
    Ok(Json(recipients(&app, group.id, None).await?))
}

pub(crate) async fn of_reminder(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<AssignmentId>,
) -> Result<Json<GroupRecipients>, ApiError> {
    let assignment = assignment_for(&app, caller.person()?, id, Coach).await?;
    Ok(Json(recipients(&app, assignment.group_id, Some(assignment)).await?))
}

pub(crate) async fn remind(
    State(app): State<SharedApp>,
    Id(assignment): Id<AssignmentId>,
    write: WriteRequest<AssignmentReminder>,
) -> Result<Reply<AssignmentResponse>, ApiError> {
    let coach = write.caller.person()?;
    sync_email_setting(&app).await?;

    let command = async || {
        Ok(match &write.body.email_to {
            Some(to) => AssignmentCommand::RemindOnly { assignment, to: checked(to)? }.into(),
            None => AssignmentCommand::Remind { assignment }.into(),
        })
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(view(&app, coach, assignment).await?))
}

/// The command that emails a new assignment, if it has recipients.
pub(super) async fn announce(
    app: &SharedApp,
    assignment: AssignmentId,
    to: &[PersonId],
    at_opening: bool,
) -> Result<Option<Command>, ApiError> {
    if to.is_empty() {
        let wait = AssignmentCommand::EmailAtOpening { assignment, is_on: true };
        return Ok(at_opening.then(|| wait.into()));
    }
    if at_opening {
        let detail = "give this or email_at_opening, but not both";
        return Err(Refusal::field("email_to", detail).with_key(ErrorKey::Invalid).into());
    }

    sync_email_setting(app).await?;
    Ok(Some(AssignmentCommand::Announce { assignment, to: checked(to)? }.into()))
}

fn checked(to: &[PersonId]) -> Result<Vec<PersonId>, Refusal> {
    if to.len() > SEATS_MAX as usize {
        let detail = format!("a group has at most {SEATS_MAX} members; list each once");
        return Err(Refusal::field("email_to", detail).with_key(ErrorKey::Stale));
    }
    Ok(to.to_vec())
}

async fn recipients(
    app: &SharedApp,
    group: GroupId,
    assignment: Option<Assignment>,
) -> Result<GroupRecipients, Fault> {
    let sends_email = mail_server::is_on(app).await?;
    let read = move |db: &Connection| {
        let submissions = assignment.as_ref().map(|it| Submissions::of(db, it)).transpose()?;
        let mut people = Vec::new();
        for member in groups::people(db, group, GroupRole::Member)? {
            people.push(GroupRecipient {
                person_id: Some(member.id),
                display_name: groups::class_list::row_for(db, group, &member)?.details.name.full,
                email: member.shown_email().clone(),
                left_out: left_out(&member, submissions.as_ref()),
            });
        }

        // A member keeps their invitation until their address is confirmed.
        let students = groups::class_list::students(db, group)?.into_iter();
        let absent = students.filter(|student| student.seat.is_none());
        let mut invited: Vec<_> = absent.filter_map(|student| student.invitation).collect();
        invited.sort_by_cached_key(|invitation| fold(&invitation.to.name));
        people.extend(invited.into_iter().map(|invitation| GroupRecipient {
            person_id: None,
            display_name: invitation.to.name,
            email: invitation.to.email,
            left_out: Some(NoEmailReason::NotJoined),
        }));

        Ok(GroupRecipients { sends_email, people })
    };
    app.replica.read(read).await
}

fn left_out(member: &Person, submissions: Option<&Submissions>) -> Option<NoEmailReason> {
    let reasons = [
        (submissions.is_some_and(|it| it.is_done(member.id)), NoEmailReason::HandedIn),
        (submissions.is_some_and(|it| it.is_excused(member.id)), NoEmailReason::Excused),
        (member.disabled, NoEmailReason::Disabled),
        (member.is_unconfirmed(), NoEmailReason::Unconfirmed),
        (!query::operations::mail::is_reachable(member), NoEmailReason::NoAddress),
    ];
    reasons.into_iter().find_map(|(applies, reason)| applies.then_some(reason))
}
