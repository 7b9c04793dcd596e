//! Samples of the commands on interviewers' hours and busy times.

use greenroom_domain::availability::{
    Availability, AvailabilityCommand, BusyTimes, CalendarProblem, CalendarSummary, DailyHours,
    HoursException, Period, TimeOfDay, WeeklyHours,
};
use greenroom_domain::command::Command;
use greenroom_domain::id::PersonId;
use greenroom_domain::time::{Day, Time};

/// The number of variants.
pub(super) const KINDS: usize = 6;

pub(super) fn variant_index(step: &AvailabilityCommand) -> usize {
    match step {
        AvailabilityCommand::SetHours { .. } => 0,
        AvailabilityCommand::ConnectCalendar { .. } => 1,
        AvailabilityCommand::DisconnectCalendar { .. } => 2,
        AvailabilityCommand::UpdateCalendar { .. } => 3,
        AvailabilityCommand::RecordCalendarFailure { .. } => 4,
        AvailabilityCommand::ChangeCalendarHosts { .. } => 5,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let person = PersonId(uuid::Uuid::from_u128(1));
    let previous_check = Time(1_800_000_000_000);
    let meeting = Period { from: previous_check, until: previous_check.plus_ms(3_600_000) };
    let evening = DailyHours { from: TimeOfDay(1_080), to: TimeOfDay(1_440) };
    let exception = HoursException { from: Day(20_900), until: Day(20_901), hours: vec![evening] };
    let hours = Availability {
        time_zone: "Europe/Berlin".to_owned(),
        weekly: vec![WeeklyHours { day: 1, from: TimeOfDay(540), to: TimeOfDay(750) }],
        exceptions: vec![exception],
        buffer_minutes: 15,
        daily_max: Some(3),
    };
    let summary = CalendarSummary {
        covers_until: Time(1_830_000_000_000),
        unreadable_events: 1,
        unknown_zones: vec!["Office".to_owned()],
    };
    let busy = BusyTimes { periods: vec![meeting], summary: summary.clone() };
    let url = "https://calendar.example.org/private.ics".to_owned();
    let removed = vec![meeting];
    let added = vec![meeting.widened(60_000)];
    let problem = CalendarProblem::Refused;
    let steps = [
        AvailabilityCommand::SetHours { person, hours, base_revision: Some(2) },
        AvailabilityCommand::ConnectCalendar { person, url, busy },
        AvailabilityCommand::DisconnectCalendar { person },
        AvailabilityCommand::UpdateCalendar { person, previous_check, removed, added, summary },
        AvailabilityCommand::RecordCalendarFailure { person, previous_check, problem },
        AvailabilityCommand::ChangeCalendarHosts {
            allow: vec!["*.example.org".to_owned()],
            remove: vec!["cloud.example.org:8443".to_owned()],
        },
    ];
    steps.into_iter().map(Command::from).collect()
}
