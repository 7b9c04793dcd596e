//! Takes an erased person off the class lists, with their invitations.
//!
//! **Invariant:** a member chooses their name, so a name alone takes no row, and neither does a
//! typed address alone. The coaches decide about those (`check`). Where both fit, the row goes, and
//! the emailed link still opens the group for the owner of the mailbox.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::class_list::Likeness;
use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::operations::privacy::DeletionCounts;
use greenroom_domain::schema_version::{CLASS_ROWS, DELETION_DATES};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::accounts;
use super::check::Leaver;
use crate::apply::groups::joining::invitations;
use crate::query::accounts::{address, person};
use crate::query::groups::class_list::{self, IS_HELD, ListRow, Student};
use crate::query::groups::{group_invitation, typed_row};
use crate::tables::has;
use crate::{Fault, query};

const INVITATIONS: &str = "group_invitation";
const ROWS: &str = "class_list_row";

/// Deletes a person's rows and invitations. Call it while their memberships still exist. A backup
/// has no `at`.
pub(in crate::apply) fn erase(
    db: &Connection,
    id: PersonId,
    at: Option<Time>,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if !has(db, INVITATIONS)? {
        return Ok(());
    }
    let version = query::schema_version::current(db)?;
    let is_backup = at.is_none();
    let keeps_ids = !is_backup && version >= CLASS_ROWS;
    let earlier = if keeps_ids { ids_about(db, id)? } else { Vec::new() };
    let leaver = Leaver::of(db, id, at)?;

    // Older nodes keep more, and all nodes must agree. A backup has no peers.
    if is_backup || version >= CLASS_ROWS {
        if let Some(account) = person::by_id(db, id)?.filter(Person::is_unconfirmed) {
            erase_typed(db, &account, keeps_ids, counts)?;
        }
    } else if version >= DELETION_DATES {
        count(counts, INVITATIONS, invitations::erase_unconfirmed(db, id)?);
    }

    count(counts, INVITATIONS, accounts::erase(db, id)?);
    let [invited, listed] = invitations::erase(db, id)?;
    count(counts, INVITATIONS, invited);
    count(counts, ROWS, listed);
    if has(db, ROWS)? {
        count(counts, ROWS, db.execute("DELETE FROM class_list_row WHERE person = ?1", [id])?);
    }

    if let Some(leaver) = leaver {
        leaver.ask_coaches(db)?;
    }
    record_deleted(db, earlier)
}

/// Deletes a row without a member, which a coach says is an erased member's. `None` if it must not
/// leave the backups, because an account has proved its address or a legal hold covers it.
pub(super) fn erase_confirmed(
    db: &Connection,
    group: GroupId,
    Student { row, invitation, .. }: &Student,
) -> Result<Option<DeletionCounts>, Fault> {
    let is_held = format!("SELECT 1 FROM class_list_row WHERE id = ?1 AND {IS_HELD}");
    // No account has a row's id, so every account counts as another person.
    if is_taken(db, PersonId(row.id.0), row)?
        || db.prepare_cached(&is_held)?.exists([row.id.to_string()])?
    {
        return Ok(None);
    }

    let mut counts = DeletionCounts::new();
    erase_listed(db, (group, row), false, &mut counts)?;
    record_deleted(db, invitation.iter().map(|it| it.to.id.to_string()).collect())?;
    Ok(Some(counts))
}

/// Keeps the ids of those rows and invitations that are gone. A backup from before their member
/// joined has them but not the account.
fn record_deleted(db: &Connection, ids: Vec<String>) -> Result<(), Fault> {
    for row in ids {
        db.prepare_cached(
            "INSERT OR IGNORE INTO erased_row (id) SELECT ?1
             WHERE NOT EXISTS (SELECT 1 FROM class_list_row WHERE id = ?1)
             AND NOT EXISTS (SELECT 1 FROM group_invitation WHERE id = ?1)",
        )?
        .execute([row])?;
    }
    Ok(())
}

/// Records that the rows in doubt are a member's own, so that their erasure takes them.
pub(in crate::apply) fn claim_rows(db: &Connection, id: PersonId) -> Result<(), Fault> {
    for (group, row) in typed_row::in_doubt(db, id)? {
        db.prepare_cached("INSERT OR REPLACE INTO matched_row VALUES (?1, ?2, ?3)")?
            .execute(params![id, group.id, row.to_string()])?;
    }
    Ok(())
}

/// Deletes the row or invitation with this id, and the invitation to that row's address.
pub(in crate::apply) fn erase_row(
    db: &Connection,
    id: &str,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if has(db, ROWS)? {
        let invited = "DELETE FROM group_invitation WHERE (group_id, email) IN (
            SELECT group_id, email FROM class_list_row WHERE id = ?1 AND version = 0)";
        count(counts, INVITATIONS, db.prepare_cached(invited)?.execute([id])?);
    }
    for table in [ROWS, INVITATIONS] {
        if has(db, table)? {
            let sql = format!("DELETE FROM {table} WHERE id = ?1");
            count(counts, table, db.prepare_cached(&sql)?.execute([id])?);
        }
    }
    Ok(())
}

/// The ids of all rows and invitations that the erasure could delete.
fn ids_about(db: &Connection, id: PersonId) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached(
        "WITH own (email) AS (SELECT coalesce(sign_in_email, email) FROM person WHERE id = ?1
             UNION SELECT email FROM class_list_row WHERE person = ?1)
         SELECT id FROM class_list_row WHERE person = ?1
         UNION SELECT id FROM class_list_row WHERE email IN own
         UNION SELECT id FROM group_invitation WHERE email IN own",
    )?;
    let ids = statement.query_map([id], |row| row.get(0))?;
    Ok(ids.collect::<Result<_, _>>()?)
}

/// Deletes the rows with a typed address that are the account's own, and frees the others.
fn erase_typed(
    db: &Connection,
    account: &Person,
    keeps_links: bool,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    let email = account.shown_email();
    let groups: Vec<GroupId> = db
        .prepare_cached(
            "SELECT group_id FROM class_list_row WHERE email = ?1
             UNION SELECT group_id FROM group_invitation WHERE email = ?1",
        )?
        .query_map([email.as_str()], |row| row.get(0))?
        .collect::<Result<_, _>>()?;

    for group in groups {
        let Some(row) = class_list::by_address(db, group, email)? else { continue };
        if !row.is_listed || !is_own(db, account, group, &row)? {
            continue;
        }
        erase_listed(db, (group, &row), keeps_links, counts)?;
    }

    if has(db, ROWS)? {
        let free = "UPDATE class_list_row SET person = NULL
            WHERE person = ?1 AND email = ?2 AND is_listed";
        db.execute(free, params![account.id, email.as_str()])?;
    }
    Ok(())
}

/// Deletes a row and its invitation. With `keeps_link`, the emailed link still opens the group.
fn erase_listed(
    db: &Connection,
    (group, row): (GroupId, &ListRow),
    keeps_link: bool,
    counts: &mut DeletionCounts,
) -> Result<(), Fault> {
    if let Some(email) = &row.details.email {
        let values = params![group, email.as_str()];
        if keeps_link {
            db.prepare_cached(
                "INSERT OR IGNORE INTO erased_row (id, group_id, link_generation)
                 SELECT i.id, g.id, g.link_generation
                 FROM group_invitation AS i JOIN coaching_group AS g ON g.id = i.group_id
                 WHERE g.id = ?1 AND i.email = ?2 AND i.is_listed",
            )?
            .execute(values)?;
        }
        let invited = "DELETE FROM group_invitation WHERE group_id = ?1 AND email = ?2";
        count(counts, INVITATIONS, db.execute(invited, values)?);
    }
    erase_row(db, &row.id.to_string(), counts)
}

/// Whether an account has proved a row's address, or another person with it is under a legal hold.
fn is_taken(db: &Connection, erased: PersonId, row: &ListRow) -> Result<bool, Fault> {
    let Some(email) = &row.details.email else { return Ok(false) };
    let is_held = "SELECT 1 FROM hold AS h CROSS JOIN person AS p ON p.id = h.person
        WHERE h.ended_at IS NULL AND p.id <> ?2 AND ?1 IN (p.email, p.sign_in_email)";
    Ok(address::owner(db, email.as_str())?.is_some()
        || db.prepare_cached(is_held)?.exists(params![email.as_str(), erased])?)
}

/// Whether a row with the address that an account typed is about the account's holder.
fn is_own(db: &Connection, account: &Person, group: GroupId, row: &ListRow) -> Result<bool, Fault> {
    let email = account.shown_email().as_str();
    if row.person.is_some_and(|holder| holder != account.id) || is_taken(db, account.id, row)? {
        return Ok(false);
    }

    if row.person.is_some() && typed_row::is_matched(db, account.id, row)? {
        return Ok(true);
    }

    let list = class_list::listed_details(db, group)?;
    if typed_row::has_namesake(db, account, group, (&row.details, &list))? {
        return Ok(false);
    }

    let likeness = Likeness::of(account.own_name(), &row.details, &list);
    let has_joined = "SELECT 1 FROM group_member WHERE group_id = ?1 AND person = ?2
        UNION ALL SELECT 1 FROM former_member WHERE group_id = ?1 AND person = ?2";
    if db.prepare_cached(has_joined)?.exists(params![group, account.id])? {
        // A shared surname is not enough: the row may be a relative's.
        return Ok(likeness == Likeness::Same);
    }

    // Otherwise the link of one group would be enough to end a person's invitations to all others.
    let is_emailed = group_invitation::of_group(db, group)?.iter().any(|it| {
        it.to.email.as_str() == email && matches!(it.state, EmailState::Waiting | EmailState::Sent)
    });
    Ok(likeness == Likeness::Same && !is_emailed)
}

fn count(counts: &mut DeletionCounts, table: &str, rows: usize) {
    if rows > 0 {
        *counts.entry(table.to_owned()).or_default() += rows as u64;
    }
}
