//! The state machine of a booking: every change of a link, with its guards and effects.
//!
//! **Invariant:** a candidate's action needs an active link, and an ended link asks for no times.

use super::standing::{Circumstances, LinkEndReason};
use super::{BookingOffer, MOVE_CUTOFF_MS, MOVES_MAX};
use crate::hiring::application::TEAM_MAX;
use crate::hiring::position::Round;
use crate::id::{BookingLinkId, InterviewId, PersonId};
use crate::interviews::interview::InterviewState;
use crate::refusal::Refusal;
use crate::time::Time;

/// The stored state of a candidate's link for one round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Booking {
    /// The link's id.
    pub id: BookingLinkId,
    /// Only a token with this number works.
    pub generation: u32,
    /// Who sent it last.
    pub by: Option<PersonId>,
    /// The others who sent it and so have a copy, newest first.
    pub earlier_senders: Vec<PersonId>,
    /// When it was sent last.
    pub sent_at: Time,
    /// When the last time on offer has passed.
    pub expires_at: Time,
    /// The times on offer.
    pub offer: BookingOffer,
    /// The interview that it booked or can move.
    pub interview: Option<InterviewId>,
    /// When a time was last set since it was sent.
    pub booked_at: Option<Time>,
    /// How often the candidate has rescheduled since then.
    pub moves: u32,
    /// When and why it ended for good.
    pub ended: Option<(Time, LinkEndReason)>,
    /// When the open request for other times was made.
    pub no_time_at: Option<Time>,
    /// The note of the latest such request.
    pub no_time_note: Option<String>,
    /// When the candidate withdrew through it.
    pub withdrawn_at: Option<Time>,
}

/// An offer of times to one candidate.
#[derive(Clone, Copy, Debug)]
pub struct Sending<'a> {
    /// The link's id, unless one is still in use.
    pub new_id: BookingLinkId,
    /// The sender.
    pub by: PersonId,
    /// The times.
    pub offer: &'a BookingOffer,
    /// When the last of them has passed.
    pub expires_at: Time,
    /// The round's upcoming interview, which the link moves instead of adding a second.
    pub interview: Option<InterviewId>,
    /// Whether to email the link.
    pub by_email: bool,
}

/// What the holder of a link does.
#[derive(Clone, Copy, Debug)]
pub enum CandidateAction<'a> {
    /// Books this interview.
    Book(InterviewId),
    /// Moves the interview.
    Reschedule,
    /// Asks for other times, with a note.
    RequestTimes(&'a str),
    /// Withdraws the application.
    Withdraw,
}

/// An event in the life of a link. One that does not concern a link leaves it unchanged.
#[derive(Clone, Copy, Debug)]
pub enum BookingEvent<'a> {
    /// The holder used it.
    Candidate(CandidateAction<'a>, &'a Circumstances),
    /// Staff scheduled an interview in this round.
    Scheduled(&'a str),
    /// Its interview has a new time.
    Rescheduled,
    /// The candidate was moved, which outdates the links of these rounds.
    MovedToRound(&'a [&'a str]),
    /// The position's rounds changed from the first to the second.
    RoundsEdited(&'a [Round], &'a [Round]),
    /// The second interviewer, if any, takes the place of the first.
    InterviewerReplaced(PersonId, Option<PersonId>),
    /// The candidate awaits screening again.
    ApplicationRestarted,
    /// The candidate's email address changed. The old one may have been a stranger's.
    AddressChanged,
    /// The guest link to this interview was replaced. The booking page shows it, so both must be.
    GuestLinkReplaced(InterviewId),
}

/// What the store has to do besides saving the new state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BookingEffect {
    /// Email the link to the candidate.
    EmailLink,
    /// Remember that the link with this id was replaced.
    Retire(BookingLinkId),
    /// Give a task to each interviewer on offer who has no weekly hours.
    RequestHours,
    /// Raise the task to offer other times.
    RaiseTimesTask,
    /// Delete that task of the link with this id.
    ClearTimesTask(BookingLinkId),
    /// Raise the task that reports a withdrawal.
    RaiseWithdrawalTask,
}

impl Booking {
    /// Starts a booking, or starts the `earlier` one again. A link in use keeps its token.
    pub fn send(
        earlier: Option<&Booking>,
        sending: Sending<'_>,
        at: Time,
    ) -> (Booking, Vec<BookingEffect>) {
        let in_use =
            earlier.filter(|one| one.ended.is_none() && one.interview == sending.interview);
        let others = in_use.into_iter().flat_map(Booking::senders).filter(|by| *by != sending.by);
        let booking = Booking {
            id: in_use.map_or(sending.new_id, |one| one.id),
            generation: earlier.map_or(0, |one| one.generation),
            by: Some(sending.by),
            earlier_senders: others.take(TEAM_MAX).collect(),
            sent_at: at,
            expires_at: sending.expires_at,
            offer: sending.offer.clone(),
            interview: sending.interview,
            booked_at: None,
            moves: 0,
            ended: None,
            no_time_at: None,
            no_time_note: earlier.and_then(|one| one.no_time_note.clone()),
            withdrawn_at: None,
        };
        let effects = [
            earlier.map(|one| BookingEffect::ClearTimesTask(one.id)),
            earlier.filter(|_| in_use.is_none()).map(|one| BookingEffect::Retire(one.id)),
            sending.offer.times.is_empty().then_some(BookingEffect::RequestHours),
            sending.by_email.then_some(BookingEffect::EmailLink),
        ];
        (booking, effects.into_iter().flatten().collect())
    }

    /// Applies an event to the link for `round`. Only a candidate's action can be refused.
    pub fn step(
        &self,
        round: &str,
        event: BookingEvent<'_>,
        at: Time,
    ) -> Result<(Booking, Vec<BookingEffect>), Refusal> {
        let mut next = self.clone();
        match event {
            BookingEvent::Candidate(action, around) => next.act(action, around, at)?,
            BookingEvent::Scheduled(scheduled) if scheduled == round => {
                next.end_if_unused(LinkEndReason::Scheduled, at);
            }
            BookingEvent::MovedToRound(outdated) if outdated.contains(&round) => {
                next.end_if_unused(LinkEndReason::RoundChanged, at);
            }
            BookingEvent::Scheduled(_) | BookingEvent::MovedToRound(_) => {}
            BookingEvent::Rescheduled => next.set_time(at),
            BookingEvent::RoundsEdited(before, after) => {
                match [before, after].map(|rounds| rounds.iter().find(|one| one.id == round)) {
                    [_, None] => next.end_if_unused(LinkEndReason::RoundRemoved, at),
                    [Some(old), Some(new)] => next.follow_panel(old, new),
                    [None, Some(_)] => {}
                }
            }
            BookingEvent::InterviewerReplaced(from, to) => next.replace(&[from], to.as_slice()),
            BookingEvent::ApplicationRestarted => {
                next.end(LinkEndReason::Stopped, at);
                next.withdrawn_at = None;
            }
            BookingEvent::AddressChanged => {
                next.generation = next.generation.wrapping_add(1);
                next.end_if_unused(LinkEndReason::Stopped, at);
            }
            BookingEvent::GuestLinkReplaced(interview) => {
                let is_shown = self.interview == Some(interview);
                next.generation = next.generation.wrapping_add(u32::from(is_shown));
            }
        }
        let effects = self.effects_of(&next);
        Ok((next, effects))
    }

    /// Everyone who has a copy of the link.
    pub fn senders(&self) -> impl Iterator<Item = PersonId> + '_ {
        self.by.into_iter().chain(self.earlier_senders.iter().copied())
    }

    /// Checks that the link can be used. A decision is the last reason that is considered.
    pub fn check_active(&self, around: &Circumstances) -> Result<(), LinkEndReason> {
        let interview = around.interview.map(|one| one.state);
        Err(match (self.ended, interview) {
            _ if self.withdrawn_at.is_some() && around.is_withdrawn => LinkEndReason::Withdrawn,
            _ if around.is_closed => LinkEndReason::PositionClosed,
            (Some((_, reason)), _) => reason,
            (_, Some(InterviewState::Cancelled)) => LinkEndReason::Cancelled,
            (_, Some(state)) if state.is_over() => LinkEndReason::Held,
            (_, None) if self.interview.is_some() => LinkEndReason::Cancelled,
            (_, None) if !around.has_round => LinkEndReason::RoundRemoved,
            (_, Some(_)) if !around.has_round => LinkEndReason::Scheduled,
            _ if around.is_overtaken => LinkEndReason::RoundChanged,
            _ if around.is_suspended => LinkEndReason::Stopped,
            _ => return Ok(()),
        })
    }

    /// Refuses a second booking.
    pub fn check_unbooked(&self) -> Result<(), Refusal> {
        let detail = "this link has already booked an interview; reschedule that one";
        if self.interview.is_none() { Ok(()) } else { Err(Refusal::conflict(detail)) }
    }

    /// Checks that the candidate may still move the interview.
    pub fn check_movable(&self, around: &Circumstances, now: Time) -> Result<(), Refusal> {
        let interview = around.interview.ok_or_else(not_booked)?;
        let is_late = self.booked_at.is_some() && interview.starts_at < now.plus_ms(MOVE_CUTOFF_MS);
        if is_late || interview.is_fixed || self.moves >= MOVES_MAX {
            let detail = "this interview can no longer be moved here; ask for another time";
            return Err(Refusal::conflict(detail));
        }
        Ok(())
    }

    fn act(
        &mut self,
        action: CandidateAction<'_>,
        around: &Circumstances,
        at: Time,
    ) -> Result<(), Refusal> {
        self.check_active(around)?;
        match action {
            CandidateAction::Book(interview) => {
                self.check_unbooked()?;
                self.interview = Some(interview);
                self.set_time(at);
            }
            CandidateAction::Reschedule => {
                self.check_movable(around, at)?;
                self.moves += u32::from(self.booked_at.is_some());
                self.set_time(at);
            }
            CandidateAction::RequestTimes(note) => {
                self.no_time_at.get_or_insert(at);
                self.no_time_note = Some(note.to_owned());
            }
            CandidateAction::Withdraw => {
                self.withdrawn_at = Some(at);
                self.no_time_at = None;
            }
        }
        Ok(())
    }

    fn set_time(&mut self, at: Time) {
        self.booked_at = Some(at);
        self.no_time_at = None;
    }

    fn end(&mut self, reason: LinkEndReason, at: Time) {
        self.ended.get_or_insert((at, reason));
        self.no_time_at = None;
    }

    fn end_if_unused(&mut self, reason: LinkEndReason, at: Time) {
        if self.interview.is_none() {
            self.end(reason, at);
        }
    }

    /// Those who joined the round's panel take the place of those who left it.
    fn follow_panel(&mut self, old: &Round, new: &Round) {
        let only_in = |one: &Round, other: &Round| -> Vec<PersonId> {
            let people = one.interviewers.iter().copied();
            people.filter(|person| !other.interviewers.contains(person)).collect()
        };
        self.replace(&only_in(old, new), &only_in(new, old));
    }

    /// The successors take the first leaver's place, which may be the lead. An offer always keeps
    /// an interviewer.
    fn replace(&mut self, leavers: &[PersonId], successors: &[PersonId]) {
        let mut panel = Vec::new();
        for person in &self.offer.interviewers {
            let stays = std::slice::from_ref(person);
            for next in if leavers.contains(person) { successors } else { stays } {
                if !panel.contains(next) {
                    panel.push(*next);
                }
            }
        }
        if !panel.is_empty() && self.ended.is_none() {
            self.offer.interviewers = panel;
        }
    }

    /// Tasks follow from the difference, so no event can forget one.
    fn effects_of(&self, next: &Booking) -> Vec<BookingEffect> {
        let times = match (self.no_time_at, next.no_time_at) {
            (None, Some(_)) => Some(BookingEffect::RaiseTimesTask),
            (Some(_), None) => Some(BookingEffect::ClearTimesTask(self.id)),
            _ => None,
        };
        let has_withdrawn = next.withdrawn_at.is_some() && next.withdrawn_at != self.withdrawn_at;
        let needs_hours =
            next.offer != self.offer && next.offer.times.is_empty() && next.booked_at.is_none();
        let withdrawal = has_withdrawn.then_some(BookingEffect::RaiseWithdrawalTask);
        let hours = needs_hours.then_some(BookingEffect::RequestHours);
        [times, withdrawal, hours].into_iter().flatten().collect()
    }
}

/// The refusal to move an interview that does not exist.
pub fn not_booked() -> Refusal {
    Refusal::conflict("nothing is booked yet; book a time")
}
