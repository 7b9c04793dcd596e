//! Handlers that draft, submit and amend the caller's scorecard, and show the other scorecards once
//! they are visible.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::State;
use greenroom_domain::command::{InterviewCommand, ScorecardCommand};
use greenroom_domain::hiring::quote;
use greenroom_domain::hiring::scorecard::{
    Amendment, Card, CardPatch, CardState, Rating, RatingPatch, Recommendation,
};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::permission::CardPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_domain::{limit, text_validation};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{EmptyBody, WriteOutcome, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::hiring::scorecard::StoredCard;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::bodies::CardPatchBody;
use super::notification_log;
use crate::interviews::held;
use crate::interviews::interview_context::quotes::{self, ScorecardQuote};
use crate::interviews::interview_context::scorecards::{
    self, CardAccess, OwnScorecardResponse, ScorecardState, card_access, names,
};

/// The reason for declining to rate, or for opening scorecards early.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReasonBody {
    reason: String,
}

/// A change to a submitted scorecard.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AmendmentBody {
    reason: String,
    #[serde(default)]
    #[schema(value_type = Vec<Object>)]
    ratings: Vec<RatingPatch>,
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    recommendation: Option<Recommendation>,
    #[serde(default)]
    summary: Option<String>,
}

/// The scorecards of an interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct ScorecardListResponse {
    items: Vec<ScorecardListItem>,
    /// Whether the caller may read the submitted scorecards of others.
    open: bool,
    /// Whether missing scorecards are still awaited. False once there is a decision, the candidate
    /// has left or the position is closed.
    awaited: bool,
    why: String,
    /// Competencies that no interviewer assessed. Present if `open` is true.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    unassessed: Option<Vec<String>>,
}

/// One interviewer's scorecard. The optional fields are present if the caller may read it.
#[derive(Serialize, ToSchema)]
pub(crate) struct ScorecardListItem {
    person_id: PersonId,
    display_name: String,
    state: ScorecardState,
    /// Whether it was submitted after the decision.
    after_decision: bool,
    /// Whether they did not attend. The state is then `declined`.
    absent: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    ratings: Option<Vec<Rating>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Recommendation>)]
    recommendation: Option<Option<Recommendation>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    summary: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Time>)]
    submitted_at: Option<Option<Time>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    amendments: Option<Vec<Amendment>>,
    /// Whether the last amendment was made after the decision. Omitted if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    amended_after_decision: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    declined_because: Option<String>,
    /// The passages that it cites, in order of time. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    quotes: Vec<ScorecardQuote>,
}

pub(crate) async fn own(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(interview): Id<InterviewId>,
) -> Result<Json<OwnScorecardResponse>, ApiError> {
    let person = caller.person()?;
    let access = card_access(&app, interview, person, CardPermission::SeeStates).await?;
    // A person who may no longer rate can still read their own scorecard.
    if !access.progress.cards.contains_key(&person.id) {
        access.may(CardPermission::Rate)?;
    }
    own_view(&app, interview, person.id).await
}

pub(crate) async fn draft(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<CardPatchBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let person = write.caller.person()?;
    let access = card_access(&app, interview, person, CardPermission::Rate).await?;
    let patch = write.body.0.clone();
    patch.validate(access.competencies()).map_err(Refusal::fields)?;
    let done = rate(&app, &write, interview, ScorecardCommand::Draft { patch }).await?;
    Ok(done.reply(own_view(&app, interview, person.id).await?))
}

pub(crate) async fn submit(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let person = write.caller.person()?;
    let access = card_access(&app, interview, person, CardPermission::Rate).await?;
    let complete = async || {
        // The store checks this too, but only against a pinned kit, which older interviews lack.
        let by = person.id;
        let read = move |db: &query::Connection| {
            Ok((
                query::hiring::scorecard::of(db, interview, by)?,
                query::hiring::quote::of(db, interview, by)?,
            ))
        };
        let (own, quotes) = app.replica.read(read).await?;
        let card = own.filter(|own| own.state == CardState::Draft).map(|own| own.card);
        let missing = match access.progress.cards.get(&by) {
            None | Some(CardState::Draft) => {
                quote::missing(&card.unwrap_or_default(), &quotes, access.competencies())
            }
            Some(_) => Vec::new(),
        };
        if !missing.is_empty() {
            return Err(Refusal::fields(missing).into());
        }
        write.staged.after(held::if_past(&app, &access.room).await?);
        let deliveries = notification_log::hooks(&app, interview, "scorecard.submitted");
        let card = Box::new(ScorecardCommand::Submit {});
        Ok(InterviewCommand::Scorecard { interview, card, deliveries }.into())
    };
    let done = write.run(&app, complete).await?;
    Ok(done.reply(own_view(&app, interview, person.id).await?))
}

pub(crate) async fn decline(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<ReasonBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let person = write.caller.person()?;
    card_access(&app, interview, person, CardPermission::Rate).await?;
    let reason = reason(&write.body.reason)?;
    let done = rate(&app, &write, interview, ScorecardCommand::Decline { reason }).await?;
    Ok(done.reply(own_view(&app, interview, person.id).await?))
}

pub(crate) async fn amend(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<AmendmentBody>,
) -> Result<Reply<OwnScorecardResponse>, ApiError> {
    let person = write.caller.person()?;
    let access = card_access(&app, interview, person, CardPermission::SeeStates).await?;
    let AmendmentBody { reason: why, ratings, recommendation, summary } = &write.body;
    let patch = CardPatch {
        ratings: ratings.clone(),
        recommendation: recommendation.map(Some),
        summary: summary.clone(),
        private_note: None,
    };
    patch.validate(access.competencies()).map_err(Refusal::fields)?;
    let reason = reason(why)?;
    let done = rate(&app, &write, interview, ScorecardCommand::Amend { reason, patch }).await?;
    Ok(done.reply(own_view(&app, interview, person.id).await?))
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<InterviewId>,
) -> Result<Json<ScorecardListResponse>, ApiError> {
    let access = card_access(&app, id, caller.person()?, CardPermission::SeeStates).await?;
    all(&app, access).await
}

/// Reveals the scorecards before all are submitted. This is recorded and ends the right to rate.
pub(crate) async fn open_early(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<ReasonBody>,
) -> Result<Reply<ScorecardListResponse>, ApiError> {
    let person = write.caller.person()?;
    card_access(&app, interview, person, CardPermission::Look).await?;
    let reason = reason(&write.body.reason)?;
    let done = rate(&app, &write, interview, ScorecardCommand::Look { reason }).await?;
    let access = card_access(&app, interview, person, CardPermission::SeeStates).await?;
    Ok(done.reply(all(&app, access).await?))
}

/// Lists all scorecards, with the content that the viewer may read.
async fn all(app: &SharedApp, access: CardAccess) -> Result<Json<ScorecardListResponse>, ApiError> {
    let interview = access.room.plan.id;
    let read = move |db: &query::Connection| {
        let cards = query::hiring::scorecard::all(db, interview)?;
        let parts = access.room.members.iter();
        let rating = parts.filter(|(_, part)| **part == MemberRole::Interviewer).map(|(id, _)| *id);
        // Include people who rated and are no longer members.
        let people: BTreeSet<PersonId> =
            rating.chain(cards.iter().map(|card| card.person)).collect();
        let names = names(db, people.iter().copied())?;
        let mut list = view(db, &access, &people, &names, &cards)?;
        // Quotes are visible exactly when the ratings are.
        for item in list.items.iter_mut().filter(|item| item.ratings.is_some()) {
            item.quotes = quotes::of(db, &access.room, item.person_id)?;
        }
        Ok(list)
    };
    Ok(Json(app.replica.read(read).await?))
}

fn view(
    db: &query::Connection,
    access: &CardAccess,
    people: &BTreeSet<PersonId>,
    names: &std::collections::BTreeMap<PersonId, String>,
    cards: &[StoredCard],
) -> Result<ScorecardListResponse, Fault> {
    let open = access.may(CardPermission::Read);
    let to_item = |person: &PersonId| {
        let card = cards.iter().find(|card| card.person == *person);
        let own = *person == access.viewer.id;
        let submitted = card.filter(|card| card.state == CardState::Submitted);
        // An unsubmitted scorecard is visible only to its author.
        let is_shown = own || (open.is_ok() && submitted.is_some());
        let card = scorecards::card(db, card)?;
        Ok(ScorecardListItem {
            person_id: *person,
            display_name: names.get(person).cloned().unwrap_or_default(),
            state: card.state,
            after_decision: card.after_decision,
            absent: access.progress.absent.contains(person),
            ratings: is_shown.then_some(card.ratings),
            recommendation: is_shown.then_some(card.recommendation),
            summary: is_shown.then_some(card.summary),
            submitted_at: is_shown.then_some(card.submitted_at),
            amendments: is_shown.then_some(card.amendments),
            amended_after_decision: is_shown && card.amended_after_decision,
            declined_because: card.declined_because.filter(|_| is_shown),
            quotes: Vec::new(),
        })
    };
    let items = people.iter().map(to_item).collect::<Result<_, Fault>>()?;
    let why = match &open {
        Ok(()) => "you can read these scorecards".to_owned(),
        Err(refusal) => refusal.detail.clone(),
    };
    let unassessed = open.is_ok().then(|| {
        let unrated =
            Card::unassessed(access.competencies(), cards.iter().map(StoredCard::counted));
        unrated.iter().map(|competency| competency.id.clone()).collect()
    });
    let awaited = !query::hiring::scorecard_wait::is_over(db, access.room.plan.id)?;
    Ok(ScorecardListResponse { items, open: open.is_ok(), awaited, why, unassessed })
}

pub(super) async fn own_view(
    app: &SharedApp,
    interview: InterviewId,
    person: PersonId,
) -> Result<Json<OwnScorecardResponse>, ApiError> {
    let read = move |db: &query::Connection| {
        let stored = query::hiring::scorecard::of(db, interview, person)?;
        let room = query::interviews::room::load(db, interview)?;
        let quotes = room.map(|room| quotes::of(db, &room, person)).transpose()?;
        scorecards::own_card(db, interview, stored.as_ref(), quotes.unwrap_or_default())
    };
    Ok(Json(app.replica.read(read).await?))
}

/// Proposes a scorecard command, with webhook deliveries if it is a decision.
pub(super) async fn rate<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    interview: InterviewId,
    step: ScorecardCommand,
) -> Result<WriteOutcome, ApiError> {
    let deliveries = Vec::new();
    let card = Box::new(step);
    let rate = async || Ok(InterviewCommand::Scorecard { interview, card, deliveries }.into());
    write.run(app, rate).await
}

pub(super) fn reason(text: &str) -> Result<String, Refusal> {
    text_validation::prose("reason", text, limit::REASON_BYTES_MAX)
        .map_err(|error| Refusal::fields(vec![error]))
}
