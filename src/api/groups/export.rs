//! Exports the record of a group, or of one assignment, with one row per person.
//!
//! **Invariant:** it has no grade, no ranking and none of a member's words.

mod columns;
mod labels;

use std::collections::{HashMap, HashSet};

use axum::extract::{Path, Query, State};
use axum::http::HeaderMap;
use axum::response::Response;
use columns::{Column, Locale, Row};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::id::GroupId;
use greenroom_domain::language::Language;
use greenroom_domain::local_time::Zone;
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_export::message;
use greenroom_export::spreadsheet::Sheet;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::groups::{group_invitation, hand_in, table};
use greenroom_store::query::{self, Connection};
use serde::Deserialize;

use super::{assignment_for, group_for, path_id};
use crate::language;
use crate::spreadsheet::{FormatQuery, Separator, SheetFormat};

/// A file is built in memory. This fits a full group with the most assignments.
const CELLS_MAX: usize = 1_200_000;

/// The zone of the times in a file.
#[derive(Deserialize)]
pub(crate) struct ZoneQuery {
    time_zone: Option<String>,
}

pub(crate) async fn group(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    Query(file): Query<FormatQuery>,
    Query(zone): Query<ZoneQuery>,
) -> Result<Response, ApiError> {
    let group = group_for(&app, caller.person()?, path_id("group", &id)?, Coach).await?;
    let locale = locale(&app, &caller, &headers, file.language, zone).await?;
    let format = file.sheet_format(Separator::for_language(locale.language))?;

    let read = move |db: &Connection| {
        let assignments = table::assignments(db, group.id)?;
        let columns = columns::for_group(&locale, &assignments);
        let rows = match rows(db, group.id, &assignments, columns.len())? {
            Ok(rows) => rows,
            Err(refusal) => return Ok(Err(refusal)),
        };
        download(format, &locale, &group.name, &columns, &rows).map(Ok)
    };
    Ok(app.replica.read(read).await??)
}

pub(crate) async fn assignment(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    headers: HeaderMap,
    Query(mut file): Query<FormatQuery>,
    Query(zone): Query<ZoneQuery>,
) -> Result<Response, ApiError> {
    let id = path_id("assignment", &id)?;
    let assignment = assignment_for(&app, caller.person()?, id, Coach).await?;

    // Released programs send no parameter, and expect the same file for every account.
    let is_plain = file.format.is_none() && file.language.is_none() && zone.time_zone.is_none();
    let locale = if is_plain {
        Locale::in_utc(Language::English)
    } else {
        locale(&app, &caller, &headers, file.language, zone).await?
    };
    file.format.get_or_insert_with(|| "csv".to_owned());
    let format = file.sheet_format(Separator::for_language(locale.language))?;

    let read = move |db: &Connection| {
        let columns = columns::for_assignment(&locale, &assignment, is_plain);
        let only = std::slice::from_ref(&assignment);
        let mut rows = match rows(db, assignment.group_id, only, columns.len())? {
            Ok(rows) => rows,
            Err(refusal) => return Ok(Err(refusal)),
        };
        for row in &mut rows {
            let Some(person) = row.entry.person else { continue };
            row.rounds = hand_in::rounds(db, id, person)?.len();
        }

        let title = if is_plain { "" } else { &assignment.title };
        download(format, &locale, title, &columns, &rows).map(Ok)
    };
    Ok(app.replica.read(read).await??)
}

/// The language and the time zone of the request, or else the caller's own.
async fn locale(
    app: &SharedApp,
    caller: &Caller,
    headers: &HeaderMap,
    language: Option<Language>,
    zone: ZoneQuery,
) -> Result<Locale, ApiError> {
    let language = language.unwrap_or(language::of_reader(app, caller, headers).await?);
    let in_zone =
        |name: String| Some(Locale { language, zone: Zone::named(&name)?, zone_name: name });

    if let Some(name) = zone.time_zone {
        let detail = "unknown time zone; use an IANA name such as Europe/London";
        let unknown = Refusal::field("time_zone", detail).with_key(ErrorKey::UnknownTimeZone);
        return Ok(in_zone(name).ok_or(unknown)?);
    }

    let person = caller.person()?.id;
    let reported =
        app.replica.read(move |db| query::operations::mail::zones::reported(db, person)).await?;
    Ok(reported.and_then(in_zone).unwrap_or_else(|| Locale::in_utc(language)))
}

/// Members, then former members, then invited people. A lookup by address thus finds a person's
/// work before their unused invitation.
fn rows(
    db: &Connection,
    group: GroupId,
    assignments: &[Assignment],
    width: usize,
) -> Result<Result<Vec<Row>, Refusal>, Fault> {
    let rows_max = CELLS_MAX / width;
    let mut entries = table::page(db, group, assignments, "", None, rows_max + 1)?;
    if entries.len() > rows_max {
        let detail = format!("the file would have over {CELLS_MAX} cells; export each assignment");
        return Ok(Err(Refusal::conflict(detail)));
    }
    entries.sort_by_key(|entry| entry.person.is_none());

    let invitations = group_invitation::of_group(db, group)?;
    let invited_at: HashMap<_, _> =
        invitations.iter().map(|it| (it.to.id, it.invited_at)).collect();
    let mut addresses = HashSet::new();
    let rows = entries.into_iter().map(|entry| Row {
        invited_at: entry.invitation.and_then(|id| invited_at.get(&id).copied()),
        repeats_address: !addresses.insert(entry.email.as_str().to_owned()),
        rounds: 0,
        entry,
    });
    Ok(Ok(rows.collect()))
}

fn download(
    format: SheetFormat,
    locale: &Locale,
    title: &str,
    columns: &[Column<'_>],
    rows: &[Row],
) -> Result<Response, Fault> {
    let cells = |row| columns.iter().map(|column| (column.cell)(row)).collect();
    let sheet = Sheet {
        header: columns.iter().map(|column| column.heading.clone()).collect(),
        rows: rows.iter().map(cells).collect(),
    };
    let numbers: Vec<usize> = (0..columns.len()).filter(|n| columns[*n].is_number).collect();

    let title = format!("{title} {}", message!(locale.language, "completion-file-name"));
    format.download(&title, &sheet, &numbers)
}
