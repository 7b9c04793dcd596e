//! The life of an application as one table: each state, the events that lead to it, and what they
//! do to all that earlier steps left open. `application_lifecycle` says who may cause an event.
//!
//! **Invariant:** an effect belongs to the state, so undoing an event restores what it paused.

use super::offer::OfferState;
use super::pipeline::{CandidateStatus as Status, PipelineStage as Stage};
use super::scorecard::HiringDecision as Decision;

/// Something that gives an application its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// The candidate applies, or staff import their CV.
    Applied,
    /// Staff shortlist, reinstate, move or schedule the candidate, or send them a booking link.
    Continued,
    /// A decision on an interview.
    Decided(Decision),
    /// An offer to a candidate who has passed without an interview.
    Offered,
    /// Staff set a status, or the candidate withdraws.
    Set(Status),
}

/// What becomes of the booking links that were sent before the event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Links {
    /// They work, unless they are unused and a later round has taken place.
    Work,
    /// Those that have booked nothing stop while the state lasts.
    PauseUnused,
    /// All stop while the state lasts.
    Pause,
    /// All end for good.
    End,
}

/// What becomes of a rejection email that has not gone out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeldRejection {
    /// It goes out at its time.
    Sent,
    /// It is cancelled.
    Cancelled,
}

/// What becomes of the scorecards that are owed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scorecards {
    /// Their tasks and reminders stay.
    Awaited,
    /// The wait ends, although a late one is accepted.
    Optional,
}

/// What a further form from the same person does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NewForm {
    /// Nothing: their link opens the application that they sent.
    Ignored,
    /// The application is new again, and staff get a task.
    Restarts,
    /// The same once the candidate has been told. Until then a form would give the state away.
    RestartsOnceTold,
}

/// One state.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// Its stage; `None` in the rounds, where the interviews determine that.
    pub stage: Option<Stage>,
    /// The events that lead to it.
    pub events: &'static [Event],
    /// Earlier booking links.
    pub links: Links,
    /// A rejection email that waits.
    pub held_rejection: HeldRejection,
    /// Owed scorecards.
    pub scorecards: Scorecards,
    /// The state of the offer; `None` if there is none, or it is retracted.
    pub offer: Option<OfferState>,
    /// Applying again.
    pub new_form: NewForm,
}

const IN_ROUNDS: Row = Row {
    stage: None,
    events: &[Event::Continued],
    links: Links::Work,
    held_rejection: HeldRejection::Cancelled,
    scorecards: Scorecards::Awaited,
    offer: None,
    new_form: NewForm::Ignored,
};

/// What all states share in which the candidate has left the rounds.
const LEFT: Row = Row { links: Links::Pause, scorecards: Scorecards::Optional, ..IN_ROUNDS };

/// All states. A row names what differs from the one that it is based on.
pub static TABLE: [Row; 10] = [
    Row {
        stage: Some(Stage::New),
        events: &[Event::Applied, Event::Set(Status::New)],
        links: Links::End,
        ..IN_ROUNDS
    },
    IN_ROUNDS,
    Row {
        events: &[Event::Decided(Decision::Advance)],
        scorecards: Scorecards::Optional,
        ..IN_ROUNDS
    },
    Row {
        stage: Some(Stage::OnHold),
        events: &[Event::Decided(Decision::Hold)],
        links: Links::PauseUnused,
        ..IN_ROUNDS
    },
    Row {
        stage: Some(Stage::Offer),
        events: &[Event::Decided(Decision::Offer), Event::Offered],
        links: Links::PauseUnused,
        offer: Some(OfferState::Open),
        ..LEFT
    },
    Row {
        stage: Some(Stage::Hired),
        events: &[Event::Set(Status::Hired)],
        offer: Some(OfferState::Accepted),
        ..LEFT
    },
    Row {
        stage: Some(Stage::OfferDeclined),
        events: &[Event::Set(Status::OfferDeclined)],
        offer: Some(OfferState::Declined),
        new_form: NewForm::Restarts,
        ..LEFT
    },
    Row {
        stage: Some(Stage::Rejected),
        events: &[Event::Decided(Decision::Decline), Event::Set(Status::Rejected)],
        held_rejection: HeldRejection::Sent,
        offer: Some(OfferState::Ended),
        new_form: NewForm::RestartsOnceTold,
        ..LEFT
    },
    Row {
        stage: Some(Stage::Withdrawn),
        events: &[Event::Set(Status::Withdrawn)],
        offer: Some(OfferState::Ended),
        new_form: NewForm::Restarts,
        ..LEFT
    },
    Row {
        stage: Some(Stage::NoShow),
        events: &[Event::Set(Status::NoShow)],
        new_form: NewForm::Restarts,
        ..LEFT
    },
];

impl Row {
    /// The state that an event leads to.
    pub fn after(event: Event) -> &'static Row {
        TABLE.iter().find(|row| row.events.contains(&event)).unwrap_or(&IN_ROUNDS)
    }

    /// The state that setting or clearing a status leads to.
    pub fn with_status(status: Option<Status>) -> &'static Row {
        Row::after(status.map_or(Event::Continued, Event::Set))
    }

    /// The state of a candidate in this stage.
    pub fn of(stage: Stage) -> &'static Row {
        TABLE.iter().find(|row| row.stage == Some(stage)).unwrap_or(&IN_ROUNDS)
    }
}

impl Links {
    /// Whether a link that was sent before the event is stopped.
    pub const fn stop(self, is_unused: bool) -> bool {
        match self {
            Links::Work => false,
            Links::PauseUnused => is_unused,
            Links::Pause | Links::End => true,
        }
    }
}

/// The decisions that end the wait for scorecards.
pub fn decisions_that_end_the_wait() -> impl Iterator<Item = Decision> {
    let rows = TABLE.iter().filter(|row| row.scorecards == Scorecards::Optional);
    rows.flat_map(|row| row.events).filter_map(|event| match event {
        Event::Decided(outcome) => Some(*outcome),
        _ => None,
    })
}

#[cfg(test)]
mod tests;
