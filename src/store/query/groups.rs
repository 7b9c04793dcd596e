//! Reads groups and the people in them. Below their schema version every result is empty.

pub mod assignment;
pub mod class_list;
pub mod coaches;
pub mod comment;
pub mod erased_row;
pub mod group_invitation;
pub mod hand_in;
pub mod list_check;
pub mod receipt;
pub mod roster;
pub mod second_account;
pub mod table;
pub mod typed_row;
pub mod wording;

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::{Group, GroupRole};
use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::permission::{AccessRequest, GroupAccess, GroupPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::{GROUPS, TERMS};
use rusqlite::types::{FromSql, Type};
use rusqlite::{Connection, Params, Row, params};
use serde::de::DeserializeOwned;

use super::accounts::person;
use super::{Fault, optional_time, schema_version};

/// One group.
pub fn by_id(db: &Connection, group: GroupId) -> Result<Option<Group>, Fault> {
    Ok(rows(db, "SELECT * FROM coaching_group WHERE id = ?1", [group], read)?.pop())
}

/// A group, if its link is on and it has a coach who can see who joins.
pub fn with_open_link(db: &Connection, group: GroupId) -> Result<Option<Group>, Fault> {
    let has_coach = !coaches::of_group(db, group)?.is_empty();
    Ok(by_id(db, group)?.filter(|group| group.link_open && has_coach))
}

/// A group, if the person has this permission in it.
pub fn permitted(
    db: &Connection,
    person: &Person,
    group: GroupId,
    action: GroupPermission,
) -> Result<Result<Group, Refusal>, Fault> {
    let Some(found) = by_id(db, group)? else { return Ok(Err(Refusal::not_found("group"))) };
    Ok(may(person, AccessRequest::Group(action, access(db, person.id, Some(group))?))
        .map(|()| found))
}

/// What decides a person's permissions in a group, or without one whether they may create any.
pub fn access(
    db: &Connection,
    person: PersonId,
    group: Option<GroupId>,
) -> Result<GroupAccess, Fault> {
    let sql = "SELECT EXISTS (SELECT 1 FROM coach WHERE person = ?1),
                      (SELECT is_coach FROM group_member WHERE person = ?1 AND group_id = ?2)";
    let read = |row: &Row<'_>| {
        let role = |is_coach| if is_coach { GroupRole::Coach } else { GroupRole::Member };
        Ok(GroupAccess { is_allowed: row.get(0)?, role: row.get::<_, Option<_>>(1)?.map(role) })
    };
    Ok(rows(db, sql, params![person, group], read)?.pop().unwrap_or_default())
}

/// Whether a person may coach groups.
pub fn may_coach(db: &Connection, person: &Person) -> Result<bool, Fault> {
    let request = AccessRequest::Group(GroupPermission::Create, access(db, person.id, None)?);
    Ok(!person.disabled && may(person, request).is_ok())
}

/// Whether a person is in a group, or has handed something in to one that they have left.
pub fn takes_part(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let receipts = "SELECT 1 FROM hand_in_receipt WHERE person = ?1";
    if db.prepare_cached(receipts)?.exists([person])? {
        return Ok(true);
    }

    let sql = "SELECT 1 FROM group_member WHERE person = ?1
               UNION ALL SELECT 1 FROM hand_in WHERE person = ?1 LIMIT 1";
    Ok(!rows(db, sql, [person], |_| Ok(()))?.is_empty())
}

/// One person's groups, or all, before an id. The newest is first.
pub fn list(
    db: &Connection,
    person: Option<PersonId>,
    before: Option<GroupId>,
    items_max: usize,
) -> Result<Vec<Group>, Fault> {
    let sql = "SELECT * FROM coaching_group WHERE id < coalesce(?2, '~')
               AND (?1 IS NULL OR id IN (SELECT group_id FROM group_member WHERE person = ?1))
               ORDER BY id DESC LIMIT ?3";
    rows(db, sql, params![person, before, items_max as i64], read)
}

/// The groups in which a person has this role, besides archived ones.
pub fn active(db: &Connection, person: PersonId, role: GroupRole) -> Result<Vec<Group>, Fault> {
    let sql = "SELECT g.* FROM group_member AS m JOIN coaching_group AS g ON g.id = m.group_id
               WHERE m.person = ?1 AND m.is_coach = ?2 AND g.archived_at IS NULL";
    rows(db, sql, params![person, role == GroupRole::Coach], read)
}

/// A member's archived groups with a review that they have not opened.
pub fn archived_with_unread(db: &Connection, person: PersonId) -> Result<Vec<Group>, Fault> {
    let sql = "SELECT * FROM coaching_group WHERE archived_at IS NOT NULL AND id IN (
                   SELECT a.group_id FROM hand_in AS h JOIN assignment AS a ON a.id = h.assignment
                   WHERE h.person = ?1 AND h.unread AND h.withdrawn_at IS NULL)";
    rows(db, sql, [person], read)
}

/// The number of seats that are taken.
pub fn member_count(db: &Connection, group: GroupId) -> Result<u32, Fault> {
    let sql = "SELECT count(*) FROM group_member WHERE group_id = ?1 AND is_coach = 0";
    Ok(rows(db, sql, [group], |row| row.get(0))?.pop().unwrap_or(0))
}

/// A group's coaches or its members, by name.
pub fn people(db: &Connection, group: GroupId, role: GroupRole) -> Result<Vec<Person>, Fault> {
    let sql = "SELECT person FROM group_member WHERE group_id = ?1 AND is_coach = ?2
               ORDER BY sort_name, person";
    accounts(db, sql, params![group, role == GroupRole::Coach])
}

/// Everyone who may coach, by name.
pub fn possible_coaches(db: &Connection) -> Result<Vec<Person>, Fault> {
    let sql = "SELECT id FROM person WHERE (role = 'admin' OR id IN coach) AND NOT disabled
               ORDER BY display_name COLLATE NOCASE, id";
    accounts(db, sql, [])
}

fn accounts(db: &Connection, sql: &str, values: impl Params) -> Result<Vec<Person>, Fault> {
    let ids = rows(db, sql, values, |row| row.get(0))?;
    ids.into_iter().filter_map(|id| person::by_id(db, id).transpose()).collect()
}

fn read(row: &Row<'_>) -> rusqlite::Result<Group> {
    Ok(Group {
        id: row.get("id")?,
        name: row.get("name")?,
        seats: row.get("seats")?,
        domains: json(row, "domains")?,
        link_generation: row.get("link_generation")?,
        link_open: row.get("link_open")?,
        link_accounts: added_column(row, "link_accounts")?,
        archived_at: optional_time(row, "archived_at")?,
    })
}

/// A column that earlier schema versions lack.
fn added_column<T: FromSql + Default>(row: &Row<'_>, column: &str) -> rusqlite::Result<T> {
    match row.get(column) {
        Err(rusqlite::Error::InvalidColumnName(_)) => Ok(T::default()),
        value => value,
    }
}

/// Whether the schema has receipts, extensions, former members and saved comments.
pub(crate) fn has_terms(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= TERMS)
}

/// Whether the schema has the outcomes of reviews.
pub fn has_outcomes(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= greenroom_domain::schema_version::OUTCOMES)
}

fn json<T: DeserializeOwned>(row: &Row<'_>, column: &str) -> rusqlite::Result<T> {
    serde_json::from_str(&row.get::<_, String>(column)?)
        .map_err(|error| rusqlite::Error::FromSqlConversionFailure(0, Type::Text, error.into()))
}

fn rows<T>(
    db: &Connection,
    sql: &str,
    values: impl Params,
    read: impl FnMut(&Row<'_>) -> rusqlite::Result<T>,
) -> Result<Vec<T>, Fault> {
    if schema_version::current(db)? < GROUPS {
        return Ok(Vec::new());
    }
    Ok(db.prepare_cached(sql)?.query_map(values, read)?.collect::<Result<_, _>>()?)
}
