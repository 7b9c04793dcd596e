//! Renders the email about an urgent task.
//!
//! **Invariant:** it has nothing that a candidate wrote or requested, which may concern their
//! health. A mailbox is outside erasure and retention.

use greenroom_domain::operations::SYSTEM_ALERT_PREFIX;
use greenroom_domain::person::Role;
use greenroom_domain::tasks::AlertKind;
use greenroom_store::Fault;
use greenroom_store::query::tasks::alerts;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url};

pub(crate) fn render(db: &Connection, app: &App, email: &EmailContext) -> Result<Rendered, Fault> {
    if let Some(key) = email.queued.reference.strip_prefix(SYSTEM_ALERT_PREFIX) {
        return about_system(db, app, email, key);
    }
    let alert = match alerts::by_id(db, &email.queued.reference)? {
        Some(alert) if alerts::needs(db, &alert, &email.to)? => alert,
        _ => return Ok(Err("the task is no longer open")),
    };
    let person = query::person::by_id(db, alert.person)?;
    let name = person.map(|person| person.display_name).unwrap_or_default();
    let (subject, text) = wording(alert.kind, &name);
    let (label, path) = match alert.kind {
        AlertKind::Calendar => ("Check your calendar", "/availability"),
        AlertKind::Hours => ("Set your hours", "/availability"),
        AlertKind::Message => ("Read the message", "/"),
        _ => ("Open your tasks", "/"),
    };
    let text = format!("Hello {},\n\n{text}", email.to.display_name);
    let content = EmailContent::new(subject, text).about(&email.values);
    Ok(Ok(content.button(label, format!("{}{path}", base_url(app)))))
}

fn about_system(
    db: &Connection,
    app: &App,
    email: &EmailContext,
    key: &str,
) -> Result<Rendered, Fault> {
    let alert = query::system_alerts::all(db)?.into_iter().find(|alert| alert.key == key);
    let Some(alert) = alert.filter(|_| email.to.role == Role::Admin) else {
        return Ok(Err("the task is no longer open"));
    };
    let summary = alert.what.split([':', '(']).next().unwrap_or_default();
    let summary = summary.split(". ").next().unwrap_or_default().trim_end_matches(['.', ' ']);
    let text = format!("Hello {},\n\n{}\n\n{}", email.to.display_name, alert.what, alert.fix);
    let content = EmailContent::new(format!("Greenroom needs attention: {summary}"), text);
    Ok(Ok(content.button("Open your tasks", format!("{}/", base_url(app)))))
}

/// The subject and the text.
fn wording(kind: AlertKind, name: &str) -> (String, &'static str) {
    match kind {
        AlertKind::Adjustment => (
            format!("{name} requested an adjustment"),
            "Please read the request and arrange it before the interview. For the candidate's \
             privacy, the details are not in this email.",
        ),
        AlertKind::Bounce => (
            format!("An email to {name} was not delivered"),
            "They have not received it. Please check their email address, or contact them in \
             another way.",
        ),
        AlertKind::NoTime => (
            format!("None of the times works for {name}"),
            "The candidate is waiting for you to offer other interview times.",
        ),
        AlertKind::Withdrawal => (
            format!("{name} withdrew their application"),
            "Any upcoming interviews for this position are cancelled.",
        ),
        AlertKind::Message => (
            format!("{name} sent a message before their interview"),
            "The candidate wrote in the interview's chat, and may be waiting for a reply. For \
             their privacy, the message is not in this email.",
        ),
        AlertKind::Calendar => (
            "Your calendar cannot be read".to_owned(),
            "Candidates may be offered times at which you are busy. After a day they are offered \
             none with you. Please check the link to your calendar.",
        ),
        AlertKind::Hours => (
            "Set your interview hours".to_owned(),
            "A candidate was invited to choose an interview time, and cannot book you until you \
             set your weekly hours.",
        ),
    }
}
