//! Who is responsible for a position. It is computed, so that it holds however an owner leaves.

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::accounts::person;
use crate::query::hiring::position_access;
use crate::query::{Fault, schema_version};

/// The owner, or else the longest-serving admin, or else a manager who has access. Those who have
/// signed in come first.
pub fn responsible(db: &Connection, position: PositionId) -> Result<Option<Person>, Fault> {
    if let Some(owner) = active_owner(db, position)? {
        return Ok(Some(owner));
    }
    let mut staff = person::staff(db)?;
    staff.sort_by_key(|one| (one.role != Role::Admin, !one.joined, one.created_at, one.id));
    for account in staff {
        if position_access::manages(db, account.id, Some(position))? {
            return Ok(Some(account));
        }
    }
    Ok(None)
}

/// The owner, unless they were disabled, demoted or erased, or apply for the position.
pub fn active_owner(db: &Connection, position: PositionId) -> Result<Option<Person>, Fault> {
    let owner = db
        .prepare_cached("SELECT owner FROM position WHERE id = ?1")?
        .query_row([position], |row| row.get("owner"))
        .optional()?;
    owner.map_or(Ok(None), |owner| active_manager(db, position, owner))
}

/// A person's account, if they can sign in and manage the position.
pub fn active_manager(
    db: &Connection,
    position: PositionId,
    manager: PersonId,
) -> Result<Option<Person>, Fault> {
    let manages = position_access::manages(db, manager, Some(position))?;
    Ok(person::by_id(db, manager)?.filter(|account| manages && !account.disabled))
}

/// Whether a person is the owner or stands in for a missing one, as every admin does.
pub fn is_in_charge(db: &Connection, position: PositionId, viewer: &Person) -> Result<bool, Fault> {
    match active_owner(db, position)? {
        Some(owner) => Ok(owner.id == viewer.id),
        None if viewer.role == Role::Admin => {
            position_access::manages(db, viewer.id, Some(position))
        }
        None => Ok(responsible(db, position)?.is_some_and(|one| one.id == viewer.id)),
    }
}

/// Like [`is_in_charge`], without a manager who stands in. Any manager could become that one, by
/// adding the owner and the admins as candidates.
fn has_authority(db: &Connection, position: PositionId, viewer: &Person) -> Result<bool, Fault> {
    Ok((viewer.role == Role::Admin || active_owner(db, position)?.is_some())
        && is_in_charge(db, position, viewer)?)
}

/// Whether a person may choose the owner. An owner can change who decides, so where that is limited
/// a manager cannot take a position without being asked.
pub fn may_change(db: &Connection, position: PositionId, viewer: &Person) -> Result<bool, Fault> {
    Ok(position_access::manages(db, viewer.id, Some(position))?
        && (viewer.role == Role::Admin
            || has_authority(db, position, viewer)?
            || position_access::may_decide(db, viewer.id, Some(position))?))
}

/// Whether a person has handed this position over.
pub fn is_former(db: &Connection, position: PositionId, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM former_owner WHERE person = ?1 AND position = ?2";
    Ok(db.prepare_cached(sql)?.exists(params![person, position])?)
}

/// Whether a person decides because they are in charge and no decision maker is left.
pub(super) fn decides_instead(
    db: &Connection,
    position: PositionId,
    viewer: PersonId,
) -> Result<bool, Fault> {
    // Older nodes refuse the decision, and all nodes must decide alike.
    if schema_version::current(db)? < PLAN_CHANGES {
        return Ok(false);
    }
    let mut deciders = db.prepare_cached(
        "SELECT d.value FROM position AS p, json_each(p.body, '$.deciders') AS d WHERE p.id = ?1",
    )?;
    for decider in deciders.query_map([position], |row| row.get("value"))? {
        if active_manager(db, position, decider?)?.is_some() {
            return Ok(false);
        }
    }
    person::by_id(db, viewer)?.map_or(Ok(false), |viewer| has_authority(db, position, &viewer))
}

/// Whether a person can become the owner, which gives them access even if it is restricted.
pub fn could_own(db: &Connection, position: PositionId, person: PersonId) -> Result<bool, Fault> {
    Ok(position_access::manages(db, person, None)?
        && crate::query::hiring::booking::can_interview(db, position, person)?)
}
