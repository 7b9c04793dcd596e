//! Handlers for the caller's practice history: trends, the readiness index, inconsistencies and
//! report feedback.

use std::collections::{BTreeMap, BTreeSet};

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{AnswerId, FeedbackId, InterviewId, PersonId};
use greenroom_domain::interviews::analysis::{CalibrationId, Conflict};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::limit;
use greenroom_domain::practice::career::Career;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_insight::reports::progress::{self, PracticeMetrics, Trend};
use greenroom_insight::reports::readiness::legacy::LegacyReadiness;
use greenroom_insight::reports::readiness::{self, PracticeSummary, Readiness, legacy};
use greenroom_insight::reports::report::Report;
use greenroom_insight::{LedgerEntry, StopSignal};
use greenroom_room::earlier_answers::without_replaced;
use greenroom_services::app::SharedApp;
use greenroom_store::query::interviews::interview::OwnAnswer;
use greenroom_store::query::practice::coaching::Dismissals;
use greenroom_store::{Fault, query};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Selects the readiness index.
#[derive(Deserialize)]
pub(crate) struct ReadinessQuery {
    calibration: Option<String>,
}

/// The readiness index. The `calibration` parameter selects the variant.
#[derive(Serialize, ToSchema)]
#[serde(untagged)]
pub(crate) enum ReadinessResponse {
    Core(Readiness),
    Legacy(LegacyReadinessResponse),
}

/// The fields of a report that a progress point shows.
#[derive(Deserialize)]
struct ProgressFields {
    score: Option<Milli>,
    #[serde(default)]
    summary: PracticeMetrics,
    calibration: Option<CalibrationId>,
}

/// The caller's finished practices, oldest first, and their trends.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProgressResponse {
    points: Vec<ProgressPoint>,
    /// False if older practices were left out.
    complete: bool,
    trends: Vec<Trend>,
    /// Whether the scores come from different calibrations, and so are not comparable.
    mixed_calibrations: bool,
    about: &'static str,
}

/// The results of one practice.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProgressPoint {
    interview_id: InterviewId,
    title: String,
    #[schema(required)]
    role: Option<String>,
    #[schema(required)]
    mode: Option<String>,
    #[schema(required)]
    finished_at: Option<Time>,
    #[schema(required)]
    score: Option<Milli>,
    /// The mean value of each signal.
    #[schema(value_type = BTreeMap<String, Option<f64>>)]
    summary: BTreeMap<String, Option<Milli>>,
    #[schema(required)]
    calibration: Option<CalibrationId>,
}

/// The readiness index as the previous system computed it.
#[derive(Serialize, ToSchema)]
pub(crate) struct LegacyReadinessResponse {
    #[serde(flatten)]
    index: LegacyReadiness,
    /// False if older practices were left out.
    complete: bool,
}

/// A page of inconsistencies between the caller's CV and practice answers.
#[derive(Serialize, ToSchema)]
pub(crate) struct InconsistencyListResponse {
    items: Vec<Inconsistency>,
    /// The cursor of the next page.
    #[schema(required)]
    next: Option<String>,
    /// How many answers were compared.
    answers: usize,
    /// False if some text was not compared.
    complete: bool,
    /// Whether older answers were left out.
    older_answers: bool,
}

/// Two conflicting statements and the answers that they come from.
#[derive(Serialize, ToSchema)]
pub(crate) struct Inconsistency {
    #[serde(flatten)]
    conflict: Conflict,
    #[schema(required)]
    answer: Option<AnswerReference>,
    /// Null if the earlier statement is from the CV.
    #[schema(required)]
    earlier_answer: Option<AnswerReference>,
}

/// An answer and its interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct AnswerReference {
    answer_id: AnswerId,
    interview_id: InterviewId,
}

/// A page of the caller's feedback on reports, with totals.
#[derive(Serialize, ToSchema)]
pub(crate) struct FeedbackListResponse {
    items: Vec<FeedbackResponse>,
    /// The cursor of the next page.
    #[schema(required)]
    next: Option<String>,
    total: usize,
    accurate: usize,
    inaccurate: usize,
    /// From 0 to 1. Null without feedback.
    #[schema(required)]
    accurate_share: Option<Milli>,
}

/// Feedback on one report.
#[derive(Serialize, ToSchema)]
pub(crate) struct FeedbackResponse {
    id: FeedbackId,
    interview_id: InterviewId,
    at: Time,
    accurate: bool,
    #[schema(required)]
    note: Option<String>,
}

pub(crate) async fn progress(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<ProgressResponse>, ApiError> {
    let person = caller.person()?.id;
    let list = move |db: &query::Connection| {
        query::interviews::interview::reported_practices(db, person, limit::PAGE_ITEMS_MAX + 1)
    };
    let mut practices = app.replica.read(list).await?;
    let complete = practices.len() <= limit::PAGE_ITEMS_MAX;
    practices.truncate(limit::PAGE_ITEMS_MAX);
    practices.reverse();
    let (mut points, mut numbers) = (Vec::new(), Vec::new());
    for summary in practices {
        let Some(fields) = report::<ProgressFields>(&app, person, summary.id).await? else {
            continue;
        };
        points.push(point(&summary, &fields));
        let is_legacy =
            fields.calibration.as_ref().is_some_and(|item| item.version == legacy::NAME);
        let mut all = fields.summary;
        all.insert("score".to_owned(), fields.score);
        numbers.push((is_legacy, all));
    }
    // Imported practices use other scales, so keep only those of the newest practice's kind.
    let newest = numbers.last().map(|(is_legacy, _)| *is_legacy);
    numbers.retain(|(is_legacy, _)| Some(*is_legacy) == newest);
    let numbers: Vec<PracticeMetrics> = numbers.into_iter().map(|(_, all)| all).collect();
    let trends = progress::trends(&numbers);
    let newest = &points[points.len().saturating_sub(progress::PRACTICES_MAX)..];
    let mut versions: Vec<_> =
        newest.iter().filter_map(|point| point.calibration.as_ref()).collect();
    versions.dedup();
    let mixed_calibrations = versions.len() > 1;
    Ok(Json(ProgressResponse { points, complete, trends, mixed_calibrations, about: ABOUT }))
}

/// Parses the fields of `T` from one stored report. Reports are long, so one is loaded at a time.
pub(super) async fn report<T: DeserializeOwned + Send + 'static>(
    app: &SharedApp,
    person: PersonId,
    practice: InterviewId,
) -> Result<Option<T>, Fault> {
    let read = move |db: &query::Connection| query::interviews::report::body(db, practice);
    let parse = |body: Option<String>, _: &StopSignal| {
        body.map(|body| serde_json::from_str(&body)).transpose().map_err(Fault::from)
    };
    app.analyser.pool.compute_from(Some(person), read, parse).await?
}

/// The same for a person's newest practices, oldest first.
pub(super) async fn newest<T: DeserializeOwned + Send + 'static>(
    app: &SharedApp,
    person: PersonId,
    items_max: usize,
) -> Result<Vec<T>, Fault> {
    let list = move |db: &query::Connection| {
        query::interviews::report::of_practices(db, person, items_max)
    };
    let mut found = Vec::new();
    for practice in app.replica.read(list).await? {
        found.extend(report(app, person, practice).await?);
    }
    Ok(found)
}

const ABOUT: &str = "Your finished practices, oldest first, with the trend of each figure over \
     the latest sixteen. A trend needs at least three practices, and two thirds of their pairs \
     must agree on its direction. You are only compared with your own earlier practices.";

fn point(
    summary: &query::interviews::interview::InterviewSummary,
    fields: &ProgressFields,
) -> ProgressPoint {
    ProgressPoint {
        interview_id: summary.id,
        title: summary.title.clone(),
        role: summary.role.clone(),
        mode: summary.mode.clone(),
        finished_at: summary.finished_at,
        score: fields.score,
        summary: fields.summary.clone(),
        calibration: fields.calibration.clone(),
    }
}

/// A practice as input to the legacy readiness index. The rest of its report is dropped at once.
#[derive(Deserialize)]
#[serde(from = "Report")]
struct LegacyPractice(legacy::LegacyMetrics);

impl From<Report> for LegacyPractice {
    fn from(report: Report) -> LegacyPractice {
        LegacyPractice(legacy::session(&report))
    }
}

/// The practice readiness index, from the reports of the newest practices.
pub(crate) async fn readiness(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(query): Query<ReadinessQuery>,
) -> Result<Json<ReadinessResponse>, ApiError> {
    let person = caller.person()?.id;
    match query.calibration.as_deref() {
        None | Some("core") => {
            let practices: Vec<PracticeSummary> = newest(&app, person, readiness::READ_MAX).await?;
            Ok(Json(ReadinessResponse::Core(readiness::readiness(&practices))))
        }
        Some(legacy::NAME) => {
            let read = move |db: &query::Connection| query::accounts::person::context(db, person);
            let context = app.replica.read(read).await?.unwrap_or_default();
            let sessions: Vec<LegacyPractice> =
                newest(&app, person, limit::PAGE_ITEMS_MAX + 1).await?;
            let sessions: Vec<legacy::LegacyMetrics> =
                sessions.into_iter().map(|old| old.0).collect();
            let older = sessions.len().saturating_sub(limit::PAGE_ITEMS_MAX);
            let index = legacy::from_sessions(&sessions[older..], &context.mode);
            let body = LegacyReadinessResponse { index, complete: older == 0 };
            Ok(Json(ReadinessResponse::Legacy(body)))
        }
        Some(_) => {
            let detail = format!("must be core (the default) or {}", legacy::NAME);
            Err(Refusal::field("calibration", detail).into())
        }
    }
}

/// Lists the inconsistencies between the caller's CV and all their practice answers.
pub(crate) async fn ledger(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(paging): Query<Paging>,
) -> Result<Json<InconsistencyListResponse>, ApiError> {
    let person = caller.person()?.id;
    let engine = app.active_engine().await?;
    let read = move |db: &query::Connection| {
        let context = query::accounts::person::context(db, person)?.unwrap_or_default();
        let answers_max = limit::EARLIER_ANSWERS_MAX;
        let mut answers = query::interviews::interview::own_answers(
            db,
            person,
            InterviewKind::Practice,
            answers_max + 1,
        )?;
        let all = answers.len() <= answers_max;
        answers.truncate(answers_max);
        let mut answers = without_replaced(db, answers, None)?;
        // The query returns newest first, so that the limit keeps the newest answers.
        answers.reverse();
        let practices: BTreeSet<_> = answers.iter().map(|answer| answer.interview).collect();
        let dismissals = Dismissals::load(db, practices)?;
        Ok((
            context.cv_text,
            query::accounts::person::career(db, person)?,
            answers,
            dismissals,
            all,
        ))
    };
    type Read = (String, Option<Career>, Vec<OwnAnswer>, Dismissals, bool);
    let work = move |(cv, career, answers, dismissals, all): Read, stop: &StopSignal| {
        let texts: Vec<&str> = answers.iter().map(|answer| answer.text.as_str()).collect();
        let cv = Some(cv.as_str()).filter(|text| !text.trim().is_empty());
        let engine = engine.until(stop);
        let ledger = engine.ledger(cv, &texts);
        let with_conflicts = cv.filter(|_| !ledger.entries.is_empty());
        let unreliable = with_conflicts.map(|cv| engine.unreliable_entries(cv, career.as_ref()));
        let corrected = cv.zip(career).map(|(cv, career)| engine.corrected(cv, &career));
        let is_unresolved = |entry: &LedgerEntry| {
            let answer = answers.get(entry.answer);
            !answer.is_some_and(|answer| dismissals.contains(answer.id, &entry.conflict))
                && !corrected.as_ref().is_some_and(|spans| spans.holds(&entry.conflict))
                && !unreliable.as_ref().is_some_and(|entries| entries.caused(&entry.conflict))
        };
        let entries = ledger.entries.into_iter().filter(is_unresolved).map(|entry| {
            let reference = |at: usize| {
                let answer = answers.get(at)?;
                Some(AnswerReference { answer_id: answer.id, interview_id: answer.interview })
            };
            let earlier_answer = entry.conflict.a.index.and_then(|at| reference(at as usize));
            Inconsistency {
                answer: reference(entry.answer),
                earlier_answer,
                conflict: entry.conflict,
            }
        });
        (entries.collect::<Vec<_>>(), answers.len(), ledger.whole, all)
    };
    let (entries, answers, is_complete, all) =
        app.analyser.pool.compute_from(Some(person), read, work).await?;
    let Page { items, next } = paging.paginate(entries)?;
    Ok(Json(InconsistencyListResponse {
        items,
        next,
        answers,
        complete: is_complete && all,
        older_answers: !all,
    }))
}

/// Lists the caller's feedback on reports.
pub(crate) async fn feedback(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(paging): Query<Paging>,
) -> Result<Json<FeedbackListResponse>, ApiError> {
    let person = caller.person()?.id;
    let given = app
        .replica
        .read(move |db| query::interviews::feedback::of_person(db, person, query::ALL))
        .await?;
    let accurate = given.iter().filter(|item| item.accurate).count();
    let share = (!given.is_empty()).then(|| Milli((accurate * 1000 / given.len()) as i64));
    let total = given.len();
    let items = given.into_iter().map(|item| FeedbackResponse {
        id: item.id,
        interview_id: item.interview,
        at: item.at,
        accurate: item.accurate,
        note: item.note,
    });
    let Page { items, next } = paging.paginate(items.collect())?;
    Ok(Json(FeedbackListResponse {
        items,
        next,
        total,
        accurate,
        inaccurate: total - accurate,
        accurate_share: share,
    }))
}
