//! Reads a group's record: everyone who is, was or should be in it, by assignment. A page reads the
//! work of its own rows only.

use greenroom_domain::groups::Membership;
use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::class_list::RowDetails;
use greenroom_domain::groups::credit::{Credit, Standing};
use greenroom_domain::groups::progress::WorkStatus;
use greenroom_domain::id::{ClassListRowId, GroupId, InvitationId, PersonId};
use greenroom_domain::search::fold;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::class_list::{self, Student, UnloadedStudent};
use super::{assignment, hand_in};
use crate::Fault;

/// A row's place in the order: by surname, then by student number, with former members last.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    is_former: bool,
    name: String,
    /// The row's id, or for a former member their own.
    id: Uuid,
}

/// One person in the record.
#[derive(Clone, Debug)]
pub struct Entry {
    /// Where the next page starts.
    pub place: Place,
    /// Their row of the class list. For a member without one, it is their own id.
    pub row: ClassListRowId,
    /// Whether a list has named them.
    pub is_listed: bool,
    /// `None` if they are only invited.
    pub person: Option<PersonId>,
    /// Their invitation, if they have not joined.
    pub invitation: Option<InvitationId>,
    /// The list's name, or else their own.
    pub name: String,
    /// The list's surname, or else one that is taken from the name.
    pub surname: String,
    /// The rest of the name.
    pub given_name: String,
    /// Their account's name.
    pub own_name: Option<String>,
    /// Their student number.
    pub student_number: Option<String>,
    /// Their part of the class.
    pub section: Option<String>,
    /// Their account's address, or else the list's. Empty if there is neither.
    pub email: String,
    /// The list's address.
    pub listed_email: Option<String>,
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

/// A group's assignments at one moment.
pub struct Term<'a> {
    /// The columns of the record.
    pub assignments: &'a [Assignment],
    /// The moment.
    pub now: Time,
    /// Whether the group is archived.
    pub is_archived: bool,
}

impl Entry {
    /// The number of assignments that they have completed, or that a coach has accepted in part.
    pub fn complete(&self) -> usize {
        self.cells.iter().filter(|cell| cell.complete || cell.counts).count()
    }
}

impl Term<'_> {
    /// A person's credit in each assignment.
    pub fn credits(&self, entry: &Entry) -> Vec<Credit> {
        (0..self.assignments.len()).map(|index| self.credit(entry, index)).collect()
    }

    /// Their credit in the assignment at this index.
    pub fn credit(&self, entry: &Entry, index: usize) -> Credit {
        let is_expected = matches!(entry.membership, Membership::Member | Membership::Invited);
        let can_hand_in = is_expected && !self.is_archived;
        let standing = Standing { now: self.now, can_hand_in, joined_at: entry.joined_at };
        Credit::of(&self.assignments[index], entry.cells.get(index), standing)
    }
}

/// The columns, by due date. Those without one are last, oldest first.
pub fn assignments(db: &Connection, group: GroupId) -> Result<Vec<Assignment>, Fault> {
    let mut all = assignment::of_group(db, group)?;
    all.sort_by_key(|it| (it.due_at.is_none(), it.due_at, it.id));
    Ok(all)
}

/// The rows after a place whose name, address, student number or section contains `search`.
pub fn page(
    db: &Connection,
    group: GroupId,
    assignments: &[Assignment],
    search: &str,
    after: Option<Place>,
    items_max: usize,
) -> Result<Vec<Entry>, Fault> {
    let (search, after) = (fold(search.trim()), after.unwrap_or_default());
    let mut students = class_list::unloaded_students(db, group)?;
    students.sort_by_cached_key(Place::of);
    let first = students.partition_point(|student| Place::of(student) <= after);

    let mut entries = Vec::new();
    for student in students.into_iter().skip(first) {
        if entries.len() == items_max {
            break;
        }
        let (place, student) = (Place::of(&student), student.load(db)?);
        if is_found(&student, &search) {
            entries.push(Entry::of(student, place));
        }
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

fn is_found(student: &Student, search: &str) -> bool {
    let details = &student.row.details;
    let surname_first = format!("{} {}", details.name.surname, details.name.given);
    let texts = [
        Some(details.name.full.as_str()),
        Some(surname_first.as_str()),
        student.seat.as_ref().map(|seat| seat.account.own_name()),
        details.email.as_ref().map(Email::as_str),
        student.account_email().map(Email::as_str),
        details.student_number.as_deref(),
        details.section.as_deref(),
    ];
    search.is_empty() || texts.into_iter().flatten().any(|text| fold(text).contains(search))
}

impl Place {
    fn of(UnloadedStudent { row, seat, .. }: &UnloadedStudent) -> Place {
        let number = row.details.student_number.as_deref().unwrap_or("");
        Place {
            is_former: seat.as_ref().is_some_and(|seat| seat.left_at.is_some()),
            name: format!("{}\t{number}", row.details.name.sort_key()),
            id: seat.as_ref().map_or(row.id.0, |seat| seat.person.0),
        }
    }
}

impl Entry {
    fn of(student: Student, place: Place) -> Entry {
        let Student { row, seat, invitation } = student;
        let RowDetails { name, student_number, section, email } = row.details;
        let listed_email = email.map(|email| email.as_str().to_owned());
        let account = seat.as_ref().map(|seat| &seat.account);
        let left_at = seat.as_ref().and_then(|seat| seat.left_at);

        Entry {
            place,
            row: row.id,
            is_listed: row.is_listed,
            person: account.map(|account| account.id),
            invitation: invitation.filter(|_| seat.is_none()).map(|it| it.to.id),
            name: name.full,
            surname: name.surname,
            given_name: name.given,
            own_name: account.map(|account| account.own_name().to_owned()),
            student_number,
            section,
            email: match account {
                Some(account) => account.shown_email().as_str().to_owned(),
                None => listed_email.clone().unwrap_or_default(),
            },
            listed_email,
            is_unconfirmed: account.is_some_and(|account| account.is_unconfirmed()),
            membership: seat.as_ref().map_or(Membership::Invited, |seat| seat.membership),
            joined_at: seat.as_ref().map(|seat| seat.joined_at),
            left_at,
            cells: Vec::new(),
        }
    }
}
