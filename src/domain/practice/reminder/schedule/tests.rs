//! Plays reminders over several days, as the worker and the store do.

use uuid::Uuid;

use super::*;
use crate::id::PersonId;

/// A time in 2027, in UTC, from `03-26T17:00`.
fn at(text: &str) -> Time {
    Time::parse(&format!("2027-{text}:00.000Z")).unwrap()
}

fn day(text: &str) -> Day {
    at(&format!("{text}T00:00")).day()
}

/// A reminder at 18:00 in Berlin that is turned on at noon on 26 March, before the clocks change.
fn schedule(dates: &[Option<&str>]) -> ReminderSchedule {
    let job = |(n, date): (usize, &Option<&str>)| RemindedJob {
        id: JobAdId(Uuid::from_u128(n as u128)),
        date: date.map(day),
        changed_at: at("03-26T11:00"),
    };
    let reminder = Reminder {
        person: PersonId(Uuid::nil()),
        time: TimeOfDay(18 * 60),
        time_zone: "Europe/Berlin".to_owned(),
        secret: String::new(),
        next_at: Some(at("03-26T17:00")),
        sent_at: None,
    };
    let jobs = dates.iter().enumerate().map(job).collect();
    ReminderSchedule { reminder, jobs, practised_at: None }
}

/// Runs a worker that is up between two times. Returns each email's time, with `!` if it says that
/// it is the last.
fn emails(schedule: &mut ReminderSchedule, from: &str, until: &str) -> Vec<String> {
    let mut sent = Vec::new();
    while let Some(due_at) = schedule.reminder.next_at.filter(|due| *due < at(until)) {
        let now = due_at.max(at(from));
        let run = schedule.run(due_at, now, true);
        assert!(run.next_at.is_none_or(|next| next > now));
        schedule.reminder.next_at = run.next_at;
        schedule.jobs.retain(|job| !run.ended.contains(&job.id));

        if run.sends {
            schedule.reminder.sent_at = Some(now);
            assert!(schedule.job_to_send(now, now).is_some());
            let mark = if schedule.ends_today(now) { "!" } else { "" };
            sent.push(format!("{}{mark}", &now.to_string()[5..16]));
        }
    }
    sent
}

#[test]
fn two_jobs_get_one_email_a_day_at_the_local_hour_until_the_last_eve() {
    let mut two = schedule(&[Some("03-30"), Some("03-28")]);
    let first = two.job_to_send(at("03-26T17:00"), at("03-26T17:00")).unwrap();
    assert_eq!(first.date, Some(day("03-28")));

    let sent = emails(&mut two, "03-26T11:00", "05-01T00:00");
    assert_eq!(sent, ["03-26T17:00", "03-27T17:00", "03-28T16:00", "03-29T16:00!"]);
    assert_eq!((two.reminder.next_at, two.jobs.len()), (None, 0));
}

#[test]
fn an_hour_that_the_clocks_skip_is_sent_once() {
    let mut night = schedule(&[Some("03-30")]);
    night.reminder.time = TimeOfDay(150);

    let sent = emails(&mut night, "03-26T11:00", "05-01T00:00");
    assert_eq!(sent, ["03-27T01:30", "03-28T01:30", "03-29T00:30!"]);
}

#[test]
fn a_day_with_practice_or_an_earlier_email_gets_none() {
    let mut one = schedule(&[Some("03-30")]);
    one.practised_at = Some(at("03-25T23:30"));
    assert_eq!(one.next_email(one.jobs[0].id, at("03-26T11:00")), Some(at("03-27T17:00")));
    assert_eq!(emails(&mut one, "03-26T11:00", "03-27T18:00"), ["03-27T17:00"]);

    (one.reminder.time, one.reminder.next_at) = (TimeOfDay(20 * 60), Some(at("03-27T19:00")));
    assert_eq!(emails(&mut one, "03-27T18:00", "03-29T00:00"), ["03-28T18:00"]);
}

#[test]
fn downtime_causes_no_burst_and_no_stale_email() {
    let mut one = schedule(&[Some("04-20")]);
    assert_eq!(emails(&mut one, "03-29T16:30", "03-30T00:00"), ["03-29T16:30"]);
    assert_eq!(emails(&mut one, "04-02T19:00", "04-04T00:00"), ["04-03T16:00"]);

    assert!(one.job_to_send(at("04-03T16:00"), at("04-03T18:00")).is_none());
    assert!(one.job_to_send(at("04-03T21:30"), at("04-03T22:10")).is_none(), "past midnight");
}

#[test]
fn an_interview_that_is_postponed_on_its_day_is_followed() {
    let mut one = schedule(&[Some("03-27")]);
    assert_eq!(emails(&mut one, "03-26T11:00", "03-27T20:00"), ["03-26T17:00!"]);

    one.jobs[0].date = Some(day("03-29"));
    assert_eq!(emails(&mut one, "03-27T20:00", "05-01T00:00"), ["03-28T16:00!"]);
}

#[test]
fn without_a_date_it_ends_a_week_after_the_last_practice_and_says_so() {
    let mut open = schedule(&[None]);
    emails(&mut open, "03-26T11:00", "03-28T00:00");
    open.practised_at = Some(at("03-28T09:00"));
    let mut after_downtime = open.clone();

    let sent = emails(&mut open, "03-28T09:00", "05-01T00:00");
    assert_eq!((sent.len(), sent[6].as_str()), (7, "04-04T16:00!"));
    assert_eq!(open.reminder.next_at, None);

    assert_eq!(emails(&mut after_downtime, "04-05T09:00", "05-01T00:00"), ["04-05T16:00!"]);
}
