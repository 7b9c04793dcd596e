//! Handlers for the organisation's days off.

use axum::Json;
use axum::extract::State;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::{AvailabilityCommand, DAYS_OFF_MAX, DayOff};
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Changes to the days off. Its first and last date identify an entry.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DaysOffBody {
    /// Adding an entry again renames it.
    #[serde(default)]
    add: Vec<DayOff>,
    #[serde(default)]
    remove: Vec<DayOff>,
}

/// All days off, earliest first.
#[derive(Serialize, ToSchema)]
pub(crate) struct DaysOffResponse {
    items: Vec<DayOff>,
}

pub(crate) async fn list(State(app): State<SharedApp>) -> Result<Json<DaysOffResponse>, ApiError> {
    Ok(Json(DaysOffResponse {
        items: app.replica.read(query::hiring::availability::days_off).await?,
    }))
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    write: WriteRequest<DaysOffBody>,
) -> Result<Reply<DaysOffResponse>, ApiError> {
    let add = validated("add", &write.body.add)?;
    let remove = validated("remove", &write.body.remove)?;
    let remove = remove.iter().map(|off| (off.from, off.until)).collect();
    let step = AvailabilityCommand::ChangeDaysOff { add, remove };
    let done = write.run(&app, async || Ok(step.into())).await?;
    Ok(done.reply(list(State(app.clone())).await?))
}

fn validated(field: &str, entries: &[DayOff]) -> Result<Vec<DayOff>, Refusal> {
    if entries.len() > DAYS_OFF_MAX {
        let detail = format!("list at most {DAYS_OFF_MAX} entries");
        return Err(Refusal::field(field, detail).with_key(ErrorKey::TooMany { max: DAYS_OFF_MAX }));
    }
    let each = entries.iter().enumerate().map(|(n, off)| off.validate(&format!("{field}[{n}]")));
    each.collect::<Result<_, _>>().map_err(Refusal::from)
}
