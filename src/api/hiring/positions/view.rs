//! Builds the responses about a position from the state.

use std::collections::BTreeSet;

use greenroom_domain::hiring::application::PositionAccess;
use greenroom_domain::hiring::position::{Position, Round};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::kit::Kit;
use greenroom_domain::revision::TaggedRecord;
use greenroom_store::Fault;
use greenroom_store::query::hiring::pipeline::ApplicationInterview;
use greenroom_store::query::hiring::pipeline_index::PipelineView;
use greenroom_store::query::hiring::position::StoredPosition;
use greenroom_store::query::hiring::position_access;
use greenroom_store::query::{self, Connection};

use super::responses::{
    CandidateInterview, CompetencyRounds, KitUpdate, PositionCandidate, PositionKit,
    PositionResponse, PositionState, PositionSummary, ScorecardCount, StageCount,
};
use super::rounds::PositionRound;
use crate::interviews::interview_context::scorecards::names;

pub(super) fn summary(
    db: &Connection,
    stored: &StoredPosition,
    viewer: PersonId,
) -> Result<PositionSummary, Fault> {
    let StoredPosition { position, owner, kit, created_at, closed_at, .. } = stored;
    let PositionAccess { restricted, team, deciders_only } =
        position_access::settings(db, position.id)?;
    let mut counts = PipelineView::of(db, position, viewer).counts()?;
    counts.retain(|(_, count)| *count > 0);
    counts.sort_by_key(|(stage, _)| stage.order());
    let page = query::hiring::intake::page(db, position.id)?.page;
    let round_kits = stored.round_kits.iter().map(|(round, kit)| (round.clone(), reference(kit)));
    Ok(PositionSummary {
        restricted,
        team,
        deciders_only,
        id: position.id,
        title: position.title.clone(),
        state: if closed_at.is_some() { PositionState::Closed } else { PositionState::Open },
        owner: *owner,
        kit_id: kit.as_ref().map(|kit| kit.id.clone()),
        kit: kit.as_ref().map(reference),
        round_kits: round_kits.collect(),
        rounds: PositionRound::all(db, position)?,
        deciders: position.deciders.clone(),
        retention_days: position.retention_days,
        asks_demographics: position.asks_demographics,
        language: query::language::of_position(db, position.id)?,
        created_at: *created_at,
        closed_at: *closed_at,
        closing: page.closing.filter(|_| page.enabled && closed_at.is_none()),
        candidates: counts.iter().map(|(_, count)| count).sum(),
        active: counts.iter().filter(|(stage, _)| !stage.is_archived()).map(|(_, n)| n).sum(),
        stages: counts.into_iter().map(|(stage, count)| StageCount { stage, count }).collect(),
        cards_missing: query::hiring::pipeline_index::cards_missing(db, position.id)?,
    })
}

/// The whole position.
pub(super) fn whole(
    db: &Connection,
    stored: &StoredPosition,
    kit_updates: Vec<KitUpdate>,
    viewer: PersonId,
    with_people: bool,
) -> Result<PositionResponse, Fault> {
    let position = &stored.position;
    let person_ids = position.rounds.iter().flat_map(|round| &round.interviewers);
    let summary = summary(db, stored, viewer)?;
    let person_ids: BTreeSet<PersonId> = person_ids
        .chain(&position.deciders)
        .chain(&summary.team)
        .chain([&stored.owner])
        .copied()
        .collect();
    // Beside the candidates who are left, totals would reveal the outcomes of the deleted ones.
    let totals =
        query::hiring::position::total(db, position.id)?.filter(|_| summary.candidates == 0);
    let people = with_people.then(|| people(db, position.id)).transpose()?;
    let (coverage, warnings) = coverage(stored);
    Ok(PositionResponse {
        summary,
        may_decide: position_access::may_decide(db, viewer, Some(position.id))?,
        people: people.unwrap_or_default(),
        importing: query::hiring::list_import::waiting_rows(db, position.id)?,
        names: names(db, person_ids)?,
        coverage,
        warnings,
        totals: totals.map(|body| serde_json::from_str(&body)).transpose()?,
        description: query::hiring::position::description(db, position.id)?,
        spoken_language: query::interviews::spoken_language::of_position(db, position.id)?,
        kit_updates,
        etag: query::revision::tag(db, &TaggedRecord::Position(position.id))?.unwrap_or_default(),
    })
}

/// One of a candidate's interviews.
pub(super) fn interview(item: &ApplicationInterview) -> CandidateInterview {
    let round_interview = &item.sitting;
    CandidateInterview {
        interview_id: round_interview.interview,
        round: round_interview.round.clone(),
        state: round_interview.state,
        starts_at: round_interview.starts_at,
        cards: ScorecardCount { submitted: round_interview.submitted, due: round_interview.due },
        decision: item.decision().map(|decision| decision.outcome),
        contested: round_interview.contested,
    }
}

fn reference(kit: &Kit) -> PositionKit {
    PositionKit { id: kit.id.clone(), version: kit.version, title: kit.title.clone() }
}

/// The rounds that assess each competency, and the gaps in the plan, kit by kit.
fn coverage(stored: &StoredPosition) -> (Vec<CompetencyRounds>, Vec<String>) {
    let (mut coverage, mut warnings) = (Vec::new(), Vec::new());
    for kit in stored.kits().into_iter().map(Some).chain([None]) {
        let id = kit.map(|kit| &kit.id);
        let uses = |round: &&Round| stored.kit_of(&round.id).map(|kit| &kit.id) == id;
        let rounds: Vec<Round> = stored.position.rounds.iter().filter(uses).cloned().collect();
        if rounds.is_empty() {
            continue;
        }
        let competencies = kit.map(|kit| kit.competencies.as_slice()).unwrap_or_default();
        for item in competencies {
            let assessing = rounds.iter().filter(|round| round.competencies.contains(&item.id));
            coverage.push(CompetencyRounds {
                kit_id: id.cloned().unwrap_or_default(),
                competency: item.id.clone(),
                name: item.name.clone(),
                rounds: assessing.map(|round| round.id.clone()).collect(),
            });
        }
        warnings.extend(Position { rounds, ..stored.position.clone() }.warnings(competencies));
    }
    (coverage, warnings)
}

/// All candidates, each with their interviews.
fn people(db: &Connection, position: PositionId) -> Result<Vec<PositionCandidate>, Fault> {
    let mut by_person = query::hiring::position::round_interviews(db, position)?;
    let mut people = Vec::new();
    for item in query::hiring::position::applicants(db, position)? {
        let mut interviews = Vec::new();
        for round_interview in by_person.remove(&item.person).unwrap_or_default() {
            interviews.push(interview(&ApplicationInterview::of(db, round_interview)?));
        }
        people.push(PositionCandidate {
            person_id: item.person,
            display_name: item.display_name,
            email: item.email,
            interviews,
        });
    }
    Ok(people)
}
