//! Declares each table of the state: its owners, and what erasure, legal holds, retention, the
//! personal export and a clock correction do to it. `docs/reference/schema.md` shows the result.
//!
//! Declare a table after those that it refers to, because rows are deleted in reverse order.
//!
//! **Invariant:** a declaration applies at every schema version that has the table, and `times` and
//! `texts` from version 32. Changing what it deletes or updates in a released table would make
//! nodes of two releases diverge.

pub(crate) mod candidate_details;
mod columns;
pub mod disclosure;
pub mod exported_columns;
mod groups;
mod hiring;
mod interviews;
mod operations;
mod people;
#[cfg(test)]
mod tests;

use std::sync::LazyLock;

pub use columns::{About, Clock, Text};
pub(crate) use people::PREPARATION;
use rusqlite::Connection;

use crate::Fault;

/// All tables, by subject.
pub const SUBJECTS: &[(&str, &[Table])] = &[
    ("Accounts", people::ACCOUNTS),
    ("Preparation", people::PREPARATION),
    ("Files and imports", people::FILES),
    ("Kits and calibrations", interviews::KITS),
    ("Interviews", interviews::INTERVIEWS),
    ("Practice", interviews::PRACTICE),
    ("Groups", groups::GROUPS),
    ("Positions", hiring::POSITIONS),
    ("Candidates", hiring::CANDIDATES),
    ("Scheduling", hiring::SCHEDULING),
    ("Scorecards and decisions", hiring::EVALUATION),
    ("Email and tasks", operations::EMAIL),
    ("Privacy", operations::PRIVACY),
    ("Cluster", operations::CLUSTER),
];

/// One table's declaration.
#[derive(Clone, Copy, Debug)]
pub struct Table {
    /// Its name in SQL.
    pub name: &'static str,
    /// A row is deleted with any of these. The organisation's own tables have none.
    pub owners: &'static [Owner],
    /// What erasing a person does to the rows that stay.
    pub erasure: &'static [Erasure],
    /// Whether its rows are records that no command may delete under a legal hold.
    pub is_held: bool,
    /// Whether a row is private to its `person`. A manager then cannot change that guest's email
    /// address, which would give them the account.
    pub is_private: bool,
    /// What ends a row's life, if that differs from its first owner's.
    pub retention: Option<Retention>,
    /// Where the personal export has it.
    pub export: Export,
    /// Every column that holds a time.
    pub times: &'static [Clock],
    /// Every column that holds free text or a document.
    pub texts: &'static [Text],
}

/// What a row belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Owner {
    /// The person in this column.
    Person(&'static str),
    /// The profile of the candidate in `person`, which may expire before their account.
    Profile,
    /// The interview in `interview`.
    Interview,
    /// The position in `position`, until retention deletes its candidates.
    Position,
    /// A row of this table. A trigger or a function in `apply` must do the deleting.
    Via(&'static str),
}

const PERSON: Owner = Owner::Person("person");

/// What happens to a row that names an erased person, but that others still need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Erasure {
    /// Their id in this column becomes NULL.
    Clear(&'static str),
    /// Their id in this column becomes the placeholder account's.
    Reassign(&'static str),
    /// The row does not identify them, or a function in `operations/erase` sees to that.
    Anonymised,
    /// Their bare id stays.
    IdStays,
}

/// Describes what ends a row's life. Where no owner's deletion does it, `apply` must.
#[derive(Clone, Copy, Debug)]
pub enum Retention {
    /// The retention rule for interviews.
    InterviewRule,
    /// The retention period of a closed position.
    PositionRule,
    /// The retention rule for CVs.
    CvRule,
    /// The erasure of the account.
    Account,
    /// It expires by itself.
    Temporary,
}

/// A table's file in a person's own export, named without `.json`, or why it has none. That export
/// holds only what they wrote, were told or can see. [`disclosure`] declares the complete one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Export {
    /// A file with the [`exported_columns`] of the person's rows, and the columns to sort by.
    Rows(&'static str, &'static str),
    /// The same in each interview's folder. If no person owns the rows, every member gets all.
    RoomRows(&'static str, &'static str),
    /// A file with the result of a query for person `?1`.
    Query(&'static str, &'static str),
    /// A file in each interview's folder, with a query for interview `?1` and person `?2`.
    RoomQuery(&'static str, &'static str),
    /// This file, which is written elsewhere, covers it.
    CoveredBy(&'static str),
    /// What only staff can see.
    Staff,
    /// Credentials.
    Secret,
    /// Bookkeeping.
    Internal,
    /// Computed from other tables, so a downgrade that drops it loses nothing either.
    Derived,
    /// The organisation's data. This is the default, and only for a table without owners.
    Impersonal,
}

/// A table of records that are private to their `person`.
const fn private(name: &'static str) -> Table {
    Table { is_private: true, ..record(name, &[PERSON]) }
}

/// A table of records, which a legal hold keeps.
const fn record(name: &'static str, owners: &'static [Owner]) -> Table {
    Table { is_held: true, ..table(name, owners) }
}

/// A table whose rows may be deleted under a legal hold.
const fn table(name: &'static str, owners: &'static [Owner]) -> Table {
    Table {
        name,
        owners,
        erasure: &[],
        is_held: false,
        is_private: false,
        retention: None,
        export: Export::Impersonal,
        times: &[],
        texts: &[],
    }
}

impl Table {
    const fn erasure(self, erasure: &'static [Erasure]) -> Table {
        Table { erasure, ..self }
    }

    const fn retention(self, retention: Retention) -> Table {
        Table { retention: Some(retention), ..self }
    }

    const fn export(self, export: Export) -> Table {
        Table { export, ..self }
    }

    const fn times(self, times: &'static [Clock]) -> Table {
        Table { times, ..self }
    }

    const fn texts(self, texts: &'static [Text]) -> Table {
        Table { texts, ..self }
    }

    /// The columns that name a person who owns the row.
    pub(crate) fn person_columns(&self) -> impl Iterator<Item = &'static str> {
        self.owners.iter().filter_map(|owner| match owner {
            Owner::Person(column) => Some(*column),
            _ => None,
        })
    }
}

/// Every table of the newest schema version.
pub fn all() -> impl DoubleEndedIterator<Item = &'static Table> {
    SUBJECTS.iter().flat_map(|(_, tables)| *tables)
}

/// Every table, in the order for deleting. The outbox is last, because what follows from deleting
/// an email depends on the holds and invitations that are left.
pub(crate) fn in_deletion_order() -> Vec<&'static Table> {
    static ORDER: LazyLock<Vec<&'static Table>> = LazyLock::new(|| {
        let mut tables: Vec<_> = all().rev().collect();
        let last = ["email_log", "delivery"];
        tables.sort_by_key(|table| last.iter().position(|it| *it == table.name));
        tables
    });
    ORDER.clone()
}

/// The only tables and columns that are redacted before schema version 32. At every version, a name
/// in one of them blocks an erasure if the row is under a legal hold.
pub(crate) fn staff_texts() -> [(&'static str, &'static str); 5] {
    [
        ("applicant_status", "reason"),
        ("application_event", "reason"),
        ("email_note", "text"),
        ("decision_email", "subject"),
        ("decision_email", "text"),
    ]
}

/// Whether the table exists in this schema version, and has the column. An empty view does not
/// count.
pub(crate) fn has_column(db: &Connection, table: &str, column: &str) -> Result<bool, Fault> {
    Ok(db.column_exists(Some("main"), table, column)?)
}

/// Whether the table exists in this schema version.
pub(crate) fn has(db: &Connection, table: &str) -> Result<bool, Fault> {
    Ok(db.table_exists(Some("main"), table)?)
}
