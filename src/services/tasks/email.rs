//! Renders the email about an urgent task.
//!
//! **Invariant:** it has nothing that a candidate wrote or requested, which may concern their
//! health. A mailbox is outside erasure and retention.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::PersonId;
use greenroom_domain::language::Language;
use greenroom_domain::operations::SYSTEM_ALERT_PREFIX;
use greenroom_export::{message, messages};
use greenroom_store::Fault;
use greenroom_store::query::hiring::tasks::alerts;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url, greet};

pub(crate) fn render(db: &Connection, app: &App, email: &EmailContext) -> Result<Rendered, Fault> {
    if let Some(key) = email.queued.reference.strip_prefix(SYSTEM_ALERT_PREFIX) {
        return about_system(db, app, email, key);
    }
    let alert = match alerts::by_id(db, &email.queued.reference)? {
        Some(alert) if alerts::needs(db, &alert, &email.to)? => alert,
        _ => return Ok(Err("the task is no longer open")),
    };
    let person = query::accounts::person::by_id(db, alert.person)?;
    let name = person.map(|person| person.display_name).unwrap_or_default();
    let language = email.language;
    let (subject, text) = wording(language, alert.kind, &name);
    let (label, path) = match alert.kind {
        AlertKind::Calendar => (message!(language, "task-calendar-button"), "/availability"),
        AlertKind::Hours => (message!(language, "task-hours-button"), "/availability"),
        AlertKind::Message => (message!(language, "task-message-button"), "/"),
        AlertKind::Declined | AlertKind::Vacancy => {
            (message!(language, "task-replace-button"), "/")
        }
        _ => (message!(language, "task-open"), "/"),
    };
    let text = greet(language, &email.to.display_name, &text);
    let content = EmailContent::new(language, subject, text).about(&email.values);
    let content = with_staffing_details(db, content, &alert, email.to.id)?;
    Ok(Ok(content.button(label, format!("{}{path}", base_url(app)))))
}

/// Adds the round, the candidate and the time of what needs an interviewer.
fn with_staffing_details(
    db: &Connection,
    mut content: EmailContent,
    alert: &alerts::Alert,
    reader: PersonId,
) -> Result<EmailContent, Fault> {
    if !alert.kind.is_about_panel() && alert.kind != AlertKind::Unstaffed {
        return Ok(content);
    }
    let language = content.language;
    let stored = alert.interview.map_or(Ok(None), |id| query::hiring::appointment::of(db, id))?;
    let appointment = stored.map(|stored| stored.appointment);
    let round = appointment.as_ref().map_or(&alert.round, |one| &one.round).as_ref();
    let rounds =
        alert.position.map_or(Ok(Vec::new()), |id| query::hiring::position::rounds(db, id))?;
    if let Some(round) = rounds.into_iter().find(|one| round == Some(&one.id)) {
        content = content.detail(message!(language, "email-round"), round.title);
    }
    if let Some(absent) =
        query::accounts::person::by_id(db, alert.person)?.filter(|one| !one.id.0.is_nil())
    {
        content = content.detail(message!(language, "email-to-replace"), absent.display_name);
    }
    let Some(appointment) = appointment else { return Ok(content) };
    for candidate in query::interviews::interview::candidates(db, appointment.interview)? {
        let name = query::accounts::person::by_id(db, candidate)?.map(|one| one.display_name);
        content = content.detail(message!(language, "email-candidate"), name.unwrap_or_default());
    }
    let zone = query::operations::mail::zones::of(
        db,
        reader,
        greenroom_domain::interviews::interview::MemberRole::Interviewer,
    )?
    .unwrap_or(appointment.time_zone);
    let when = messages::time_in_zone(language, appointment.starts_at, &zone);
    Ok(content.detail(message!(language, "email-when"), when))
}

fn about_system(
    db: &Connection,
    app: &App,
    email: &EmailContext,
    key: &str,
) -> Result<Rendered, Fault> {
    let alert =
        query::operations::system_alerts::all(db)?.into_iter().find(|alert| alert.key == key);
    let Some(alert) = alert.filter(|_| email.to.role == Role::Admin) else {
        return Ok(Err("the task is no longer open"));
    };
    let summary = alert.what.split([':', '(']).next().unwrap_or_default();
    let summary = summary.split(". ").next().unwrap_or_default().trim_end_matches(['.', ' ']);
    // Operational alerts are in English, like the logs and the handbook.
    let language = Language::English;
    let text = greet(language, &email.to.display_name, &format!("{}\n\n{}", alert.what, alert.fix));
    let content =
        EmailContent::new(language, format!("Greenroom needs attention: {summary}"), text);
    Ok(Ok(content.button(message!(language, "task-open"), format!("{}/", base_url(app)))))
}

/// The subject and the text.
fn wording(language: Language, kind: AlertKind, name: &str) -> (String, String) {
    match kind {
        AlertKind::Adjustment => (
            message!(language, "task-adjustment-subject", name),
            message!(language, "task-adjustment-text"),
        ),
        AlertKind::Bounce => (
            message!(language, "task-bounce-subject", name),
            message!(language, "task-bounce-text"),
        ),
        AlertKind::Changed | AlertKind::Cancelled => (
            message!(language, "task-changed-subject", name),
            message!(language, "task-changed-text"),
        ),
        AlertKind::NoTime => (
            message!(language, "task-no-time-subject", name),
            message!(language, "task-no-time-text"),
        ),
        AlertKind::Withdrawal => (
            message!(language, "task-withdrawal-subject", name),
            message!(language, "task-withdrawal-text"),
        ),
        AlertKind::Reapplied => (
            message!(language, "task-reapplied-subject", name),
            message!(language, "task-reapplied-text"),
        ),
        AlertKind::Message => (
            message!(language, "task-message-subject", name),
            message!(language, "task-message-text"),
        ),
        AlertKind::Declined => (
            message!(language, "task-declined-subject", name),
            message!(language, "task-declined-text"),
        ),
        AlertKind::Vacancy => {
            (message!(language, "task-vacancy-subject"), message!(language, "task-vacancy-text"))
        }
        AlertKind::Unstaffed => (
            message!(language, "task-unstaffed-subject"),
            message!(language, "task-unstaffed-text"),
        ),
        AlertKind::Calendar => {
            (message!(language, "task-calendar-subject"), message!(language, "task-calendar-text"))
        }
        AlertKind::Hours => {
            (message!(language, "task-hours-subject"), message!(language, "task-hours-text"))
        }
    }
}
