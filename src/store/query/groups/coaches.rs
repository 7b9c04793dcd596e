//! Finds who coaches a group now, and the groups that have lost or would lose their last coach.
//!
//! Nothing here is stored. It follows from the accounts, so it holds whichever way a coach goes:
//! by disabling, erasure, a new role or the directory.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::{Group, GroupRole};
use greenroom_domain::id::GroupId;
use rusqlite::Connection;

use super::{may_coach, people, read, rows};
use crate::Fault;

/// The rest of a query for the active groups `g` in which no member may coach, as in [`may_coach`].
pub(super) const WITHOUT_COACH: &str = "FROM coaching_group AS g WHERE g.archived_at IS NULL
    AND NOT EXISTS (SELECT 1 FROM group_member AS m CROSS JOIN person AS p ON p.id = m.person
        WHERE m.group_id = g.id AND m.is_coach = 1
        AND NOT p.disabled AND (p.role = 'admin' OR p.id IN coach))";

/// The coaches who can read a group's hand-ins now, by name.
pub fn of_group(db: &Connection, group: GroupId) -> Result<Vec<Person>, Fault> {
    let mut found = Vec::new();
    for coach in people(db, group, GroupRole::Coach)? {
        if may_coach(db, &coach)? {
            found.push(coach);
        }
    }
    Ok(found)
}

/// The active groups that have no such coach, oldest first.
pub fn groups_without(db: &Connection, items_max: usize) -> Result<Vec<Group>, Fault> {
    let sql = format!("SELECT g.* {WITHOUT_COACH} ORDER BY g.id LIMIT ?1");
    rows(db, &sql, [items_max as i64], read)
}

/// The active groups whose only such coach is this person, oldest first.
pub fn groups_depending_on(db: &Connection, person: &Person) -> Result<Vec<Group>, Fault> {
    let mut found = Vec::new();
    for group in super::active(db, person.id, GroupRole::Coach)? {
        if of_group(db, group.id)?.iter().map(|coach| coach.id).eq([person.id]) {
            found.push(group);
        }
    }

    found.sort_by_key(|group| group.id.0);
    Ok(found)
}
