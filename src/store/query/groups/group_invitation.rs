//! Queries for the people whom a coach has invited to a group.

use greenroom_domain::groups::joining::{
    DAY_MS, EMAILS_PER_MAILBOX_MAX, INVITATION_MS, INVITATIONS_MAX, Invitee,
};
use greenroom_domain::id::{GroupId, InvitationId, PersonId};
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::schema_version::{GROUPS, TERMS};
use greenroom_domain::time::Time;
use rusqlite::{Connection, Params, params};

use super::coaches::WITHOUT_COACH;
use crate::query::operations::mail;
use crate::query::{Fault, schema_version, time, word};

/// The pause after an attempt that the mail server deferred.
const RETRY_MS: i64 = 5 * 60 * 1_000;

/// The condition that a legal hold covers the recipient of a row.
pub(crate) const IS_HELD: &str = "EXISTS (
    SELECT 1 FROM hold AS h CROSS JOIN person AS p ON p.id = h.person WHERE h.ended_at IS NULL
    AND group_invitation.email IN (p.email, p.sign_in_email))";

/// A person on a group's list who has not joined.
#[derive(Clone, Debug)]
pub struct GroupInvitation {
    /// The person.
    pub to: Invitee,
    /// The group.
    pub group: GroupId,
    /// The coach, unless they were erased.
    pub by: Option<PersonId>,
    /// When they were added.
    pub invited_at: Time,
    /// What became of the email.
    pub state: EmailState,
    /// Whether an email was attempted before.
    pub was_tried: bool,
}

/// A group's list, by name. It has at most [`INVITATIONS_MAX`] entries.
pub fn of_group(db: &Connection, group: GroupId) -> Result<Vec<GroupInvitation>, Fault> {
    select(db, "group_id = ?1 ORDER BY name COLLATE NOCASE, email", [group])
}

/// The invitation with this id.
pub fn by_id(db: &Connection, id: InvitationId) -> Result<Option<GroupInvitation>, Fault> {
    Ok(select(db, "id = ?1", [id.to_string()])?.pop())
}

/// The newest invitations to an address, as many as it can be sent in a day.
pub fn to_address(db: &Connection, email: &str) -> Result<Vec<GroupInvitation>, Fault> {
    select(db, "email = ?1 ORDER BY +id DESC LIMIT ?2", params![email, EMAILS_PER_MAILBOX_MAX])
}

/// The invitations to email next. Coaches take turns. Those of a group without a coach wait for one.
pub fn due(db: &Connection, now: Time, items_max: usize) -> Result<Vec<InvitationId>, Fault> {
    // In both directions, because the clock can go back.
    let sql = format!(
        "SELECT id FROM group_invitation INDEXED BY group_invitation_waiting
        WHERE state = 'waiting' AND is_listed AND (tried_at IS NULL OR abs(?1 - tried_at) >= ?2)
        AND group_id NOT IN (SELECT g.id {WITHOUT_COACH})
        ORDER BY row_number() OVER (PARTITION BY group_invitation.by ORDER BY tried_at, id), id
        LIMIT ?3"
    );
    ids(db, &sql, params![now.0, RETRY_MS, items_max as i64])
}

/// The number of invitations that are still to be emailed.
pub fn waiting(db: &Connection) -> Result<u32, Fault> {
    let sql = "SELECT count(*) FROM group_invitation WHERE state = 'waiting' AND is_listed";
    Ok(db.prepare_cached(sql)?.query_row([], |row| row.get(0))?)
}

/// The next invitations to delete: old ones, and those that only a legal hold had kept.
pub fn expired(db: &Connection, now: Time) -> Result<Vec<InvitationId>, Fault> {
    let sql = format!(
        "SELECT id FROM group_invitation WHERE (is_listed = 0 OR is_listed = 1 AND invited_at < ?1)
         AND (is_listed OR NOT {IS_HELD}) ORDER BY +id LIMIT ?2"
    );

    // Older nodes keep them for 90 days, and all nodes must have the same rows.
    let kept_ms = if schema_version::current(db)? < TERMS { 90 * DAY_MS } else { INVITATION_MS };
    ids(db, &sql, [now.plus_ms(-kept_ms).0, INVITATIONS_MAX as i64])
}

fn ids(db: &Connection, sql: &str, values: impl Params) -> Result<Vec<InvitationId>, Fault> {
    if schema_version::current(db)? < GROUPS {
        return Ok(Vec::new());
    }
    mail::facts::ids(db, sql, values)
}

fn select(db: &Connection, rest: &str, values: impl Params) -> Result<Vec<GroupInvitation>, Fault> {
    let sql = format!("SELECT * FROM group_invitation WHERE is_listed AND {rest}");
    let mut statement = db.prepare_cached(&sql)?;
    let rows = statement.query_map(values, |row| {
        Ok(GroupInvitation {
            to: Invitee { id: row.get("id")?, name: row.get("name")?, email: word(row, "email")? },
            group: row.get("group_id")?,
            by: row.get("by")?,
            invited_at: time(row, "invited_at")?,
            state: word(row, "state")?,
            was_tried: row.get::<_, Option<i64>>("tried_at")?.is_some(),
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}
