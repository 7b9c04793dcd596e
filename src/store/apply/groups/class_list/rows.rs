//! Writes the rows of a class list. Under a legal hold, what a row said before is kept as a hidden
//! version: a refusal would reveal the hold to a coach.

use greenroom_domain::id::{ClassListRowId, GroupId};
use greenroom_domain::operations::privacy::HELD_VERSIONS_MAX;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::groups::class_list::{self, IS_HELD, ListRow};
use crate::tables::has;

/// Adds or replaces a row.
pub(super) fn save(db: &Connection, at: Time, group: GroupId, row: &ListRow) -> Result<(), Fault> {
    let id = row.id.to_string();
    if class_list::select(db, "id = ?1", [&id])?.first().is_some_and(|old| old != row) {
        delete(db, row.id)?;
    }

    let details = &row.details;
    db.prepare_cached(
        "INSERT OR REPLACE INTO class_list_row
         VALUES (?1, 0, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12)",
    )?
    .execute(params![
        id,
        group,
        row.person,
        details.name.full,
        details.name.given,
        details.name.surname,
        details.student_number,
        details.section,
        details.email.as_ref().map(Email::as_str),
        row.is_listed,
        at.0,
        row.uncorrected.as_ref().map(serde_json::to_string).transpose()?
    ])?;
    Ok(())
}

/// Takes a row from its account. One that only held corrections for that account is deleted.
pub(super) fn release(
    db: &Connection,
    at: Time,
    group: GroupId,
    row: &ListRow,
) -> Result<(), Fault> {
    if row.is_listed {
        save(db, at, group, &ListRow { person: None, ..row.clone() })
    } else {
        delete(db, row.id)
    }
}

/// Deletes a row. At the limit of held versions, the last one gives way.
pub(super) fn delete(db: &Connection, id: ClassListRowId) -> Result<(), Fault> {
    db.prepare_cached(&format!(
        "UPDATE OR REPLACE class_list_row
         SET version = (SELECT min(max(version) + 1, ?2) FROM class_list_row WHERE id = ?1)
         WHERE id = ?1 AND version = 0 AND {IS_HELD}"
    ))?
    .execute(params![id.to_string(), HELD_VERSIONS_MAX])?;
    db.prepare_cached("DELETE FROM class_list_row WHERE id = ?1 AND version = 0")?
        .execute([id.to_string()])?;
    Ok(())
}

/// Deletes the list of a group.
pub(in crate::apply) fn delete_all(db: &Connection, group: GroupId) -> Result<(), Fault> {
    for table in ["matched_row", "list_check"] {
        if has(db, table)? {
            db.execute(&format!("DELETE FROM {table} WHERE group_id = ?1"), [group])?;
        }
    }
    class_list::select(db, "group_id = ?1", [group])?.iter().try_for_each(|row| delete(db, row.id))
}

/// Deletes the row with an address, unless an account is attached to it.
pub(in crate::apply) fn delete_free(
    db: &Connection,
    group: GroupId,
    email: &Email,
) -> Result<(), Fault> {
    let condition = "group_id = ?1 AND email = ?2 AND +person IS NULL";
    let free = class_list::select(db, condition, params![group, email.as_str()])?;
    free.iter().try_for_each(|row| delete(db, row.id))
}

/// Deletes the rows that are no longer kept.
pub(in crate::apply) fn expire(db: &Connection, now: Time) -> Result<(), Fault> {
    for (id, version) in class_list::expired(db, now)? {
        db.prepare_cached("DELETE FROM class_list_row WHERE id = ?1 AND version = ?2")?
            .execute(params![id.to_string(), version])?;
    }
    Ok(())
}
