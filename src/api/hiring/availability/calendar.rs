//! Handlers for the calendar that the caller's busy times are read from.
//!
//! **Invariant:** no response contains the feed's address, only its host.

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Command;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::{
    AvailabilityCommand, CalendarProblem, CalendarSummary,
};
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::availability;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The calendar to read your busy times from.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExternalCalendarBody {
    /// The private `https` or `webcal` address of its iCalendar feed. It is never shown again.
    url: String,
}

/// Your calendar, and where one may be read from.
#[derive(Serialize, ToSchema)]
pub(crate) struct ExternalCalendarResponse {
    /// Allowed by admins or by `calendar.hosts`. Without any, no calendar can be connected.
    allowed_hosts: Vec<String>,
    #[schema(required)]
    calendar: Option<ExternalCalendarStatus>,
}

/// How a connected calendar was last read.
#[derive(Serialize, ToSchema)]
pub(crate) struct ExternalCalendarStatus {
    host: String,
    /// The last success.
    read_at: Time,
    /// Why the last attempt failed.
    #[schema(required)]
    problem: Option<CalendarProblem>,
    /// Whether the last success is over a day old, so that none of your times is offered.
    outdated: bool,
    summary: CalendarSummary,
}

type Status = Json<ExternalCalendarResponse>;

async fn status(app: &SharedApp, person: PersonId) -> Result<Status, ApiError> {
    let stored =
        app.replica.read(move |db| query::hiring::availability::calendar(db, person)).await?;
    let calendar = stored.map(|calendar| ExternalCalendarStatus {
        host: greenroom_clients::calendar::host_of(&calendar.url).unwrap_or_default(),
        read_at: calendar.read_at,
        problem: calendar.problem,
        outdated: calendar.is_outdated(app.replica.now()),
        summary: calendar.summary,
    });
    let hosts = availability::allowed_hosts(app).await?;
    let allowed_hosts = hosts.iter().map(ToString::to_string).collect();
    Ok(Json(ExternalCalendarResponse { allowed_hosts, calendar }))
}

pub(crate) async fn get(State(app): State<SharedApp>, caller: Caller) -> Result<Status, ApiError> {
    status(&app, caller.person()?.id).await
}

/// Stores the address only if its feed can be read, so that a mistake replaces nothing.
pub(crate) async fn connect(
    State(app): State<SharedApp>,
    write: WriteRequest<ExternalCalendarBody>,
) -> Result<Reply<ExternalCalendarResponse>, ApiError> {
    let owner = write.caller.person()?;
    let command = connect_command(&app, owner, write.body.url.trim());
    let done = write.run(&app, async move || command.await).await?;
    Ok(done.reply(status(&app, owner.id).await?))
}

async fn connect_command(app: &SharedApp, owner: &Person, url: &str) -> Result<Command, ApiError> {
    let person = owner.id;
    let hours = app.replica.read(move |db| query::hiring::availability::hours(db, person)).await?;
    let missing = || Refusal::conflict("save your hours first; all-day events need your time zone");
    let (hours, _) = hours.ok_or_else(missing)?;
    let busy = availability::read_feed(app, owner, hours.time_zone, url).await?.map_err(error)?;
    Ok(AvailabilityCommand::ConnectCalendar { person, url: url.to_owned(), busy }.into())
}

fn error(problem: CalendarProblem) -> ApiError {
    use RefusalCode::{InputInvalid, InputTooLarge, InputUnreadable, InputUnsupportedType};
    let (code, key) = match problem {
        CalendarProblem::InvalidAddress => (InputInvalid, ErrorKey::CalendarAddress),
        CalendarProblem::HostNotAllowed => (InputInvalid, ErrorKey::CalendarHostNotAllowed),
        CalendarProblem::Redirected => (InputInvalid, ErrorKey::CalendarRedirected),
        CalendarProblem::Unreachable => (InputUnreadable, ErrorKey::CalendarUnreachable),
        CalendarProblem::Refused => (InputUnreadable, ErrorKey::CalendarRefused),
        CalendarProblem::NotACalendar => (InputUnsupportedType, ErrorKey::NotACalendar),
        CalendarProblem::TooLarge => (InputTooLarge, ErrorKey::CalendarTooLarge),
    };
    Refusal { code, ..Refusal::field("url", problem.detail()).with_key(key) }.into()
}

pub(crate) async fn refresh(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<Status, ApiError> {
    let person = write.caller.person()?.id;
    availability::refresh(&app, person).await;
    status(&app, person).await
}

pub(crate) async fn disconnect(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let step = AvailabilityCommand::DisconnectCalendar { person: write.caller.person()?.id };
    Ok(write.run(&app, async || Ok(step.into())).await?.no_content())
}
