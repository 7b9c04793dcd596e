//! A group's class list. A row is the record of one person, and an account attaches to it.
//!
//! **Invariant:** attaching changes only how coaches see a member. It proves no address.

mod likeness;
mod matching;
mod name;

pub use likeness::{Likeness, is_classmate};
pub use matching::{Known, matches};
pub use name::ListedName;
use serde::{Deserialize, Serialize};

use super::SEATS_MAX;
use super::joining::INVITATIONS_MAX;
use crate::command_policy::Policy;
use crate::id::{ClassListRowId, GroupId, PersonId, ReceiptId};
use crate::schema_version::{CLASS_LISTS, LIST_CHECKS};
use crate::text_validation::Email;
use crate::time::Time;

/// Rows of one list: a full group, and as many people as can be waiting to join it.
pub const ROWS_MAX: usize = SEATS_MAX as usize + INVITATIONS_MAX;

/// What a list says about a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowDetails {
    /// Their name.
    pub name: ListedName,
    /// It is text, so leading zeros stay.
    pub student_number: Option<String>,
    /// Their part of the class.
    pub section: Option<String>,
    /// The listed address. Their account may have another.
    pub email: Option<Email>,
}

/// How much a list says about a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NameSource {
    /// Nothing: it is taken from the address.
    Address,
    /// The whole name. Its surname is a guess.
    Whole,
    /// The surname and the given name.
    Parts,
}

/// One person in an import.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedRow {
    /// The id of a new row, and of a new invitation.
    pub id: ClassListRowId,
    /// The name as it is written, for the invitation.
    pub written_name: String,
    /// Where `details.name` comes from.
    pub name_source: NameSource,
    /// What was read.
    pub details: RowDetails,
}

/// A coach's changes to a row. A field that is left out stays, and an empty one is cleared.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowCorrection {
    /// The given name.
    pub given_name: Option<String>,
    /// The surname. It is never empty.
    pub surname: Option<String>,
    /// The student number.
    pub student_number: Option<String>,
    /// The section.
    pub section: Option<String>,
    /// The listed address.
    pub email: Option<String>,
}

/// A coach's command on a class list. A member who has no row is named by their own id.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ClassListCommand {
    /// Adds and updates rows, and invites the new people. It removes no row.
    Import {
        /// The group.
        group: GroupId,
        /// The people.
        people: Vec<ImportedRow>,
        /// Whether invitations are emailed.
        send: bool,
    },
    /// Changes a row.
    Correct {
        /// The group.
        group: GroupId,
        /// The row.
        row: ClassListRowId,
        /// The id to use if the member has no row yet.
        new_id: ClassListRowId,
        /// The changes.
        correction: Box<RowCorrection>,
    },
    /// Says which member a row is, in place of any other.
    Attach {
        /// The group.
        group: GroupId,
        /// The row.
        row: ClassListRowId,
        /// A member or a former member. `None` frees the row.
        person: Option<PersonId>,
    },
    /// Deletes a row and its invitation. An attached member stays in the group.
    Remove {
        /// The group.
        group: GroupId,
        /// The row.
        row: ClassListRowId,
    },
    /// Ends the task to check the list for erased members, and erases their rows.
    Check {
        /// The group.
        group: GroupId,
        /// The time of the latest erasure that the coach saw. The task stays for a later one.
        seen: Time,
        /// The rows that the coach says are theirs.
        rows: Vec<ClassListRowId>,
        /// Each row's receipt is derived from it.
        receipt: ReceiptId,
    },
}

impl ClassListCommand {
    /// An import emails the join link, and the rest decide who gets credit.
    pub(crate) fn policy(&self) -> Policy {
        let policy = Policy::since(CLASS_LISTS).interactive();
        match self {
            Self::Import { .. } | Self::Correct { .. } | Self::Attach { .. } => policy,
            Self::Remove { .. } => policy.vital(),
            Self::Check { .. } => Policy::since(LIST_CHECKS).interactive().vital(),
        }
    }
}

impl RowDetails {
    /// A row with only a name.
    pub fn named(name: ListedName) -> RowDetails {
        RowDetails { name, student_number: None, section: None, email: None }
    }

    /// These details after an import. What the import lacks stays as it is.
    pub fn updated(&self, imported: &ImportedRow) -> RowDetails {
        let new = imported.details.clone();
        let keeps_name = match imported.name_source {
            NameSource::Address => true,
            NameSource::Whole => new.name.full == self.name.full,
            NameSource::Parts => false,
        };

        // A spreadsheet drops leading zeros when it saves a CSV file again.
        let unpadded = self.student_number.as_deref().map(|it| it.trim_start_matches('0'));
        let student_number = new.student_number.filter(|it| Some(it.as_str()) != unpadded);

        RowDetails {
            name: if keeps_name { self.name.clone() } else { new.name },
            student_number: student_number.or_else(|| self.student_number.clone()),
            section: new.section.or_else(|| self.section.clone()),
            email: new.email.or_else(|| self.email.clone()),
        }
    }

    /// These corrected details, with what has changed in the list between two imports.
    pub fn following(&self, earlier: &RowDetails, later: &RowDetails) -> RowDetails {
        fn pick<T: Clone + PartialEq>(own: &T, earlier: &T, later: &T) -> T {
            if earlier == later { own.clone() } else { later.clone() }
        }

        RowDetails {
            name: pick(&self.name, &earlier.name, &later.name),
            student_number: pick(
                &self.student_number,
                &earlier.student_number,
                &later.student_number,
            ),
            section: pick(&self.section, &earlier.section, &later.section),
            email: pick(&self.email, &earlier.email, &later.email),
        }
    }

    /// These details after a correction, whose values are already validated.
    pub fn corrected(&self, correction: &RowCorrection) -> RowDetails {
        let given = correction.given_name.as_ref().unwrap_or(&self.name.given);
        let surname = correction.surname.as_ref().unwrap_or(&self.name.surname);
        let keeps_name = *given == self.name.given && *surname == self.name.surname;
        let text = |new: &Option<String>, old: &Option<String>| {
            new.clone().or_else(|| old.clone()).filter(|it| !it.is_empty())
        };

        RowDetails {
            name: if keeps_name { self.name.clone() } else { ListedName::of(given, surname) },
            student_number: text(&correction.student_number, &self.student_number),
            section: text(&correction.section, &self.section),
            email: match &correction.email {
                Some(new) => Email::new("email", new).ok(),
                None => self.email.clone(),
            },
        }
    }
}
