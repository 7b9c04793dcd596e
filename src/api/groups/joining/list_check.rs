//! The coaches' task to check a class list, on which an erased member may have stayed.

use axum::Json;
use axum::extract::State;
use greenroom_cluster::fresh;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::class_list::{ClassListCommand, ListedName, RowDetails};
use greenroom_domain::id::{ClassListRowId, GroupId, ReceiptId};
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::query::groups::list_check;
use greenroom_store::query::{Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The rows that one check can erase. Each lengthens the work on every backup.
const ERASED_ROWS_MAX: usize = 100;

/// The rows that may be those of erased members.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct ListCheckResponse {
    /// When the latest of those members was erased. Null if there is nothing to check.
    #[schema(required)]
    erased_at: Option<Time>,
    /// The rows without a member. The likely ones are first.
    rows: Vec<ListCheckRow>,
}

/// A row of a class list that has no member.
#[derive(Serialize, ToSchema)]
pub(crate) struct ListCheckRow {
    row_id: ClassListRowId,
    name: String,
    #[schema(required)]
    student_number: Option<String>,
    #[schema(required)]
    email: Option<Email>,
    /// Whether an erased member used its name or its address. Anyone can type those.
    likely: bool,
}

/// The result of a check.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ListCheckBody {
    /// As it was read. The task stays open for a later erasure.
    erased_at: Time,
    /// Up to 100 rows of erased members. They are erased for good, also from backups.
    row_ids: Vec<ClassListRowId>,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(group): Id<GroupId>,
) -> Result<Json<ListCheckResponse>, ApiError> {
    let coach = caller.person()?.clone();
    let read = move |db: &Connection| groups::permitted(db, &coach, group, GroupPermission::Coach);
    app.replica.read(read).await??;

    let Some(check) = app.replica.read(move |db| list_check::of(db, group)).await? else {
        return Ok(Json(ListCheckResponse::default()));
    };
    let rows = check.rows.into_iter().map(|(row, likely)| {
        let RowDetails { name: ListedName { full, .. }, student_number, email, .. } = row.details;
        ListCheckRow { row_id: row.id, name: full, student_number, email, likely }
    });
    Ok(Json(ListCheckResponse { erased_at: Some(check.erased_at), rows: rows.collect() }))
}

pub(crate) async fn finish(
    State(app): State<SharedApp>,
    Id(group): Id<GroupId>,
    write: WriteRequest<ListCheckBody>,
) -> Result<NoContent, ApiError> {
    let rows = write.body.row_ids.clone();
    if rows.len() > ERASED_ROWS_MAX {
        let detail = format!("choose at most {ERASED_ROWS_MAX} rows");
        let key = ErrorKey::TooMany { max: ERASED_ROWS_MAX };
        return Err(Refusal::field("row_ids", detail).with_key(key).into());
    }

    let (seen, receipt) = (write.body.erased_at, ReceiptId(fresh()));
    let check = ClassListCommand::Check { group, seen, rows, receipt };
    Ok(write.run(&app, async || Ok(check.into())).await?.no_content())
}
