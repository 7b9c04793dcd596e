//! What follows from a change to an account: links, shares and passwords that must end with it.

use greenroom_domain::accounts::person::{BY_INTERVIEW, Person, Role};
use greenroom_domain::hiring::booking::lifecycle::BookingEvent;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, Permission, may};
use greenroom_domain::schema_version::{ACCESS, PLAN_CHANGES};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::revoke_all;
use crate::apply::ApplyResult;
use crate::apply::accounts::existing;
use crate::apply::accounts::sign_in_methods::hide_survey_answers;
use crate::apply::hiring::booking_links;
use crate::query;
use crate::query::hiring::booking::LinkScope;

/// Follows up a change to an account. Returns the account as it is afterwards.
pub(in crate::apply) fn account_changed(
    db: &Connection,
    at: Time,
    before: &Person,
    after: Person,
) -> ApplyResult<Person> {
    if !is_tracked(db)? {
        return Ok(after);
    }
    crate::apply::hiring::departures::account_changed(db, at, (before, &after))?;
    let id = after.id.to_string();
    let hires = |person: &Person| may(person, AccessRequest::In(Permission::ManageHiring)).is_ok();
    if hires(before) && !hires(&after) {
        db.execute("UPDATE person SET demoted_at = ?2 WHERE id = ?1", params![id, at.0])?;
    }
    if before.email != after.email {
        address_changed(db, at, after.id)?;
    }
    if before.disabled && !after.disabled {
        owe_missed_invitations(db, at, after.id)?;
        crate::apply::accounts::directory::account_enabled(db, after.id)?;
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
        revoke_all(db, after.id, at)?;
    }
    existing(db, after.id)
}

/// A disabled account gets no emails. This forgets what it was not told, so that the comparison
/// after the command sends the invitation or the cancellation.
fn owe_missed_invitations(db: &Connection, at: Time, person: PersonId) -> ApplyResult<()> {
    if query::schema_version::current(db)? < PLAN_CHANGES {
        return Ok(());
    }
    let missed = "person = ?1 AND starts_at > ?2 AND NOT EXISTS (
        SELECT 1 FROM delivery AS d WHERE d.interview = invitation.interview AND d.person = ?1
        AND d.event = invitation.event AND d.at >= invitation.changed_at
        AND (d.error IS NULL OR d.again_at IS NOT NULL))";
    for change in [
        "INSERT OR IGNORE INTO stale_invitation SELECT interview FROM invitation",
        "UPDATE invitation SET event = 'appointment', email = iif(event = 'cancelled', email, '')",
    ] {
        db.execute(&format!("{change} WHERE {missed}"), params![person, at.0])?;
    }
    Ok(())
}

/// Follows up a new email address.
pub(in crate::apply) fn address_changed(
    db: &Connection,
    at: Time,
    person: PersonId,
) -> ApplyResult<()> {
    crate::apply::operations::outbox::lifecycle::address_changed(db, person, at)?;
    booking_links::follow(db, at, LinkScope::Person(person), BookingEvent::AddressChanged)
}

/// Ends a person's share links and calendar feed, after their account was disabled or reset.
pub(in crate::apply) fn end_links(db: &Connection, person: PersonId, at: Time) -> ApplyResult<()> {
    if is_tracked(db)? {
        let id = person.to_string();
        db.prepare_cached("UPDATE share SET revoked_at = ?2 WHERE by = ?1 AND revoked_at IS NULL")?
            .execute(params![id, at.0])?;
        db.prepare_cached("DELETE FROM calendar_feed WHERE person = ?1")?.execute([id])?;
    }
    Ok(())
}

/// Ends the share links that a person's revoked API tokens created.
pub(in crate::apply) fn end_token_shares(
    db: &Connection,
    person: PersonId,
    at: Time,
) -> ApplyResult<()> {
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

/// Follows up a password that was set through a link; `before` is the account before that.
pub(in crate::apply) fn password_set_by_link(db: &Connection, before: &Person) -> ApplyResult<()> {
    if !is_tracked(db)? {
        return Ok(());
    }
    let id = before.id.to_string();
    let by_interview = (before.invite_expires_at == Some(BY_INTERVIEW)).then_some(1);
    db.execute("UPDATE person SET password_by_link = ?2 WHERE id = ?1", params![id, by_interview])?;
    // An admin can copy such a link, so it must not open answers that were given before.
    hide_survey_answers(db, before.id)
}

/// Invalidates a guest's link to one interview, or to all, and ends the sessions opened with it.
pub(in crate::apply) fn replace_links(
    db: &Connection,
    id: PersonId,
    only: Option<InterviewId>,
    at: Time,
) -> ApplyResult<()> {
    db.prepare_cached(
        "INSERT INTO guest_link (interview, person, generation)
         SELECT interview, person, 1 FROM member
         WHERE person = ?1 AND interview = coalesce(?2, interview)
         ON CONFLICT DO UPDATE SET generation = generation + 1",
    )?
    .execute(params![id.to_string(), only.map(|id| id.to_string())])?;
    let Some(interview) = only else { return revoke_all(db, id, at) };
    booking_links::follow(
        db,
        at,
        LinkScope::Person(id),
        BookingEvent::GuestLinkReplaced(interview),
    )?;
    if !query::hiring::position_access::known(db)? {
        return revoke_all(db, id, at);
    }
    db.prepare_cached(
        "UPDATE session SET revoked_at = ?3
         WHERE person = ?1 AND coalesce(interview = ?2, 1) AND revoked_at IS NULL",
    )?
    .execute(params![id.to_string(), interview.to_string(), at.0])?;
    Ok(())
}

pub(in crate::apply) fn is_tracked(db: &Connection) -> ApplyResult<bool> {
    Ok(query::schema_version::current(db)? >= ACCESS)
}
