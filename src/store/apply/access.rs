//! Ties links, consents and passwords to the credential that created them, and ends them with it.
//!
//! **Invariant:** below schema version [`ACCESS`] nothing here changes a row, because older nodes
//! must reach the same state.

use rusqlite::{Connection, params};

use crate::domain::command::{Access, Envelope, Outcome, Visit};
use crate::domain::id::{InterviewId, PersonId, SessionId};
use crate::domain::level::ACCESS;
use crate::domain::limit;
use crate::domain::may::{Action, Permission, may};
use crate::domain::person::{BY_INTERVIEW, Person, Role};
use crate::domain::refusal::Refusal;
use crate::domain::time::Time;

use super::super::query;
use super::{Step, audit, hiring, kits, people, privacy, shares, visits};

pub(super) fn apply(db: &Connection, envelope: &Envelope, step: &Access) -> Step<Outcome> {
    match step {
        Access::TokenShare { share, interview, token_hash, expires_at, token } => {
            let session = query::person::session(db, *token)?;
            let session = session.filter(|session| session.revoked_at.is_none());
            let session = session.ok_or_else(|| Refusal::denied("this token was revoked"))?;
            let expires_at = session.expires_at.min(*expires_at);
            let outcome = shares::share(db, envelope, *share, *interview, token_hash, expires_at)?;
            db.prepare_cached("UPDATE share SET token = ?2 WHERE id = ?1")?
                .execute([share.to_string(), token.to_string()])?;
            Ok(outcome)
        }
        Access::GuestConsent { interview, person, given, text, sha256, session } => {
            privacy::consent(db, envelope, *interview, *person, *given, (text, sha256))?;
            note_guest_consent(db, envelope, *interview, *person, *session)
        }
        Access::GuestDemographics { interview, demographics, session } => {
            let demographics = *demographics;
            visits::apply(db, envelope, *interview, &Visit::Describe { demographics })?;
            db.prepare_cached("UPDATE demographics SET reader = ?2 WHERE person = ?1")?
                .execute(params![envelope.by.map(|by| by.to_string()), session.to_string()])?;
            Ok(Outcome::Done)
        }
        Access::ReissueLink { interview, person, tell } => {
            reissue_link(db, envelope, *interview, *person)?;
            hiring::send(db, tell, envelope.at)?;
            Ok(Outcome::Done)
        }
        Access::DeleteKit { id } => kits::delete(db, envelope, id),
    }
}

/// Stores the guest session beside the newest consent. Staff can copy a guest's link, so a refusal
/// that another session reverses gets an audit row of its own.
fn note_guest_consent(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    person: PersonId,
    session: SessionId,
) -> Step<Outcome> {
    db.prepare_cached(
        "UPDATE consent SET guest_session = ?3 WHERE interview = ?1 AND person = ?2
         AND number = (SELECT max(number) FROM consent WHERE interview = ?1 AND person = ?2)",
    )?
    .execute([interview.to_string(), person.to_string(), session.to_string()])?;
    if query::guest::consent_reversed(db, interview, person)? {
        audit::record(db, envelope, "consent.reverse", &interview.to_string())?;
    }
    Ok(Outcome::Done)
}

fn reissue_link(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    id: PersonId,
) -> Step<()> {
    if query::person::visit(db, id, interview)?.is_none() {
        return Err(Refusal::not_found("member").into());
    }
    if !people::existing(db, id)?.may_visit() {
        let detail = "this person signs in with an account and has no guest link";
        return Err(Refusal::conflict(detail).into());
    }
    replace_links(db, id, Some(interview), envelope.at)?;
    audit::record(db, envelope, "link.reissue", &id.to_string())?;
    Ok(())
}

/// Invalidates a guest's link to one interview, or to all, and ends their sessions.
fn replace_links(db: &Connection, id: PersonId, only: Option<InterviewId>, at: Time) -> Step<()> {
    db.prepare_cached(
        "INSERT INTO guest_link (interview, person, generation)
         SELECT interview, person, 1 FROM member
         WHERE person = ?1 AND interview = coalesce(?2, interview)
         ON CONFLICT DO UPDATE SET generation = generation + 1",
    )?
    .execute(params![id.to_string(), only.map(|id| id.to_string())])?;
    people::revoke_all(db, id, at)
}

/// Follows up a change to an account. Returns the account as it is afterwards.
pub(super) fn account_changed(
    db: &Connection,
    at: Time,
    before: &Person,
    after: Person,
) -> Step<Person> {
    if !is_tracked(db)? {
        return Ok(after);
    }
    let id = after.id.to_string();
    let hires = |person: &Person| may(person, Action::In(Permission::ManageHiring)).is_ok();
    if hires(before) && !hires(&after) {
        db.execute("UPDATE person SET demoted_at = ?2 WHERE id = ?1", params![id, at.0])?;
    }
    // Links that were sent to the old address may be in a stranger's mailbox.
    if before.email != after.email && !after.joined {
        replace_links(db, after.id, None, at)?;
    }
    if matches!(after.role, Role::Candidate | Role::Observer) {
        return Ok(after);
    }
    // Staff may have seen the link through which the password was chosen. The admin who promotes
    // the account gets an invitation for it in place of that password.
    let cleared = db.execute(
        "UPDATE person SET password_hash = NULL, password_by_link = NULL, invite_expires_at = ?2,
         invite_generation = invite_generation + 1 WHERE id = ?1 AND password_by_link",
        params![id, at.plus_ms(limit::INVITE_SECONDS * 1_000).0],
    )?;
    if cleared > 0 {
        db.execute("DELETE FROM totp WHERE person = ?1", [&id])?;
        people::revoke_all(db, after.id, at)?;
    }
    people::existing(db, after.id)
}

/// Follows up a password that was set through a link; `before` is the account before that.
pub(super) fn password_set_by_link(db: &Connection, before: &Person) -> Step<()> {
    if !is_tracked(db)? {
        return Ok(());
    }
    let id = before.id.to_string();
    let by_interview = (before.invite_expires_at == Some(BY_INTERVIEW)).then_some(1);
    db.execute("UPDATE person SET password_by_link = ?2 WHERE id = ?1", params![id, by_interview])?;
    // An admin can copy such a link, so it must not open answers that were given before.
    db.execute("UPDATE demographics SET reader = '' WHERE person = ?1", [&id])?;
    Ok(())
}

/// Ends a person's share links and calendar feed, after their account was disabled or reset.
pub(super) fn end_links(db: &Connection, person: PersonId, at: Time) -> Step<()> {
    if is_tracked(db)? {
        let id = person.to_string();
        db.prepare_cached("UPDATE share SET revoked_at = ?2 WHERE by = ?1 AND revoked_at IS NULL")?
            .execute(params![id, at.0])?;
        db.prepare_cached("DELETE FROM calendar_feed WHERE person = ?1")?.execute([id])?;
    }
    Ok(())
}

/// Ends the share links that a person's revoked API tokens created.
pub(super) fn end_token_shares(db: &Connection, person: PersonId, at: Time) -> Step<()> {
    if is_tracked(db)? {
        db.prepare_cached(
            "UPDATE share SET revoked_at = ?2 WHERE by = ?1 AND revoked_at IS NULL AND EXISTS (
                 SELECT 1 FROM session AS s
                 WHERE s.id = share.token AND s.revoked_at IS NOT NULL)",
        )?
        .execute(params![person.to_string(), at.0])?;
    }
    Ok(())
}

fn is_tracked(db: &Connection) -> Step<bool> {
    Ok(query::level::current(db)? >= ACCESS)
}
