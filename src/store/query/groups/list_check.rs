//! Reads the coaches' task to check a class list, on which an erased member may have stayed.

use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::class_list::{self, ListRow};
use super::rows;
use crate::Fault;
use crate::query::time;

/// A group's open task.
pub struct ListCheck {
    /// When the latest of those members was erased.
    pub erased_at: Time,
    /// The rows without a member, and whether each is likely to be an erased member's.
    pub rows: Vec<(ListRow, bool)>,
}

/// The task of a group. It has none while every row has a member.
pub fn of(db: &Connection, group: GroupId) -> Result<Option<ListCheck>, Fault> {
    let sql = "SELECT id, at FROM list_check WHERE group_id = ?1";
    let noted: Vec<(String, Time)> =
        rows(db, sql, [group], |row| Ok((row.get("id")?, time(row, "at")?)))?;
    let Some(erased_at) = noted.iter().map(|(_, at)| *at).max() else { return Ok(None) };

    let mut found = Vec::new();
    for row in free_rows(db, group)? {
        let id = row.id.to_string();
        found.push((row, noted.iter().any(|(likely, _)| *likely == id)));
    }
    found.sort_by_cached_key(|(row, is_likely)| (!*is_likely, row.details.name.sort_key()));
    Ok((!found.is_empty()).then_some(ListCheck { erased_at, rows: found }))
}

/// The rows of a class list that no account is attached to.
pub(crate) fn free_rows(db: &Connection, group: GroupId) -> Result<Vec<ListRow>, Fault> {
    let all = class_list::unloaded_students(db, group)?.into_iter().map(|it| it.row);
    Ok(all.filter(|row| row.person.is_none()).collect())
}

/// The groups in which a person is or was a member.
pub(crate) fn groups_of(db: &Connection, person: PersonId) -> Result<Vec<GroupId>, Fault> {
    let sql = "SELECT group_id FROM group_member WHERE person = ?1 AND NOT is_coach
        UNION SELECT group_id FROM former_member WHERE person = ?1 ORDER BY 1";
    rows(db, sql, [person], |row| row.get(0))
}

/// Whether one of a coach's groups has the task, archived or not.
pub fn waits_for(db: &Connection, coach: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT group_id FROM group_member WHERE person = ?1 AND is_coach
        AND group_id IN (SELECT group_id FROM list_check)";
    let groups: Vec<GroupId> = rows(db, sql, [coach], |row| row.get(0))?;
    for group in groups {
        if of(db, group)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether a person has no listed row in one of their groups. It does not show whether that group
/// has a class list, which a member must not learn.
pub fn lacks_row(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM class_list_row
        WHERE person = ?1 AND group_id = ?2 AND +version = 0 AND is_listed";
    for group in groups_of(db, person)? {
        if !db.prepare_cached(sql)?.exists(params![person, group])? {
            return Ok(true);
        }
    }
    Ok(false)
}
