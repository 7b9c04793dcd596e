//! Queries for the mail server, email templates and the log of emails.

pub(crate) mod facts;
pub mod sealed;
pub mod zones;

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::operations::mail::{
    EmailState, EmailTemplate, MailSettings, QueuedEmail, TemplateText,
};
use greenroom_domain::schema_version::{BOOKING, PLAN_CHANGES};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Params, Row, params};
use uuid::Uuid;

use crate::query::accounts::person;
use crate::query::hiring::application_history::blind_since;
use crate::query::hiring::position_access::{self, owner};
use crate::query::{Fault, id, schema_version, time, word};

/// An email that was queued.
#[derive(Clone, Debug)]
pub struct LoggedEmail {
    /// Its id, which is also its delivery's.
    pub id: Uuid,
    /// What it is about.
    pub email: QueuedEmail,
    /// When it was queued.
    pub at: Time,
    /// What became of it.
    pub state: EmailState,
    /// The last attempt's error.
    pub error: Option<String>,
    /// The subject, if staff wrote the email.
    pub subject: Option<String>,
    /// The text, if staff wrote the email.
    pub text: Option<String>,
    /// The time until which it is or was held.
    pub send_at: Option<Time>,
}

/// Whether the schema has these tables.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= BOOKING)
}

/// Whether the email state machine applies. At older schema versions triggers hold its rules.
pub fn has_lifecycle(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= PLAN_CHANGES)
}

/// Whether a person has a real email address. An account from single sign-on or an import may have
/// a placeholder in the reserved domain `invalid` (RFC 2606).
pub fn has_address(person: &Person) -> bool {
    let domain = person.email.as_str().trim_end_matches('.').rsplit(['.', '@']).next();
    domain != Some("invalid")
}

/// Whether emails reach a person, at their account's address or at a typed one that they proved.
pub fn is_reachable(person: &Person) -> bool {
    person.sign_in_email.as_ref().map_or_else(|| has_address(person), |typed| typed.is_confirmed)
}

/// Who receives replies: the sender, or else the person responsible for the position, or else an
/// admin. A reply quotes the email's link, so it never reaches a person who has lost access.
pub fn contact(
    db: &Connection,
    sender: Option<PersonId>,
    position: Option<PositionId>,
) -> Result<Option<Person>, Fault> {
    let first = |people: Vec<Person>| -> Result<Option<Person>, Fault> {
        for one in people.into_iter().filter(|one| !one.disabled && has_address(one)) {
            if position_access::manages(db, one.id, position)? {
                return Ok(Some(one));
            }
        }
        Ok(None)
    };
    let sender = sender.map(|id| person::by_id(db, id)).transpose()?.flatten();
    let owner = position.map(|id| owner::responsible(db, id)).transpose()?.flatten();
    if let Some(found) = first(sender.into_iter().chain(owner).collect())? {
        return Ok(Some(found));
    }
    let mut admins = person::staff(db)?;
    admins.retain(|one| one.role == Role::Admin);
    admins.sort_by_key(|one| (!one.joined, one.created_at, one.id));
    first(admins)
}

/// The mail server that an admin set up in the browser.
pub fn server(db: &Connection) -> Result<Option<MailSettings>, Fault> {
    let mut statement = db.prepare_cached("SELECT body FROM mail_server")?;
    let body: Option<String> = statement.query_row([], |row| row.get(0)).optional()?;
    Ok(body.map(|body| serde_json::from_str(&body)).transpose()?)
}

/// The text of a template, if it was edited.
pub fn template(db: &Connection, template: EmailTemplate) -> Result<Option<TemplateText>, Fault> {
    let sql = "SELECT subject, text FROM email_template WHERE name = ?1";
    Ok(db.prepare_cached(sql)?.query_row([template.as_str()], template_text).optional()?)
}

/// The text of a template in the language with this code, if it was edited.
pub fn translation(
    db: &Connection,
    template: EmailTemplate,
    language: &str,
) -> Result<Option<TemplateText>, Fault> {
    let sql =
        "SELECT subject, text FROM email_template_translation WHERE name = ?1 AND language = ?2";
    Ok(db
        .prepare_cached(sql)?
        .query_row([template.as_str(), language], template_text)
        .optional()?)
}

fn template_text(row: &Row<'_>) -> Result<TemplateText, rusqlite::Error> {
    Ok(TemplateText { subject: row.get(0)?, text: row.get(1)? })
}

/// The person who scheduled an interview.
pub fn scheduler(db: &Connection, interview: InterviewId) -> Result<Option<PersonId>, Fault> {
    let sql = "SELECT person FROM interview_scheduler WHERE interview = ?1";
    let mut statement = db.prepare_cached(sql)?;
    Ok(statement.query_row([interview], |row| row.get("person")).optional()?)
}

/// The email with this id.
pub fn by_id(db: &Connection, id: Uuid) -> Result<Option<LoggedEmail>, Fault> {
    Ok(select(db, "e.id = ?1", [id.to_string()])?.pop())
}

/// Whether the email that an alert is about is still in the queue; `None` if it is about none.
pub fn is_queued(db: &Connection, alert: &str) -> Result<Option<bool>, Fault> {
    let found = select(db, "e.id = (SELECT delivery FROM alert WHERE id = ?1)", [alert])?;
    Ok(found.first().map(|logged| logged.state == EmailState::Waiting))
}

/// The emails to a candidate about a position, newest first, without those that could reveal an
/// outcome to a viewer who has yet to rate. The caller checks access to the candidate.
pub fn to_candidate(
    db: &Connection,
    position: PositionId,
    person: PersonId,
    viewer: PersonId,
) -> Result<Vec<LoggedEmail>, Fault> {
    let condition =
        "e.person = ?1 AND e.position = ?2 AND e.candidate = ?1 AND e.state <> 'skipped'";
    let mut emails = select(db, condition, params![person, position])?;
    if !emails.is_empty() {
        let since = blind_since(db, (position, person), viewer)?;
        emails.retain(|logged| !logged.reveals_outcome(since, viewer));
    }
    Ok(emails)
}

/// Whether an email concerns a position that the viewer does not manage, or a hidden outcome.
pub fn is_hidden(db: &Connection, logged: &LoggedEmail, viewer: PersonId) -> Result<bool, Fault> {
    let Some(position) = logged.email.position else { return Ok(false) };
    if !position_access::manages(db, viewer, Some(position))? {
        return Ok(true);
    }
    let Some(candidate) = logged.email.candidate else { return Ok(false) };
    Ok(logged.reveals_outcome(blind_since(db, (position, candidate), viewer)?, viewer))
}

impl LoggedEmail {
    /// When it goes out, if it is a held rejection.
    pub fn held_until(&self) -> Option<Time> {
        self.send_at.filter(|_| self.state == EmailState::Waiting)
    }

    /// `by` is the author only of a written email: a colleague's decision can cause any other.
    fn reveals_outcome(&self, blind_since: Option<Time>, viewer: PersonId) -> bool {
        let is_own = self.text.is_some() && self.email.by == Some(viewer);
        !is_own && blind_since.is_some_and(|since| self.at >= since)
    }
}

fn select(
    db: &Connection,
    condition: &str,
    parameters: impl Params,
) -> Result<Vec<LoggedEmail>, Fault> {
    let send_at =
        if crate::query::hiring::rejection_emails::known(db)? { "d.send_at" } else { "NULL" };
    let mut statement = db.prepare_cached(&format!(
        "SELECT e.*, d.subject, d.text, {send_at} AS send_at FROM email_log AS e
         LEFT JOIN decision_email AS d ON d.id = e.id
         WHERE {condition} ORDER BY e.at DESC, e.id DESC"
    ))?;
    let rows = statement.query_map(parameters, logged_email)?;
    Ok(rows.collect::<Result<_, _>>()?)
}

fn logged_email(row: &Row<'_>) -> Result<LoggedEmail, rusqlite::Error> {
    Ok(LoggedEmail {
        id: id(row, "id")?,
        email: QueuedEmail {
            event: row.get("event")?,
            to: row.get("person")?,
            position: row.get("position")?,
            round: row.get("round")?,
            interview: row.get("interview")?,
            candidate: row.get("candidate")?,
            reference: row.get("reference")?,
            by: row.get("by")?,
        },
        at: time(row, "at")?,
        state: word(row, "state")?,
        error: row.get("error")?,
        send_at: crate::query::optional_time(row, "send_at")?,
        subject: row.get("subject")?,
        text: row.get("text")?,
    })
}
