//! Derives a candidate's stage from their interviews and their status.

use crate::hiring::application_table::{Event, Row};
use crate::hiring::pipeline::{CandidateStatus, InterviewFacts, PipelineStage, Placement};
use crate::hiring::position::Round;
use crate::hiring::scorecard::HiringDecision::{Advance, Decline, Offer};
use crate::interviews::interview::InterviewState;

/// Places a candidate with these interviews, which are in order of creation.
pub(super) fn place(
    rounds: &[Round],
    interviews: &[InterviewFacts<'_>],
    status: Option<CandidateStatus>,
) -> Placement {
    let mut held: Vec<usize> = (0..interviews.len()).collect();
    held.retain(|n| interviews[*n].state != InterviewState::Cancelled);
    held.sort_by_key(|n| interviews[*n].starts_at);
    let at = |stage, interview: Option<usize>| {
        let round = interview.and_then(|n| interviews[n].round).map(str::to_owned);
        Placement { stage, round, interview }
    };
    match Row::with_status(status).stage {
        Some(PipelineStage::New) if held.is_empty() => {
            let round = rounds.first().map(|round| round.id.clone());
            return Placement { round, ..at(PipelineStage::New, None) };
        }
        Some(PipelineStage::New) | None => {}
        // The missed interview is cancelled.
        Some(stage @ PipelineStage::NoShow) => return at(stage, interviews.len().checked_sub(1)),
        Some(stage) => return at(stage, held.pop()),
    }
    if let Some((stage, interview)) = by_interviews(interviews, &held) {
        return at(stage, Some(interview));
    }
    let is_free = |round: &&Round| !held.iter().any(|n| interviews[*n].round == Some(&round.id));
    match rounds.iter().find(is_free) {
        Some(next) => {
            Placement { round: Some(next.id.clone()), ..at(PipelineStage::ToSchedule, None) }
        }
        None => at(PipelineStage::Passed, held.pop()),
    }
}

/// The stage that one of the `held` interviews determines. `None` if the candidate may go on.
fn by_interviews(all: &[InterviewFacts<'_>], held: &[usize]) -> Option<(PipelineStage, usize)> {
    let in_order = || held.iter().map(|n| (*n, all[*n]));
    if let Some((n, _)) = in_order().find(|(_, interview)| interview.state == InterviewState::Live)
    {
        return Some((PipelineStage::InProgress, n));
    }
    let decided = || in_order().filter_map(|(n, interview)| Some((n, interview.decision?)));
    // The latest decision applies, but advancing from an early round does not undo a later round.
    let furthest = decided().next_back();
    let latest = decided().max_by_key(|(_, (_, at))| *at);
    let decisive = latest.filter(|(_, (outcome, _))| *outcome != Advance).or(furthest);
    // An undecided interview no longer matters after a later one's decision, or a final one.
    let settled_until = match decisive {
        Some((n, (Offer | Decline, at))) => all[n].starts_at.max(Some(at)),
        _ => furthest.and_then(|(n, _)| all[n].starts_at),
    };
    let is_open = |interview: &InterviewFacts<'_>| {
        let is_finished = interview.state == InterviewState::Finished;
        is_finished && interview.decision.is_none() && interview.starts_at > settled_until
    };
    let open = || in_order().filter(|(_, interview)| is_open(interview));
    if let Some((n, _)) = open().find(|(_, interview)| interview.lacks_cards) {
        return Some((PipelineStage::AwaitingScorecards, n));
    }
    if let Some((n, _)) = open().next_back() {
        return Some((PipelineStage::AwaitingDecision, n));
    }
    if let Some((n, _)) = in_order().find(|(_, interview)| !interview.state.is_over()) {
        return Some((PipelineStage::Scheduled, n));
    }
    let (n, (outcome, _)) = decisive?;
    Some((Row::after(Event::Decided(outcome)).stage?, n))
}
