//! Everything about one candidate of a position in one file: for another system, a spreadsheet, or
//! paper.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::header;
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::domain::id::PersonId;
use crate::domain::may::{Action, OnCards, may};
use crate::domain::person::Person;
use crate::domain::refusal::Refusal;
use crate::domain::scorecard::{Card, State as CardState};
use crate::http::app::{App, Shared};
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::jobs::export::{self, record};
use crate::store::Fault;
use crate::store::query::position::Sitting;
use crate::store::query::{self, Connection};

use super::positions::{existing, position_id};
use crate::api::interview::cards::{self, kit_of, names};

/// Which form.
#[derive(Deserialize)]
pub(crate) struct RecordQuery {
    format: Option<String>,
}

pub(crate) async fn show(
    State(app): State<Shared>,
    caller: Caller,
    Path((id, person)): Path<(String, String)>,
    Query(wanted): Query<RecordQuery>,
) -> Result<Response, Error> {
    let viewer = caller.person()?.clone();
    let stored = existing(&app, &viewer, position_id(&id)?).await?;
    let absent = || Refusal::not_found("candidate");
    let person: PersonId = person.parse().map_err(|_| absent())?;
    let of = app.clone();
    let read = move |db: &Connection| {
        let position = &stored.position;
        let applies = query::position::has_applicant(db, position.id, person)?;
        let Some(who) = query::person::by_id(db, person)?.filter(|_| applies) else {
            return Ok(None);
        };
        let mut interviews = Vec::new();
        for sitting in query::position::sittings_of(db, position.id, person)? {
            let round = position.round(sitting.round.as_deref().unwrap_or_default());
            interviews.extend(interview(&of, db, &viewer, &sitting, round.map(|one| &one.title))?);
        }
        Ok(Some(json!({
            "position": {"id": position.id, "title": position.title},
            "candidate": {
                "person_id": who.id, "display_name": who.display_name, "email": who.email,
            },
            "interviews": interviews,
        })))
    };
    let whole = app.replica.read(read).await?.ok_or_else(absent)?;
    let (kind, ending, body) = match wanted.format.as_deref().unwrap_or("json") {
        "json" => return Ok(Json(whole).into_response()),
        "csv" => ("text/csv; charset=utf-8", "csv", export::table(&record::rows(&whole))),
        "html" => ("text/html; charset=utf-8", "html", record::page(&whole)),
        _ => return Err(Refusal::field("format", "must be json, csv or html").into()),
    };
    let name = format!("attachment; filename=\"candidate-{person}.{ending}\"");
    let headers = [(header::CONTENT_TYPE, kind.to_owned()), (header::CONTENT_DISPOSITION, name)];
    Ok((headers, body).into_response())
}

/// One interview, as far as it is open to whoever asks.
fn interview(
    app: &App,
    db: &Connection,
    viewer: &Person,
    sitting: &Sitting,
    round: Option<&String>,
) -> Result<Option<Value>, Fault> {
    let id = sitting.interview;
    let Some(room) = query::room::load(db, id)? else { return Ok(None) };
    let standing = query::scorecard::standing(db, id)?;
    let open = may(viewer, Action::Cards(OnCards::Read, &room, &standing));
    let mut view = json!({
        "interview_id": id, "round": round, "state": sitting.state, "at": sitting.starts_at,
        "open": open.is_ok(), "why": open.as_ref().err().map(|refusal| &refusal.detail),
    });
    if open.is_err() {
        return Ok(Some(view));
    }
    let kit = kit_of(app, db, &room)?;
    let competencies = kit.as_ref().map(|kit| kit.competencies.as_slice()).unwrap_or_default();
    let cards = query::scorecard::all(db, id)?;
    let decisions = query::scorecard::decisions(db, id)?;
    let people = cards.iter().map(|card| card.person).chain(decisions.iter().map(|one| one.by));
    let names = names(db, people)?;
    let nobody = Card::unassessed(competencies, cards.iter().map(|card| card.counted()));
    view["kit"] = json!(kit.as_ref().map(|kit| json!({"id": kit.id, "version": kit.version})));
    view["competencies"] =
        competencies.iter().map(|one| json!({"id": one.id, "name": one.name})).collect();
    view["unassessed"] = nobody.iter().map(|one| json!(one.id)).collect();
    view["scorecards"] = cards
        .iter()
        .filter(|card| card.state == CardState::Submitted)
        .map(|card| {
            let mut line = cards::card(Some(card));
            line["display_name"] = json!(names.get(&card.person));
            line
        })
        .collect();
    view["decisions"] = decisions
        .iter()
        .map(|one| {
            json!({
                "outcome": one.outcome, "reason": one.reason, "anyway": one.anyway, "at": one.at,
                "display_name": names.get(&one.by),
            })
        })
        .collect();
    let answers = query::interview::answers(db, id)?;
    view["answers"] = answers
        .iter()
        .map(|one| json!({"question": one.question, "text": one.text, "at": one.at}))
        .collect();
    let contests = query::visit::contests(db, id, None)?;
    view["contested"] =
        contests.iter().map(|one| json!({"passage": one.passage, "text": one.text})).collect();
    Ok(Some(view))
}
