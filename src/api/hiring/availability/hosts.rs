//! Handlers for the hosts that calendars may be read from.

use axum::Json;
use axum::extract::State;
use greenroom_config::calendar::CalendarHost;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::{AvailabilityCommand, CALENDAR_HOSTS_MAX};
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Changes to the allowed hosts. Each is `HOST` or `*.DOMAIN`, with `:PORT` unless that is 443.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CalendarHostsBody {
    #[serde(default)]
    allow: Vec<String>,
    /// Calendars on these hosts are no longer read.
    #[serde(default)]
    remove: Vec<String>,
}

/// The hosts that calendars may be read from.
#[derive(Serialize, ToSchema)]
pub(crate) struct CalendarHostsResponse {
    /// Allowed by admins.
    stored: Vec<String>,
    /// The `calendar.hosts` setting, which cannot be changed here.
    set_by_operator: Vec<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
) -> Result<Json<CalendarHostsResponse>, ApiError> {
    let stored = app.replica.read(query::hiring::calendar_hosts::all).await?;
    let set_by_operator = app.calendars.hosts().iter().map(ToString::to_string).collect();
    Ok(Json(CalendarHostsResponse { stored, set_by_operator }))
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    write: WriteRequest<CalendarHostsBody>,
) -> Result<Reply<CalendarHostsResponse>, ApiError> {
    let allow = normalised("allow", &write.body.allow)?;
    let remove = normalised("remove", &write.body.remove)?;
    let step = AvailabilityCommand::ChangeCalendarHosts { allow, remove };
    let done = write.run(&app, async || Ok(step.into())).await?;
    Ok(done.reply(list(State(app.clone())).await?))
}

fn normalised(field: &'static str, hosts: &[String]) -> Result<Vec<String>, Refusal> {
    if hosts.len() > CALENDAR_HOSTS_MAX {
        let detail = format!("list at most {CALENDAR_HOSTS_MAX} hosts");
        let key = ErrorKey::TooMany { max: CALENDAR_HOSTS_MAX };
        return Err(Refusal::field(field, detail).with_key(key));
    }
    let parse = |text: &String| CalendarHost::parse_narrow(text).map(|host| host.to_string());
    hosts
        .iter()
        .map(parse)
        .collect::<Result<_, _>>()
        .map_err(|why| Refusal::field(field, why).with_key(ErrorKey::NotACalendarHost))
}
