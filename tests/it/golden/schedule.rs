//! Samples of the commands on changes to scheduled interviews, reminders and decision emails.

use greenroom_domain::command::{Command, DecisionEmail, ScheduleCommand};
use greenroom_domain::time::Time;

use super::commands::text;
use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 4;

pub(super) fn variant_index(step: &ScheduleCommand) -> usize {
    match step {
        ScheduleCommand::ChangePanel { .. } => 0,
        ScheduleCommand::EnableEmail { .. } => 1,
        ScheduleCommand::Remind { .. } => 2,
        ScheduleCommand::EmailCandidates { .. } => 3,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (interview, person) = (id(2), id(1));
    let (subject, text) = (text("Your application"), text("Hello Sam,\n\nThank you."));
    let emails = vec![DecisionEmail { id: id(7), person, subject, text }];
    let steps = [
        ScheduleCommand::ChangePanel {
            interview,
            add: vec![person],
            remove: vec![id(3)],
            lead: Some(person),
        },
        ScheduleCommand::EnableEmail { enabled: true },
        ScheduleCommand::Remind {
            starts_by: Time(1_800_000_000_000),
            interviews: vec![(interview, person)],
            scorecards: vec![(interview, id(3))],
        },
        ScheduleCommand::EmailCandidates { position: id(9), emails },
    ];
    steps.map(Command::from).into()
}
