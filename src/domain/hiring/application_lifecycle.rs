//! The state machine of an application: every change of its status, with its guards and effects.
//! `application_table` says what each state means for links, emails, scorecards and the offer.
//!
//! **Invariant:** only a decision maker or the candidate replaces a decision.

use crate::error_key::ErrorKey;
use crate::hiring::application::{ApplicationEventKind, HISTORY_MAX, history_full, not_a_decider};
use crate::hiring::application_table::{Links, Row};
use crate::hiring::booking::lifecycle::BookingEvent;
use crate::hiring::pipeline::CandidateStatus;
use crate::id::PersonId;
use crate::operations::privacy::held;
use crate::refusal::Refusal;
use crate::schema_version::{ACCESS, APPLICATIONS, PLAN_CHANGES};

/// What the rules need to know about an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ApplicationState {
    /// The candidate.
    pub person: PersonId,
    /// Whether they are among the position's candidates.
    pub is_listed: bool,
    /// Their status; without one, their interviews determine their stage.
    pub status: Option<CandidateStatus>,
    /// Whether an interview is scheduled or was held since they last applied.
    pub has_interview: bool,
    /// Whether a legal hold covers them.
    pub is_held: bool,
    /// The entries in the history.
    pub history_len: usize,
}

/// The person who makes a change.
#[derive(Clone, Copy, Debug)]
pub struct Author {
    /// Whether they are on the hiring team.
    pub manages: bool,
    /// Whether the position's settings let them decide.
    pub may_decide: bool,
    /// Whether an unwritten scorecard hides a colleague's decision from them. False from schema
    /// version [`OPEN_DECISIONS`](crate::schema_version::OPEN_DECISIONS).
    pub owes_scorecard: bool,
    /// Whether they set the current status.
    pub set_status: bool,
}

/// An event in the life of an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ApplicationChange<'a> {
    /// The person becomes a candidate, unless they are one.
    Add,
    /// Staff imported their CV, which has yet to be screened.
    Import,
    /// They applied on the public page, perhaps not for the first time.
    Apply,
    /// Staff set or clear the status, with a reason.
    SetStatus(Option<CandidateStatus>, &'a str),
    /// The candidate withdraws, with a reason.
    Withdraw(&'a str),
    /// Staff schedule an interview or send a booking link.
    Schedule,
    /// Staff move the candidate.
    MoveToRound {
        /// The rounds whose unused links end.
        outdated: &'a [&'a str],
    },
    /// Staff make an offer without an interview.
    Offer,
    /// Staff remove the candidate from the position.
    Remove,
}

/// What the store has to do after a change, in order.
#[derive(Clone, Debug)]
pub enum ApplicationEffect<'a> {
    /// List the candidate.
    List,
    /// Delete the candidate from the list, with their links, requests and tasks.
    Unlist,
    /// Add an entry with this reason to the history.
    Record(ApplicationEventKind, &'a str),
    /// Store the new status with this reason.
    StoreStatus(&'a str),
    /// Pass an event to each of the application's booking links.
    Links(BookingEvent<'a>),
    /// Delete the task about a withdrawal.
    ClearWithdrawalTask,
    /// Delete the task about applying again, because the status that it reports is replaced.
    ClearReappliedTask,
    /// Audit a change of status.
    AuditStatus,
    /// Audit a removal.
    AuditRemoval,
}

/// The new state and the effects, or the refusal.
pub type ApplicationStep<'a> = Result<(ApplicationState, Vec<ApplicationEffect<'a>>), Refusal>;

impl ApplicationState {
    /// Applies a change. A guard applies from the schema `version` that introduced it, so that old
    /// journals replay to the same rows. The server itself has no `author`.
    pub fn step<'a>(
        self,
        change: ApplicationChange<'a>,
        author: Option<Author>,
        version: u32,
    ) -> ApplicationStep<'a> {
        use {ApplicationChange as Change, ApplicationEventKind as Kind};
        match change {
            Change::Add if self.is_listed => self.unchanged(),
            Change::Add => Ok((
                Self { is_listed: true, ..self },
                vec![ApplicationEffect::List, ApplicationEffect::Record(Kind::Added, "")],
            )),
            Change::Schedule => self.schedule(author, version),
            Change::Remove => self.remove(author, version),
            _ if !self.is_listed => {
                let person = self.person;
                let text =
                    format!("{person} is not a candidate for this position; reload the list");
                Err(Refusal::field("people", text).with_key(ErrorKey::NotACandidate))
            }
            Change::Import => Ok(self.with_status(Some(CandidateStatus::New), None, "")),
            Change::Apply => {
                self.check_space()?;
                Ok(self.with_status(Some(CandidateStatus::New), Some(Kind::Applied), ""))
            }
            Change::SetStatus(status, reason) => self.set_status(status, reason, author, version),
            Change::Withdraw(reason) => {
                self.check_space()?;
                self.audited(Some(CandidateStatus::Withdrawn), Some(Kind::Withdrawn), reason)
            }
            Change::Offer => {
                self.check_space()?;
                let record = ApplicationEffect::Record(Kind::Offered, "");
                Ok((self, vec![record, ApplicationEffect::AuditStatus]))
            }
            Change::MoveToRound { outdated } => self.move_to(outdated, author),
        }
    }

    /// The status, except a colleague's decision while the author owes a scorecard.
    fn status_for(self, author: Option<Author>) -> Option<CandidateStatus> {
        let is_blind = author.is_some_and(|author| author.owes_scorecard && !author.set_status);
        self.status.filter(|status| !(is_blind && status.is_decision()))
    }

    /// A closed position accepts it too, because the remaining candidates are often rejected last.
    fn set_status(
        self,
        status: Option<CandidateStatus>,
        reason: &str,
        author: Option<Author>,
        version: u32,
    ) -> ApplicationStep<'_> {
        let is_new = status == Some(CandidateStatus::New);
        if is_new && self.has_interview {
            let text =
                format!("{} has an interview, so cannot be new; reinstate them", self.person);
            return Err(Refusal::field("status", text).with_key(ErrorKey::CandidateHasInterview));
        }
        let Some(author) = author.filter(|_| version >= APPLICATIONS) else {
            return self.audited(status, None, reason);
        };
        let seen = self.status_for(Some(author));
        if !author.may_decide && seen.into_iter().chain(status).any(CandidateStatus::is_decision) {
            return Err(not_a_decider());
        }
        // Whether or not there is a hidden decision to replace, so that the refusal reveals none.
        let could_replace = author.owes_scorecard && status.is_some_and(CandidateStatus::has_left);
        if !author.may_decide && could_replace && version >= PLAN_CHANGES {
            return Err(Refusal::denied(
                "you owe this candidate a scorecard; submit it first, or ask one of this \
                 position's decision makers to set the status",
            ));
        }
        if (seen.is_none() && status.is_none()) || (seen != self.status && is_new) {
            return self.unchanged();
        }
        self.check_space()?;
        self.audited(status, Some(ApplicationEventKind::between(seen, status)), reason)
    }

    /// Scheduling returns a candidate to the pipeline. It lifts a decision only for a person who
    /// can see it and could clear it.
    fn schedule<'a>(self, author: Option<Author>, version: u32) -> ApplicationStep<'a> {
        let Some(status) = self.status else { return self.unchanged() };
        let may_lift = author.is_some_and(|author| author.manages && author.may_decide)
            && self.status_for(author).is_some();
        if status.is_decision() && version >= APPLICATIONS && !may_lift {
            return self.unchanged();
        }
        Ok(self.reinstated())
    }

    fn move_to<'a>(self, outdated: &'a [&'a str], author: Option<Author>) -> ApplicationStep<'a> {
        self.check_space()?;
        let (state, mut effects) = match self.status_for(author) {
            None => (self, Vec::new()),
            Some(CandidateStatus::New | CandidateStatus::NoShow) => self.reinstated(),
            Some(_) => {
                let text = format!("{} is not an active candidate; reinstate them", self.person);
                return Err(Refusal::field("people", text).with_key(ErrorKey::CandidateInactive));
            }
        };
        effects.push(ApplicationEffect::Links(BookingEvent::MovedToRound(outdated)));
        Ok((state, effects))
    }

    fn remove<'a>(self, author: Option<Author>, version: u32) -> ApplicationStep<'a> {
        if !self.is_listed {
            return Err(Refusal::not_found("candidate"));
        }
        if self.is_held && version >= APPLICATIONS {
            return Err(held("candidate", "removed"));
        }
        if author.is_some_and(|author| !author.may_decide) {
            return Err(not_a_decider());
        }
        self.check_space()?;
        let record = ApplicationEffect::Record(ApplicationEventKind::Removed, "");
        let mut effects = vec![ApplicationEffect::Unlist, record];
        effects.extend((version >= ACCESS).then_some(ApplicationEffect::AuditRemoval));
        Ok((Self { is_listed: false, status: None, ..self }, effects))
    }

    /// Whether a change only records, corrects or undoes the candidate's answer to an offer.
    pub fn is_answer(self, change: ApplicationChange<'_>) -> bool {
        let ApplicationChange::SetStatus(status, _) = change else { return false };
        let mut statuses = self.status.into_iter().chain(status);
        statuses.all(|one| matches!(one, CandidateStatus::Hired | CandidateStatus::OfferDeclined))
    }

    fn check_space(self) -> Result<(), Refusal> {
        if self.history_len < HISTORY_MAX { Ok(()) } else { Err(history_full()) }
    }

    fn unchanged<'a>(self) -> ApplicationStep<'a> {
        Ok((self, Vec::new()))
    }

    fn reinstated<'a>(self) -> (Self, Vec<ApplicationEffect<'a>>) {
        self.with_status(None, Some(ApplicationEventKind::between(self.status, None)), "")
    }

    fn audited(
        self,
        status: Option<CandidateStatus>,
        entry: Option<ApplicationEventKind>,
        reason: &str,
    ) -> ApplicationStep<'_> {
        let (state, mut effects) = self.with_status(status, entry, reason);
        effects.push(ApplicationEffect::AuditStatus);
        Ok((state, effects))
    }

    fn with_status(
        self,
        status: Option<CandidateStatus>,
        entry: Option<ApplicationEventKind>,
        reason: &str,
    ) -> (Self, Vec<ApplicationEffect<'_>>) {
        let mut effects = Vec::from_iter(entry.map(|kind| ApplicationEffect::Record(kind, reason)));
        effects.extend([
            ApplicationEffect::StoreStatus(reason),
            ApplicationEffect::ClearReappliedTask,
        ]);
        if !status.is_some_and(CandidateStatus::has_left) {
            effects.push(ApplicationEffect::ClearWithdrawalTask);
        }
        if Row::with_status(status).links == Links::End {
            effects.push(ApplicationEffect::Links(BookingEvent::ApplicationRestarted));
        }
        (Self { status, ..self }, effects)
    }
}

#[cfg(test)]
mod tests {
    use CandidateStatus::{Hired, New, NoShow, OfferDeclined, Rejected, Withdrawn};
    use uuid::Uuid;

    use super::*;

    fn staff_changes() -> impl Iterator<Item = ApplicationChange<'static>> {
        use ApplicationChange::{Add, MoveToRound, Remove, Schedule, SetStatus};
        let statuses = [Hired, New, NoShow, OfferDeclined, Rejected, Withdrawn];
        let others = [Add, Schedule, Remove, MoveToRound { outdated: &[] }, SetStatus(None, "")];
        statuses.into_iter().map(|status| SetStatus(Some(status), "")).chain(others)
    }

    fn step(
        status: Option<CandidateStatus>,
        change: ApplicationChange<'_>,
        (may_decide, owes_scorecard): (bool, bool),
    ) -> ApplicationStep<'_> {
        let state = ApplicationState {
            person: PersonId(Uuid::nil()),
            is_listed: true,
            status,
            has_interview: true,
            is_held: false,
            history_len: 1,
        };
        let author = Author { manages: true, may_decide, owes_scorecard, set_status: false };
        state.step(change, Some(author), PLAN_CHANGES)
    }

    #[test]
    fn only_a_decision_maker_replaces_a_decision() {
        for (change, owes) in staff_changes().flat_map(|one| [(one, true), (one, false)]) {
            if let Ok((after, _)) = step(Some(Rejected), change, (false, owes)) {
                assert_eq!(after.status, Some(Rejected), "{change:?}");
            }
        }
    }
}
