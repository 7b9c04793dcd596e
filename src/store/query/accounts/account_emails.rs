//! Which accounts may be sent a link that sets their password.

use greenroom_domain::accounts::person::{BY_INTERVIEW, Person, Role};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::FORGOT_PASSWORD_MS;
use greenroom_domain::schema_version::{DELETIONS, IDENTITY};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use crate::Fault;
use crate::query::accounts::sign_in_method;
use crate::query::operations::mail::known;
use crate::query::operations::mailbox_usage::MailboxLimit;
use crate::query::schema_version;

/// "Forgot password" emails to one person in an hour: enough for one that went astray.
const FORGOT_PER_PERSON_MAX: u32 = 3;
/// The same, however often they change their password, which ends their earlier links.
const FORGOT_SHARE: u32 = 2 * FORGOT_PER_PERSON_MAX;
/// The same for all accounts, which protects the outbox and the mail server's quota.
const FORGOT_MAX: u32 = 600;

/// Whether a signed-in admin made the account's current invitation, which may have expired.
pub fn is_approved(db: &Connection, person: &Person) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM approved_invitation WHERE person = ?1 AND generation = ?2";
    let id = person.id;
    Ok(db.prepare_cached(sql)?.exists(params![id, person.invite_generation])?)
}

/// Whether the account has a password.
pub fn has_password(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM person WHERE id = ?1 AND password_hash IS NOT NULL";
    Ok(db.prepare_cached(sql)?.exists([person])?)
}

/// Whether a person has joined or was invited to, unlike a guest or an applicant.
pub fn is_meant_to_sign_in(person: &Person) -> bool {
    let has_account = person.joined || person.invite_expires_at != Some(BY_INTERVIEW);
    has_account && !person.disabled && person.role != Role::Service
}

/// Whether an account can sign in. One from a provider or a directory is not `joined` while it has
/// an admin's link. Older nodes take that for an invitation, and all nodes must decide alike.
pub fn is_in_use(db: &Connection, person: &Person) -> Result<bool, Fault> {
    Ok(person.joined
        || schema_version::current(db)? >= IDENTITY
            && !sign_in_method::identities(db, person.id)?.is_empty())
}

/// Whether a person has not joined, and has no invitation that may be emailed.
pub fn needs_invitation(db: &Connection, person: &Person, now: Time) -> Result<bool, Fault> {
    Ok(!(is_in_use(db, person)? || person.is_invited(now) && is_approved(db, person)?))
}

/// Whether "Forgot password" sends this person an email now.
pub fn may_request_reset(db: &Connection, person: &Person, now: Time) -> Result<bool, Fault> {
    if !known(db)? || !is_meant_to_sign_in(person) {
        return Ok(false);
    }
    // Older nodes email neither of these, and all nodes must decide alike.
    if schema_version::current(db)? < IDENTITY
        && (person.is_unconfirmed() || needs_invitation(db, person, now)?)
    {
        return Ok(false);
    }
    if person.is_unconfirmed() && !MailboxLimit::Resets.allows(db, person.shown_email(), now)? {
        return Ok(false);
    }

    // Links of an earlier generation no longer work, so they do not count against the person.
    let mut statement = db.prepare_cached(
        "SELECT count(*), coalesce(sum(person = ?1), 0),
             coalesce(sum(person = ?1 AND reference = ?2), 0)
         FROM email_log WHERE event = 'password.forgot' AND at > ?3",
    )?;
    let since = now.plus_ms(-FORGOT_PASSWORD_MS).0;
    let key = (person.id.to_string(), person.invite_generation.to_string(), since);
    let counts = |row: &rusqlite::Row<'_>| <(u32, u32, u32)>::try_from(row);
    let (all, own, working) = statement.query_row(key, counts)?;
    // Older nodes have no share, and all nodes must decide alike.
    let has_share = own < FORGOT_SHARE || schema_version::current(db)? < DELETIONS;
    // Anyone with a join link can make typed addresses, so they leave half to the others.
    let all_max = if person.is_unconfirmed() { FORGOT_MAX / 2 } else { FORGOT_MAX };
    Ok(all < all_max && has_share && working < FORGOT_PER_PERSON_MAX)
}

/// Why the email with a person's pending invitation or reset link failed.
pub fn link_error(db: &Connection, person: PersonId) -> Result<Option<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT e.error FROM person AS p CROSS JOIN email_log AS e
         WHERE p.id = ?1 AND e.person = ?1 AND e.position IS NULL AND e.state = 'failed'
         AND e.event IN ('account.invitation', 'password.reset')
         AND e.reference = CAST(p.invite_generation AS TEXT)",
    )?;
    let found = statement.query_row([person], |row| row.get::<_, Option<String>>(0));
    Ok(found.optional()?.flatten())
}
