//! Stores the names by which a group's members are sorted.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::schema_version::{DELETION_DATES, GROUPS, TERMS};
use greenroom_domain::search::fold;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

/// Keeps rosters in order after a change of name.
pub(in crate::apply) fn renamed(db: &Connection, person: &Person) -> ApplyResult<()> {
    let version = query::schema_version::current(db)?;
    if version >= GROUPS {
        let mark = if version >= DELETION_DATES { ", is_renamed = 1" } else { "" };
        db.prepare_cached(&format!(
            "UPDATE group_member SET sort_name = ?2{mark} WHERE person = ?1 AND sort_name <> ?2"
        ))?
        .execute(params![person.id, fold(person.own_name())])?;
    }
    if version >= TERMS {
        db.prepare_cached(
            "UPDATE former_member SET sort_name = ?2, is_renamed = 1
             WHERE person = ?1 AND sort_name <> ?2",
        )?
        .execute(params![person.id, fold(person.own_name())])?;
    }
    Ok(())
}
