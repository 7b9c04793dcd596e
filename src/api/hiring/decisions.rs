//! What becomes of a candidate, by a named person.

use axum::Json;
use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::Response;
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::domain::command::Rate;
use crate::domain::limit;
use crate::domain::may::{Action, OnCards, Standing, may};
use crate::domain::person::Person;
use crate::domain::room::Room;
use crate::domain::scorecard::{Card, Outcome};
use crate::domain::text;
use crate::http::app::Shared;
use crate::http::body::Write;
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::store::Fault;
use crate::store::query::{self, scorecard::Decided, scorecard::StoredCard};

use super::scorecards::{rate, reason};
use crate::api::interview::cards::{Sheet, names, sheet};
use crate::api::interview::interview_id;

/// A decision.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecisionBody {
    /// advance, hold, decline or offer
    #[schema(value_type = String)]
    outcome: Outcome,
    reason: String,
    /// Why it is decided although something is missing.
    #[serde(default)]
    anyway: Option<String>,
}

pub(crate) async fn list(
    State(app): State<Shared>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Value>, Error> {
    let sheet = sheet(&app, interview_id(&id)?, caller.person()?, OnCards::SeeStates).await?;
    view(&app, sheet).await
}

pub(crate) async fn decide(
    State(app): State<Shared>,
    Path(id): Path<String>,
    write: Write<DecisionBody>,
) -> Result<Response, Error> {
    let interview = interview_id(&id)?;
    let person = write.caller.person()?;
    sheet(&app, interview, person, OnCards::Decide).await?;
    let DecisionBody { outcome, reason: why, anyway } = &write.body;
    let anyway = match anyway {
        Some(text) => Some(text::prose("anyway", text, limit::REASON_BYTES_MAX)?),
        None => None,
    };
    let step = Rate::Decide { outcome: *outcome, reason: reason(why)?, anyway };
    let done = rate(&app, &write, interview, step).await?;
    let sheet = sheet(&app, interview, person, OnCards::Decide).await?;
    Ok(done.response(StatusCode::OK, view(&app, sheet).await?))
}

/// The decisions of which somebody may know. What others decided is their opinion of the candidate
/// too, and as closed as their scorecards.
pub(super) fn decided(
    db: &query::Connection,
    viewer: &Person,
    room: &Room,
    standing: &Standing,
) -> Result<Vec<Decided>, Fault> {
    let may = |action| may(viewer, Action::Cards(action, room, standing)).is_ok();
    // When no card is still due, there is no rating left that a decision could bias.
    let open = may(OnCards::Read) || (may(OnCards::Decide) && standing.missing(room).is_empty());
    let mut decisions = query::scorecard::decisions(db, room.plan.id)?;
    decisions.retain(|one| open || one.by == viewer.id);
    Ok(decisions)
}

async fn view(app: &Shared, sheet: Sheet) -> Result<Json<Value>, Error> {
    let interview = sheet.room.plan.id;
    let read = move |db: &query::Connection| {
        let decisions = decided(db, &sheet.viewer, &sheet.room, &sheet.standing)?;
        let names = names(db, decisions.iter().map(|one| one.by))?;
        let cards = query::scorecard::all(db, interview)?;
        let counted = cards.iter().map(StoredCard::counted);
        let gap = Card::gap(sheet.competencies(), counted, sheet.may(OnCards::Read).is_ok());
        let why = match sheet.may(OnCards::Decide) {
            Err(refusal) => refusal.detail,
            Ok(()) => gap.unwrap_or_default(),
        };
        let items: Vec<Value> = decisions
            .iter()
            .map(|one| {
                json!({
                    "outcome": one.outcome, "reason": one.reason, "anyway": one.anyway,
                    "by": one.by, "display_name": names.get(&one.by), "at": one.at,
                })
            })
            .collect();
        Ok(json!({"items": items, "may_decide": why.is_empty(), "why": why}))
    };
    Ok(Json(app.replica.read(read).await?))
}
