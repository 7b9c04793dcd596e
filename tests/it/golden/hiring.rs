//! Samples of the hiring commands.

use greenroom_domain::appointment::Appointment;
use greenroom_domain::candidate_requests::{Adjustments, Demographics, Ethnicity, Sex};
use greenroom_domain::command::{
    Batch, CandidateCommand, Command, Delivery, HiringCommand, ScorecardCommand,
};
use greenroom_domain::kit::Kit;
use greenroom_domain::position::{PinnedKit, Position, Round};
use greenroom_domain::scorecard::{CardPatch, HiringDecision, RatingPatch, Recommendation};

use super::commands::{AT, person, text};
use super::id;

/// The index of the first hiring command among all commands.
const FIRST: usize = 63;

/// A command's index. A new one does not compile until it is listed here.
pub(super) fn variant_index(step: &HiringCommand) -> usize {
    let n = match step {
        HiringCommand::Keep { .. } => 0,
        HiringCommand::Close { .. } => 1,
        HiringCommand::Enter { .. } => 2,
        HiringCommand::Withdraw { .. } => 3,
        HiringCommand::Appoint { .. } => 4,
        HiringCommand::DraftKit { .. } => 5,
        HiringCommand::DropKit { .. } => 6,
        HiringCommand::OpenCalendar { .. } => 7,
        HiringCommand::CloseCalendar {} => 8,
        HiringCommand::Send { .. } => 9,
        HiringCommand::Sent { .. } => 10,
        HiringCommand::Rate { card, .. } => match **card {
            ScorecardCommand::Draft { .. } => 11,
            ScorecardCommand::Submit {} => 12,
            ScorecardCommand::Decline { .. } => 13,
            ScorecardCommand::Amend { .. } => 14,
            ScorecardCommand::Look { .. } => 15,
            ScorecardCommand::Decide { .. } => 16,
        },
        HiringCommand::Visit { word, .. } => match **word {
            CandidateCommand::Adjust { .. } => 17,
            CandidateCommand::Contest { .. } => 18,
            CandidateCommand::Describe { .. } => 19,
        },
    };
    FIRST + n
}

/// At least one of each.
pub(super) fn commands(kit: Kit) -> Vec<Command> {
    let mut steps = plans(kit);
    let rate =
        |card| HiringCommand::Rate { interview: id(5), card: Box::new(card), tell: Vec::new() };
    steps.extend(cards().into_iter().map(rate));
    let rating_command = HiringCommand::Rate {
        interview: id(5),
        card: Box::new(ScorecardCommand::Submit {}),
        tell: vec![call()],
    };
    steps.push(rating_command);
    let adjustments =
        Adjustments { more_time: 25, text_only: true, no_delivery: true, note: text("A ramp.") };
    let demographics =
        Demographics { sex: Some(Sex::Other), ethnicity: Some(Ethnicity::TwoOrMore) };
    let contest =
        CandidateCommand::Contest { contest: id(3), seq: 7, passage: text("40"), text: text("14") };
    let words = [
        CandidateCommand::Adjust { adjustments },
        contest,
        CandidateCommand::Describe { demographics },
    ];
    steps.extend(words.map(|word| HiringCommand::Visit { interview: id(5), word: Box::new(word) }));
    steps.into_iter().map(|step| Command::Hire(Box::new(step))).collect()
}

/// A batch that creates an account and adds it to a position.
pub(super) fn batch() -> Vec<Command> {
    let person = person(None);
    let hire = |step| Command::Hire(Box::new(step));
    let main = hire(HiringCommand::Enter { position: id(9), people: vec![person.id] });
    let after = vec![hire(HiringCommand::Send { deliveries: vec![call()] })];
    let before = vec![Command::AddPerson { person }];
    vec![Command::Batch(Box::new(Batch { before, main, after }))]
}

fn call() -> Delivery {
    let event = text("scorecard.submitted");
    Delivery { id: id(8), interview: id(5), event, person: None, hook: Some(text("ats")) }
}

fn plans(kit: Kit) -> Vec<HiringCommand> {
    let round = Round {
        id: text("first"),
        title: text("First round"),
        minutes: 45,
        competencies: vec![text("calm")],
        interviewers: vec![id(1)],
    };
    let position = Position {
        id: id(9),
        title: text("Porter"),
        rounds: vec![round],
        deciders: vec![id(1)],
        retention_days: Some(180),
        asks_demographics: true,
    };
    let appointment = Appointment {
        interview: id(5),
        starts_at: AT,
        minutes: 45,
        time_zone: text("Europe/Berlin"),
        place: Some(text("https://meet.example.org/a")),
        position: Some(id(9)),
        round: Some(text("first")),
    };
    let email = Delivery { person: Some(id(1)), hook: None, event: text("appointment"), ..call() };
    vec![
        HiringCommand::Keep { position, kit: Some(PinnedKit { sha256: "0f".repeat(32), kit }) },
        HiringCommand::Close { position: id(9) },
        HiringCommand::Enter { position: id(9), people: vec![id(1)] },
        HiringCommand::Withdraw { position: id(9), person: id(1) },
        HiringCommand::Appoint { appointment, tell: vec![email] },
        HiringCommand::DraftKit { id: text("porter"), body: text("{\"title\":\"\"}") },
        HiringCommand::DropKit { id: text("porter") },
        HiringCommand::OpenCalendar { calendar: id(7) },
        HiringCommand::CloseCalendar {},
        HiringCommand::Send { deliveries: vec![call()] },
        HiringCommand::Sent { delivery: id(8), error: Some(text("late")), again_at: Some(AT) },
        HiringCommand::Sent { delivery: id(8), error: None, again_at: None },
    ]
}

fn cards() -> Vec<ScorecardCommand> {
    let rating = RatingPatch {
        competency: text("calm"),
        rating: Some(Some(4)),
        not_assessed: None,
        evidence: Some(text("“I rang”")),
    };
    let back = RatingPatch {
        competency: text("speed"),
        rating: Some(None),
        not_assessed: Some(true),
        evidence: None,
    };
    let patch = CardPatch {
        ratings: vec![rating, back],
        recommendation: Some(Some(Recommendation::StrongYes)),
        summary: Some(text("Good.")),
        private_note: Some(text("Mine.")),
    };
    let reason = || text("Because.");
    let anyway = Some(text("It is urgent."));
    vec![
        ScorecardCommand::Draft { patch: patch.clone() },
        ScorecardCommand::Draft {
            patch: CardPatch { recommendation: Some(None), ..CardPatch::default() },
        },
        ScorecardCommand::Submit {},
        ScorecardCommand::Decline { reason: reason() },
        ScorecardCommand::Amend {
            reason: reason(),
            patch: CardPatch { private_note: None, ..patch },
        },
        ScorecardCommand::Look { reason: reason() },
        ScorecardCommand::Decide { outcome: HiringDecision::Offer, reason: reason(), anyway },
    ]
}
