//! Decides on which days a person is reminded. It uses time zones, so `store/apply` must not.
//!
//! **Invariant:** at most one email on a local day, and none on the day of the interview.

use super::{Reminder, ReminderRun};
use crate::id::JobAdId;
use crate::local_time::{MINUTE_MS, TimeOfDay, Zone};
use crate::time::{Day, Time};

/// Without an interview date, emails end after this many days without practice.
pub const IDLE_DAYS: i64 = 7;

/// The days in a calendar file without an interview date. A calendar cannot see who practises.
pub const CALENDAR_DAYS: i64 = 14;

/// For how many days the email that announces the end waits for a server that was down.
const LAST_EMAIL_LATE_DAYS: i64 = 3;

/// How late an email may be. After that it is dropped, and the next day's follows.
const LATE_MS_MAX: i64 = 120 * MINUTE_MS;

/// A job for which the reminder is on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RemindedJob {
    /// The ad.
    pub id: JobAdId,
    /// The day of the interview.
    pub date: Option<Day>,
    /// When the job or its reminder was last changed.
    pub changed_at: Time,
}

/// A reminder with all that its days depend on.
#[derive(Clone, Debug)]
pub struct ReminderSchedule {
    /// The person's settings.
    pub reminder: Reminder,
    /// The jobs for which it is on.
    pub jobs: Vec<RemindedJob>,
    /// The time of their last answer in any practice.
    pub practised_at: Option<Time>,
}

impl ReminderSchedule {
    /// What to do for a reminder that is due.
    pub fn run(&self, due_at: Time, now: Time, is_reachable: bool) -> ReminderRun {
        let today = self.day_of(now);
        let slot = self.zone().at(today, self.reminder.time);
        let sends = is_reachable
            && (slot..slot.plus_ms(LATE_MS_MAX)).contains(&now)
            && self.is_wanted(today);

        // An interview may still be postponed on its day.
        let has_ended = |job: &&RemindedJob| job.date != Some(today) && !self.covers(job, today);
        let ended: Vec<_> = self.jobs.iter().filter(has_ended).map(|job| job.id).collect();
        let next = next_occurrence(&self.zone(), self.reminder.time, now);
        let next_at = (ended.len() < self.jobs.len()).then_some(next);
        ReminderRun { person: self.reminder.person, due_at, sends, ended, next_at }
    }

    /// The job that a queued email links to: the one with the next interview. `None` if the email
    /// is late or no longer needed.
    pub fn job_to_send(&self, queued_at: Time, now: Time) -> Option<RemindedJob> {
        let today = self.day_of(now);
        let is_timely = self.day_of(queued_at) == today && now < queued_at.plus_ms(LATE_MS_MAX);
        if !is_timely || self.has_practised(today) {
            return None;
        }

        let covered = self.jobs.iter().filter(|job| self.covers(job, today));
        covered.min_by_key(|job| (job.date.is_none(), job.date, -job.changed_at.0)).copied()
    }

    /// Whether today's email is the last, as things stand.
    pub fn ends_today(&self, now: Time) -> bool {
        let tomorrow = Day(self.day_of(now).0 + 1);
        !self.jobs.iter().any(|job| self.covers(job, tomorrow))
    }

    /// Whether the reminder for this job is on, and has not run out.
    pub fn is_on(&self, job: JobAdId, now: Time) -> bool {
        self.jobs.iter().any(|it| it.id == job && self.covers(it, self.day_of(now)))
    }

    /// The time of the next email for this job, unless the person practises first.
    pub fn next_email(&self, job: JobAdId, now: Time) -> Option<Time> {
        let job = self.jobs.iter().find(|it| it.id == job)?;
        let first = self.day_of(next_occurrence(&self.zone(), self.reminder.time, now));

        let mut days = [first, Day(first.0 + 1)].into_iter();
        let day = days.find(|day| self.is_wanted(*day) && self.covers(job, *day))?;
        Some(self.zone().at(day, self.reminder.time))
    }

    /// The person's local date.
    pub fn day_of(&self, at: Time) -> Day {
        self.zone().date_of(at)
    }

    fn zone(&self) -> Zone {
        Zone::named(&self.reminder.time_zone).unwrap_or(Zone::UTC)
    }

    fn is_wanted(&self, day: Day) -> bool {
        self.sent_on() < Some(day)
            && !self.has_practised(day)
            && self.jobs.iter().any(|job| self.covers(job, day))
    }

    fn has_practised(&self, day: Day) -> bool {
        self.practised_at.is_some_and(|at| self.day_of(at) == day)
    }

    fn sent_on(&self) -> Option<Day> {
        self.reminder.sent_at.map(|at| self.day_of(at))
    }

    /// Whether a job's reminder lasts until this day.
    fn covers(&self, job: &RemindedJob, day: Day) -> bool {
        if let Some(date) = job.date {
            return day < date;
        }

        let active_at = job.changed_at.max(self.practised_at.unwrap_or_default());
        let last = Day(self.day_of(active_at).0 + IDLE_DAYS);
        let owes_last_email = self.sent_on().is_none_or(|sent| sent < last || sent == day);
        day <= last || owes_last_email && day.0 <= last.0 + LAST_EMAIL_LATE_DAYS
    }
}

/// The first time after `now` at which local clocks show `time`.
pub fn next_occurrence(zone: &Zone, time: TimeOfDay, now: Time) -> Time {
    let today = zone.date_of(now);
    let slot = zone.at(today, time);
    if slot > now { slot } else { zone.at(Day(today.0 + 1), time) }
}

/// The first and last day of a reminder that starts now. `None` if the interview comes first.
pub fn reminder_days(
    zone: &Zone,
    time: TimeOfDay,
    date: Option<Day>,
    now: Time,
) -> Option<(Day, Day)> {
    let first = zone.date_of(next_occurrence(zone, time, now));
    let end = date.unwrap_or(Day(first.0 + CALENDAR_DAYS));
    (first < end).then_some((first, Day(end.0 - 1)))
}

#[cfg(test)]
mod tests;
