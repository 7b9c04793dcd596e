//! Loads one candidate's application, and derives its stage.

pub mod legacy;
mod links;

use greenroom_domain::hiring::application_table::{NewForm, Row};
use greenroom_domain::hiring::pipeline::{
    CandidateStatus, InterviewFacts, PipelineStage, Placement,
};
use greenroom_domain::hiring::position::Round;
use greenroom_domain::hiring::rounds::RoundProgress;
use greenroom_domain::hiring::scorecard::HiringDecision;
use greenroom_domain::hiring::screening::Notices;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::schema_version::{
    BOOKING, IDENTITY, LATER_STEPS, MOVES, PLAN_CHANGES, SCREENING,
};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::applicant_status::{self, StoredStatus};
use super::position::RoundInterview;
use super::scorecard::StoredDecision;
use super::screening::told;
use super::{position, scorecard};
use crate::query::{Fault, schema_version, time};

/// A candidate of a position, with everything that their stage depends on.
#[derive(Clone, Debug)]
pub struct Application {
    /// The candidate.
    pub person: PersonId,
    /// Their name.
    pub display_name: String,
    /// Their email address.
    pub email: String,
    /// When they were added to the position, or last applied for it.
    pub added_at: Time,
    /// Their interviews, in order of creation.
    pub interviews: Vec<ApplicationInterview>,
    status: Option<StoredStatus>,
    /// For each interview: when it ended, or else when it was last scheduled.
    changed_at: Vec<Time>,
    /// When they last applied on the public page.
    applied_at: Option<Time>,
    /// The round of their newest open booking link, and when it was sent.
    booking_link: Option<(String, Time)>,
    progress: RoundProgress,
    /// Present if there is a decision, and the schema version tracks who was told.
    notices: Option<Notices>,
    /// Whether the schema version lets an interview take place without being started.
    counts_unstarted: bool,
}

/// One interview of an application.
#[derive(Clone, Debug)]
pub struct ApplicationInterview {
    /// The interview.
    pub sitting: RoundInterview,
    /// Whether it did not take place, because the candidate did not answer or attend.
    pub is_missed: bool,
    decisions: Vec<StoredDecision>,
}

impl ApplicationInterview {
    /// Loads the decisions of an interview.
    pub fn of(db: &Connection, sitting: RoundInterview) -> Result<ApplicationInterview, Fault> {
        let decisions = match sitting.decision {
            Some(_) => scorecard::decisions(db, sitting.interview)?,
            None => Vec::new(),
        };
        let is_missed = matches!(sitting.state, InterviewState::Scheduled | InterviewState::Lobby)
            && super::attendance::is_missed(db, sitting.interview)?;
        Ok(ApplicationInterview { sitting, is_missed, decisions })
    }

    /// The latest decision. Its reason can quote ratings: see `OpinionFilter`.
    pub fn decision(&self) -> Option<&StoredDecision> {
        self.decisions.last()
    }
}

impl Application {
    /// The status. Its reason can quote ratings: see `OpinionFilter`.
    pub fn status(&self) -> Option<&StoredStatus> {
        self.status.as_ref()
    }

    /// The candidate's place in the pipeline.
    pub fn placement(&self, rounds: &[Round]) -> Placement {
        let placement = self.planned_placement(rounds);
        if placement.stage != PipelineStage::ToSchedule {
            return placement;
        }

        let missed =
            self.interviews.iter().zip(&self.changed_at).rposition(|(item, changed_at)| {
                item.is_missed
                    && item.sitting.round == placement.round
                    && !self.outdates(item.sitting.interview)
                    && item.sitting.starts_at.max(Some(*changed_at)) > self.applied_at
            });
        match missed {
            Some(_) => Placement { stage: PipelineStage::NoShow, interview: missed, ..placement },
            None => placement,
        }
    }

    fn planned_placement(&self, rounds: &[Round]) -> Placement {
        let status = self.status().map(|stored| stored.status);
        let placement = self.progress.place(rounds, &self.facts(), status);
        let Some((round, sent_at)) = &self.booking_link else { return placement };
        let is_choosing = match placement.stage {
            PipelineStage::ToSchedule | PipelineStage::Passed => true,
            // A link that was sent after the decision overrides it, as a new interview would.
            PipelineStage::OnHold | PipelineStage::Offer | PipelineStage::Rejected => {
                status.is_none() && self.decided_at() < Some(*sent_at)
            }
            _ => false,
        };
        if is_choosing && rounds.iter().any(|planned| planned.id == *round) {
            let round = Some(round.clone());
            return Placement { stage: PipelineStage::ChoosingTime, round, interview: None };
        }
        placement
    }

    /// The stage that the decisions give, whatever has been scheduled or held since.
    pub(crate) fn decided_stage(&self, rounds: &[Round]) -> PipelineStage {
        let mut facts = self.facts();
        for (_, undecided) in facts.iter_mut().filter(|(_, one)| one.decision.is_none()) {
            undecided.state = InterviewState::Cancelled;
        }
        self.progress.place(rounds, &facts, None).stage
    }

    /// The ids of the rounds that the candidate does not skip.
    pub fn needed_rounds(&self, rounds: &[Round]) -> Vec<String> {
        let needed = self.progress.needed(rounds, &self.facts());
        needed.into_iter().map(|round| round.id.clone()).collect()
    }

    /// Whether a move to another round left this interview behind.
    pub fn outdates(&self, interview: InterviewId) -> bool {
        self.progress.outdates(interview)
    }

    pub(crate) fn progress(&self) -> &RoundProgress {
        &self.progress
    }

    /// The progress that keeps the candidate's place when the first rounds become the second.
    pub(crate) fn progress_after_edit(
        &self,
        rounds: (&[Round], &[Round]),
        at: Time,
    ) -> RoundProgress {
        let mut progress = self.progress.clone();
        // Before screening, a candidate has no place to keep.
        if self.status.as_ref().is_none_or(|stored| stored.status != CandidateStatus::New) {
            let advances = |decision: &&StoredDecision| decision.outcome == HiringDecision::Advance;
            let facts = self.facts_by(|interview| interview.decisions.iter().find(advances));
            let link = self.booking_link.as_ref().map(|(round, _)| round.as_str());
            progress.keep_place(rounds, &facts, link, at);
        }
        progress
    }

    pub(crate) fn facts(&self) -> Vec<(InterviewId, InterviewFacts<'_>)> {
        self.facts_by(ApplicationInterview::decision)
    }

    fn facts_by(
        &self,
        decision: impl Fn(&ApplicationInterview) -> Option<&StoredDecision>,
    ) -> Vec<(InterviewId, InterviewFacts<'_>)> {
        let facts = self.interviews.iter().enumerate().map(|(n, interview)| InterviewFacts {
            round: interview.sitting.round.as_deref(),
            state: self.effective_state(n),
            starts_at: interview.sitting.starts_at,
            lacks_cards: interview.sitting.submitted < interview.sitting.due,
            decision: decision(interview).map(|decision| (decision.outcome, decision.at)),
        });
        self.interviews.iter().map(|interview| interview.sitting.interview).zip(facts).collect()
    }

    /// The time of the step that led to a placement.
    pub fn step_time(&self, placement: &Placement) -> Time {
        let step = match placement.stage {
            PipelineStage::New => None,
            PipelineStage::ChoosingTime => self.booking_link.as_ref().map(|(_, at)| *at),
            PipelineStage::InProgress => self.interview_at(placement),
            PipelineStage::Scheduled
            | PipelineStage::AwaitingScorecards
            | PipelineStage::AwaitingDecision => {
                placement.interview.and_then(|n| self.changed_at.get(n).copied())
            }
            _ => {
                let status = self.status().map(|stored| stored.at);
                let changed = self.changed_at.iter().copied().chain(self.progress.moved_at());
                status.or(self.decided_at().max(changed.max()))
            }
        };
        step.map_or(self.added_at, |at| at.max(self.added_at))
    }

    /// Whether the placement is a rejection that the candidate has yet to hear of.
    pub fn awaits_notice(&self, placement: &Placement) -> bool {
        let rejection = self.notices.zip(self.rejected_by(placement));
        rejection.is_some_and(|(notices, (_, at))| !notices.cover(at))
    }

    /// Who rejected the candidate, and when. A repeated decision counts from its first time.
    pub fn rejected_by(&self, placement: &Placement) -> Option<(Option<PersonId>, Time)> {
        if placement.stage != PipelineStage::Rejected {
            return None;
        }
        if let Some(stored) = self.status().filter(|stored| stored.status.has_left()) {
            return Some((stored.by, stored.at));
        }
        let decisions = self.interviews.get(placement.interview?)?.decisions.iter().rev();
        let first = decisions.take_while(|one| one.outcome == HiringDecision::Decline).last()?;
        Some((Some(first.by), first.at))
    }

    /// Whether an interview is scheduled or was held since the candidate last applied.
    pub(crate) fn has_interview(&self) -> bool {
        (0..self.interviews.len()).any(|n| self.effective_state(n) != InterviewState::Cancelled)
    }

    /// An interview that was missed, or ended before the candidate applied again, counts as cancelled.
    pub(crate) fn effective_state(&self, n: usize) -> InterviewState {
        let state = self.interviews[n].sitting.state;
        let is_past = self.counts_unstarted
            && state != InterviewState::Live
            && self.interviews[n].sitting.starts_at <= self.applied_at;
        let is_earlier =
            (state.is_over() || is_past) && Some(self.changed_at[n]) <= self.applied_at;
        if is_earlier || self.interviews[n].is_missed { InterviewState::Cancelled } else { state }
    }

    fn decided_at(&self) -> Option<Time> {
        let decisions = self.interviews.iter().filter_map(ApplicationInterview::decision);
        decisions.map(|decision| decision.at).chain(self.progress.offered_at()).max()
    }

    /// The start of the interview that a placement refers to.
    pub fn interview_at(&self, placement: &Placement) -> Option<Time> {
        self.interviews.get(placement.interview?)?.sitting.starts_at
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
        .query_row(params![position, person], |row| {
            Ok((row.get(0)?, row.get(1)?, Time(row.get(2)?)))
        })
        .optional()?;
    let Some((display_name, email, added_at)) = found else { return Ok(None) };
    let status = applicant_status::of(db, position, person)?;
    let is_rejected = status.as_ref().is_some_and(|one| one.status.is_decision());
    let interviews: Vec<ApplicationInterview> =
        position::round_interviews_of(db, position, person)?
            .into_iter()
            .map(|round_interview| ApplicationInterview::of(db, round_interview))
            .collect::<Result<_, _>>()?;
    let changed_at =
        interviews.iter().map(|item| changed_at(db, item)).collect::<Result<_, _>>()?;
    let mut application = Application {
        person,
        display_name,
        email,
        added_at,
        interviews,
        status,
        changed_at,
        applied_at: None,
        booking_link: None,
        progress: RoundProgress::default(),
        notices: None,
        counts_unstarted: schema_version::current(db)? >= IDENTITY,
    };
    let version = schema_version::current(db)?;
    let key = [person.to_string(), position.to_string()];
    if version >= BOOKING {
        application.applied_at = applied_at(db, &key)?;
        application.added_at = application.applied_at.map_or(added_at, |at| at.max(added_at));
    }
    if version >= MOVES {
        // An interview that was entered after the application is part of it, whatever its date.
        for (item, at) in application.interviews.iter().zip(&mut application.changed_at) {
            if Some(*at) <= application.applied_at
                && let Some(stored) = super::appointment::of(db, item.sitting.interview)?
            {
                *at = stored.changed_at.max(*at);
            }
        }
    }
    if version >= PLAN_CHANGES {
        let stored: Option<String> = db
            .prepare_cached("SELECT progress FROM applicant WHERE person = ?1 AND position = ?2")?
            .query_row(key, |row| row.get(0))?;
        let stored = stored.map(|json| serde_json::from_str(&json)).transpose()?;
        application.progress = RoundProgress::of_application(stored, application.applied_at);
    }
    if version >= BOOKING {
        application.booking_link = booking_link(db, position, &application)?;
    }
    let is_decided = application.interviews.iter().any(|item| !item.decisions.is_empty());
    if version >= SCREENING && (is_rejected || is_decided) {
        application.notices = Some(told::notices(db, (position, person))?);
    }
    Ok(Some(application))
}

/// Whether all candidates of an interview were moved on from it, so that it needs no decision.
pub fn is_left_behind(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let sql = "SELECT coalesce(min(instr(coalesce(p.progress -> 'outdated', ''), ?1)), 0) > 0
               FROM appointment AS a CROSS JOIN interview_candidate AS c CROSS JOIN applicant AS p
               WHERE a.interview = ?1 AND c.interview = ?1
               AND p.position = a.position AND p.person = c.person";
    Ok(db.prepare_cached(sql)?.query_row([interview], |row| row.get(0))?)
}

/// Whether a candidate is rejected, and was marked as told or has been sent the email.
pub(super) fn knows_of_rejection(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<bool, Fault> {
    let Some(found) = application(db, position, person)? else { return Ok(false) };
    let placement = found.placement(&position::rounds(db, position)?);
    Ok(placement.stage == PipelineStage::Rejected
        && !found.awaits_notice(&placement)
        && super::rejection_emails::waiting(db, person, Some(position))?.is_empty())
}

/// Whether a candidate's application is over, so that they can start a new one.
pub fn may_apply_again(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<bool, Fault> {
    let Some(found) = application(db, position, person)? else { return Ok(false) };
    let blindness = legacy::Blindness::of(db, &found)?;
    let placement = blindness.shared_view().placement(&position::rounds(db, position)?);

    let restarts = match Row::of(placement.stage).new_form {
        NewForm::Ignored => false,
        NewForm::RestartsOnceTold if schema_version::current(db)? >= LATER_STEPS => {
            knows_of_rejection(db, position, person)?
        }
        NewForm::Restarts | NewForm::RestartsOnceTold => true,
    };
    Ok(restarts && !blindness.delays_new_application())
}

/// The titles of the open positions for which a person awaits an answer, as a member of staff or
/// else the person knows it: a rejection counts only once they were told.
pub fn open_applications(
    db: &Connection,
    person: PersonId,
    staff: Option<PersonId>,
) -> Result<Vec<String>, Fault> {
    let hidden = staff.map(|id| super::position_access::hidden_positions(db, id)).transpose()?;
    let hidden = hidden.unwrap_or_default();

    let mut titles = Vec::new();
    for listed in super::candidate_access::applications(db, person)? {
        if listed.closed_at.is_some() || hidden.contains(&listed.position) {
            continue;
        }
        let Some(found) = application(db, listed.position, person)? else { continue };
        let placement = found.placement(&position::rounds(db, listed.position)?);
        let emails = crate::query::hiring::email_access::to_candidate(db, listed.position, person)?;
        let is_held = emails.iter().any(|email| email.held_until().is_some());
        if !placement.stage.is_archived() || is_held || found.awaits_notice(&placement) {
            titles.push(listed.title);
        }
    }
    Ok(titles)
}

/// Whether a candidate is listed and not archived.
pub(crate) fn is_active(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    rounds: &[Round],
) -> Result<bool, Fault> {
    let found = legacy::application_for(db, position, person, legacy::UNINVOLVED)?;
    Ok(found.is_some_and(|found| !found.placement(rounds).stage.is_archived()))
}

fn changed_at(db: &Connection, item: &ApplicationInterview) -> Result<Time, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT coalesce(i.finished_at, a.changed_at) AS at FROM interview AS i
         JOIN appointment AS a ON a.interview = i.id WHERE i.id = ?1",
    )?;
    Ok(statement.query_row([item.sitting.interview], |row| time(row, "at"))?)
}

/// The newest unused link that no later round has overtaken.
fn booking_link(
    db: &Connection,
    position: PositionId,
    application: &Application,
) -> Result<Option<(String, Time)>, Fault> {
    let links: Vec<(String, Time)> = db
        .prepare_cached(
            "SELECT round, sent_at FROM open_booking_link WHERE person = ?1 AND position = ?2
             ORDER BY sent_at DESC, round",
        )?
        .query_map(params![application.person, position], |row| {
            Ok((row.get(0)?, Time(row.get(1)?)))
        })?
        .collect::<Result<_, _>>()?;
    if links.is_empty() || schema_version::current(db)? < LATER_STEPS {
        return Ok(links.into_iter().next());
    }

    let rounds = position::rounds(db, position)?;
    for (round, sent_at) in links {
        if !application.overtakes_link(db, &rounds, (&round, sent_at))? {
            return Ok(Some((round, sent_at)));
        }
    }
    Ok(None)
}

fn applied_at(db: &Connection, key: &[String; 2]) -> Result<Option<Time>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT at FROM application_event WHERE person = ?1 AND position = ?2 AND kind = 'applied'
         ORDER BY number DESC",
    )?;
    Ok(statement.query_row([&key[0], &key[1]], |row| time(row, "at")).optional()?)
}
