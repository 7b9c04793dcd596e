//! Groups, and what their handlers share.

pub(crate) mod assignments;
pub(crate) mod comments;
pub(crate) mod export;
pub(crate) mod hand_ins;
pub(crate) mod joining;
pub(crate) mod last_coach;
pub(crate) mod own_answers;
pub(crate) mod own_work;
pub(crate) mod people;
pub(crate) mod questions;
pub(crate) mod reviews;
pub(crate) mod roster;
pub(crate) mod saved_comments;
pub(crate) mod settings;
pub(crate) mod table;

use greenroom_auth::cluster_secrets::group_link;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::{Group, invalid_link, without_coach};
use greenroom_domain::id::{AssignmentId, GroupId, SessionId};
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::caller::login;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use uuid::Uuid;

/// A group in which this person has a permission.
pub(crate) async fn group_for(
    app: &SharedApp,
    person: &Person,
    id: GroupId,
    action: GroupPermission,
) -> Result<Group, ApiError> {
    let person = person.clone();
    Ok(app.replica.read(move |db| query::groups::permitted(db, &person, id, action)).await??)
}

/// An assignment in whose group this person has a permission.
pub(crate) async fn assignment_for(
    app: &SharedApp,
    person: &Person,
    id: AssignmentId,
    action: GroupPermission,
) -> Result<Assignment, ApiError> {
    let person = person.clone();
    let read =
        move |db: &query::Connection| query::groups::assignment::permitted(db, &person, id, action);
    Ok(app.replica.read(read).await??.1)
}

/// The group and generation of a join link. An API token's copy ends with the token.
async fn read_link(app: &SharedApp, token: &str) -> Result<(GroupId, u32), ApiError> {
    let token = token.trim();
    if let Some((group, generation, api_token)) = group_link::open_bound(&app.secrets, token) {
        login(app, SessionId(api_token)).await?.ok_or_else(invalid_link)?;
        return Ok((group, generation));
    }
    Ok(group_link::open(&app.secrets, token).ok_or_else(invalid_link)?)
}

/// The group of a current join link. It may be archived.
pub(crate) async fn open_link(app: &SharedApp, token: &str) -> Result<Group, ApiError> {
    let (id, generation) = read_link(app, token).await?;
    let group = app.replica.read(move |db| query::groups::by_id(db, id)).await?;
    let group = group.filter(|group| group.link_open && group.link_generation == generation);
    let group = group.ok_or_else(invalid_link)?;
    check_has_coach(app, &group).await?;
    Ok(group)
}

/// Refuses a link while no coach could see who joins.
async fn check_has_coach(app: &SharedApp, group: &Group) -> Result<(), ApiError> {
    let id = group.id;
    let coaches = app.replica.read(move |db| query::groups::coaches::of_group(db, id)).await?;
    match group.archived_at {
        _ if !coaches.is_empty() => Ok(()),
        None => Err(without_coach().into()),
        // No admin is asked to find it a coach.
        Some(_) => Err(invalid_link().into()),
    }
}

/// A group's join link, unless it is turned off or archived.
pub(crate) fn join_url(
    app: &SharedApp,
    base_url: &str,
    group: &Group,
    api_token: Option<SessionId>,
) -> Option<String> {
    group.check_link(group.link_generation).ok()?;
    let token = match api_token {
        Some(id) => group_link::bound_token(&app.secrets, group.id, group.link_generation, id.0),
        None => group_link::token(&app.secrets, group.id, group.link_generation),
    };
    Some(format!("{base_url}/groups/join#{token}"))
}

/// The id of a new record. For a repeated request it is that of the first.
fn created(outcome: &CommandOutcome) -> Result<Uuid, Refusal> {
    match outcome {
        CommandOutcome::Created { id } => Ok(*id),
        _ => Err(Refusal::not_found("record")),
    }
}

/// Returns the first command, and has the others applied with it.
fn stage<T>(write: &WriteRequest<T>, commands: Vec<Command>) -> Option<Command> {
    let mut commands = commands.into_iter();
    let first = commands.next();
    write.staged.after(commands);
    first
}
