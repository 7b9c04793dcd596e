//! Which rounds a candidate still needs, after moves, skips and edits of the position's rounds.
//!
//! **Invariant:** an edit leaves a candidate in their round if it still exists, and a round that is
//! added behind them is never due.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::RoundChange;
use super::placement::place;
use crate::hiring::pipeline::{CandidateStatus, InterviewFacts, PipelineStage, Placement};
use crate::hiring::position::Round;
use crate::hiring::scorecard::HiringDecision::Advance;
use crate::id::InterviewId;
use crate::interviews::interview::InterviewState::{Cancelled, Finished};
use crate::time::Time;

/// A candidate's interviews in order of creation.
type Interviews<'a> = [(InterviewId, InterviewFacts<'a>)];

/// A candidate's exceptions to the order of the rounds. The default has none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoundProgress {
    /// When the candidate had last applied. A later application starts afresh.
    applied_at: Option<Time>,
    /// When a manager last moved them.
    moved_at: Option<Time>,
    /// The round that comes first, wherever it is listed.
    next: Option<(String, Basis)>,
    /// The rounds that they do not need.
    skipped: BTreeMap<String, Basis>,
    /// The interviews that a move left behind. They no longer determine the stage.
    outdated: BTreeSet<InterviewId>,
    /// When they got an offer without an interview, on which a decision could have been recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    offered_at: Option<Time>,
}

/// For which viewers an exception applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Basis {
    Everyone,
    /// Those who can see that the candidate had advanced from this interview by this time.
    Advanced(InterviewId, Time),
}

impl Basis {
    fn holds(self, interviews: &Interviews<'_>) -> bool {
        let Basis::Advanced(from, by) = self else { return true };
        let decision = interviews.iter().find(|(id, _)| *id == from).and_then(|one| one.1.decision);
        decision.is_some_and(|(outcome, at)| outcome == Advance && at <= by)
    }
}

impl RoundProgress {
    /// The stored progress, unless the candidate has applied again since.
    pub fn of_application(stored: Option<Self>, applied_at: Option<Time>) -> Self {
        let current = stored.filter(|stored| stored.applied_at >= applied_at);
        current.unwrap_or(RoundProgress { applied_at, ..Self::default() })
    }

    /// When a manager last moved the candidate.
    pub const fn moved_at(&self) -> Option<Time> {
        self.moved_at
    }

    /// When the candidate got an offer without an interview.
    pub const fn offered_at(&self) -> Option<Time> {
        self.offered_at
    }

    /// Makes an offer to a candidate who has passed without an interview. A move retracts it.
    pub fn offer(&mut self, at: Time) {
        self.moved_at = Some(at);
        self.offered_at = Some(at);
    }

    /// Whether a move left this interview behind.
    pub fn outdates(&self, interview: InterviewId) -> bool {
        self.outdated.contains(&interview)
    }

    /// The rounds that the candidate needs, held or not, in the order in which they are due.
    pub fn needed<'a>(&self, rounds: &'a [Round], interviews: &Interviews<'_>) -> Vec<&'a Round> {
        let is_skipped = |id| self.skipped.get(id).is_some_and(|basis| basis.holds(interviews));
        let mut needed: Vec<&Round> = rounds.iter().filter(|one| !is_skipped(&one.id)).collect();
        if let Some((next, _)) = self.next.as_ref().filter(|(_, basis)| basis.holds(interviews)) {
            needed.sort_by_key(|round| round.id != *next);
        }
        needed
    }

    /// Places the candidate by their interviews and their status, with the exceptions.
    pub fn place(
        &self,
        rounds: &[Round],
        interviews: &Interviews<'_>,
        status: Option<CandidateStatus>,
    ) -> Placement {
        let mut facts: Vec<_> = interviews.iter().map(|(_, facts)| *facts).collect();
        let plain = place(rounds, &facts, status);
        let is_plain = self.moved_at.is_none() && self.next.is_none() && self.skipped.is_empty();
        // A move lifts no rejection, because its author may not have seen it.
        if plain.stage.is_archived() || is_plain {
            return plain;
        }
        for (facts, interview) in facts.iter_mut().zip(interviews) {
            if !self.counts(interview) {
                facts.state = Cancelled;
            }
        }
        let needed: Vec<Round> = self.needed(rounds, interviews).into_iter().cloned().collect();
        let mut placement = place(&needed, &facts, status);
        if placement.stage == PipelineStage::Passed && placement.interview.is_none() {
            placement.interview = interviews.iter().rposition(|(_, one)| one.state == Finished);
            placement.round = rounds.last().map(|round| round.id.clone());
        }
        // As with a decision, a round that is added later does not retract the offer.
        let is_idle = matches!(placement.stage, PipelineStage::Passed | PipelineStage::ToSchedule);
        let was_interviewed = interviews.iter().any(|(_, one)| one.state == Finished);
        if self.offered_at.is_some() && is_idle && !was_interviewed {
            placement.stage = PipelineStage::Offer;
        }
        placement
    }

    /// An outdated interview counts until it is over, and again if a decision stops the candidate.
    fn counts(&self, (id, facts): &(InterviewId, InterviewFacts<'_>)) -> bool {
        let stops = |(outcome, at)| outcome != Advance && Some(at) > self.moved_at;
        match facts.state {
            Cancelled => false,
            Finished => !self.outdates(*id) || facts.decision.is_some_and(stops),
            _ => true,
        }
    }

    /// Moves the candidate to a round or past it. Returns the rounds whose booking links and
    /// upcoming interviews are outdated. No decision affects the result.
    pub fn change<'a>(
        &mut self,
        rounds: &'a [Round],
        interviews: &Interviews<'_>,
        (change, target): (RoundChange, &str),
        at: Time,
    ) -> Vec<&'a str> {
        let ids = || rounds.iter().map(|round| round.id.as_str());
        let of = |round: &'a str| interviews.iter().filter(move |one| one.1.round == Some(round));
        let Some(target) = ids().find(|id| *id == target) else { return Vec::new() };
        self.moved_at = Some(at);
        if change == RoundChange::Skip {
            self.skipped.insert(target.to_owned(), Basis::Everyone);
            self.outdated.extend(of(target).map(|(id, _)| *id));
            return vec![target];
        }

        self.offered_at = None;
        let earlier = ids().take_while(|id| *id != target);
        let held = ids().filter(|id| *id != target && of(id).any(|one| one.1.state == Finished));
        self.skipped = earlier.chain(held).map(|id| (id.to_owned(), Basis::Everyone)).collect();
        self.next = Some((target.to_owned(), Basis::Everyone));
        // Later appointments stay if they follow one in the target round, as on an on-site day.
        let is_scheduled = of(target).any(|(_, facts)| !facts.state.is_over());
        let kept = ids().skip_while(|id| *id != target);
        let kept: Vec<&str> = kept.take(if is_scheduled { rounds.len() } else { 1 }).collect();
        let stays = |facts: &InterviewFacts<'_>| {
            !facts.state.is_over() && facts.round.is_some_and(|round| kept.contains(&round))
        };
        self.outdated = interviews.iter().filter(|one| !stays(&one.1)).map(|one| one.0).collect();
        ids().filter(|id| !kept.contains(id)).collect()
    }

    /// Keeps the candidate's place when the rounds change from `old` to `new`. An interview's
    /// decision is its first to advance, by any author. `link` is the round of an open link.
    pub fn keep_place(
        &mut self,
        (old, new): (&[Round], &[Round]),
        interviews: &Interviews<'_>,
        link: Option<&str>,
        at: Time,
    ) {
        let held: Vec<_> = interviews.iter().filter(|one| self.counts(one)).collect();
        let first_free = |progress: &Self, rounds| {
            let mut needed = progress.needed(rounds, interviews).into_iter().map(|one| &one.id);
            needed.find(|id| held.iter().all(|one| one.1.round != Some(id.as_str()))).cloned()
        };
        let waits_for = first_free(self, old);
        let begun = held.iter().filter_map(|one| slot(old, new, one.1.round?)).map(|n| n + 1);
        let behind = begun.chain(link.and_then(|round| slot(old, new, round))).max();
        self.skip_added((old, new), behind.unwrap_or(0), Basis::Everyone);
        // Without its link, a candidate who was invited past some rounds would return to them.
        if let Some(removed) = link.filter(|round| index(new, round).is_none()) {
            let earlier = old.iter().take(index(old, removed).unwrap_or(0));
            self.skipped.extend(earlier.map(|round| (round.id.clone(), Basis::Everyone)));
        }
        let basis = match held.iter().max_by_key(|one| one.1.starts_at) {
            None => Some(Basis::Everyone),
            Some((id, facts)) => facts.decision.map(|_| Basis::Advanced(*id, at)),
        };
        if let Some(basis) = basis {
            // A candidate who has passed all rounds is also past one that is added at the end.
            let all = old.last().map(|_| new.len());
            let behind = waits_for.as_ref().map_or(all, |round| slot(old, new, round));
            self.skip_added((old, new), behind.unwrap_or(0), basis);
            if first_free(self, new) != waits_for {
                self.next = waits_for.map(|round| (round, basis));
            }
        }
        self.skipped.retain(|round, _| index(new, round).is_some());
        self.next.take_if(|(round, _)| index(new, round).is_none());
    }

    /// Skips the added rounds among the first `count`.
    fn skip_added(&mut self, (old, new): (&[Round], &[Round]), count: usize, basis: Basis) {
        for round in new.iter().take(count).filter(|round| index(old, &round.id).is_none()) {
            self.skipped.entry(round.id.clone()).or_insert(basis);
        }
    }
}

fn index(rounds: &[Round], id: &str) -> Option<usize> {
    rounds.iter().position(|round| round.id == id)
}

/// The index of an old round among the new ones. A removed round keeps its distance from the
/// nearest earlier one that stays.
fn slot(old: &[Round], new: &[Round], id: &str) -> Option<usize> {
    let own = index(old, id)?;
    let mut back = old[..=own].iter().rev().enumerate();
    back.find_map(|(distance, round)| Some(index(new, &round.id)? + distance)).or(Some(own))
}
