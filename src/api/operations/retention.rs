//! Handlers for retention rules, legal holds and erasure receipts.

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_cluster::fresh;
use greenroom_domain::command::{CommandOutcome, PrivacyCommand};
use greenroom_domain::hiring::application_retention::check;
use greenroom_domain::id::{HoldId, InterviewId, PersonId, ReceiptId};
use greenroom_domain::operations::backup_retention::grace_ends;
use greenroom_domain::operations::privacy::{HoldSubject, RetentionRule};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_domain::{limit, text_validation};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging, page};
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::backup::lineage::Lineage;
use greenroom_store::query;
use greenroom_store::query::hiring::application_retention::{self, RetentionPreview};
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

/// The period of a preview that names none: about six months.
const PREVIEW_DAYS: u32 = 180;

/// The retention rules. Data of a kind without a rule is kept indefinitely.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RetentionBody {
    /// `{kind: practice, live or cv, days}`
    #[schema(value_type = Vec<Object>)]
    rules: Vec<RetentionRule>,
    /// The days for which a position without a period of its own keeps applications.
    /// Null chooses no period. If absent, it stays as it is.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Option<u32>)]
    application_days: Option<Option<u32>>,
}

fn given<'de, D: Deserializer<'de>>(days: D) -> Result<Option<Option<u32>>, D::Error> {
    Option::deserialize(days).map(Some)
}

/// The period to preview.
#[derive(Deserialize)]
pub(crate) struct PreviewQuery {
    application_days: Option<u32>,
}

/// A legal hold. Send either `person_id` or `interview_id`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct HoldBody {
    #[serde(default)]
    person_id: Option<String>,
    #[serde(default)]
    interview_id: Option<String>,
    reason: String,
}

/// The retention rules.
#[derive(Serialize, ToSchema)]
pub(crate) struct RetentionResponse {
    rules: Vec<RetentionRule>,
    /// The period of the positions that have none of their own.
    #[schema(required)]
    application_days: Option<u32>,
    /// Whether that period, or to have none, was ever chosen.
    application_days_chosen: bool,
    /// Whether the days also count from an application's end, and not only from a closing.
    counts_from_end: bool,
    due: ExpiredCounts,
}

/// How many records are due for deletion now.
#[derive(Serialize, ToSchema)]
pub(crate) struct ExpiredCounts {
    interviews: usize,
    /// CVs and job descriptions.
    contexts: usize,
}

/// A legal hold on a person or an interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct LegalHoldResponse {
    #[schema(value_type = String)]
    id: HoldId,
    #[schema(required)]
    person_id: Option<PersonId>,
    #[schema(required)]
    interview_id: Option<InterviewId>,
    reason: String,
    created_at: Time,
    #[schema(required)]
    released_at: Option<Time>,
}

/// The id of a new legal hold.
#[derive(Serialize, ToSchema)]
pub(crate) struct NewLegalHoldResponse {
    #[schema(value_type = String)]
    id: HoldId,
}

/// The receipt of an erasure.
#[derive(Serialize, ToSchema)]
pub(crate) struct ErasureReceiptResponse {
    seq: u64,
    #[schema(value_type = String)]
    receipt_id: ReceiptId,
    /// Null if a retention rule caused it.
    #[schema(required)]
    person_id: Option<PersonId>,
    erased_at: Time,
    /// The number of deleted records, by type.
    counts: BTreeMap<String, u64>,
    /// When the last off-site copy that holds the data expires. Absent without such copies, or if
    /// they stay.
    #[serde(skip_serializing_if = "Option::is_none")]
    offsite_copies_until: Option<Time>,
    /// Why off-site copies do not expire. Absent if they do.
    #[serde(skip_serializing_if = "Option::is_none")]
    offsite_copies_stay: Option<String>,
}

/// Returns the rules and how much data is due for deletion.
pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<RetentionResponse>, ApiError> {
    let now = app.replica.now();
    let read = move |db: &query::Connection| {
        let due = query::operations::privacy::due(db, now, query::ALL)?;
        Ok(RetentionResponse {
            rules: query::operations::privacy::retention(db)?,
            application_days: application_retention::default_days(db)?,
            application_days_chosen: application_retention::is_chosen(db)?,
            counts_from_end: application_retention::counts_from_end(db)?,
            due: ExpiredCounts { interviews: due.interviews.len(), contexts: due.contexts.len() },
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// Counts what a default period for applications would delete.
pub(crate) async fn preview(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<PreviewQuery>,
) -> Result<Json<RetentionPreview>, ApiError> {
    let days = params.application_days.unwrap_or(PREVIEW_DAYS);
    check(days)?;

    let now = app.replica.now();
    let viewer = caller.person_id();
    let read = move |db: &query::Connection| application_retention::preview(db, viewer, days, now);
    Ok(Json(app.replica.read(read).await?))
}

/// Replaces the rules. The leader applies them immediately, and then every hour.
pub(crate) async fn replace(
    State(app): State<SharedApp>,
    write: WriteRequest<RetentionBody>,
) -> Result<Reply<RetentionResponse>, ApiError> {
    let rules = write.body.rules.clone();
    let command = async || {
        if let Some(days) = write.body.application_days {
            write.staged.after([PrivacyCommand::SetApplicationRetention { days }.into()]);
        }
        Ok(PrivacyCommand::SetRetention { rules }.into())
    };
    let done = write.run(&app, command).await?;

    // The page says that expired data is deleted at once.
    greenroom_services::jobs::retention::expire_now(&app.replica).await?;
    Ok(done.reply(show(State(app.clone())).await?))
}

/// Lists legal holds, newest first.
pub(crate) async fn holds(
    State(app): State<SharedApp>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<LegalHoldResponse>>, ApiError> {
    let holds = app.replica.read(query::operations::privacy::holds).await?;
    let items = holds
        .into_iter()
        .map(|hold| LegalHoldResponse {
            id: hold.id,
            person_id: hold.person,
            interview_id: hold.interview,
            reason: hold.reason,
            created_at: hold.at,
            released_at: hold.ended_at,
        })
        .collect();
    Ok(Json(paging.paginate(items)?))
}

/// Places a legal hold.
pub(crate) async fn hold(
    State(app): State<SharedApp>,
    write: WriteRequest<HoldBody>,
) -> Result<Created<NewLegalHoldResponse>, ApiError> {
    let body = &write.body;
    let reason = text_validation::prose("reason", &body.reason, limit::HOLD_REASON_BYTES_MAX)?;
    let subject = match (&body.person_id, &body.interview_id) {
        (Some(id), None) => {
            HoldSubject::Person(id.parse().map_err(|_| Refusal::not_found("person"))?)
        }
        (None, Some(id)) => {
            HoldSubject::Interview(id.parse().map_err(|_| Refusal::not_found("interview"))?)
        }
        _ => {
            let detail = "send either person_id or interview_id";
            return Err(Refusal::field("person_id", detail).into());
        }
    };
    let done = write
        .run(&app, async || {
            Ok(PrivacyCommand::PlaceHold { hold: HoldId(fresh()), subject, reason }.into())
        })
        .await?;
    let CommandOutcome::Held { hold } = &done.outcome else {
        return Err(Refusal::not_found("legal hold").into());
    };
    Ok(done.reply(Json(NewLegalHoldResponse { id: *hold })))
}

/// Releases a legal hold.
pub(crate) async fn release(
    State(app): State<SharedApp>,
    Id(hold): Id<HoldId>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let done = write.run(&app, async || Ok(PrivacyCommand::ReleaseHold { hold }.into())).await?;
    Ok(done.no_content())
}

/// Lists erasure receipts, newest first.
pub(crate) async fn erasures(
    State(app): State<SharedApp>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<ErasureReceiptResponse>>, ApiError> {
    let (limit, before) = (paging.limit()?, paging.cursor::<u64>()?);
    let read =
        move |db: &query::Connection| query::operations::privacy::receipts(db, before, limit);
    let receipts = app.replica.read(read).await?;
    let read =
        |db: &query::Connection| Ok((query::operations::offsite::of(db)?, Lineage::read(db)?));
    let (offsite, lineage) = app.replica.read(read).await?;
    let stay = app.offsite.status().no_expiry.map(|error| error.what);
    let until = |erased_at: Time| {
        let settings = &offsite.as_ref().filter(|_| stay.is_none())?.settings;
        let grace = lineage.restored_at().map(grace_ends);
        Some(settings.expiry_of(erased_at, app.backups.every_hours())).max(grace)
    };
    let items = receipts
        .into_iter()
        .map(|receipt| ErasureReceiptResponse {
            seq: receipt.seq,
            receipt_id: receipt.receipt,
            person_id: receipt.person,
            erased_at: receipt.at,
            counts: receipt.counts,
            offsite_copies_until: until(receipt.at),
            offsite_copies_stay: stay.clone(),
        })
        .collect();
    Ok(Json(page(items, limit, |item| item.seq.to_string())))
}
