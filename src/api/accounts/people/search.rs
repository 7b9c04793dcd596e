//! The handler that searches candidates, accounts and positions at once.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::permission::{AccessRequest, Permission, may};
use greenroom_domain::search::SearchQuery;
use greenroom_domain::text_validation::Email;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring::candidate_access::Viewer;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Results of each kind unless the caller asks for more: together they fit in a dialog.
const RESULTS: usize = 8;

/// The words to find, and the most results of each kind.
#[derive(Deserialize)]
pub(crate) struct SearchParams {
    #[serde(default)]
    q: String,
    limit: Option<usize>,
}

/// The best matches that the caller may see.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct SearchResponse {
    /// For an interviewer, only the candidates of their own interviews.
    candidates: Vec<CandidateMatch>,
    /// Only for managers and admins.
    positions: Vec<PositionMatch>,
    /// Only for admins. Candidates who are listed above are left out.
    people: Vec<PersonMatch>,
    /// Whether any list has more matches than `limit`.
    more: bool,
}

/// A candidate who matches.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateMatch {
    id: PersonId,
    display_name: String,
    /// Null for interviewers.
    #[schema(required)]
    email: Option<Email>,
    /// The titles of the positions that they apply for. Empty for interviewers.
    positions: Vec<String>,
}

/// A position that matches.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionMatch {
    id: PositionId,
    title: String,
    closed: bool,
}

/// An account that matches.
#[derive(Serialize, ToSchema)]
pub(crate) struct PersonMatch {
    id: PersonId,
    display_name: String,
    email: Email,
    /// True if the address was only typed, and may be another person's. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    email_unconfirmed: bool,
    role: Role,
    /// True if an admin has allowed them to coach. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_coach: bool,
}

pub(crate) async fn search(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<SearchParams>,
) -> Result<Json<SearchResponse>, ApiError> {
    let caller = caller.person()?.clone();
    let limit = Paging::of(params.limit.or(Some(RESULTS)), None).limit()?;
    let words = SearchQuery::new("q", &params.q)?;
    if words.is_empty() {
        return Ok(Json(SearchResponse::default()));
    }
    Ok(Json(app.replica.read(move |db| find(db, &caller, &words, limit)).await?))
}

fn find(
    db: &Connection,
    caller: &Person,
    words: &SearchQuery,
    limit: usize,
) -> Result<SearchResponse, Fault> {
    let viewer = Viewer::load(db, caller)?;
    let mut found = SearchResponse::default();
    // One more than the limit shows whether there are more.
    for (person, access) in query::hiring::search::candidates(db, &viewer, words, limit + 1)? {
        found.candidates.push(CandidateMatch {
            id: person.id,
            display_name: person.display_name,
            email: access.is_managed_by(&viewer).then_some(person.email),
            positions: access.applications.into_iter().map(|item| item.title).collect(),
        });
    }
    for item in query::hiring::search::positions(db, &viewer, words, limit + 1)? {
        found.positions.push(PositionMatch {
            id: item.id,
            title: item.title,
            closed: item.is_closed,
        });
    }
    if may(caller, AccessRequest::In(Permission::ManagePeople)).is_ok() {
        let hidden = query::accounts::applicant_record::hidden_from(db, Some(caller.id))?;
        let pick = |id: PersonId| -> Result<Option<PersonMatch>, Fault> {
            let is_listed = found.candidates.iter().any(|item| item.id == id);
            if hidden.contains(&id) { Ok(None) } else { account(db, id, is_listed) }
        };
        let people = query::hiring::search::accounts(db, words, limit + 1, pick)?;
        found.people = people;
    }
    found.more = found.candidates.len().max(found.positions.len()).max(found.people.len()) > limit;
    found.candidates.truncate(limit);
    found.positions.truncate(limit);
    found.people.truncate(limit);
    Ok(found)
}

/// An account as a match, unless it is only a candidate who is listed already.
fn account(db: &Connection, id: PersonId, is_listed: bool) -> Result<Option<PersonMatch>, Fault> {
    let Some(person) = query::accounts::person::by_id(db, id)? else { return Ok(None) };
    let is_coach = query::groups::access(db, id, None)?.is_allowed;
    if is_listed && person.role == Role::Candidate && !is_coach {
        return Ok(None);
    }

    Ok(Some(PersonMatch {
        id,
        email: person.shown_email().clone(),
        email_unconfirmed: person.is_unconfirmed(),
        role: person.role,
        display_name: person.display_name,
        is_coach,
    }))
}
