//! Reads an assignment's roster. It is in the order of surnames.
//!
//! **Invariant:** leaving takes hand-ins back, so each that waits is by a member.

use std::collections::{HashMap, HashSet};

use greenroom_domain::groups::assignment::Assignment;
use greenroom_domain::groups::class_list::ListedName;
use greenroom_domain::id::{AssignmentId, GroupId, PersonId};
use greenroom_domain::schema_version::CLASS_CREDIT;
use rusqlite::Connection;
use serde::Deserialize;

use super::{class_list, has_terms, receipt, rows};
use crate::Fault;
use crate::query::accounts::person;
use crate::query::schema_version;

/// Which members to list.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RosterView {
    /// Everyone.
    #[default]
    All,
    /// Those with an answer that no coach has reviewed.
    ToReview,
    /// Those with a hand-in, reviewed or not.
    HandedIn,
    /// Those who still owe answers, even if they have handed in some, unless they are excused.
    NotHandedIn,
}

/// A member's place in the order of names. It stays valid if they leave.
pub type Place = (String, PersonId);

/// Who has done an assignment, read once for both a page and the counts.
pub struct Submissions {
    group: GroupId,
    members: Vec<PersonId>,
    hand_ins: HashMap<PersonId, bool>,
    done: HashSet<PersonId>,
    excuses: HashSet<PersonId>,
}

impl Submissions {
    /// Reads them for the whole group.
    pub fn of(db: &Connection, assignment: &Assignment) -> Result<Submissions, Fault> {
        let hand_ins = hand_ins(db, assignment.id)?;
        // Replaying an older reminder must queue the emails that it queued then.
        let done = if schema_version::current(db)? < CLASS_CREDIT {
            hand_ins.keys().copied().collect()
        } else {
            done(db, assignment)?
        };

        Ok(Submissions {
            group: assignment.group_id,
            members: members(db, assignment.group_id)?,
            hand_ins,
            done,
            excuses: excuses(db, assignment.id)?,
        })
    }

    /// The members after a place.
    pub fn page(
        &self,
        db: &Connection,
        view: RosterView,
        after: Option<Place>,
        items_max: usize,
    ) -> Result<Vec<Place>, Fault> {
        let list = class_list::select(db, "group_id = ?1", [self.group])?.into_iter();
        let mut listed: HashMap<_, _> = list.map(|row| (row.person, row.details.name)).collect();
        let mut places = Vec::new();
        for (id, own_name) in person::own_names(db, self.in_view(view))? {
            let name = listed.remove(&Some(id)).unwrap_or_else(|| ListedName::guess(&own_name));
            places.push((name.sort_key(), id));
        }

        places.retain(|place| after.as_ref().is_none_or(|after| place > after));
        places.sort_unstable();
        places.truncate(items_max);
        Ok(places)
    }

    /// How many members a view has.
    pub fn count(&self, view: RosterView) -> u32 {
        self.in_view(view).count() as u32
    }

    /// Whether a member has nothing more to hand in.
    pub fn is_done(&self, member: PersonId) -> bool {
        self.done.contains(&member)
    }

    /// Whether a coach has excused a member.
    pub fn is_excused(&self, member: PersonId) -> bool {
        self.excuses.contains(&member)
    }

    /// How many have not handed in, and need not.
    pub fn excused(&self) -> u32 {
        let is_excused =
            |id: &&PersonId| self.excuses.contains(id) && !self.hand_ins.contains_key(id);
        self.members.iter().filter(is_excused).count() as u32
    }

    fn in_view(&self, view: RosterView) -> impl Iterator<Item = PersonId> {
        self.members.iter().copied().filter(move |id| match view {
            RosterView::All => true,
            RosterView::ToReview => self.hand_ins.get(id) == Some(&true),
            RosterView::HandedIn => self.hand_ins.contains_key(id),
            RosterView::NotHandedIn => !self.is_done(*id) && !self.is_excused(*id),
        })
    }
}

/// How many hand-ins wait for a coach.
pub fn to_review(db: &Connection, assignment: AssignmentId) -> Result<u32, Fault> {
    let sql = "SELECT count(*) FROM hand_in_receipt WHERE assignment = ?1 AND waiting > 0";
    Ok(rows(db, sql, [assignment], |row| row.get(0))?.pop().unwrap_or(0))
}

/// The same in all assignments of a group.
pub fn to_review_in_group(db: &Connection, group: GroupId) -> Result<u32, Fault> {
    let all = rows(db, "SELECT id FROM assignment WHERE group_id = ?1", [group], |row| row.get(0))?;
    all.into_iter().map(|assignment| to_review(db, assignment)).sum()
}

fn members(db: &Connection, group: GroupId) -> Result<Vec<PersonId>, Fault> {
    let sql = "SELECT person FROM group_member WHERE group_id = ?1 AND is_coach = 0";
    rows(db, sql, [group], |row| row.get(0))
}

fn done(db: &Connection, assignment: &Assignment) -> Result<HashSet<PersonId>, Fault> {
    let mut receipts = receipt::of_assignment(db, assignment.id)?;
    receipts.retain(|(_, receipt)| receipt.is_done(assignment.questions.len()));
    Ok(receipts.into_iter().map(|(person, _)| person).collect())
}

fn excuses(db: &Connection, assignment: AssignmentId) -> Result<HashSet<PersonId>, Fault> {
    let sql = "SELECT person FROM assignment_excuse WHERE assignment = ?1";
    Ok(rows(db, sql, [assignment], |row| row.get(0))?.into_iter().collect())
}

/// Who has handed in, and whether that waits for a coach. A member who owes a redo is absent until
/// they hand in some of it.
fn hand_ins(db: &Connection, assignment: AssignmentId) -> Result<HashMap<PersonId, bool>, Fault> {
    let sql = if has_terms(db)? {
        "SELECT person, waiting > 0 FROM hand_in_receipt
         WHERE assignment = ?1 AND (gone IS NULL OR gone = 'deleted')
         AND (waiting > 0 OR person NOT IN (
             SELECT person FROM hand_in_outcome WHERE assignment = ?1 AND owed))"
    } else {
        "SELECT person, max(reviewed_at IS NULL) FROM hand_in
         WHERE assignment = ?1 AND withdrawn_at IS NULL GROUP BY person"
    };
    let found: Vec<(PersonId, bool)> = rows(db, sql, [assignment], |row| row.try_into())?;
    Ok(found.into_iter().collect())
}
