//! Loads one candidate's application, and limits it to what a viewer may see.

use std::collections::BTreeSet;

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interview::InterviewState;
use greenroom_domain::permission::{AccessRequest, Actor, CardPermission, CardProgress, may};
use greenroom_domain::person::Role;
use greenroom_domain::pipeline::{CandidateStatus, InterviewFacts, Placement, place};
use greenroom_domain::position::Round;
use greenroom_domain::room::Room;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension};

use super::applicant_status::{self, StoredStatus};
use super::position::RoundInterview;
use super::scorecard::StoredDecision;
use super::{Fault, position, room, scorecard};

/// A candidate of a position, with everything that their stage depends on.
#[derive(Clone, Debug)]
pub struct Application {
    /// The candidate.
    pub person: PersonId,
    /// Their name.
    pub display_name: String,
    /// Their email address.
    pub email: String,
    /// When they were added to the position.
    pub added_at: Time,
    /// Their interviews, in order of creation.
    pub interviews: Vec<ApplicationInterview>,
    status: Option<StoredStatus>,
}

/// One interview of an application.
#[derive(Clone, Debug)]
pub struct ApplicationInterview {
    /// The interview. Its `decision` ignores the viewer; use [`Self::decision_for`].
    pub sitting: RoundInterview,
    decisions: Vec<StoredDecision>,
    /// Present while missing scorecards may hide a decision or a rejection.
    blind: Option<(Room, CardProgress)>,
}

impl ApplicationInterview {
    /// Loads the decisions of an interview. `is_rejected`: whether its candidate has that status.
    pub fn load(
        db: &Connection,
        round_interview: RoundInterview,
        is_rejected: bool,
    ) -> Result<ApplicationInterview, Fault> {
        let (id, is_decided) = (round_interview.interview, round_interview.decision.is_some());
        let decisions = if is_decided { scorecard::decisions(db, id)? } else { Vec::new() };
        let mut blind = None;
        if round_interview.submitted < round_interview.due && (is_decided || is_rejected) {
            blind = room::load(db, id)?.zip(Some(scorecard::standing(db, id)?));
        }
        Ok(ApplicationInterview { sitting: round_interview, decisions, blind })
    }

    /// The latest decision that a manager or admin may see. Another person's decision reveals
    /// their opinion, so it is hidden like their scorecard while any card is due.
    pub fn decision_for(&self, viewer: PersonId) -> Option<&StoredDecision> {
        let is_open = self.is_open_to(viewer);
        self.decisions.iter().rfind(|decision| is_open || decision.by == viewer)
    }

    /// The time of the first decision that a manager or admin may not see.
    pub(super) fn first_hidden_decision(&self, viewer: PersonId) -> Option<Time> {
        let others = self.decisions.iter().find(|decision| decision.by != viewer);
        others.filter(|_| !self.is_open_to(viewer)).map(|decision| decision.at)
    }

    fn is_open_to(&self, viewer: PersonId) -> bool {
        let blind = self.blind.as_ref();
        blind.is_none_or(|(room, progress)| Self::are_decisions_open(room, progress, viewer))
    }

    /// Whether a manager or admin may see the decisions of others.
    pub(super) fn are_decisions_open(room: &Room, cards: &CardProgress, viewer: PersonId) -> bool {
        let actor = Actor { person: Some(viewer), role: Some(Role::Manager), visits: false };
        may(actor, AccessRequest::Cards(CardPermission::Read, room, cards)).is_ok()
            || cards.missing(room).is_empty()
    }

    /// The people who have seen the candidate and have yet to rate them.
    fn raters_due(&self) -> Vec<PersonId> {
        let met = matches!(self.sitting.state, InterviewState::Live | InterviewState::Finished);
        let blind = self.blind.as_ref().filter(|_| met);
        blind.map(|(room, progress)| progress.missing(room)).unwrap_or_default()
    }
}

impl Application {
    /// The status, except that a colleague's rejection is hidden from a viewer who owes a card.
    pub fn status_for(&self, viewer: PersonId) -> Option<&StoredStatus> {
        let owes_card =
            || self.interviews.iter().any(|interview| interview.raters_due().contains(&viewer));
        self.status.as_ref().filter(|stored| {
            stored.status != CandidateStatus::Rejected || stored.by == Some(viewer) || !owes_card()
        })
    }

    /// The candidate's place in the pipeline, as a manager or admin sees it.
    pub fn placement_for(&self, viewer: PersonId, rounds: &[Round]) -> Placement {
        let facts = self.interviews.iter().map(|interview| InterviewFacts {
            round: interview.sitting.round.as_deref(),
            state: interview.sitting.state,
            starts_at: interview.sitting.starts_at,
            lacks_cards: interview.sitting.submitted < interview.sitting.due,
            decision: interview
                .decision_for(viewer)
                .map(|decision| (decision.outcome, decision.at)),
        });
        let status = self.status_for(viewer).map(|stored| stored.status);
        place(rounds, &facts.collect::<Vec<_>>(), status)
    }

    /// The start of the interview that a placement refers to.
    pub fn interview_at(&self, placement: &Placement) -> Option<Time> {
        self.interviews.get(placement.interview?)?.sitting.starts_at
    }

    /// The people who may see more or less than an uninvolved manager does.
    pub(super) fn involved(&self) -> BTreeSet<PersonId> {
        let mut people = BTreeSet::new();
        for interview in &self.interviews {
            let Some((room, progress)) = &interview.blind else { continue };
            people.extend(interview.decisions.iter().map(|decision| decision.by));
            people.extend(progress.cards.keys().chain(&progress.looked));
            people.extend(progress.missing(room));
        }
        people
    }
}

/// A person's application to a position.
pub fn application(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<Application>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT p.display_name, p.email, a.at FROM applicant AS a
             JOIN person AS p ON p.id = a.person WHERE a.position = ?1 AND a.person = ?2",
        )?
        .query_row([position.to_string(), person.to_string()], |row| {
            Ok((row.get(0)?, row.get(1)?, Time(row.get(2)?)))
        })
        .optional()?;
    let Some((display_name, email, added_at)) = found else { return Ok(None) };
    let status = applicant_status::of(db, position, person)?;
    let is_rejected = status.as_ref().is_some_and(|one| one.status == CandidateStatus::Rejected);
    let interviews = position::round_interviews_of(db, position, person)?
        .into_iter()
        .map(|round_interview| ApplicationInterview::load(db, round_interview, is_rejected))
        .collect::<Result<_, _>>()?;
    Ok(Some(Application { person, display_name, email, added_at, interviews, status }))
}
