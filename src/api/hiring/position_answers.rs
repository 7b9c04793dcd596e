//! Lists what all candidates of a position answered to one question.
//!
//! **Invariant:** an interview's answers are listed only once the caller may read its scorecards.
//! Nothing is rated, and the order is by name.

mod passages;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::position::Position;
use greenroom_domain::id::{InterviewId, PersonId, PositionId, QuestionId};
use greenroom_domain::permission::{AccessRequest, CardPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::{Page, Paging, page};
use greenroom_services::app::{App, SharedApp};
use greenroom_services::outline;
use greenroom_store::Fault;
use greenroom_store::query::hiring::position_questions::{self, QuestionUse, SharedQuestion};
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::passages::AnswerPassage;
use super::positions::existing;
use crate::interviews::interview_context::speech::{self, SuggestedAnswer};

/// The interviews of one page. Each costs a read of its whole transcript.
const INTERVIEWS_PER_PAGE_MAX: usize = 12;

/// The question and the page.
#[derive(Deserialize)]
pub(crate) struct AnswersQuery {
    question: Option<String>,
    limit: Option<usize>,
    cursor: Option<String>,
}

/// A question of the interviews that a position has held. Each wording is listed once.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionQuestionResponse {
    /// Its id in one of those interviews.
    id: QuestionId,
    text: String,
    /// The number of interviews that have it.
    interviews: u32,
}

/// A page of the answers to one question, by candidate name. A page has at most 12 items.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct PositionAnswersResponse {
    /// The question's wording. Null if the position has held no interview with questions.
    #[schema(required)]
    question: Option<String>,
    items: Vec<CandidateAnswer>,
    /// The number of items on all pages.
    total: usize,
    #[schema(required)]
    next: Option<String>,
}

/// One candidate's answer in one interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateAnswer {
    person_id: PersonId,
    display_name: String,
    interview_id: InterviewId,
    /// The round's title.
    #[schema(required)]
    round: Option<String>,
    /// Why the caller may not read this interview's scorecards, and so its answers, yet.
    #[schema(required)]
    hidden_because: Option<String>,
    /// How many scorecards are still due.
    cards_missing: usize,
    /// Whether a model is still matching the transcript to the guide.
    pending: bool,
    /// Whether anything was transcribed. False while the answers are hidden.
    has_transcript: bool,
    /// Whether the candidate wrote code for this question. False while the answers are hidden.
    in_code: bool,
    /// Certain matches first. Empty if the question was not found in the transcript.
    passages: Vec<AnswerPassage>,
    /// The weak matches for this question, which wait for confirmation.
    suggested: Vec<SuggestedAnswer>,
    /// Whether the answer is longer than 12,000 characters, and continues in the transcript.
    truncated: bool,
}

pub(crate) async fn questions(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<PositionId>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<PositionQuestionResponse>>, ApiError> {
    let position = existing(&app, caller.person()?, id).await?.position.id;
    let (skipped, limit) = (paging.cursor::<u32>()?.unwrap_or(0), paging.limit()?);
    let read = move |db: &Connection| position_questions::all(db, position, skipped, limit);
    let view =
        |SharedQuestion { id, text, interviews }| PositionQuestionResponse { id, text, interviews };
    let items = app.replica.read(read).await?.into_iter().map(view).collect();
    Ok(Json(page(items, limit, |_| (skipped as usize + limit).to_string())))
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<PositionId>,
    Query(params): Query<AnswersQuery>,
) -> Result<Json<PositionAnswersResponse>, ApiError> {
    let viewer = caller.person()?;
    let position = existing(&app, viewer, id).await?.position;
    let Some(question) = wording(&app, &position, params.question).await? else {
        return Ok(Json(PositionAnswersResponse::default()));
    };
    let (id, text) = (position.id, question.clone());
    let uses = app.replica.read(move |db| position_questions::uses(db, id, &text)).await?;
    let total = uses.len();
    let limit = params.limit.unwrap_or(usize::MAX).min(INTERVIEWS_PER_PAGE_MAX);
    let Page { items: uses, next } = Paging::of(Some(limit), params.cursor).paginate(uses)?;
    let mut items = Vec::new();
    // One read for each transcript, so that other requests get their turn in between.
    for used in uses {
        let round = used.round.as_ref().and_then(|id| position.round(id));
        let round = round.map(|round| round.title.clone());
        let (shared_app, viewer, text) = (app.clone(), viewer.clone(), question.clone());
        let read = move |db: &Connection| answer(&shared_app, db, &viewer, used, &text);
        items.extend(app.replica.read(read).await?.map(|item| CandidateAnswer { round, ..item }));
    }
    Ok(Json(PositionAnswersResponse { question: Some(question), items, total, next }))
}

/// The wording of the requested question, or else of the position's first one.
async fn wording(
    app: &SharedApp,
    position: &Position,
    question: Option<String>,
) -> Result<Option<String>, ApiError> {
    let position = position.id;
    let Some(question) = question else {
        let mut first =
            app.replica.read(move |db| position_questions::all(db, position, 0, 1)).await?;
        return Ok(first.pop().map(|first| first.text));
    };
    let not_found = || Refusal::not_found("question");
    let question = question.parse().map_err(|_| not_found())?;
    let read = move |db: &Connection| position_questions::wording(db, position, question);
    Ok(Some(app.replica.read(read).await?.ok_or_else(not_found)?))
}

fn answer(
    app: &App,
    db: &Connection,
    viewer: &Person,
    used: QuestionUse,
    question: &str,
) -> Result<Option<CandidateAnswer>, Fault> {
    let Some(room) = query::interviews::room::load(db, used.interview)? else { return Ok(None) };
    let progress = query::hiring::scorecard::standing(db, used.interview)?;
    let open = may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &progress));
    let mut view = CandidateAnswer {
        person_id: used.person,
        display_name: used.display_name,
        interview_id: used.interview,
        round: None,
        hidden_because: open.err().map(|refusal| refusal.detail),
        cards_missing: progress.missing(&room).len(),
        pending: false,
        has_transcript: false,
        in_code: false,
        passages: Vec::new(),
        suggested: Vec::new(),
        truncated: false,
    };
    if view.hidden_because.is_none() {
        let outline = outline::read(app, db, &room)?;
        view.pending = outline.pending;
        view.has_transcript = !outline.lines.is_empty();
        view.passages = passages::of(db, &room, &outline, used.person, question)?;
        view.truncated = passages::shorten(&mut view.passages);
        view.suggested = speech::suggestions(&room, &outline);
        let is_wanted = |id: QuestionId| room.question(id).is_some_and(|it| it.text == question);
        view.suggested.retain(|one| is_wanted(one.question_id));
        let coded = query::interviews::pad_authors::answered_questions(db, &room)?;
        view.in_code = coded.into_iter().any(is_wanted);
    }
    Ok(Some(view))
}
