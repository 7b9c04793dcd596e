//! Handlers that add candidates to a position by name and email address, and remove them.

use std::sync::LazyLock;
use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::State;
use greenroom_cluster::fresh;
use greenroom_domain::command::{Batch, Command, CommandOutcome, PositionCommand, ProfileCommand};
use greenroom_domain::error_key::{ErrorKey, Explanation, Reason};
use greenroom_domain::hiring::application::ProfileScope;
use greenroom_domain::hiring::list_import::{CandidateRow, DIRECT_ROWS_MAX, ListImportCommand};
use greenroom_domain::id::{ListImportId, PersonId, PositionId};
use greenroom_domain::limit::{self, pools};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::LIST_IMPORTS;
use greenroom_domain::text_validation::Email;
use greenroom_formats::documents::uploads;
use greenroom_formats::documents::uploads::list::{CandidateList, EncodedDetails, ListedCandidate};
use greenroom_formats::tables::people::{ColumnField, ListPurpose, PeopleList, SkippedValue};
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{NoContent, Reply};
use greenroom_http::write::{EmptyBody, JsonOrFile, WriteRequest};
use greenroom_runtime::pool::{Pool, PoolPermit};
use greenroom_services::app::SharedApp;
use greenroom_services::jobs::{list_imports, pipeline_backlog};
use greenroom_store::query::hiring::list_import::{self, RowCounts};
use greenroom_store::query::hiring::typed_address::{self, Typist};
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::candidate_profile::scoped;
use super::positions::existing;
use crate::hiring::candidate_ids;
use crate::interviews::room_commands::unexpected_outcome;
use crate::people_list::{self, PeopleListBody};

/// The imported details in one log entry. A larger one would delay all other writes.
const DETAILS_BYTES_PER_ENTRY: usize = 256 << 10;

/// When an import stops storing details, so that it can still say so before the request times out.
const DETAILS_TIMEOUT: Duration = Duration::from_secs(limit::REQUEST_SECONDS - 5);

/// How long an import waits for others. One that starts later might not finish in its request.
const QUEUE_TIMEOUT: Duration = Duration::from_secs(10);

/// Limits the lists that are being parsed or stored.
static IMPORTS: LazyLock<Pool> = LazyLock::new(|| Pool::new(pools::LIST_IMPORTS));

type ImportRequest = WriteRequest<JsonOrFile<CandidatesBody>>;

/// Candidates as a list, as text, or in the file of a form.
#[derive(Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CandidatesBody {
    #[serde(default)]
    candidates: Vec<CandidateBody>,
    /// A table, or names and addresses as a mail program lists them.
    #[serde(default)]
    csv: Option<String>,
    /// The field of each column, from left to right. Detected by default.
    columns: Option<Vec<ColumnField>>,
    /// The line of the header, or 0 if there is none. Detected by default.
    header: Option<usize>,
    /// The sheet of a workbook. Required if several have addresses.
    sheet: Option<String>,
    /// The encoding of a text file, such as `windows-1250`. Detected by default.
    encoding: Option<String>,
    /// Whether to skip the hidden rows of a sheet. By default they are read, with a warning.
    skip_hidden: Option<bool>,
    /// Skips the rows with these values, from the `values` of a column in the preview.
    skip_values: Option<Vec<SkippedValue>>,
}

/// One candidate.
#[derive(Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CandidateBody {
    email: String,
    #[serde(default)]
    name: Option<String>,
}

/// The result of adding candidates to a position.
#[derive(Serialize, ToSchema)]
pub(crate) struct AddCandidatesResponse {
    added: u64,
    /// How many were candidates already.
    known: u64,
    wrong: Vec<RejectedLine>,
    /// Guesses about the list that the caller should check.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    warnings: Vec<String>,
    /// The same warnings with their keys.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    keyed_warnings: Vec<Explanation>,
}

/// An input line that was skipped.
#[derive(Serialize, ToSchema)]
pub(crate) struct RejectedLine {
    line: usize,
    detail: String,
    /// The key of `detail`.
    reason: Reason,
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    Id(id): Id<PositionId>,
    write: ImportRequest,
) -> Result<Reply<AddCandidatesResponse>, ApiError> {
    let (viewer, started_at) = (write.caller.person()?, Instant::now());
    let position = existing(&app, viewer, id).await?.position.id;
    let (CandidateList { people: rows, skipped, mut warnings }, _slot) =
        parse_list(&write.body).await?;
    let parts = parts_with_details(&rows);
    // An ordinary list has one part with details, and so is accepted atomically.
    let people = candidate_rows(&rows, parts.first().map_or(0, |first| first.len()))?;
    let is_long = people.len() > DIRECT_ROWS_MAX && app.has_schema(LIST_IMPORTS).await?;
    let target = (viewer.id, position);
    let list = ListImportId(fresh());
    let mut attempts = 1..limit::UPLOAD_ATTEMPTS_MAX;
    let done = loop {
        let command = async || {
            if is_long {
                queue(&app, target, list, people.clone()).await
            } else {
                add_directly(&app, &write, target, people.clone()).await
            }
        };
        match write.run(&app, command).await {
            // A concurrent request created one of the accounts; the next attempt finds it.
            Err(ApiError::Refused(refusal))
                if is_email_taken(&refusal) && attempts.next().is_some() => {}
            done => break done?,
        }
    };
    if is_long {
        warnings.extend(finish(&app, position, list, started_at + DETAILS_TIMEOUT).await?);
    }
    pipeline_backlog::drain(&app.replica).await?;
    for part in parts.iter().skip(1) {
        let stored = tokio::time::timeout_at(
            (started_at + DETAILS_TIMEOUT).into(),
            store_details(&app, &write, position, part),
        );
        if let Some(why) = failure(stored.await.ok()) {
            let detail = format!(
                "all candidates were added, but the details from {} on were not stored ({why}); \
                 import the same file again to complete them",
                part[0].email
            );
            let key = ErrorKey::DetailsIncomplete { email: part[0].email.clone() };
            warnings.push(key.explain(detail));
            break;
        }
    }
    let CommandOutcome::Entered { added, known } = &done.outcome else {
        return Err(unexpected_outcome());
    };
    let rejected = |(line, Explanation { detail, reason })| RejectedLine { line, detail, reason };
    let body = AddCandidatesResponse {
        added: *added,
        known: *known,
        wrong: skipped.into_iter().map(rejected).collect(),
        warnings: warnings.iter().map(|warning| warning.detail.clone()).collect(),
        keyed_warnings: warnings,
    };
    Ok(done.reply(Json(body)))
}

/// The rows of a request, and the slot that a parsed list holds for as long as it is in memory.
async fn parse_list(
    body: &JsonOrFile<CandidatesBody>,
) -> Result<(CandidateList, Option<PoolPermit>), ApiError> {
    let CandidatesBody {
        candidates,
        csv,
        columns,
        header,
        sheet,
        encoding,
        skip_hidden,
        skip_values,
    } = body.fields.clone();
    let more = candidates.into_iter().map(|item| (item.email, item.name.unwrap_or_default()));
    if csv.is_none() && body.file.is_none() {
        return Ok((CandidateList::of(PeopleList::default(), more.collect(), "csv")?, None));
    }
    let slot = import_slot(&IMPORTS, QUEUE_TIMEOUT).await?;
    let text = PeopleListBody {
        csv,
        columns,
        header,
        sheet,
        encoding,
        skip_hidden,
        skip_values,
        class: None,
    };
    let json =
        people_list::parse(text, body.file.as_ref(), ListPurpose::Import, Some(more.collect()))
            .await??;
    Ok((uploads::decode(json).await?, Some(slot)))
}

fn names_and_addresses(rows: &[ListedCandidate]) -> Result<Vec<(String, Email)>, ApiError> {
    rows.iter().map(|row| Ok((row.name.clone(), Email::new("email", &row.email)?))).collect()
}

/// Waits for a slot, and refuses the import while that still changes nothing.
async fn import_slot(imports: &Pool, wait: Duration) -> Result<PoolPermit, ApiError> {
    let busy = "other lists are being imported, so nobody was added; try again in a minute";
    let slot = tokio::time::timeout(wait, imports.acquire()).await;
    Ok(slot.map_err(|_| Refusal::new(RefusalCode::RateLimited, busy))?.map_err(Fault::busy)?)
}

/// Splits the rows, from the first to the last with details, into parts for one log entry each.
fn parts_with_details(rows: &[ListedCandidate]) -> Vec<&[ListedCandidate]> {
    let end = rows.iter().rposition(|row| row.details.is_some()).map_or(0, |last| last + 1);
    let mut bytes = 0;
    let fills_entry = |row: &ListedCandidate| {
        bytes += row.details.as_ref().map_or(0, EncodedDetails::bytes);
        let is_full = bytes >= DETAILS_BYTES_PER_ENTRY;
        bytes = if is_full { 0 } else { bytes };
        is_full
    };
    rows[..end].split_inclusive(fills_entry).collect()
}

/// The command that stores the details of these rows. `people` has the account of each.
fn import_details(
    rows: &[ListedCandidate],
    people: impl IntoIterator<Item = Option<PersonId>>,
) -> Result<ProfileCommand, Fault> {
    let decode = |(row, person): (&ListedCandidate, Option<PersonId>)| {
        Some(row.details.as_ref()?.decode(person?))
    };
    let profiles = rows.iter().zip(people).filter_map(decode).collect::<Result<_, _>>()?;
    Ok(ProfileCommand::Import { profiles })
}

/// Stores the details of candidates who have been added.
async fn store_details(
    app: &SharedApp,
    write: &ImportRequest,
    position: PositionId,
    rows: &[ListedCandidate],
) -> Result<(), ApiError> {
    let typist = Typist { person: write.caller.person_id(), position: Some(position) };
    let people = names_and_addresses(rows)?;
    let read = move |db: &query::Connection| {
        let id = |(name, email): &(String, Email)| {
            Ok(typed_address::record(db, typist, email, name)?.map(|record| record.id))
        };
        people.iter().map(id).collect::<Result<Vec<_>, Fault>>()
    };
    let import = import_details(rows, app.replica.read(read).await?)?;
    write.prepare(app, scoped(&[ProfileScope::Position(position)], import)).await.map(drop)
}

/// Why a part was not stored. `result` is `None` after a timeout.
fn failure(result: Option<Result<(), ApiError>>) -> Option<String> {
    match result {
        Some(Ok(())) => None,
        Some(Err(ApiError::Refused(refusal))) => Some(refusal.detail),
        Some(Err(ApiError::Fault(fault))) if !fault.is_busy() => {
            tracing::error!(%fault, "cannot store imported details");
            Some("an internal error, which is in the log".to_owned())
        }
        _ => Some("the server is busy".to_owned()),
    }
}

/// The rows as a command carries them. The first `detailed` have their details.
fn candidate_rows(
    rows: &[ListedCandidate],
    detailed: usize,
) -> Result<Vec<CandidateRow>, ApiError> {
    let mut all = Vec::with_capacity(rows.len());
    for (n, row) in rows.iter().enumerate() {
        let new_id = PersonId(fresh());
        let encoded = row.details.as_ref().filter(|_| n < detailed);
        let details = encoded.map(|it| it.decode(new_id)).transpose().map_err(Fault::from)?;
        let email = Email::new("email", &row.email)?;
        all.push(CandidateRow { new_id, name: row.name.clone(), email, details });
    }
    Ok(all)
}

/// The command that adds a short list. Its new records and its details are staged with it.
async fn add_directly(
    app: &SharedApp,
    write: &ImportRequest,
    (by, position): (PersonId, PositionId),
    rows: Vec<CandidateRow>,
) -> Result<Command, ApiError> {
    let read = move |db: &query::Connection| list_import::commands(db, by, position, rows);
    let Batch { before, main, after } = app.replica.read(read).await?;
    for command in before {
        write.staged.before(command);
    }
    write.staged.after(after);
    Ok(main)
}

/// The command that accepts a long list as a whole.
async fn queue(
    app: &SharedApp,
    (by, position): (PersonId, PositionId),
    list: ListImportId,
    rows: Vec<CandidateRow>,
) -> Result<Command, ApiError> {
    let read = move |db: &query::Connection| {
        let RowCounts { added, created } = list_import::counts(db, by, position, &rows)?;
        Ok(ListImportCommand::Queue { position, list, rows, added, created })
    };
    Ok(app.replica.read(read).await?.into())
}

/// Adds a list that was accepted, until a deadline. Returns warnings about the rows that are missing.
///
/// It does not compare the list with the position, which lacks those who were erased or removed
/// meanwhile.
async fn finish(
    app: &SharedApp,
    position: PositionId,
    list: ListImportId,
    deadline: Instant,
) -> Result<Vec<Explanation>, ApiError> {
    let drained = tokio::time::timeout_at(deadline.into(), list_imports::drain(&app.replica)).await;
    drained.unwrap_or(Ok(()))?;

    let mut warnings = Vec::new();
    let count = app.replica.read(move |db| list_import::waiting_rows(db, position)).await?;
    if count > 0 {
        let detail = format!("{count} rows are still being added; no second import is needed");
        warnings.push(ErrorKey::ImportIncomplete { count }.explain(detail));
    }

    let count = list_imports::refused_rows(list);
    if count > 0 {
        let detail = format!(
            "{count} rows could not be added, for example because the position filled up during \
             the import; check who is missing"
        );
        warnings.push(ErrorKey::ImportRefused { count }.explain(detail));
    }
    Ok(warnings)
}

/// Whether the state refused a new account because its email address is in use.
fn is_email_taken(refusal: &Refusal) -> bool {
    refusal.fields.iter().any(|error| error.field == "email")
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id((id, person)): Id<(PositionId, PersonId)>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let viewer = write.caller.person()?;
    let position = existing(&app, viewer, id).await?.position.id;
    let person = candidate_ids::one(&app, position, person).await?;
    let command = async || Ok(PositionCommand::RemoveCandidate { position, person }.into());
    let done = write.run(&app, command).await?;
    Ok(done.no_content())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_third_import_is_refused_until_one_ends() {
        let imports = Pool::new(pools::LIST_IMPORTS);
        let (first, _second) = (imports.acquire().await.unwrap(), imports.acquire().await.unwrap());
        let third = import_slot(&imports, Duration::ZERO).await;
        let Err(ApiError::Refused(refusal)) = third else { panic!("it was not refused") };
        assert!(refusal.detail.contains("nobody was added"));
        drop(first);
        assert!(import_slot(&imports, Duration::ZERO).await.is_ok());
    }
}
