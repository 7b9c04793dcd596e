//! Kits on their way: drafts, files, versions and what differs between them.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use crate::config::kit_file::{self, Format};
use crate::domain::command::{Command, Hire};
use crate::domain::kit::changes::changes;
use crate::domain::limit;
use crate::domain::refusal::{FieldError, Refusal};
use crate::domain::text::{slug, wrong};
use crate::http::app::Shared;
use crate::http::body::{Empty, Write};
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::store::query::{self, Connection, kit::StoredDraft};

use crate::api::live::kits::{KitBody, find, version, whole};

/// A kit that may still lack anything.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DraftBody {
    #[schema(value_type = Object)]
    kit: Value,
}

/// A kit as a file.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct KitFileBody {
    /// toml, yaml or csv
    format: String,
    text: String,
}

/// Which form.
#[derive(Deserialize)]
pub(crate) struct FileQuery {
    format: Option<String>,
    version: Option<u32>,
}

/// Two versions.
#[derive(Deserialize)]
pub(crate) struct ChangesQuery {
    from: u32,
    to: u32,
}

/// What a file would become. Nothing is stored.
pub(crate) async fn read(
    State(app): State<Shared>,
    write: Write<KitFileBody>,
) -> Result<Json<Value>, Error> {
    let format = Format::parse(&write.body.format)?;
    let (kit, errors) = kit_file::draft(format, &write.body.text);
    let mut found = Value::Null;
    if let Some(kit) = &kit {
        let role = write.caller.person()?.role;
        if let Some((before, _)) = find(&app, &kit.id, role).await? {
            found = json!(changes(&before, kit));
        }
    }
    let kit = kit.as_ref().map(whole);
    Ok(Json(json!({"kit": kit, "wrong": errors, "changes": found})))
}

pub(crate) async fn file(
    State(app): State<Shared>,
    caller: Caller,
    Path(id): Path<String>,
    Query(wanted): Query<FileQuery>,
) -> Result<Response, Error> {
    let format = Format::parse(wanted.format.as_deref().unwrap_or("toml"))?;
    let (kit, _) = version(&app, &id, wanted.version, caller.person()?.role).await?;
    let name = format!("attachment; filename=\"{}.{}\"", file_name(&kit.id), format.extension());
    let headers = [
        (header::CONTENT_TYPE, format.content_type().to_owned()),
        (header::CONTENT_DISPOSITION, name),
    ];
    Ok((headers, kit_file::write(&kit, format)).into_response())
}

/// An id may hold letters that a header cannot.
fn file_name(id: &str) -> String {
    id.chars().map(|c| if c.is_ascii_alphanumeric() || c == '-' { c } else { '_' }).collect()
}

pub(crate) async fn versions(
    State(app): State<Shared>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<Value>, Error> {
    let found = find(&app, &id, caller.person()?.role).await?;
    let (kit, built_in) = found.ok_or_else(|| Refusal::not_found("kit"))?;
    if built_in {
        let only = json!([{"version": kit.version, "at": null, "by": null}]);
        return Ok(Json(json!({"items": only, "next": null})));
    }
    let versions = app.replica.read(move |db| query::kit::versions(db, &id)).await?;
    let line = |(version, at, by): &(u32, _, Option<String>)| {
        let by = by.as_deref();
        json!({"version": version, "at": at, "by": by})
    };
    let items: Vec<Value> = versions.iter().map(line).collect();
    Ok(Json(json!({"items": items, "next": null})))
}

pub(crate) async fn differences(
    State(app): State<Shared>,
    caller: Caller,
    Path(id): Path<String>,
    Query(wanted): Query<ChangesQuery>,
) -> Result<Json<Value>, Error> {
    let role = caller.person()?.role;
    let (before, _) = version(&app, &id, Some(wanted.from), role).await?;
    let (after, _) = version(&app, &id, Some(wanted.to), role).await?;
    Ok(Json(json!({"items": changes(&before, &after), "next": null})))
}

pub(crate) async fn show(
    State(app): State<Shared>,
    Path(id): Path<String>,
) -> Result<Json<Value>, Error> {
    let draft = app.replica.read(move |db| query::kit::draft(db, &id)).await?;
    Ok(Json(view(&draft.ok_or_else(|| Refusal::not_found("draft"))?)))
}

pub(crate) async fn save(
    State(app): State<Shared>,
    Path(id): Path<String>,
    write: Write<DraftBody>,
) -> Result<Response, Error> {
    slug("id", &id)?;
    let role = write.caller.person()?.role;
    if !write.body.kit.is_object() {
        return Err(Refusal::field("kit", "must be an object, however incomplete").into());
    }
    let body = write.body.kit.to_string();
    if body.len() > limit::KIT_BYTES_MAX {
        let detail = format!("a kit has at most {} bytes", limit::KIT_BYTES_MAX);
        return Err(Refusal::field("kit", detail).into());
    }
    if find(&app, &id, role).await?.is_some_and(|(_, built_in)| built_in) {
        let detail = "a built-in kit cannot be changed; duplicate it under an id of your own";
        return Err(Refusal::conflict(detail).into());
    }
    let key = id.clone();
    let save = async || Ok(Command::Hire(Box::new(Hire::DraftKit { id, body })));
    let done = write.run(&app, save).await?;
    let draft = app.replica.read(move |db: &Connection| query::kit::draft(db, &key)).await?;
    let draft = draft.ok_or_else(|| Refusal::not_found("draft"))?;
    Ok(done.response(StatusCode::OK, Json(view(&draft))))
}

pub(crate) async fn remove(
    State(app): State<Shared>,
    Path(id): Path<String>,
    write: Write<Empty>,
) -> Result<Response, Error> {
    let done = write.run(&app, async || Ok(Command::Hire(Box::new(Hire::DropKit { id })))).await?;
    Ok(done.response(StatusCode::NO_CONTENT, ()))
}

fn view(draft: &StoredDraft) -> Value {
    json!({"kit": draft.kit, "at": draft.at, "by": draft.by, "wrong": missing(draft)})
}

/// What it lacks before it can be published.
fn missing(draft: &StoredDraft) -> Vec<FieldError> {
    let mut kit = draft.kit.clone();
    kit["id"] = json!(draft.id);
    for name in ["competencies", "questions"] {
        if kit[name].is_null() {
            kit[name] = json!([]);
        }
    }
    match serde_json::from_value::<KitBody>(kit) {
        Ok(body) => body.kit(draft.id.clone()).problems(),
        Err(error) => vec![wrong("kit", error.to_string())],
    }
}
