//! Calibrations: taken in once, never changed, activated, compared.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::Response;
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::domain::command::Command;
use crate::domain::limit;
use crate::domain::refusal::{Code, Refusal};
use crate::domain::text;
use crate::insight::calibration::drift::{Comparison, Drift, Stored};
use crate::insight::calibration::{UNWEIGHTED, built_in, golden, weights_as_written};
use crate::insight::{AnswerInput, Calibration, Engine, Stop};
use crate::room::calibrations::{Replaced, effective_mode};
use crate::store::query::interview::WholeAnswer;
use crate::store::{Fault, query};

use crate::http::app::Shared;
use crate::http::body::{Empty, Write};
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::http::paging::Paging;

/// A calibration to take in.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CalibrationBody {
    /// The version's name; the file says the same.
    version: String,
    /// The file.
    toml: String,
}

/// What to compare against.
#[derive(Deserialize)]
pub(crate) struct DriftQuery {
    against: Option<String>,
}

/// Activations that the list shows: enough to see the way back.
const ACTIVATIONS_SHOWN: usize = 20;

pub(crate) async fn list(
    State(app): State<Shared>,
    Query(paging): Query<Paging>,
) -> Result<Json<Value>, Error> {
    let active = version_in_force(&app).await?;
    let stored = app.replica.read(query::calibration::list).await?;
    let mut activations =
        app.replica.read(|db| query::calibration::activations(db, ACTIVATIONS_SHOWN + 1)).await?;
    let complete = activations.len() <= ACTIVATIONS_SHOWN;
    activations.truncate(ACTIVATIONS_SHOWN);
    let built_in = built_in::all();
    let items = built_in
        .iter()
        .map(of_binary)
        .chain(built_in::EARLIER.iter().map(|(version, sha256, _)| of_earlier(version, sha256)))
        .chain(stored.iter().map(of_state))
        .map(|view| marked(view, &active))
        .collect::<Vec<_>>();
    let activations = activations
        .iter()
        .map(|one| json!({"version": one.version, "at": one.at, "by": one.by}))
        .collect::<Vec<_>>();
    let mut list = paging.part_of(&items)?;
    list["active"] = json!(active);
    list["activations"] = json!(activations);
    list["activations_complete"] = json!(complete);
    Ok(Json(list))
}

pub(crate) async fn show(
    State(app): State<Shared>,
    Path(version): Path<String>,
) -> Result<Json<Value>, Error> {
    Ok(Json(view(&app, &version).await?))
}

pub(crate) async fn create(
    State(app): State<Shared>,
    write: Write<CalibrationBody>,
) -> Result<Response, Error> {
    let CalibrationBody { version, toml } = &write.body;
    let command = async || {
        let calibration =
            Calibration::parse(toml).map_err(|error| Refusal::field("toml", error.to_string()))?;
        let id = calibration.id().clone();
        if id.version != *version {
            let detail = format!("the file says {}; both must be the same", id.version);
            return Err(text::wrong("version", detail).into());
        }
        let earlier = built_in::EARLIER.iter().any(|(known, ..)| known == version);
        if earlier || built_in::find(version).is_some() {
            let detail = format!("{version} is built in, and no calibration ever changes");
            return Err(Refusal::conflict(detail).into());
        }
        let golden = golden::snapshot(&app.engine.under(calibration));
        let golden = serde_json::to_string(&golden)
            .map_err(|e| Fault::new("a snapshot cannot be written", e))?;
        let (version, toml) = (version.clone(), toml.clone());
        Ok(Command::PutCalibration { version, sha256: id.sha256, toml, golden })
    };
    let done = write.run(&app, command).await?;
    // As it was then: a repeated request is told the same, whatever was activated since.
    let mut view = view(&app, version).await?;
    view["active"] = false.into();
    Ok(done.response(StatusCode::CREATED, Json(view)))
}

pub(crate) async fn activate(
    State(app): State<Shared>,
    Path(version): Path<String>,
    write: Write<Empty>,
) -> Result<Response, Error> {
    let command = async || {
        engine(&app, &version).await?;
        Ok(Command::ActivateCalibration { version: version.clone() })
    };
    let done = write.run(&app, command).await?;
    let mut view = view(&app, &version).await?;
    view["active"] = true.into();
    Ok(done.response(StatusCode::OK, Json(view)))
}

/// What would change with this calibration, against another one or the one in force.
pub(crate) async fn drift(
    State(app): State<Shared>,
    caller: Caller,
    Path(version): Path<String>,
    Query(query): Query<DriftQuery>,
) -> Result<Json<Drift>, Error> {
    let to = engine(&app, &version).await?;
    let from = match &query.against {
        Some(against) => engine(&app, against).await?,
        None => app.engine_in_force().await?,
    };
    let who = caller.person_id();
    let (mut comparison, mut before, mut bytes) = (Comparison::new(from, to), None, 0);
    loop {
        let read = move |db: &query::Connection| {
            query::interview::answers_before(db, before, limit::DRIFT_PAGE)
        };
        let work = move |page: Vec<WholeAnswer>, stop: &Stop| {
            let (read, last) = (page.iter().map(|one| one.text.len()).sum::<usize>(), page.last());
            let last = last.map(|answer| answer.id);
            for answer in page.into_iter().take_while(|_| !stop.is_told()) {
                comparison.add(&of_answer(answer));
            }
            (comparison, last, read)
        };
        let (compared, last, read) = app.analyst.desk.compute_from(who, read, work).await?;
        (comparison, bytes) = (compared, bytes + read);
        let Some(last) = last else { break };
        before = Some(last);
        if comparison.answers() >= limit::DRIFT_ANSWERS_MAX || bytes >= limit::DRIFT_BYTES_MAX {
            break;
        }
    }
    let older = move |db: &query::Connection| query::interview::answers_before(db, before, 1);
    let work = move |older: Vec<WholeAnswer>, _: &Stop| comparison.drift(!older.is_empty());
    Ok(Json(app.analyst.desk.compute_from(who, older, work).await?))
}

fn of_answer(answer: WholeAnswer) -> Stored {
    let input = AnswerInput {
        question: Some(answer.question),
        asks: answer.asks,
        answer: answer.text,
        mode: effective_mode(answer.kind, answer.mode.as_deref()),
        duration_s: answer.duration,
        words: answer.words,
        ..AnswerInput::default()
    };
    Stored { input, then: answer.analysis }
}

/// The calibration that an upgrade replaced, until an admin activates one.
pub(super) async fn replaced(app: &Shared) -> Result<Option<Replaced>, Error> {
    if !app.look_whether_set_up().await? {
        return Ok(None);
    }
    let calibrations = app.analyst.calibrations.clone();
    Ok(app.replica.read(move |db| calibrations.replaced(db)).await?)
}

/// The command that is offered when an upgrade has replaced the calibration.
pub(super) fn activate_newest() -> String {
    format!("greenroom calibration activate {}", Engine::built_in().calibration().id().version)
}

async fn version_in_force(app: &Shared) -> Result<String, Error> {
    let version = app.replica.read(query::calibration::in_force).await?;
    Ok(version.unwrap_or_else(|| app.engine.calibration().id().version.clone()))
}

async fn engine(app: &Shared, version: &str) -> Result<Engine, Error> {
    let calibrations = app.analyst.calibrations.clone();
    let wanted = version.to_owned();
    let found = app.replica.read(move |db| calibrations.find(db, &wanted)).await?;
    if let Some(engine) = found {
        return Ok(engine);
    }
    // Refuses a version that does not exist at all.
    view(app, version).await?;
    let detail = format!(
        "calibration {version} was written for an earlier engine and is kept only as a record; \
         use one that GET /api/v1/calibrations lists as usable"
    );
    Err(Refusal::new(Code::NotFound, detail).into())
}

fn shortened(version: &str) -> String {
    version.chars().take(40).collect()
}

async fn view(app: &Shared, version: &str) -> Result<Value, Error> {
    let active = version_in_force(app).await?;
    let wanted = version.to_owned();
    let stored = app.replica.read(move |db| query::calibration::find(db, &wanted)).await?;
    let (mut view, toml, mut golden) = match stored {
        Some(stored) => {
            let golden: Value = serde_json::from_str(&stored.golden)
                .map_err(|e| Fault::new("a stored snapshot cannot be read", e))?;
            (of_state(&stored), stored.toml, golden)
        }
        None => match built_in::find(version) {
            Some(calibration) => {
                let (view, toml) = (of_binary(&calibration), calibration.source().to_owned());
                (view, toml, json!(golden::snapshot(&app.engine.under(calibration))))
            }
            None => {
                let earlier = built_in::EARLIER.iter().find(|(known, ..)| *known == version);
                let (version, sha256, toml) = earlier.ok_or_else(|| {
                    Refusal::not_found(&format!("calibration {}", shortened(version)))
                })?;
                (of_earlier(version, sha256), (*toml).to_owned(), json!([]))
            }
        },
    };
    if let Ok(calibration) = Calibration::parse(&toml) {
        view["weights"] = json!(calibration.published_weights(None));
        view["modes"] = json!(calibration.modes());
    } else {
        view["weights"] = json!(weights_as_written(&toml));
        view["modes"] = json!([]);
    }
    let results = golden.as_array_mut().into_iter().flatten();
    for points in results.filter_map(|result| result.get_mut("points")?.as_object_mut()) {
        for name in UNWEIGHTED {
            points.entry(name).or_insert(json!(0));
        }
    }
    view["toml"] = toml.into();
    view["golden"] = golden;
    Ok(marked(view, &active))
}

fn of_binary(calibration: &Calibration) -> Value {
    let id = calibration.id();
    json!({
        "version": id.version, "sha256": id.sha256, "built_in": true, "by": null, "at": null,
        "usable": true,
    })
}

fn of_earlier(version: &str, sha256: &str) -> Value {
    json!({
        "version": version, "sha256": sha256, "built_in": true, "by": null, "at": null,
        "usable": false,
    })
}

fn of_state(stored: &query::calibration::Stored) -> Value {
    json!({
        "version": stored.version, "sha256": stored.sha256, "built_in": false, "by": stored.by,
        "at": stored.at,
        // One that was written for another engine stays as a record and weighs nothing any more.
        "usable": Calibration::parse(&stored.toml).is_ok(),
    })
}

fn marked(mut view: Value, active: &str) -> Value {
    view["active"] = (view["version"] == active).into();
    view
}
