//! The invariant that a person whose appointment changed is told once, or a task says otherwise.
//!
//! The outbox is polled, so each step checks what was queued, and the end checks what arrived.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::time::Time;

use super::{Action, World};
use crate::deadline::until;

/// An interview and one of its members.
type Seat = (String, String);

/// The appointments and their emails at one moment.
pub(super) struct Appointments {
    /// The address, start and duration of each member of an upcoming interview.
    upcoming: BTreeMap<Seat, (String, i64, u32)>,
    /// Each email by its id, and whether it is a cancellation.
    emails: BTreeMap<String, (Seat, bool)>,
    enabled: Vec<String>,
    finished: Vec<String>,
}

impl Appointments {
    pub(super) fn of(world: &World) -> Appointments {
        let snapshot = world.db.unchecked_transaction().unwrap();
        let seats = "SELECT m.interview, m.person, p.email, a.starts_at, a.minutes
            FROM member AS m JOIN appointment AS a USING (interview)
            JOIN interview AS i ON i.id = m.interview JOIN person AS p ON p.id = m.person
            WHERE i.state NOT IN ('finished', 'cancelled')";
        let mut seats = snapshot.prepare_cached(seats).unwrap();
        let seats = seats.query_map([], |row| {
            Ok(((row.get(0)?, row.get(1)?), (row.get(2)?, row.get(3)?, row.get(4)?)))
        });
        let emails = "SELECT id, interview, person, event = 'cancelled' FROM delivery
            WHERE event IN ('appointment', 'moved', 'cancelled')";
        let mut emails = snapshot.prepare_cached(emails).unwrap();
        let emails = emails
            .query_map([], |row| Ok((row.get(0)?, ((row.get(1)?, row.get(2)?), row.get(3)?))));
        Appointments {
            upcoming: seats.unwrap().map(Result::unwrap).collect(),
            emails: emails.unwrap().map(Result::unwrap).collect(),
            enabled: world.column("SELECT id FROM person WHERE NOT disabled"),
            finished: world.column("SELECT id FROM interview WHERE state = 'finished'"),
        }
    }

    /// Each change queued one email, and nothing else queued any.
    pub(super) fn assert_queued_once(&self, before: &Appointments, action: Action) {
        for seat @ (interview, person) in self.upcoming.keys().chain(before.upcoming.keys()) {
            if !self.enabled.contains(person) || !before.enabled.contains(person) {
                continue;
            }
            let (was, is) = (before.upcoming.get(seat), self.upcoming.get(seat));
            let new = self.emails.iter().filter(|(id, _)| !before.emails.contains_key(*id));
            let queued = new.filter(|(_, (to, cancels))| to == seat && *cancels == is.is_none());
            let expected = match action {
                // A new link is sent without a change, and extra time may join a waiting update.
                Action::ReplaceGuestLink if was == is => 0..=1,
                Action::Adjust if was != is => 0..=1,
                _ if was == is || self.finished.contains(interview) => 0..=0,
                _ => 1..=1,
            };
            let queued = queued.count();
            assert!(expected.contains(&queued), "{queued} emails for {seat:?}: {was:?} to {is:?}");
        }
    }
}

/// Each person's latest email about an interview is right and none came twice, or staff have a
/// task about them.
pub(super) async fn assert_told_or_reported(world: &World) {
    let due = "SELECT id FROM delivery WHERE again_at IS NOT NULL AND event <> 'task.alert'";
    let drained = async || {
        let now = Appointments::of(world);
        world.column(due).is_empty().then_some(now)
    };
    let now = until("the emails", drained).await;
    let alerts = world.today().await("alerts");
    for seat @ (interview, person) in BTreeSet::from_iter(now.emails.values().map(|(to, _)| to)) {
        if !now.enabled.contains(person) || now.finished.contains(interview) {
            continue;
        }
        let address = world.column(&format!("SELECT email FROM person WHERE id = '{person}'"));
        let mut received = world.smtp.emails_to(&address[0]);
        received.retain(|email| email.contains(&format!("UID:{interview}")));
        let last = received.last();
        let is_cancelled = last.is_none_or(|email| email.contains("METHOD:CANCEL"));
        let is_told = now.upcoming.get(seat).map_or(is_cancelled, |(_, starts_at, _)| {
            // The actions schedule in Tokyo, and book in UTC.
            [(9, "TZID=Asia/Tokyo"), (0, "TZID=Etc/UTC"), (0, "DTSTART")].iter().any(
                |(hours, zone)| {
                    let local = Time(starts_at + hours * 3_600_000).to_string();
                    let start = format!("{zone}:{}", local[..19].replace(['-', ':'], ""));
                    !is_cancelled && last.is_some_and(|email| email.contains(&start))
                },
            )
        });
        let mut tasks = alerts.iter().filter(|alert| alert["kind"] == "bounce");
        let is_reported = tasks.any(|alert| alert["person_id"] == *person);
        assert!(is_told || is_reported, "{address:?} was not told about {interview}: {last:?}");
        let ids =
            received.iter().map(|email| email.lines().find(|at| at.starts_with("Message-ID")));
        assert_eq!(BTreeSet::from_iter(ids).len(), received.len(), "{address:?} got one twice");
    }
}
