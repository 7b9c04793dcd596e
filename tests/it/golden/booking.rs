//! Samples of the commands on booking links and the times that candidates choose.

use greenroom_domain::booking::{
    BookingCommand, BookingOffer, ChosenSlot, EligibleInterviewer, InterviewDraft, period_of,
};
use greenroom_domain::candidate_requests::Adjustments;
use greenroom_domain::command::Command;
use greenroom_domain::interview::{InterviewKind, InterviewPlan};
use greenroom_domain::time::Time;

use super::commands::text;
use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 6;

const START: Time = Time(1_800_000_000_000);

pub(super) fn variant_index(step: &BookingCommand) -> usize {
    match step {
        BookingCommand::Send { .. } => 0,
        BookingCommand::Book { .. } => 1,
        BookingCommand::Reschedule { .. } => 2,
        BookingCommand::RequestTimes { .. } => 3,
        BookingCommand::Adjust { .. } => 4,
        BookingCommand::Withdraw { .. } => 5,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let link = id(7);
    let offer = BookingOffer {
        from: START.day(),
        until: START.day(),
        interviewers: vec![id(3)],
        pool: true,
        times: vec![START],
        notice_hours: 12,
        place: Some(text("Room 4")),
    };
    let daily_max = Some((period_of(START, 24 * 60), 3));
    let slot = ChosenSlot {
        offer_sent_at: Time(1_799_000_000_000),
        starts_at: START,
        minutes: 45,
        time_zone: text("Europe/Lisbon"),
        eligible: vec![EligibleInterviewer { person: id(3), buffer_minutes: 15, daily_max }],
    };
    let plan = InterviewPlan {
        id: id(2),
        owner: id(3),
        kind: InterviewKind::Live,
        title: text("Baker"),
        role: None,
        mode: None,
        kit_id: None,
        auto_ask: false,
        created_at: slot.offer_sent_at,
        scheduled_at: Some(START),
    };
    let draft = Box::new(InterviewDraft { plan, questions: Vec::new(), kit: None });
    let adjustments = Adjustments { more_time: 50, ..Adjustments::default() };
    let steps = [
        BookingCommand::Send {
            position: id(9),
            round: text("first"),
            offer,
            expires_at: START,
            links: vec![(id(1), link)],
            send_email: true,
        },
        BookingCommand::Book { link, slot: slot.clone(), draft },
        BookingCommand::Reschedule { link, slot },
        BookingCommand::RequestTimes { link, note: text("Evenings only") },
        BookingCommand::Adjust { link, adjustments },
        BookingCommand::Withdraw { link, note: text("I took another job") },
    ];
    steps.map(Command::from).into()
}
