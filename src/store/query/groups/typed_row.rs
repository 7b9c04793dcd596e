//! Whether a class list's row is about a member who has only typed its address.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::class_list::{Likeness, RowDetails, is_classmate};
use greenroom_domain::groups::{Group, GroupRole};
use greenroom_domain::id::{ClassListRowId, GroupId, PersonId};
use greenroom_domain::schema_version::CLASS_ROWS;
use rusqlite::{Connection, params};

use super::class_list::{self, ListRow};
use crate::Fault;
use crate::query::accounts::person;
use crate::query::schema_version;

/// The rows that a member got by typing their address, and that have another name. An erasure keeps
/// them unless an admin says that they are the member's.
///
/// It ignores accounts outside the group, which the member must not learn of.
pub fn in_doubt(db: &Connection, id: PersonId) -> Result<Vec<(Group, ClassListRowId)>, Fault> {
    let mut found = Vec::new();
    let account = person::by_id(db, id)?.filter(Person::is_unconfirmed);
    let Some(account) = account else { return Ok(found) };
    if schema_version::current(db)? < CLASS_ROWS {
        return Ok(found);
    }

    let sql = "SELECT DISTINCT group_id FROM class_list_row WHERE person = ?1 ORDER BY 1";
    let groups: Vec<GroupId> =
        db.prepare_cached(sql)?.query_map([id], |row| row.get(0))?.collect::<Result<_, _>>()?;
    for group in groups {
        let row = class_list::by_address(db, group, account.shown_email())?;
        let Some(row) = row.filter(|row| row.is_listed && row.person == Some(id)) else { continue };

        let list = class_list::listed_details(db, group)?;
        if !is_matched(db, id, &row)?
            && Likeness::of(account.own_name(), &row.details, &list) != Likeness::Same
            && !has_namesake(db, &account, group, (&row.details, &list))?
        {
            found.extend(super::by_id(db, group)?.map(|group| (group, row.id)));
        }
    }
    Ok(found)
}

/// Whether a member who is listed by name has typed a classmate's address.
pub(crate) fn has_classmates_address(
    db: &Connection,
    group: GroupId,
    member: &Person,
) -> Result<bool, Fault> {
    if !member.is_unconfirmed() || schema_version::current(db)? < CLASS_ROWS {
        return Ok(false);
    }

    let Some(row) = class_list::by_address(db, group, member.shown_email())? else {
        return Ok(false);
    };
    let list = class_list::listed_details(db, group)?;
    Ok(is_classmate(member.own_name(), &row.details, &list))
}

/// Whether a coach, or the admin who erases, has said that this row is the member's.
pub(crate) fn is_matched(db: &Connection, member: PersonId, row: &ListRow) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM matched_row WHERE person = ?1 AND id = ?2";
    Ok(db.prepare_cached(sql)?.exists(params![member, row.id.to_string()])?)
}

/// Whether another member has typed the same address, with a name that fits the row.
pub(crate) fn has_namesake(
    db: &Connection,
    account: &Person,
    group: GroupId,
    (row, list): (&RowDetails, &[RowDetails]),
) -> Result<bool, Fault> {
    for (other, _) in person::by_sign_in_email(db, account.shown_email().as_str())? {
        if other.id != account.id
            && super::access(db, other.id, Some(group))?.role == Some(GroupRole::Member)
            && Likeness::of(other.own_name(), row, list) >= Likeness::Related
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// The name under which a coach has listed this member's typed address.
pub fn listed_name(db: &Connection, member: &Person) -> Result<Option<String>, Fault> {
    for group in super::active(db, member.id, GroupRole::Member)? {
        let row = class_list::by_address(db, group.id, member.shown_email())?;
        if let Some(row) = row.filter(|row| row.is_listed) {
            return Ok(Some(row.details.name.full));
        }
    }
    Ok(None)
}
