//! Applies the commands on the mail server, the templates and readers' time zones.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::operations::mail::{
    DeliveryCommand, EmailTemplate, MailCommand, MailSettings, TemplateText,
};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::outbox;
use crate::apply::hiring::schedule::decision_emails;
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &MailCommand,
) -> ApplyResult<Applied> {
    match step {
        MailCommand::SetServer { settings } => set_server(db, envelope, settings.as_ref()),
        MailCommand::SetTemplate { template, text, replaces } => {
            set_template(db, envelope, *template, text.as_ref(), replaces.as_ref())
        }
        MailCommand::SetTranslation { template, language, text, replaces } => set_translation(
            db,
            envelope,
            (*template, language.as_str()),
            text.as_ref(),
            replaces.as_ref(),
        ),
        MailCommand::ApproveInvitation { person, send } => {
            crate::apply::accounts::account_emails::approve(db, envelope, *person, *send)
        }
        MailCommand::ForgotPassword { person } => {
            crate::apply::accounts::account_emails::forgot_password(db, envelope, *person)
        }
        MailCommand::ResetPassword { person, generation, password_hash } => {
            crate::apply::accounts::account_emails::reset_password(
                db,
                envelope,
                (*person, *generation),
                password_hash,
            )
        }
        MailCommand::WriteToCandidates { position, emails, kind, send_at } => {
            decision_emails::queue(db, envelope, *position, emails, Some(*kind), *send_at)
        }
        MailCommand::AddBookingNote { position, round, people, text } => {
            people.iter().try_for_each(|person| {
                crate::apply::hiring::email_notes::add_to_link(
                    db,
                    (*position, *person),
                    round,
                    text,
                )
            })
        }
        MailCommand::AddMoveNote { interview, text } => {
            crate::apply::hiring::moves::add_note(db, envelope, *interview, text)
        }
        MailCommand::AddCancellationNote { interview, text } => {
            crate::apply::hiring::email_notes::add_to_cancellation(db, envelope, *interview, text)
        }
    }?;
    Ok(Applied { outcome: Some(CommandOutcome::Done), events: None })
}

pub(in crate::apply) fn apply_delivery(
    db: &Connection,
    at: Time,
    step: &DeliveryCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        DeliveryCommand::Record { delivery, attempt } => outbox::record(db, *delivery, attempt, at),
        DeliveryCommand::RequireWaiting { deliveries } => outbox::require_waiting(db, deliveries),
        DeliveryCommand::ReportZone { person, time_zone } => {
            set_zone(db, *person, "reported", time_zone)
        }
        DeliveryCommand::ChooseZone { person, time_zone } => {
            set_zone(db, *person, "booked", time_zone)
        }
        DeliveryCommand::StoreSealed { id, sealed } => {
            let sql = "INSERT OR IGNORE INTO sealed_email (id, at, sealed) VALUES (?1, ?2, ?3)";
            db.execute(sql, params![id.to_string(), at.0, sealed])?;
            Ok(())
        }
        DeliveryCommand::DeleteSealed { id } => {
            db.execute("DELETE FROM sealed_email WHERE id = ?1", [id.to_string()])?;
            Ok(())
        }
    }?;
    Ok(CommandOutcome::Done)
}

fn set_zone(db: &Connection, person: PersonId, column: &str, zone: &str) -> ApplyResult<()> {
    db.prepare_cached(&format!(
        "INSERT INTO person_zone (person, {column}) SELECT id, ?2 FROM person WHERE id = ?1
         ON CONFLICT DO UPDATE SET {column} = ?2"
    ))?
    .execute(params![person, zone])?;
    Ok(())
}

/// Records who receives the replies to an interview's emails, unless one is recorded already.
pub(in crate::apply) fn set_scheduler(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> ApplyResult<()> {
    if query::operations::mail::known(db)? {
        db.prepare_cached(
            "INSERT OR IGNORE INTO interview_scheduler SELECT ?1, id FROM person
             WHERE id = ?2 AND role IN ('interviewer', 'manager', 'admin')",
        )?
        .execute(params![interview, person])?;
    }
    Ok(())
}

fn set_server(
    db: &Connection,
    envelope: &Envelope,
    settings: Option<&MailSettings>,
) -> ApplyResult<()> {
    let Some(settings) = settings else {
        db.execute("DELETE FROM mail_server", [])?;
        return Ok(audit::record(db, envelope, "mail.remove", "")?);
    };
    super::public_address::infer(db, envelope.at, &settings.base_url)?;
    let body = serde_json::to_string(settings)?;
    db.execute("INSERT OR REPLACE INTO mail_server VALUES (1, ?1)", [body])?;
    db.execute("INSERT OR IGNORE INTO email_enabled VALUES (1)", [])?;
    // The new settings may be the fix that queued emails are waiting for.
    let retry = "UPDATE delivery SET again_at = ?1 WHERE again_at > ?1 AND hook IS NULL";
    let not_held = query::hiring::rejection_emails::not_held_sql(db)?;
    db.execute(&format!("{retry} AND {not_held}"), [envelope.at.0])?;
    let address = format!("{}:{}", settings.host, settings.port);
    Ok(audit::record(db, envelope, "mail.server", &address)?)
}

fn set_template(
    db: &Connection,
    envelope: &Envelope,
    template: EmailTemplate,
    text: Option<&TemplateText>,
    replaces: Option<&TemplateText>,
) -> ApplyResult<()> {
    let stored = query::operations::mail::template(db, template)?;
    if stored.as_ref() == text {
        return Ok(());
    }
    if stored.as_ref() != replaces {
        return Err(stale_template().into());
    }
    let name = template.as_str();
    db.execute("DELETE FROM email_template WHERE name = ?1", [name])?;
    if let Some(TemplateText { subject, text }) = text {
        db.execute("INSERT INTO email_template VALUES (?1, ?2, ?3)", params![name, subject, text])?;
    }
    Ok(audit::record(db, envelope, "mail.template", name)?)
}

fn set_translation(
    db: &Connection,
    envelope: &Envelope,
    (template, language): (EmailTemplate, &str),
    text: Option<&TemplateText>,
    replaces: Option<&TemplateText>,
) -> ApplyResult<()> {
    let stored = query::operations::mail::translation(db, template, language)?;
    if stored.as_ref() == text {
        return Ok(());
    }
    if stored.as_ref() != replaces {
        return Err(stale_template().into());
    }
    let name = template.as_str();
    let delete = "DELETE FROM email_template_translation WHERE name = ?1 AND language = ?2";
    db.execute(delete, [name, language])?;
    if let Some(TemplateText { subject, text }) = text {
        let insert = "INSERT INTO email_template_translation VALUES (?1, ?2, ?3, ?4)";
        db.execute(insert, params![name, language, subject, text])?;
    }
    Ok(audit::record(db, envelope, "mail.template", format!("{name} ({language})"))?)
}

fn stale_template() -> Refusal {
    Refusal::conflict("this template has changed since you opened it; load it again")
        .about("base")
        .with_key(ErrorKey::Stale)
}
