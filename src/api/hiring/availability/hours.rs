//! Handlers for the hours in which the caller can interview.

use axum::Json;
use axum::extract::State;
use greenroom_domain::hiring::availability::{
    Availability, AvailabilityCommand, HoursException, WeeklyHours,
};
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::availability::refresh_stale;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// When you can interview. It replaces all of what is stored.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AvailabilityBody {
    /// An IANA name, such as `Europe/Berlin`.
    time_zone: String,
    weekly: Vec<WeeklyHours>,
    #[serde(default)]
    exceptions: Vec<HoursException>,
    /// The time kept free before and after interviews and calendar events; at most 240.
    #[serde(default)]
    buffer_minutes: u32,
    /// The most interviews on one day; 1 to 48.
    daily_max: Option<u32>,
    /// The revision that you last read. If it is given and out of date, the save is refused.
    base_revision: Option<u32>,
}

/// When you can interview.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct AvailabilityResponse {
    /// 0 until you save your hours.
    revision: u32,
    /// `null` until you save your hours.
    #[schema(required)]
    time_zone: Option<String>,
    weekly: Vec<WeeklyHours>,
    exceptions: Vec<HoursException>,
    buffer_minutes: u32,
    #[schema(required)]
    daily_max: Option<u32>,
}

fn response(stored: Option<(Availability, u32)>) -> Json<AvailabilityResponse> {
    let Some((hours, revision)) = stored else { return Json(AvailabilityResponse::default()) };
    let Availability { time_zone, weekly, exceptions, buffer_minutes, daily_max } = hours;
    let time_zone = Some(time_zone);
    Json(AvailabilityResponse {
        revision,
        time_zone,
        weekly,
        exceptions,
        buffer_minutes,
        daily_max,
    })
}

pub(crate) async fn get(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<AvailabilityResponse>, ApiError> {
    let person = caller.person()?.id;
    Ok(response(app.replica.read(move |db| query::hiring::availability::hours(db, person)).await?))
}

pub(crate) async fn put(
    State(app): State<SharedApp>,
    write: WriteRequest<AvailabilityBody>,
) -> Result<Reply<AvailabilityResponse>, ApiError> {
    let person = write.caller.person()?.id;
    let body = &write.body;
    let hours = Availability {
        time_zone: body.time_zone.clone(),
        weekly: body.weekly.clone(),
        exceptions: body.exceptions.clone(),
        buffer_minutes: body.buffer_minutes,
        daily_max: body.daily_max,
    };
    let errors = hours.check();
    if !errors.is_empty() {
        return Err(Refusal::fields(errors).into());
    }
    let before = app.replica.read(move |db| query::hiring::availability::hours(db, person)).await?;
    let step = AvailabilityCommand::SetHours { person, hours, base_revision: body.base_revision };
    let done = write.run(&app, async || Ok(step.into())).await?;
    let stored = app.replica.read(move |db| query::hiring::availability::hours(db, person)).await?;
    // All-day events follow the owner's zone.
    if before.is_some_and(|(hours, _)| hours.time_zone != body.time_zone) {
        refresh_stale(&app, &[person], 0).await?;
    }
    Ok(done.reply(response(stored)))
}
