//! Handlers for inter-rater agreement across interviews, and for each interviewer's severity
//! compared with other raters.
//!
//! **Invariant:** only ratings that the caller may read are counted, because an aggregate would
//! reveal the others.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroUsize;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::person::Person;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, CardPermission, Permission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_insight::StopSignal;
use greenroom_insight::stats::{Agreement, Estimate, RaterSeverity, RatingRow, RatingTable};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring::position_access;
use greenroom_store::query::hiring::scorecard::{StoredCard, TimeRange};
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::interviews::interview_context::scorecards::{kit_of, names};

/// The interviews that are listed at once, so that `latest` ends the reading early.
const PAGE_INTERVIEWS: usize = 256;

/// Filters interviews by kit and date.
#[derive(Deserialize)]
pub(crate) struct ReliabilityQuery {
    kit_id: Option<String>,
    from: Option<String>,
    to: Option<String>,
}

/// Limits a report to the newest interviews that the caller may read.
#[derive(Deserialize)]
pub(crate) struct LatestQuery {
    latest: Option<NonZeroUsize>,
}

type RatingRows = Vec<RatingRow<InterviewId, String, PersonId>>;

/// Inter-rater agreement over the scorecards that the caller may read.
#[derive(Serialize, ToSchema)]
pub(crate) struct ReliabilityResponse {
    #[serde(flatten)]
    agreement: Agreement,
    /// Interviewers with enough ratings, sorted by name.
    interviewers: Vec<InterviewerSeverity>,
    /// False if older interviews were left out.
    complete: bool,
}

/// How one interviewer's ratings compare with those of the others.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewerSeverity {
    person_id: PersonId,
    display_name: String,
    n_ratings: usize,
    /// The mean difference. Below 0 is stricter than the others.
    severity: Estimate,
}

/// How the caller's ratings compare with those of other interviewers.
#[derive(Serialize, ToSchema)]
pub(crate) struct OwnSeverityResponse {
    #[serde(flatten)]
    severity: RaterSeverity,
    /// False if older interviews were left out.
    complete: bool,
}

pub(crate) async fn reliability(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<ReliabilityQuery>,
    Query(LatestQuery { latest }): Query<LatestQuery>,
) -> Result<Json<ReliabilityResponse>, ApiError> {
    let viewer = caller.person()?.clone();
    let period = TimeRange {
        from: parse_time_bound("from", params.from.as_deref(), false)?,
        to: parse_time_bound("to", params.to.as_deref(), true)?,
    };
    let kit = params.kit_id.filter(|id| !id.is_empty());
    let person = viewer.id;
    let read = move |db: &Connection| {
        let rated = |before| query::hiring::scorecard::rated(db, &period, before, PAGE_INTERVIEWS);
        let (rows, complete) = rows(db, &viewer, rated, kit.as_deref(), latest)?;
        let raters: BTreeSet<PersonId> = rows.iter().map(|row| row.rater).collect();
        let names = names(db, raters)?;
        Ok((rows, names, complete))
    };
    let work = |(rows, names, complete): (RatingRows, BTreeMap<PersonId, String>, bool),
                _: &StopSignal| {
        let table = RatingTable::new(&borrowed(&rows));
        let mut agreement = table.agreement();
        agreement.alpha = rounded(agreement.alpha);
        for icc in [&mut agreement.icc, &mut agreement.icc_k] {
            (icc.value, icc.low, icc.high) = (round(icc.value), round(icc.low), round(icc.high));
        }
        // Sorted by name, so that the list does not read as a ranking.
        let mut raters: Vec<PersonId> = table.raters().collect();
        raters.sort_by_key(|id| names.get(id));
        let interviewers = raters.iter().filter_map(|id| {
            let own = table.severity(*id);
            own.enough.then(|| InterviewerSeverity {
                person_id: *id,
                display_name: names.get(id).cloned().unwrap_or_default(),
                n_ratings: own.n_ratings,
                severity: rounded(own.severity),
            })
        });
        ReliabilityResponse { agreement, interviewers: interviewers.collect(), complete }
    };
    Ok(Json(app.analyser.pool.compute_from(Some(person), read, work).await?))
}

/// Compares the caller's ratings with other interviewers' ratings of the same candidates.
pub(crate) async fn own(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(LatestQuery { latest }): Query<LatestQuery>,
) -> Result<Json<OwnSeverityResponse>, ApiError> {
    let viewer = caller.person()?.clone();
    let person = viewer.id;
    let read = move |db: &Connection| {
        let rated =
            |before| query::hiring::scorecard::rated_by(db, person, before, PAGE_INTERVIEWS);
        rows(db, &viewer, rated, None, latest)
    };
    let work = move |(rows, complete): (RatingRows, bool), _: &StopSignal| {
        // Keep only interviews that the caller rated too.
        let own: BTreeSet<InterviewId> =
            rows.iter().filter(|row| row.rater == person).map(|row| row.interview).collect();
        let rows: RatingRows =
            rows.into_iter().filter(|row| own.contains(&row.interview)).collect();
        let mut severity = RatingTable::new(&borrowed(&rows)).severity(person);
        severity.severity = rounded(severity.severity);
        OwnSeverityResponse { severity, complete }
    };
    Ok(Json(app.analyser.pool.compute_from(Some(person), read, work).await?))
}

/// Rounds to three decimals, as everywhere in the API. More would be false precision.
pub(super) fn rounded(Estimate { value, low, high }: Estimate) -> Estimate {
    Estimate { value: round(value), low: round(low), high: round(high) }
}

/// Adding zero turns -0.0 into 0.0.
fn round(number: Option<f64>) -> Option<f64> {
    number.map(|number| (number * 1_000.0).round() / 1_000.0 + 0.0)
}

fn borrowed(rows: &RatingRows) -> Vec<RatingRow<InterviewId, &str, PersonId>> {
    let mut borrowed = Vec::with_capacity(rows.len());
    for RatingRow { interview, competency, rater, rating } in rows {
        let (interview, rater, rating) = (*interview, *rater, *rating);
        borrowed.push(RatingRow { interview, competency: competency.as_str(), rater, rating });
    }
    borrowed
}

/// Returns the ratings, as first submitted, of interviews whose scorecards the viewer may read, and
/// whether all of `rated` were within `latest` and [`limit::RATED_INTERVIEWS_MAX`]. `rated` gives
/// the page before an interview.
fn rows(
    db: &Connection,
    viewer: &Person,
    rated: impl Fn(Option<InterviewId>) -> Result<Vec<InterviewId>, Fault>,
    kit_id: Option<&str>,
    latest: Option<NonZeroUsize>,
) -> Result<(RatingRows, bool), Fault> {
    let mut found = Vec::new();
    let mut remaining = latest.map_or(usize::MAX, NonZeroUsize::get);
    let mut page = Vec::<InterviewId>::new().into_iter();
    let mut last = None;
    let mut managed = BTreeSet::new();
    for count in 0..=limit::RATED_INTERVIEWS_MAX {
        if page.as_slice().is_empty() {
            page = rated(last)?.into_iter();
        }
        let Some(interview) = page.next() else { return Ok((found, true)) };
        if count == limit::RATED_INTERVIEWS_MAX {
            break;
        }
        last = Some(interview);

        let Some(viewer) = &acting_in(db, viewer, interview, &mut managed)? else { continue };
        let Some(room) = query::interviews::room::load(db, interview)? else { continue };
        let progress = query::hiring::scorecard::standing(db, interview)?;
        if may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &progress)).is_err() {
            continue;
        }
        if let Some(wanted_kit) = kit_id
            && kit_of(db, &room)?.is_none_or(|kit| kit.id != wanted_kit)
        {
            continue;
        }
        if remaining == 0 {
            return Ok((found, false));
        }
        remaining -= 1;
        for card in query::hiring::scorecard::all(db, interview)? {
            found.extend(ratings(&card));
        }
    }
    Ok((found, false))
}

/// The viewer with their role in an interview, unless it is hidden from them. `managed` remembers
/// the positions of their hiring teams, which hide nothing and change no role.
fn acting_in(
    db: &Connection,
    viewer: &Person,
    interview: InterviewId,
    managed: &mut BTreeSet<Option<PositionId>>,
) -> Result<Option<Person>, Fault> {
    let position = position_access::position_of(db, interview)?;
    let may_manage = may(viewer, AccessRequest::In(Permission::ManageHiring)).is_ok();
    if managed.contains(&position)
        || may_manage && position_access::manages(db, viewer.id, position)?
    {
        managed.insert(position);
        return Ok(Some(viewer.clone()));
    }

    if position_access::hides_interview(db, interview, viewer.id)? {
        return Ok(None);
    }
    position_access::acting_in(db, interview, viewer.clone()).map(Some)
}

fn ratings(card: &StoredCard) -> RatingRows {
    let rows_of = |counted: &greenroom_domain::hiring::scorecard::Card| -> RatingRows {
        let rated = counted.ratings.iter().filter_map(|rating| {
            let (interview, rater) = (card.interview, card.person);
            Some(RatingRow {
                interview,
                competency: rating.competency.clone(),
                rater,
                rating: rating.rating?,
            })
        });
        rated.collect()
    };
    card.counted().map(rows_of).unwrap_or_default()
}

/// Parses a timestamp or a date. A date means the start of that day, or its end if `end` is set.
fn parse_time_bound(field: &str, value: Option<&str>, end: bool) -> Result<Option<Time>, Refusal> {
    let Some(text) = value.filter(|text| !text.is_empty()) else { return Ok(None) };
    if let Some(time) = Time::parse(text) {
        return Ok(Some(time));
    }
    let day = Time::parse(&format!("{text}T00:00:00Z"));
    let next = if end { 24 * 60 * 60 * 1_000 } else { 0 };
    match day {
        Some(day) => Ok(Some(day.plus_ms(next))),
        None => {
            let detail = "must be a date such as 2027-01-31, or a time (RFC 3339)";
            Err(Refusal::field(field, detail).with_key(ErrorKey::NotADate))
        }
    }
}
