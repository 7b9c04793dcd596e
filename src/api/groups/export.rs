//! Exports the record of a group, or of one assignment.
//!
//! **Invariant:** it has no grade, no ranking and none of a member's words.

mod columns;
mod credit_sheets;
mod labels;

use std::collections::{HashMap, HashSet};

use axum::extract::{Query, State};
use axum::http::HeaderMap;
use axum::response::Response;
use columns::{Locale, Row, Table};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::Membership;
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::id::{AssignmentId, GroupId};
use greenroom_domain::language::Language;
use greenroom_domain::local_time::Zone;
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::search::fold;
use greenroom_export::message;
use greenroom_export::spreadsheet::Tab;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::groups::table::{self, Entry, Term};
use greenroom_store::query::groups::{group_invitation, hand_in};
use greenroom_store::query::{self, Connection};
use serde::Deserialize;

use super::{assignment_for, group_for};
use crate::language;
use crate::spreadsheet::{self, FormatQuery, Separator, SheetFormat};

/// A file is built in memory. This fits a full group with the most assignments.
const CELLS_MAX: usize = 1_200_000;

/// The cells that count towards that limit for each person and assignment on the credit sheets.
const CREDIT_CELLS: usize = 10;

/// Which sheets and columns a group's file has.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Layout {
    /// Every column on one sheet.
    #[default]
    Wide,
    Credit,
    Canvas,
}

#[derive(Deserialize)]
pub(crate) struct LayoutQuery {
    #[serde(default)]
    layout: Layout,
    assignment_id: Option<AssignmentId>,
}

/// The zone of the times in a file.
#[derive(Deserialize)]
pub(crate) struct ZoneQuery {
    time_zone: Option<String>,
}

pub(crate) async fn group(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<GroupId>,
    headers: HeaderMap,
    Query(mut file): Query<FormatQuery>,
    Query(zone): Query<ZoneQuery>,
    Query(LayoutQuery { layout, assignment_id }): Query<LayoutQuery>,
) -> Result<Response, ApiError> {
    let group = group_for(&app, caller.person()?, id, Coach).await?;
    let locale = locale(&app, &caller, &headers, file.language, zone).await?;
    let now = app.replica.now();
    if assignment_id.is_some() && layout != Layout::Canvas {
        return Err(Refusal::field("assignment_id", "needs `layout=canvas`").into());
    }

    let format = if layout == Layout::Canvas {
        file.format.get_or_insert_with(|| "csv".to_owned());
        file.sheet_format(Separator::Comma)?
    } else {
        file.sheet_format(Separator::for_language(locale.language))?
    };

    let read = move |db: &Connection| {
        let assignments = table::assignments(db, group.id)?;
        if layout == Layout::Wide {
            let columns = columns::for_group(&locale, &assignments);
            let rows = match rows_by_own_name(db, group.id, &assignments, columns.len())? {
                Ok(rows) => rows,
                Err(refusal) => return Ok(Err(refusal)),
            };
            return download(format, &locale, &group.name, &Table::of(&columns, &rows)).map(Ok);
        }

        let width = CREDIT_CELLS * assignments.len().max(1);
        let mut entries = match entries(db, group.id, &assignments, width)? {
            Ok(entries) => entries,
            Err(refusal) => return Ok(Err(refusal)),
        };
        entries.sort_by_cached_key(|entry| {
            (fold(&entry.surname), fold(&entry.name), entry.student_number.clone())
        });

        let term =
            Term { assignments: &assignments, now, is_archived: group.archived_at.is_some() };
        let rows = rows(db, group.id, entries)?;
        if layout == Layout::Canvas {
            return canvas_file(format, &group.name, &term, &rows, assignment_id);
        }
        credit_file(format, &locale, &group.name, &term, &rows).map(Ok)
    };
    Ok(app.replica.read(read).await??)
}

pub(crate) async fn assignment(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<AssignmentId>,
    headers: HeaderMap,
    Query(mut file): Query<FormatQuery>,
    Query(zone): Query<ZoneQuery>,
) -> Result<Response, ApiError> {
    let assignment = assignment_for(&app, caller.person()?, id, Coach).await?;

    let locale = locale(&app, &caller, &headers, file.language, zone).await?;
    file.format.get_or_insert_with(|| "csv".to_owned());
    let format = file.sheet_format(Separator::for_language(locale.language))?;

    let read = move |db: &Connection| {
        let columns = columns::for_assignment(&locale, &assignment);
        let only = std::slice::from_ref(&assignment);
        let mut rows = match rows_by_own_name(db, assignment.group_id, only, columns.len())? {
            Ok(rows) => rows,
            Err(refusal) => return Ok(Err(refusal)),
        };
        for row in &mut rows {
            let Some(person) = row.entry.person else { continue };
            row.rounds = hand_in::rounds(db, id, person)?.len();
        }

        download(format, &locale, &assignment.title, &Table::of(&columns, &rows)).map(Ok)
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

/// Refuses if rows of `width` cells would be too many.
fn entries(
    db: &Connection,
    group: GroupId,
    assignments: &[Assignment],
    width: usize,
) -> Result<Result<Vec<Entry>, Refusal>, Fault> {
    let rows_max = CELLS_MAX / width;
    let entries = table::page(db, group, assignments, "", None, rows_max + 1)?;
    if entries.len() > rows_max {
        let detail = format!("the file would have over {CELLS_MAX} cells; export each assignment");
        return Ok(Err(Refusal::conflict(detail)));
    }
    Ok(Ok(entries))
}

/// With each account's own name, and by that name: members, then former members, then invited
/// people. A lookup by address thus finds a person's work before their unused invitation.
fn rows_by_own_name(
    db: &Connection,
    group: GroupId,
    assignments: &[Assignment],
    width: usize,
) -> Result<Result<Vec<Row>, Refusal>, Fault> {
    let mut entries = match entries(db, group, assignments, width)? {
        Ok(entries) => entries,
        Err(refusal) => return Ok(Err(refusal)),
    };
    for entry in &mut entries {
        if let Some(name) = entry.own_name.take() {
            entry.name = name;
        }
    }

    entries.sort_by_cached_key(|entry| {
        let is_former = matches!(entry.membership, Membership::Left | Membership::Removed);
        let id = entry.person.map(|person| person.0).or(entry.invitation.map(|id| id.0));
        (entry.person.is_none(), is_former, fold(&entry.name), id)
    });
    rows(db, group, entries).map(Ok)
}

fn rows(db: &Connection, group: GroupId, entries: Vec<Entry>) -> Result<Vec<Row>, Fault> {
    let invitations = group_invitation::of_group(db, group)?;
    let invited_at: HashMap<_, _> =
        invitations.iter().map(|it| (it.to.id, it.invited_at)).collect();

    let mut addresses = HashSet::new();
    let rows = entries.into_iter().map(|entry| Row {
        invited_at: entry.invitation.and_then(|id| invited_at.get(&id).copied()),
        repeats_address: !entry.email.is_empty() && !addresses.insert(entry.email.clone()),
        rounds: 0,
        entry,
    });
    Ok(rows.collect())
}

/// The file for the whole group, or for one of its assignments.
fn canvas_file(
    format: SheetFormat,
    group: &str,
    term: &Term<'_>,
    rows: &[Row],
    assignment: Option<AssignmentId>,
) -> Result<Result<Response, Refusal>, Fault> {
    let Some(id) = assignment else {
        let table = credit_sheets::class_for_canvas(term, rows);
        return format.download(&format!("{group} canvas"), &table.sheet, &table.numbers).map(Ok);
    };
    let Some(index) = term.assignments.iter().position(|it| it.id == id) else {
        return Ok(Err(Refusal::not_found("assignment")));
    };

    let table = credit_sheets::for_canvas(term, rows, &[index]);
    let title = format!("{} canvas", term.assignments[index].title);
    format.download(&title, &table.sheet, &table.numbers).map(Ok)
}

/// A workbook has the details on a second sheet.
fn credit_file(
    format: SheetFormat,
    locale: &Locale,
    group: &str,
    term: &Term<'_>,
    rows: &[Row],
) -> Result<Response, Fault> {
    let language = locale.language;
    let name = message!(language, "credit-sheet");
    let title = format!("{group} {name}");
    let summary = credit_sheets::summary(language, term, rows);
    if matches!(format, SheetFormat::Csv(_)) {
        return format.download(&title, &summary.sheet, &summary.numbers);
    }

    let details = credit_sheets::details(locale, term, rows);
    let details_name = message!(language, "credit-details-sheet");
    let tabs = [
        Tab { name: &name, sheet: &summary.sheet, numbers: &summary.numbers },
        Tab { name: &details_name, sheet: &details.sheet, numbers: &details.numbers },
    ];
    spreadsheet::download_workbook(&title, &tabs)
}

fn download(
    format: SheetFormat,
    locale: &Locale,
    title: &str,
    table: &Table,
) -> Result<Response, Fault> {
    let title = format!("{title} {}", message!(locale.language, "completion-file-name"));
    format.download(&title, &table.sheet, &table.numbers)
}
