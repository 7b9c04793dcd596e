//! Renders the email about an urgent task.
//!
//! **Invariant:** it has nothing that a candidate wrote or requested, which may concern their
//! health. A mailbox is outside erasure and retention.

use greenroom_domain::id::PersonId;
use greenroom_domain::operations::SYSTEM_ALERT_PREFIX;
use greenroom_domain::person::Role;
use greenroom_domain::tasks::AlertKind;
use greenroom_export::icalendar::in_zone;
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
        AlertKind::Declined | AlertKind::Vacancy => ("Choose a replacement", "/"),
        _ => ("Open your tasks", "/"),
    };
    let text = format!("Hello {},\n\n{text}", email.to.display_name);
    let content = EmailContent::new(subject, text).about(&email.values);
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
    let stored = alert.interview.map_or(Ok(None), |id| query::appointment::of(db, id))?;
    let appointment = stored.map(|stored| stored.appointment);
    let round = appointment.as_ref().map_or(&alert.round, |one| &one.round).as_ref();
    let rounds = alert.position.map_or(Ok(Vec::new()), |id| query::position::rounds(db, id))?;
    if let Some(round) = rounds.into_iter().find(|one| round == Some(&one.id)) {
        content = content.detail("Round", round.title);
    }
    if let Some(absent) = query::person::by_id(db, alert.person)?.filter(|one| !one.id.0.is_nil()) {
        content = content.detail("To replace", absent.display_name);
    }
    let Some(appointment) = appointment else { return Ok(content) };
    for candidate in query::interview::candidates(db, appointment.interview)? {
        let name = query::person::by_id(db, candidate)?.map(|one| one.display_name);
        content = content.detail("Candidate", name.unwrap_or_default());
    }
    let zone =
        query::mail::zones::of(db, reader, greenroom_domain::interview::MemberRole::Interviewer)?
            .unwrap_or(appointment.time_zone);
    Ok(content.detail("When", in_zone(appointment.starts_at, &zone)))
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
        AlertKind::Changed | AlertKind::Cancelled => (
            format!("Tell {name} about a change to their interview"),
            "Email was off at the time, so neither they nor the interviewers have been told.",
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
        AlertKind::Declined => (
            format!("{name} declined an interview"),
            "Please choose a colleague to take their place. Your tasks show who is free. The \
             candidate has not been told, and keeps their time and link.",
        ),
        AlertKind::Vacancy => (
            "An interview needs another interviewer".to_owned(),
            "One of its interviewers is no longer available. Your tasks list every interview that \
             this affects, and who is free. Candidates keep their time and link.",
        ),
        AlertKind::Unstaffed => (
            "Candidates cannot book: no interviewer is left".to_owned(),
            "Please add an interviewer to this round. The booking links that were sent then offer \
             times again.",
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
