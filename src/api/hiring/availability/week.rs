//! Handler for one week of the caller's free and busy times.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::DayOff;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::local_time::{Zone, weekday};
use greenroom_domain::periods::{self, Period};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::{Day, Time};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::{availability, position_access};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Selects the week.
#[derive(Deserialize)]
pub(crate) struct WeekQuery {
    from: Option<String>,
}

/// Seven days in your time zone.
#[derive(Serialize, ToSchema)]
pub(crate) struct AvailabilityWeek {
    time_zone: String,
    /// Empty until you save your hours.
    days: Vec<AvailabilityDay>,
}

/// One local date. Periods are cut at its midnights.
#[derive(Serialize, ToSchema)]
pub(crate) struct AvailabilityDay {
    date: Day,
    /// Set if the organisation has this day off.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    day_off: Option<DayOff>,
    /// When candidates can book you.
    free: Vec<Period>,
    /// The busy times from your calendar.
    busy: Vec<Period>,
    interviews: Vec<AvailabilityInterview>,
}

/// One of your interviews.
#[derive(Serialize, ToSchema)]
pub(crate) struct AvailabilityInterview {
    interview_id: InterviewId,
    from: Time,
    until: Time,
}

pub(crate) async fn get(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<WeekQuery>,
) -> Result<Json<AvailabilityWeek>, ApiError> {
    let person = caller.person()?.id;
    let parse = |date: String| {
        let day = Time::parse(&format!("{date}T00:00:00Z")).map(Time::day);
        day.ok_or_else(|| {
            Refusal::field("from", "must be a date, such as 2027-03-22")
                .with_key(ErrorKey::NotADate)
        })
    };
    let first = params.from.map(parse).transpose()?;
    let now = app.replica.now();
    Ok(Json(app.replica.read(move |db| week(db, person, first, now)).await?))
}

fn week(
    db: &Connection,
    person: PersonId,
    first: Option<Day>,
    now: Time,
) -> Result<AvailabilityWeek, Fault> {
    let Some((hours, _)) = availability::hours(db, person)? else {
        return Ok(AvailabilityWeek { time_zone: "UTC".to_owned(), days: Vec::new() });
    };
    let zone = Zone::named(&hours.time_zone).unwrap_or(Zone::UTC);
    let today = zone.date_of(now);
    let first = first.unwrap_or(Day(today.0 + 1 - i64::from(weekday(today))));
    let range = zone.days(first, Day(first.0 + 6));
    // An interview for a position that the caller applies for must not even leave a gap.
    let hidden = Vec::from_iter(position_access::hidden_memberships(db, person)?);
    let free = availability::free_time_ignoring(db, person, range, now, &hidden)?;
    let free = free.map(|free| free.periods).unwrap_or_default();
    let busy = availability::busy_times(db, person, range)?;
    let mut interviews = availability::interviews(db, person, range)?;
    interviews.retain(|interview| !hidden.contains(&interview.id));
    let days_off = availability::days_off(db)?;
    let days = (first.0..first.0 + 7).map(Day).map(|date| {
        let day = [zone.days(date, date)];
        let interviews = interviews.iter().filter_map(|interview| {
            let Period { from, until } = periods::intersect(&day, &[interview.period]).pop()?;
            Some(AvailabilityInterview { interview_id: interview.id, from, until })
        });
        AvailabilityDay {
            date,
            day_off: days_off.iter().find(|off| (off.from..=off.until).contains(&date)).cloned(),
            free: periods::intersect(&day, &free),
            busy: periods::intersect(&day, &busy),
            interviews: interviews.collect(),
        }
    });
    Ok(AvailabilityWeek { time_zone: hours.time_zone, days: days.collect() })
}
