//! Queries for the alert about a candidate's chat messages before an interview.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::alerts::{self, Alert};
use crate::Fault;
use crate::query::accounts::person;
use crate::query::interviews::room;
use crate::query::{time, word};

/// Messages within this time share one email. A later one, such as "I am late", is news again.
const EMAIL_PAUSE_MS: i64 = 60 * 60 * 1_000;

/// The emails to one interviewer about one candidate's messages, so that a guest link cannot be
/// used to fill a mailbox.
const EMAILS_MAX: usize = 3;

/// An email about a candidate's messages.
#[derive(Clone, Copy, Debug)]
pub struct MessageEmail {
    /// The interviewer.
    pub to: PersonId,
    /// When it was queued.
    pub at: Time,
    /// What became of it.
    pub state: EmailState,
}

/// The id of the alert. The whole panel shares it, so one reply settles it.
pub fn alert_id(candidate: PersonId, interview: InterviewId) -> String {
    format!("message.{candidate}.{interview}")
}

/// The emails that were queued for an alert.
pub fn emails(db: &Connection, alert: &Alert) -> Result<Vec<MessageEmail>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT person, at, state FROM email_log WHERE interview = ?1 AND reference = ?2",
    )?;
    let key = params![alert.interview, alert.id];
    let rows = statement.query_map(key, |row| {
        Ok(MessageEmail {
            to: row.get("person")?,
            at: time(row, "at")?,
            state: word(row, "state")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether the limits allow another email to this interviewer.
pub fn may_email(earlier: &[MessageEmail], to: PersonId, now: Time) -> bool {
    let mut theirs = earlier.iter().filter(|email| email.to == to);
    theirs.clone().count() < EMAILS_MAX
        && theirs.all(|email| email.at.plus_ms(EMAIL_PAUSE_MS) <= now)
}

/// The interviewers who have the alert as a task.
pub fn readers(db: &Connection, alert: &Alert) -> Result<Vec<PersonId>, Fault> {
    let room = alert.interview.map(|id| room::load(db, id)).transpose()?.flatten();
    let mut found = Vec::new();
    for member in room.iter().flat_map(|room| room.members.keys()) {
        if let Some(account) = person::by_id(db, *member)?
            && alerts::needs(db, alert, &account)?
        {
            found.push(account.id);
        }
    }
    Ok(found)
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn an_interviewer_gets_one_email_an_hour_and_three_in_all() {
        let [to, colleague] = [1, 2].map(|n| PersonId(Uuid::from_u128(n)));
        let mut sent = Vec::new();
        for at in (0..600).map(|minute| Time(minute * 60_000)) {
            if may_email(&sent, to, at) {
                sent.push(MessageEmail { to, at, state: EmailState::Sent });
            }
        }
        assert_eq!(sent.iter().map(|email| email.at.0 / 60_000).collect::<Vec<_>>(), [0, 60, 120]);
        assert!(may_email(&sent, colleague, Time(0)));
    }
}
