//! Applies a coach's commands on a class list.
//!
//! **Invariant:** a member has at most one row in a group, and attaching writes only that row.

pub(in crate::apply) mod accounts;
mod check;
pub(in crate::apply) mod erasure;
pub(in crate::apply) mod rows;

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::class_list::{
    ClassListCommand, ImportedRow, ROWS_MAX, RowCorrection, is_classmate,
};
use greenroom_domain::groups::joining::Invitee;
use greenroom_domain::id::{ClassListRowId, GroupId, InvitationId, PersonId};
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::CLASS_ROWS;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::caller;
use super::joining::invitations;
use crate::apply::ApplyResult;
use crate::audit;
use crate::query::groups::class_list::{self, ListRow, Student};
use crate::query::{groups, schema_version};

/// A class list as it was before the command.
struct List<'a> {
    db: &'a Connection,
    at: Time,
    group: GroupId,
    students: Vec<Student>,
}

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &ClassListCommand,
) -> ApplyResult<CommandOutcome> {
    use ClassListCommand::{Attach, Check, Correct, Import, Remove};

    let (Import { group, .. }
    | Correct { group, .. }
    | Attach { group, .. }
    | Remove { group, .. }
    | Check { group, .. }) = command;
    let coach = caller(db, envelope)?;
    let group = groups::permitted(db, &coach, *group, Coach)??.id;
    let list = List { db, at: envelope.at, group, students: class_list::students(db, group)? };

    match command {
        Import { people, send, .. } => {
            list.end_settled_check()?;
            list.import(coach.id, people, *send)?;
            audit::record(db, envelope, "group.invite", group)?;
        }
        Correct { row, new_id, correction, .. } => list.correct(*row, *new_id, correction)?,
        Attach { row, person, .. } => list.attach(*row, *person)?,
        Remove { row, .. } => list.remove(*row)?,
        Check { seen, rows, receipt, .. } => list.check(*seen, rows, *receipt)?,
    }
    Ok(CommandOutcome::Done)
}

impl List<'_> {
    fn import(&self, coach: PersonId, people: &[ImportedRow], send: bool) -> ApplyResult<()> {
        let mut invitees = Vec::new();
        let mut readdressed = Vec::new();
        for (person, step) in people.iter().zip(class_list::plan(&self.students, people, send)) {
            if let Some(email) = step.details.email.clone().filter(|_| step.invites) {
                // A row and its invitation have the same id.
                let id = InvitationId(person.id.0);
                invitees.push(Invitee { id, name: person.written_name.clone(), email });
            }
            readdressed.extend(step.known.filter(|it| it.row.details.email != step.details.email));

            let row = ListRow {
                id: step.known.filter(|it| it.has_row()).map_or(person.id, |it| it.row.id),
                person: step.known.and_then(|it| it.seat.as_ref()).map(|it| it.account.id),
                details: step.details,
                uncorrected: step.uncorrected,
                is_listed: true,
            };
            let is_new_address =
                step.known.is_some_and(|it| it.row.details.email != row.details.email);
            self.save(row, is_new_address)?;
        }

        let stored = class_list::select(self.db, "group_id = ?1", [self.group])?;
        if stored.len() > ROWS_MAX {
            let detail = format!("a class list has at most {ROWS_MAX} rows; use another group");
            let key = ErrorKey::ClassListFull { max: ROWS_MAX };
            return Err(Refusal::field("text", detail).with_key(key).into());
        }

        let listed: BTreeSet<&Email> = stored.iter().flat_map(|it| &it.details.email).collect();
        for invitation in readdressed.iter().flat_map(|it| &it.invitation) {
            if !listed.contains(&invitation.to.email) {
                invitations::remove(self.db, invitation.to.id)?;
            }
        }
        self.follow_addresses(&readdressed, &stored)?;
        self.free_classmates_rows(&stored)?;
        invitations::add(self.db, self.at, (self.group, coach), &invitees, send)
    }

    /// A member who is listed by name gets no row through a classmate's address that they typed.
    fn free_classmates_rows(&self, stored: &[ListRow]) -> ApplyResult<()> {
        if schema_version::current(self.db)? < CLASS_ROWS {
            return Ok(());
        }

        let listed = stored.iter().filter(|row| row.is_listed);
        let list = Vec::from_iter(listed.map(|row| row.details.clone()));
        let newly_listed = self.students.iter().filter(|it| !it.has_row());
        for seat in newly_listed.filter_map(|it| it.seat.as_ref()) {
            let member = &seat.account;
            if member.is_unconfirmed()
                && let Some(row) = stored.iter().find(|row| row.person == Some(member.id))
                && is_classmate(member.own_name(), &row.details, &list)
            {
                rows::release(self.db, self.at, self.group, row)?;
            }
        }
        Ok(())
    }

    /// A list had a member's address in a classmate's row. The member moves with the address.
    fn follow_addresses(&self, readdressed: &[&Student], stored: &[ListRow]) -> ApplyResult<()> {
        let mut changed: BTreeMap<ClassListRowId, ListRow> = BTreeMap::new();
        let mut moves = Vec::new();
        for student in readdressed.iter().filter(|it| it.has_row()) {
            let Some(email) = student.account_email() else { continue };
            let from = stored.iter().find(|row| row.id == student.row.id);
            let to = stored.iter().find(|row| row.details.email.as_ref() == Some(email));
            if let Some((from, to)) = from.zip(to)
                && student.row.details.email.as_ref() == Some(email)
            {
                changed.insert(from.id, ListRow { person: None, ..from.clone() });
                moves.push((to, from.person));
            }
        }

        for (to, person) in moves {
            if changed.get(&to.id).unwrap_or(to).person.is_none() {
                changed.insert(to.id, ListRow { person, ..to.clone() });
            }
        }
        Ok(changed.values().try_for_each(|row| rows::save(self.db, self.at, self.group, row))?)
    }

    fn correct(
        &self,
        id: ClassListRowId,
        new_id: ClassListRowId,
        correction: &RowCorrection,
    ) -> ApplyResult<()> {
        let student = self.student(id)?;
        let id = student.row.id;
        let old = &student.row.details;
        let details = old.corrected(correction);
        let is_new_address = details.email != old.email;
        let is_new_number = details.student_number != old.student_number;

        for other in self.students.iter().filter(|it| it.row.id != id).map(|it| &it.row.details) {
            let field = if is_new_address && other.email.is_some() && other.email == details.email {
                "email"
            } else if is_new_number
                && other.student_number.is_some()
                && other.student_number == details.student_number
            {
                "student_number"
            } else {
                continue;
            };
            let name = other.name.full.clone();
            let detail =
                format!("the row of {name} has it; correct that row, or attach the member");
            return Err(Refusal::field(field, detail)
                .with_key(ErrorKey::OnAnotherRow { name })
                .into());
        }

        if let Some(invitation) = student.invitation.as_ref().filter(|_| is_new_address) {
            invitations::remove(self.db, invitation.to.id)?;
        }
        let uncorrected = student.row.uncorrected.as_ref().unwrap_or(old);
        let row = ListRow {
            id: if student.has_row() { id } else { new_id },
            person: student.seat.as_ref().map(|it| it.account.id),
            details,
            uncorrected: student.row.is_listed.then(|| uncorrected.clone()),
            is_listed: student.row.is_listed,
        };
        self.save(row, is_new_address)
    }

    fn attach(&self, id: ClassListRowId, person: Option<PersonId>) -> ApplyResult<()> {
        let row = &self.listed(id)?.row;
        if let Some(person) = person {
            let is_member = |it: &&Student| it.seat.is_some() && it.row.person == Some(person);
            let member = self.students.iter().find(is_member);
            let member = member.ok_or_else(|| Refusal::not_found("member"))?;
            if member.has_row() && member.row.id != id {
                rows::release(self.db, self.at, self.group, &member.row)?;
            }

            // Joining attaches a member too, but that does not show that the row is theirs.
            if schema_version::current(self.db)? >= CLASS_ROWS {
                let sql = "INSERT OR REPLACE INTO matched_row VALUES (?1, ?2, ?3)";
                self.db.execute(sql, params![person, self.group, id.to_string()])?;
            }
        }
        Ok(rows::save(self.db, self.at, self.group, &ListRow { person, ..row.clone() })?)
    }

    fn remove(&self, id: ClassListRowId) -> ApplyResult<()> {
        if let Some(invitation) = &self.listed(id)?.invitation {
            invitations::remove(self.db, invitation.to.id)?;
        }
        Ok(rows::delete(self.db, id)?)
    }

    /// Stores a row. A free one with a new address goes to the member who has that and no row.
    fn save(&self, mut row: ListRow, is_new_address: bool) -> ApplyResult<()> {
        if let Some(email) = row.details.email.as_ref().filter(|_| is_new_address)
            && row.person.is_none()
        {
            let is_owner = |it: &&Student| !it.has_row() && it.account_email() == Some(email);
            row.person = self.students.iter().find(is_owner).and_then(|it| it.row.person);
        }
        Ok(rows::save(self.db, self.at, self.group, &row)?)
    }

    /// The person with this row, or the member with this id.
    fn student(&self, id: ClassListRowId) -> Result<&Student, Refusal> {
        let is_named = |it: &&Student| it.row.id == id || it.row.person == Some(PersonId(id.0));
        self.students.iter().find(is_named).ok_or_else(|| Refusal::not_found("row"))
    }

    fn listed(&self, id: ClassListRowId) -> Result<&Student, Refusal> {
        let is_named = |it: &&Student| it.row.id == id && it.row.is_listed;
        self.students.iter().find(is_named).ok_or_else(|| Refusal::not_found("row"))
    }
}
