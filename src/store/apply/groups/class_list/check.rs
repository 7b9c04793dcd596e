//! Opens and ends the coaches' task to check a class list for an erased member.
//!
//! **Invariant:** the task stores only a time and the ids of rows, and nothing of the account.

use greenroom_domain::hiring::name_match::are_one_person;
use greenroom_domain::id::{ClassListRowId, GroupId, PersonId, ReceiptId};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{List, erasure};
use crate::Fault;
use crate::apply::ApplyResult;
use crate::apply::operations::privacy::write_receipt;
use crate::query::accounts::person;
use crate::query::groups::{class_list, list_check};
use crate::query::operations::privacy::combined_receipt;
use crate::tables::has;

/// What is known of a member before their erasure changes the class lists.
pub(super) struct Leaver {
    name: String,
    at: Time,
    /// Their groups, each with the listed row that they are attached to.
    seats: Vec<(GroupId, Option<ClassListRowId>)>,
}

impl Leaver {
    /// `None` before the schema has the task. A backup gets the task too, for after a restore. It
    /// does not know when the erasure was, and uses the start of the account.
    pub(super) fn of(
        db: &Connection,
        id: PersonId,
        at: Option<Time>,
    ) -> Result<Option<Leaver>, Fault> {
        if !has(db, "list_check")? {
            return Ok(None);
        }
        let Some(account) = person::by_id(db, id)? else { return Ok(None) };

        let mut seats = Vec::new();
        for group in list_check::groups_of(db, id)? {
            let row = class_list::row_for(db, group, &account)?;
            seats.push((group, row.is_listed.then_some(row.id)));
        }
        let at = at.unwrap_or(account.created_at);
        Ok(Some(Leaver { name: account.own_name().to_owned(), at, seats }))
    }

    /// Opens the task in each group where the erasure took no row, and some have no member.
    pub(super) fn ask_coaches(&self, db: &Connection) -> Result<(), Fault> {
        for &(group, attached) in &self.seats {
            let free = list_check::free_rows(db, group)?;
            let is_erased = attached.is_some_and(|id| free.iter().all(|row| row.id != id));
            if is_erased || free.is_empty() {
                continue;
            }

            let likely = free.iter().filter(|row| {
                attached == Some(row.id) || are_one_person(&self.name, &row.details.name.full)
            });
            for id in likely.map(|row| row.id.to_string()).chain([String::new()]) {
                db.prepare_cached(
                    "INSERT INTO list_check VALUES (?1, ?2, ?3)
                     ON CONFLICT DO UPDATE SET at = max(at, ?3)",
                )?
                .execute(params![group, id, self.at.0])?;
            }
        }
        Ok(())
    }
}

impl List<'_> {
    /// Ends the task once every row has a member, so that a later import does not bring it back.
    pub(super) fn end_settled_check(&self) -> Result<(), Fault> {
        if self.students.iter().all(|it| it.row.person.is_some()) && has(self.db, "list_check")? {
            self.db.execute("DELETE FROM list_check WHERE group_id = ?1", [self.group])?;
        }
        Ok(())
    }

    /// Erases the rows that a coach chose, and ends the task. A row that is already gone is skipped.
    pub(super) fn check(
        &self,
        seen: Time,
        rows: &[ClassListRowId],
        receipt: ReceiptId,
    ) -> ApplyResult<()> {
        let chosen = Vec::from_iter(self.students.iter().filter(|it| rows.contains(&it.row.id)));
        if !chosen.is_empty() && list_check::of(self.db, self.group)?.is_none() {
            let detail = "this class list needs no check any more; reload the group";
            return Err(Refusal::conflict(detail).into());
        }

        for student in chosen {
            if student.row.person.is_some() {
                let detail = "a member has one of these rows now; check the list again";
                return Err(Refusal::conflict(detail).into());
            }

            // The receipt makes every node rewrite its files and its backups.
            let id = PersonId(student.row.id.0);
            if let Some(counts) = erasure::erase_confirmed(self.db, self.group, student)? {
                write_receipt(self.db, self.at, combined_receipt(receipt, id), Some(id), counts)?;
            } else {
                self.remove(student.row.id)?;
            }
        }

        let sql = "DELETE FROM list_check WHERE group_id = ?1 AND at <= ?2";
        self.db.execute(sql, params![self.group, seen.0])?;
        Ok(())
    }
}
