//! Handlers that export and erase a person's data.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::{Extensions, header};
use axum::response::{IntoResponse, Response};
use greenroom_cluster::{Unavailable, fresh};
use greenroom_domain::command::{AuditedAction, Command, CommandOutcome, PrivacyCommand};
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::id::{PersonId, ReceiptId};
use greenroom_domain::interviews::pad::MaskCode;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::operations::privacy::under_hold;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_export::personal_data::{DataExportError, ExportArchive};
use greenroom_http::audit::record_audit;
use greenroom_http::auth::caller::Caller;
use greenroom_http::download::stream_of;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteOutcome, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::notify::{mail_server, sealed_queue};
use greenroom_store::query::groups::{list_check, typed_row};
use greenroom_store::query::operations::left_behind;
use greenroom_store::{Fault, name_search, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::auth::cookies;
use crate::groups::last_coach::{self, GroupToHandOver};

/// The ids that one log entry carries, about 200 kB. With more, the erasure reads every text itself.
const NAME_SUBJECTS_MAX: usize = 5_000;

/// The receipt for erasing the caller's account.
#[derive(Serialize, ToSchema)]
pub(crate) struct AccountErasureResponse {
    #[schema(value_type = String)]
    receipt_id: ReceiptId,
    erased_at: Time,
    /// The number of deleted records, by type.
    counts: BTreeMap<String, u64>,
    /// Whether removal from the data files is waiting for free disk space.
    files_wait_for_room: bool,
    /// Whether an application or account under another name has the address, and stays.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_other_name: bool,
}

/// The choice that an admin has in an erasure.
#[derive(Deserialize)]
pub(crate) struct ErasureQuery {
    /// Whether the rows in the preview's `class_lists` are this person's, and are erased too.
    #[serde(default)]
    class_rows: bool,
}

/// What an erasure would end.
#[derive(Serialize, ToSchema)]
pub(crate) struct ErasurePreviewResponse {
    /// The titles of the positions for which the person awaits an answer.
    open_applications: Vec<String>,
    /// The active groups that would have no coach. Each then becomes a task for the admins.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    only_coach_of: Vec<GroupToHandOver>,
    /// Whether the person has both an account and an applicant's record, which are erased together.
    has_other_record: bool,
    /// Whether a second account or record has the same proven address, and a name that fits. It is
    /// not erased.
    has_duplicate: bool,
    /// Whether an application or account under another name has the address. It is not erased,
    /// because it may be another person's.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_other_name: bool,
    /// The groups in which the member has a row by an unconfirmed address, under another name. Their
    /// coaches decide about it, unless an admin erases the member with `class_rows=true`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    class_lists: Vec<String>,
    /// Whether they have no row in one of their groups, with or without a class list. Its coaches
    /// decide about a row that may be theirs.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    lacks_class_row: bool,
    /// Whether the address is unconfirmed, so that class lists keep it under another person's name.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    has_typed_address: bool,
    /// The lines with an unknown or guessed speaker that are erased from interviews that stay. They
    /// may be this person's words, or another's.
    uncertain_lines: u64,
}

/// Exports the caller's own data as a ZIP file.
pub(crate) async fn export(
    State(app): State<SharedApp>,
    caller: Caller,
    extensions: Extensions,
) -> Result<Response, ApiError> {
    let person = caller.person()?.id;
    for record in records(&app, person).await? {
        crate::uploads::storage::repair_all_of(&app, record).await?;
    }

    let archive = app.data_exporter.of(person).await;
    let response = zip_response(archive, &format!("greenroom-{person}.zip"))?;
    // Only now, so that a refused export leaves no audit row.
    record_audit(&app, &caller, &extensions, AuditedAction::DataExport, person.to_string()).await?;
    Ok(response)
}

/// An export as a download with this file name, or why it could not be built.
pub(super) fn zip_response(
    archive: Result<ExportArchive, DataExportError>,
    name: &str,
) -> Result<Response, ApiError> {
    let archive = archive.map_err(|why| match why {
        DataExportError::Busy(_) | DataExportError::TooLarge => {
            ApiError::from(Refusal::conflict(why.to_string()))
        }
        DataExportError::Fault(fault) => ApiError::Fault(fault),
    })?;

    let name = format!("attachment; filename=\"{name}\"");
    let headers = [
        (header::CONTENT_TYPE, "application/zip".to_owned()),
        (header::CONTENT_LENGTH, archive.bytes.to_string()),
        (header::CONTENT_DISPOSITION, name),
        (header::CACHE_CONTROL, "private, no-store".to_owned()),
    ];
    Ok((headers, stream_of(archive.into_reader())).into_response())
}

pub(crate) async fn preview_own(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<ErasurePreviewResponse>, ApiError> {
    let person = caller.person()?.id;
    preview(State(app), caller, Id(person)).await
}

pub(crate) async fn preview(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(person): Id<PersonId>,
) -> Result<Json<ErasurePreviewResponse>, ApiError> {
    let known = app.replica.read(move |db| query::accounts::person::by_id(db, person)).await?;
    let has_typed_address = known.ok_or_else(|| Refusal::not_found("person"))?.is_unconfirmed();

    let records = records(&app, person).await?;
    let staff = caller.person().ok().map(|caller| caller.id).filter(|id| !records.contains(id));
    let read = move |db: &query::Connection| {
        let mut open_applications = Vec::new();
        let mut uncertain_lines = 0;
        let mut lacks_class_row = false;
        let mut only_coach_of = Vec::new();
        for record in &records {
            if let Some(account) = query::accounts::person::by_id(db, *record)? {
                only_coach_of.extend(last_coach::depending_on(db, &account)?);
            }
            lacks_class_row |= list_check::lacks_row(db, *record)?;
            uncertain_lines += query::interviews::uncertain_lines::erased_with(db, *record)?;
            open_applications
                .extend(query::hiring::pipeline::open_applications(db, *record, staff)?);
        }

        let hidden = query::accounts::applicant_record::hidden_from(db, staff)?;
        let shown = Vec::from_iter(records.iter().copied().filter(|id| !hidden.contains(id)));
        let left = left_behind::of(db, person, staff)?;
        let rows = typed_row::in_doubt(db, person)?;
        Ok(ErasurePreviewResponse {
            open_applications,
            only_coach_of,
            uncertain_lines,
            lacks_class_row,
            has_typed_address,
            has_other_record: query::groups::second_account::count_listed(db, &shown)? > 1,
            has_duplicate: left.has_same_name,
            has_other_name: left.has_other_name,
            class_lists: rows.into_iter().map(|(group, _)| group.name).collect(),
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// Erases the caller.
pub(crate) async fn erase_me(
    State(app): State<SharedApp>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<AccountErasureResponse>, ApiError> {
    let person = write.caller.person()?.id;
    let left = app.replica.read(move |db| left_behind::of(db, person, None)).await?;
    let done = erase(&app, &write, person, ErasureQuery { class_rows: false }).await?;
    let CommandOutcome::Erased { receipt, at, counts } = &done.outcome else {
        return Err(Refusal::not_found("person").into());
    };

    let receipt_id = *receipt;
    let erased_at = *at;
    let mut counts = counts.clone();
    let others = app
        .replica
        .read(move |db| query::operations::privacy::erased_with(db, receipt_id, erased_at));
    for (kind, count) in others.await?.into_iter().flatten() {
        *counts.entry(kind).or_default() += count;
    }

    let body = AccountErasureResponse {
        receipt_id,
        erased_at,
        counts,
        // The data is inaccessible at once, but leaves the disk only when its files are rewritten.
        files_wait_for_room: !app.replica.has_room_to_scrub(),
        has_other_name: left.has_other_name,
    };
    let mut response = done.reply(Json(body));
    cookies::forget_cookies(response.headers_mut());
    Ok(response)
}

/// Erases a person. Admins find the receipt in the list of erasures.
pub(crate) async fn erase_person(
    State(app): State<SharedApp>,
    Id(person): Id<PersonId>,
    Query(choice): Query<ErasureQuery>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let done = erase(&app, &write, person, choice).await?;
    Ok(done.no_content())
}

async fn records(app: &SharedApp, id: PersonId) -> Result<Vec<PersonId>, Fault> {
    app.replica.read(move |db| query::accounts::same_person::rows(db, id)).await
}

/// Erases all of a person's records, or none.
async fn erase(
    app: &SharedApp,
    write: &WriteRequest<EmptyBody>,
    person: PersonId,
    ErasureQuery { class_rows }: ErasureQuery,
) -> Result<WriteOutcome, ApiError> {
    // Only a node with a mail server knows the sender that the cancellations name.
    if mail_server::hand_over_to_sender(app).await {
        return Err(Unavailable::NoLeader.into());
    }

    let records = records(app, person).await?;
    let mut cancellations = Vec::new();
    for record in &records {
        cancellations.extend(sealed_queue::cancellations(app, *record).await?);
    }

    let command = async || {
        let mut is_refused = false;
        for &record in &records {
            app.replica.read(move |db| check_records(db, record)).await??;
            is_refused |= app.replica.read(move |db| will_be_refused(db, record)).await?;
        }

        write.staged.after(cancellations);
        let main = ReceiptId(fresh());
        for &record in &records {
            let receipt = query::operations::privacy::combined_receipt(main, record);
            if !is_refused {
                prepare(app, write, record).await?;
                search_name(app, write, record, receipt).await?;
            }
            if record != person {
                write.staged.before(PrivacyCommand::Erase { person: record, receipt }.into());
            }
        }
        if class_rows {
            write.staged.before(JoiningCommand::ClaimRows { person }.into());
        }
        Ok(PrivacyCommand::Erase { person, receipt: main }.into())
    };
    let done = write.run(app, command).await?;
    sealed_queue::send_stored(app).await;
    Ok(done)
}

/// Ends the interviews that no one else could end after the erasure, and masks the person's code.
async fn prepare(
    app: &SharedApp,
    write: &WriteRequest<EmptyBody>,
    person: PersonId,
) -> Result<(), ApiError> {
    let ended =
        app.replica.read(move |db| query::hiring::staffing::workload::ended_by_erasure(db, person));
    for interview in ended.await? {
        // One that cannot be ended is already over.
        for act in [RoomCommand::Cancel {}, RoomCommand::Finish {}] {
            let act = Command::Room { interview, act: Box::new(act) };
            match write.prepare_as(app, person, act).await {
                Ok(()) => break,
                Err(ApiError::Refused(_)) => {}
                Err(error) => return Err(error),
            }
        }
    }

    // Other writes are applied between these commands. The erasure masks the last group.
    let groups =
        app.replica.read(move |db| query::interviews::pad_authors::unmasked(db, person)).await?;
    for _ in 1..groups.len() {
        write.prepare(app, PrivacyCommand::MaskCode(MaskCode { person }).into()).await?;
    }
    Ok(())
}

/// Finds the texts that name a colleague or coach, while other writes go on.
async fn search_name(
    app: &SharedApp,
    write: &WriteRequest<EmptyBody>,
    person: PersonId,
    receipt: ReceiptId,
) -> Result<(), ApiError> {
    if app.replica.read(move |db| name_search::is_needed(db, person)).await? {
        write.prepare(app, PrivacyCommand::BeginNameSearch { person, receipt }.into()).await?;
        let subjects = app.replica.read(move |db| name_search::subjects(db, person)).await?;
        if subjects.len() <= NAME_SUBJECTS_MAX {
            write.staged.before(PrivacyCommand::EndNameSearch { receipt, subjects }.into());
        }
    }
    Ok(())
}

fn will_be_refused(db: &query::Connection, person: PersonId) -> Result<bool, Fault> {
    let Some(known) = query::accounts::person::by_id(db, person)? else { return Ok(true) };
    Ok(query::accounts::person::is_last_admin(db, &known)?
        || query::operations::privacy::is_held(db, person)?)
}

/// Refuses an erasure that would damage hiring records, before any interview is ended for it.
fn check_records(db: &query::Connection, person: PersonId) -> Result<Result<(), Refusal>, Fault> {
    if query::operations::legal_hold::blocks_erasure(db, person)? {
        return Ok(Err(under_hold()));
    }
    Ok(Ok(()))
}
