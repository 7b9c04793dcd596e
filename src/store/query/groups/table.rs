//! Reads a group's record: everyone who is, was or should be in it, by assignment. A page reads the
//! work of its own rows only.

use greenroom_domain::groups::Membership;
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::progress::WorkStatus;
use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::search::fold;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, Row, params};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{assignment, hand_in, has_terms, rows};
use crate::Fault;
use crate::query::accounts::person;
use crate::query::groups::group_invitation;
use crate::query::{id, optional_time, time};

/// A row's place in the order: by name, with former members last.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    is_former: bool,
    name: String,
    id: Uuid,
}

/// One person in the record.
#[derive(Clone, Debug)]
pub struct Entry {
    /// Where the next page starts.
    pub place: Place,
    /// `None` if they are only invited.
    pub person: Option<PersonId>,
    /// Their invitation, if they have not joined.
    pub invitation: Option<Uuid>,
    /// The name that coaches see.
    pub name: String,
    /// Their address.
    pub email: Email,
    /// Whether they have only typed it.
    pub is_unconfirmed: bool,
    /// Why they are listed.
    pub membership: Membership,
    /// When they first joined.
    pub joined_at: Option<Time>,
    /// When they left or were removed.
    pub left_at: Option<Time>,
    /// One for each assignment. Empty if they are only invited.
    pub cells: Vec<WorkStatus>,
}

impl Entry {
    /// The number of assignments that they have completed.
    pub fn complete(&self) -> usize {
        self.cells.iter().filter(|cell| cell.complete).count()
    }
}

/// The columns, by due date. Those without one are last, oldest first.
pub fn assignments(db: &Connection, group: GroupId) -> Result<Vec<Assignment>, Fault> {
    let mut all = assignment::of_group(db, group)?;
    all.sort_by_key(|it| (it.due_at.is_none(), it.due_at, it.id));
    Ok(all)
}

/// The rows after a place whose name or address contains `search`.
pub fn page(
    db: &Connection,
    group: GroupId,
    assignments: &[Assignment],
    search: &str,
    after: Option<Place>,
    items_max: usize,
) -> Result<Vec<Entry>, Fault> {
    let filter = Filter {
        group,
        name: fold(search.trim()),
        address: search.trim().to_lowercase(),
        after: after.unwrap_or_default(),
    };

    let mut entries = Vec::new();
    if !filter.after.is_former {
        entries = filter.accounts(db, false, items_max)?;
        entries.extend(filter.invited(db)?);
        entries.sort_by(|a, b| a.place.cmp(&b.place));
        entries.truncate(items_max);
    }
    if has_terms(db)? {
        entries.extend(filter.accounts(db, true, items_max - entries.len())?);
    }

    for entry in &mut entries {
        let Some(person) = entry.person else { continue };
        for assignment in assignments {
            let mut progress = hand_in::progress(db, assignment.id, person)?;
            // Coaches learn nothing about the private practices of a person who has left.
            progress.has_started &= entry.membership == Membership::Member;
            entry.cells.push(progress.status(assignment));
        }
    }
    Ok(entries)
}

struct Filter {
    group: GroupId,
    name: String,
    address: String,
    after: Place,
}

impl Filter {
    fn accounts(&self, db: &Connection, is_former: bool, max: usize) -> Result<Vec<Entry>, Fault> {
        let source = if is_former {
            "left_at, was_removed FROM former_member WHERE"
        } else {
            "NULL AS left_at, NULL AS was_removed FROM group_member WHERE is_coach = 0 AND"
        };
        let sql = format!(
            "SELECT person, sort_name, joined_at, {source} group_id = ?1
             AND (instr(sort_name, ?2) OR (SELECT instr(coalesce(sign_in_email, email), ?6)
                                           FROM person AS p WHERE p.id = person))
             AND (sort_name, person) > (?3, ?4) ORDER BY sort_name, person LIMIT ?5"
        );
        let after = if self.after.is_former == is_former { &self.after } else { &Place::default() };
        let values = params![
            self.group,
            self.name,
            after.name,
            after.id.to_string(),
            max as i64,
            self.address
        ];

        let read = |row: &Row<'_>| {
            let place = Place { is_former, name: row.get("sort_name")?, id: id(row, "person")? };
            let membership = match row.get("was_removed")? {
                None => Membership::Member,
                Some(true) => Membership::Removed,
                Some(false) => Membership::Left,
            };
            Ok((place, membership, time(row, "joined_at")?, optional_time(row, "left_at")?))
        };

        let mut entries = Vec::new();
        for (place, membership, joined_at, left_at) in rows(db, &sql, values, read)? {
            let Some(account) = person::by_id(db, PersonId(place.id))? else { continue };
            entries.push(Entry {
                place,
                person: Some(account.id),
                invitation: None,
                name: account.own_name().to_owned(),
                email: account.shown_email().clone(),
                is_unconfirmed: account.is_unconfirmed(),
                membership,
                joined_at: Some(joined_at),
                left_at,
                cells: Vec::new(),
            });
        }
        Ok(entries)
    }

    fn invited(&self, db: &Connection) -> Result<impl Iterator<Item = Entry>, Fault> {
        let all = group_invitation::of_group(db, self.group)?.into_iter().map(|it| Entry {
            place: Place { is_former: false, name: fold(&it.to.name), id: it.to.id },
            person: None,
            invitation: Some(it.to.id),
            name: it.to.name,
            email: it.to.email,
            is_unconfirmed: false,
            membership: Membership::Invited,
            joined_at: None,
            left_at: None,
            cells: Vec::new(),
        });

        let is_found = |it: &Entry| {
            it.place.name.contains(&self.name) || it.email.as_str().contains(&self.address)
        };
        Ok(all.filter(is_found).filter(|it| it.place > self.after))
    }
}
