//! Stores and queues the emails that staff write to candidates, and deletes them for retention.

use greenroom_domain::command::{DecisionEmail, Delivery, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::appointment::invitation::EmailKind;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::operations::mail::WrittenKind;
use greenroom_domain::operations::mail::lifecycle::EmailEvent;
use greenroom_domain::operations::privacy::DeletionCounts;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use uuid::Uuid;

use crate::apply::ApplyResult;
use crate::apply::hiring::screening::told;
use crate::apply::hiring::stale_rows;
use crate::apply::operations::outbox;
use crate::{audit, query, tables};

/// Emails to one candidate about one position: one for each of many rounds, and corrections.
const PER_CANDIDATE_MAX: usize = 50;

pub(in crate::apply) fn queue(
    db: &Connection,
    envelope: &Envelope,
    position: PositionId,
    emails: &[DecisionEmail],
    kind: Option<WrittenKind>,
    send_at: Option<Time>,
) -> ApplyResult<()> {
    let mut deliveries = Vec::new();
    for DecisionEmail { id, person, subject, text } in emails {
        let latest = query::hiring::position::round_interviews_of(db, position, *person)?.pop();
        let interview = latest.map(|latest| latest.interview);
        if interview.is_none() && !query::hiring::position::has_applicant(db, position, *person)? {
            return Err(Refusal::not_found("candidate").into());
        }
        let earlier =
            query::hiring::appointment::decision_email::to_candidate(db, position, *person)?;
        if earlier.len() >= PER_CANDIDATE_MAX {
            let detail = format!(
                "a candidate can be sent {PER_CANDIDATE_MAX} emails about one position; write to \
                 {person} from your own email app"
            );
            return Err(Refusal::conflict(detail).into());
        }

        let kind = prepare(db, envelope, (position, *person), kind, send_at.is_some())?;
        db.prepare_cached(
            "INSERT INTO decision_email (id, position, person, interview, by, at, subject, text)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
        )?
        .execute(params![
            id.to_string(),
            position.to_string(),
            person.to_string(),
            interview.map(|id| id.to_string()),
            envelope.by.map(|by| by.to_string()),
            envelope.at.0,
            subject,
            text
        ])?;
        if let Some(kind) = kind {
            db.prepare_cached("UPDATE decision_email SET kind = ?2, send_at = ?3 WHERE id = ?1")?
                .execute(params![id.to_string(), kind.as_str(), send_at.map(|at| at.0)])?;
        }

        audit::record(db, envelope, "candidate.email", person)?;
        deliveries.push(Delivery {
            id: *id,
            interview: interview.unwrap_or(InterviewId(Uuid::nil())),
            event: EmailKind::Decision.as_str().to_owned(),
            person: Some(*person),
            hook: None,
        });
    }

    outbox::send(db, &deliveries, envelope.at)?;
    if let Some(due) = send_at {
        for delivery in deliveries {
            outbox::lifecycle::handle(db, delivery.id, EmailEvent::Scheduled(due))?;
        }
    }
    Ok(())
}

/// Records what a new email means for its application, and returns the kind to store.
fn prepare(
    db: &Connection,
    envelope: &Envelope,
    application: (PositionId, PersonId),
    kind: Option<WrittenKind>,
    is_held: bool,
) -> ApplyResult<Option<WrittenKind>> {
    if kind == Some(WrittenKind::Other) {
        return Ok(kind);
    }

    let is_rejection = kind.is_some()
        && query::hiring::rejection_emails::known(db)?
        && told::state(db, application, envelope.by)?.is_some();
    if is_rejection {
        crate::apply::hiring::rejection_emails::cancel_held(db, application, envelope.at)?;
    } else if is_held {
        let person = application.1;
        let detail = format!("{person} is not rejected, so no rejection can be held for them");
        return Err(Refusal::conflict(detail).with_key(ErrorKey::Stale).into());
    }

    // A held email counts only while it exists: erasing its interview deletes it unsent.
    if is_held {
        stale_rows::mark_person(db, application.1)?;
    } else {
        told::before_email(db, envelope, application)?;
    }
    Ok(kind.filter(|_| is_rejection))
}

/// Deletes the emails about a position, or one of its candidates, at the end of their retention.
pub(in crate::apply) fn expire(
    db: &Connection,
    position: PositionId,
    only: Option<PersonId>,
    counts: &mut DeletionCounts,
) -> ApplyResult<()> {
    let all = [("decision_email", "person"), ("email_note", "person"), ("email_log", "candidate")];
    for (table, candidate) in all {
        if !tables::has(db, table)? {
            continue;
        }
        let whose = only.map(|id| format!("AND {candidate} = '{id}'")).unwrap_or_default();
        // A hold on a person who was removed from the position does not stop its retention.
        let expired = format!(
            "position = ?1 {whose} AND NOT EXISTS
             (SELECT 1 FROM hold WHERE ended_at IS NULL AND person = {table}.{candidate})"
        );
        outbox::lifecycle::before_deleting(db, table, (&expired, &position.to_string()))?;
        let sql = format!("DELETE FROM {table} WHERE {expired}");
        let deleted = db.execute(&sql, [position.to_string()])?;
        if deleted > 0 {
            *counts.entry(table.to_owned()).or_default() += deleted as u64;
        }
    }
    Ok(())
}
