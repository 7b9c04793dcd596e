//! Loads a live interview with its scorecard states for a viewer, and renders scorecards.

use std::collections::BTreeMap;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::scorecard::{Amendment, CardState, Rating, Recommendation};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::kit::{Competency, Kit};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::{AccessRequest, CardPermission, CardProgress, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::scorecard::StoredCard;
use greenroom_store::{Fault, query};
use serde::Serialize;
use utoipa::ToSchema;

use super::quotes::ScorecardQuote;

/// What is needed to authorise and validate a scorecard request.
pub(crate) struct CardAccess {
    /// The interview.
    pub(crate) room: Room,
    /// The state of each scorecard.
    pub(crate) progress: CardProgress,
    /// The kit that the scorecards rate against.
    pub(crate) kit: Option<Kit>,
    /// The caller.
    pub(crate) viewer: Person,
}

/// The status of a scorecard.
#[derive(Clone, Copy, Default, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ScorecardState {
    #[default]
    Empty,
    Draft,
    Submitted,
    Declined,
}

/// One interviewer's ratings for one interview.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct ScorecardResponse {
    pub(crate) state: ScorecardState,
    pub(crate) ratings: Vec<Rating>,
    #[schema(required)]
    pub(crate) recommendation: Option<Recommendation>,
    pub(crate) summary: String,
    #[schema(required)]
    pub(crate) submitted_at: Option<Time>,
    /// Whether it was submitted after the decision. Omitted if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) after_decision: bool,
    pub(crate) amendments: Vec<Amendment>,
    /// Whether the last amendment was made after the decision. Omitted if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) amended_after_decision: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(crate) declined_because: Option<String>,
    /// The passages that it cites, in order of time. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) quotes: Vec<ScorecardQuote>,
}

/// The caller's scorecard, with the fields that only its author sees.
#[derive(Serialize, ToSchema)]
pub(crate) struct OwnScorecardResponse {
    #[serde(flatten)]
    card: ScorecardResponse,
    private_note: String,
    #[schema(required)]
    saved_at: Option<Time>,
    /// True once there is a decision, the candidate has left or the position is closed, and else
    /// omitted. A scorecard is still accepted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    optional: bool,
}

/// Loads the interview and checks that the viewer may perform `action` on its scorecards.
pub(crate) async fn card_access(
    app: &SharedApp,
    interview: InterviewId,
    viewer: &Person,
    action: CardPermission,
) -> Result<CardAccess, ApiError> {
    let viewer = viewer.clone();
    let found = app.replica.read(move |db| read(db, interview, viewer)).await?;
    let access = found.ok_or_else(|| Refusal::not_found("interview"))?;
    access.may(action)?;
    Ok(access)
}

fn read(db: &Connection, id: InterviewId, viewer: Person) -> Result<Option<CardAccess>, Fault> {
    let Some(room) = query::interviews::room::load(db, id)? else { return Ok(None) };
    let progress = query::hiring::scorecard::standing(db, id)?;
    let kit = kit_of(db, &room)?;
    Ok(Some(CardAccess { room, progress, kit, viewer }))
}

/// The interview's pinned kit, or else the built-in kit with its id.
pub(crate) fn kit_of(db: &Connection, room: &Room) -> Result<Option<Kit>, Fault> {
    let stored = query::hiring::scorecard::kit(db, room.plan.id)?;
    let built_in = || {
        greenroom_formats::kits::built_in()
            .iter()
            .find(|kit| Some(&kit.id) == room.plan.kit_id.as_ref())
    };
    Ok(stored.or_else(|| built_in().cloned()))
}

impl CardAccess {
    pub(crate) fn may(&self, action: CardPermission) -> Result<(), Refusal> {
        may(&self.viewer, AccessRequest::Cards(action, &self.room, &self.progress))
    }

    pub(crate) fn competencies(&self) -> &[Competency] {
        self.kit.as_ref().map_or(&[], |kit| &kit.competencies)
    }
}

/// Looks up display names. An erased person gets a placeholder.
pub(crate) fn names(
    db: &Connection,
    people: impl IntoIterator<Item = PersonId>,
) -> Result<BTreeMap<PersonId, String>, Fault> {
    let mut names = BTreeMap::new();
    for id in people {
        if let std::collections::btree_map::Entry::Vacant(entry) = names.entry(id) {
            let known = query::accounts::person::by_id(db, id)?;
            entry.insert(
                known.map_or_else(|| "Erased person".to_owned(), |person| person.display_name),
            );
        }
    }
    Ok(names)
}

/// A scorecard as its permitted readers see it, without its quotes.
pub(crate) fn card(db: &Connection, card: Option<&StoredCard>) -> Result<ScorecardResponse, Fault> {
    let Some(card) = card else { return Ok(ScorecardResponse::default()) };
    Ok(ScorecardResponse {
        after_decision: query::hiring::scorecard_wait::is_late(db, card)?,
        state: match card.state {
            CardState::Draft => ScorecardState::Draft,
            CardState::Submitted => ScorecardState::Submitted,
            CardState::Declined => ScorecardState::Declined,
        },
        ratings: card.card.ratings.clone(),
        recommendation: card.card.recommendation,
        summary: card.card.summary.clone(),
        submitted_at: card.submitted_at.filter(|_| card.state == CardState::Submitted),
        amendments: card.amendments.clone(),
        amended_after_decision: query::hiring::scorecard_wait::is_amended_late(db, card)?,
        declined_because: card.reason.clone(),
        quotes: Vec::new(),
    })
}

/// A scorecard as its author sees it, including the private note.
pub(crate) fn own_card(
    db: &Connection,
    interview: InterviewId,
    stored: Option<&StoredCard>,
    quotes: Vec<ScorecardQuote>,
) -> Result<OwnScorecardResponse, Fault> {
    Ok(OwnScorecardResponse {
        card: ScorecardResponse { quotes, ..card(db, stored)? },
        private_note: stored.map(|card| card.private_note.clone()).unwrap_or_default(),
        saved_at: stored.map(|card| card.saved_at),
        optional: query::hiring::scorecard_wait::is_over(db, interview)?,
    })
}
