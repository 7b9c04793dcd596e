//! Chooses the columns that have a person's own email address and phone number.
//!
//! **Invariant:** an empty cell is never filled from a column that seems to be another person's.

use std::cmp::Reverse;
use std::collections::HashMap;

use super::table::{COMPARED_COLUMNS_MAX, Table, is_majority};
use crate::tables::Row;
use crate::tables::people::addresses::has_address;
use crate::tables::people::headings::ColumnField::{self, Email, FirstName, LastName, Phone};
use crate::tables::people::headings::{
    Rank, is_about_subject, is_household, is_own_variant, is_relative, mentions_email,
};
use crate::tables::people::values::{
    are_unrelated, distinct_part, has_initials, is_name, resembles, spells,
};

/// A table in which the name is chosen.
pub(super) struct Contacts<'a> {
    table: &'a Table<'a>,
    /// The columns of the listed person's name.
    own: Vec<usize>,
    /// The columns with other people's names.
    others: Vec<usize>,
}

/// A column with addresses.
#[derive(Clone, Copy)]
pub(super) struct EmailColumn {
    pub(super) index: usize,
    /// `None` unless the heading says "email".
    pub(super) rank: Option<Rank>,
    /// Most of its addresses resemble the listed names.
    pub(super) matches_names: bool,
    pub(super) owner: Owner,
}

/// Whose addresses a column has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Owner {
    /// The listed people's, as far as the table shows.
    Listed,
    /// Different people have the same address in it.
    Shared,
    /// A recruiter's, for example.
    ThirdParty,
}

impl<'a> Contacts<'a> {
    /// `fields` has the chosen name, and `names` all columns that could have been chosen.
    pub(super) fn new(table: &'a Table<'a>, fields: &[ColumnField], names: &[usize]) -> Self {
        let own = table.columns().filter(|n| fields[*n] <= LastName && !table.is_empty(*n));
        let own: Vec<usize> = own.take(COMPARED_COLUMNS_MAX).collect();
        // A pupil's "Contact name" may differ from theirs only in the first name.
        let is_contact = |column: usize| {
            let has_other_word = |name: &str, other: &str| !distinct_part(name, other).is_empty();
            is_household(table.heading(column))
                && !own.contains(&column)
                && own.iter().any(|n| table.relate(*n, column, has_other_word))
        };
        let is_other = |&column: &usize| {
            table.is_third_party[column] && table.mostly(column, is_name)
                || names.contains(&column)
                    && (is_contact(column) || own.iter().all(|n| table.differ(column, *n)))
        };
        let others = table.columns().filter(|n| !own.is_empty() && is_other(n));
        Contacts { table, others: others.take(COMPARED_COLUMNS_MAX).collect(), own }
    }

    pub(super) fn has_names(&self) -> bool {
        !self.own.is_empty()
    }

    fn name(&self, row: &Row) -> String {
        self.own.iter().map(|column| row.cell(*column)).collect::<Vec<_>>().join(" ")
    }

    /// The columns with addresses, the most likely one first.
    pub(super) fn emails(&self) -> Vec<EmailColumn> {
        let table = self.table;
        let headed = table.headed(Email).into_iter().filter(|n| table.values(*n).any(has_address));
        let rest = table.columns().filter(|column| table.field(*column) != Some(Email));
        let all = headed.chain(rest.filter(|column| table.mostly(*column, has_address)));
        let mut found: Vec<_> = all.take(COMPARED_COLUMNS_MAX).map(|n| self.assess(n)).collect();
        found.sort_by_cached_key(|one| {
            let is_explicit = one.rank == Some(Rank::Explicit);
            let is_doubtful = one.owner == Owner::Shared && !is_explicit;
            let evidence = Reverse((one.rank, one.matches_names));
            (one.owner == Owner::ThirdParty, is_doubtful, evidence, self.is_unlabelled_other(one))
        });
        found
    }

    /// Whether addresses resemble other people's names under an unknown heading, or are all at one
    /// domain, as those of staff are. It only orders columns that fit equally well.
    fn is_unlabelled_other(&self, email: &EmailColumn) -> (bool, bool) {
        let table = self.table;
        let unknown =
            table.columns().filter(|n| table.known[*n].is_none() && !self.own.contains(n));
        let mut names = unknown.take(COMPARED_COLUMNS_MAX).filter(|n| table.mostly(*n, is_name));
        let is_named = names.any(|name| table.relate(email.index, name, resembles));
        let mut domains = table.values(email.index).map(|cell| cell.rsplit('@').next());
        let first = domains.next();
        let has_one_domain = domains.all(|domain| Some(domain) == first);
        let is_open = !email.matches_names && email.rank <= Some(Rank::Loose);
        (is_open && self.has_names() && is_named, is_open && has_one_domain)
    }

    fn assess(&self, index: usize) -> EmailColumn {
        let table = self.table;
        let rank = table.rank(index).filter(|_| table.field(index) == Some(Email));
        let rows = || table.sample(index).filter(|row| has_address(row.cell(index)));
        let matches_names = self.has_names()
            && is_majority(rows().map(|row| resembles(row.cell(index), &self.name(row))));
        let mut first_names = HashMap::new();
        let is_reused = |row: &&Row| {
            let name = self.name(row);
            let first = first_names.insert(row.cell(index).to_lowercase(), name.clone());
            first.is_some_and(|first| are_unrelated(&first, &name))
        };
        let is_shared = 3 * rows().filter(is_reused).count() >= rows().count();
        let is_sibling = |n: &usize| table.rank(*n) == rank || table.have_same_heading(index, *n);
        let siblings: Vec<usize> = table.headed(Email).into_iter().filter(is_sibling).collect();
        let matches_other = self.others.iter().any(|name| table.relate(index, *name, resembles));
        // A relative's address resembles the name too, so the heading and the position come first.
        let is_placed = self.is_beside_other(index, &siblings) && (matches_other || !matches_names);
        let owner = if table.is_third_party[index] || is_placed {
            Owner::ThirdParty
        } else if matches_names {
            Owner::Listed
        } else if matches_other && rank != Some(Rank::Explicit) {
            Owner::ThirdParty
        } else if is_shared {
            Owner::Shared
        } else {
            Owner::Listed
        };
        EmailColumn { index, rank, matches_names, owner }
    }

    /// Whether one of several like columns goes with another person's name, as the last one in
    /// "Name, Email, Referrer, Email" does.
    fn is_beside_other(&self, column: usize, siblings: &[usize]) -> bool {
        let names = || self.own.iter().chain(&self.others);
        let name_follows = siblings.first() < names().min();
        let is_other = |column: &usize| {
            let before = names().filter(|name| *name < column).max();
            let after = names().filter(|name| *name > column).min();
            let name = if name_follows { after.or(before) } else { before };
            name.is_some_and(|name| self.others.contains(name))
        };
        is_other(&column) && !siblings.iter().all(is_other) || self.is_named_like_other(column)
    }

    /// Whether a heading starts like that of another person's name: "Friend's phone".
    fn is_named_like_other(&self, column: usize) -> bool {
        let prefix = |n: usize| self.table.heading(n).rsplit_once(' ').map(|(start, _)| start);
        let is_like = |name: &usize| prefix(column).is_some() && prefix(*name) == prefix(column);
        self.others.iter().any(is_like) && !self.own.iter().any(is_like)
    }

    /// Whether the addresses show that they are the listed people's, whatever their heading says.
    /// Under a relative's heading, a last name does not show it.
    pub(super) fn is_confirmed(&self, email: &EmailColumn) -> bool {
        let heading = self.table.heading(email.index);
        if !is_relative(heading) && !is_household(heading) {
            return email.matches_names;
        }
        let rows = self.table.sample(email.index);
        is_majority(rows.map(|row| spells(row.cell(email.index), &self.name(row))))
    }

    /// Whether the addresses have the listed people's first names or initials. A last name may be
    /// that of their family.
    pub(super) fn is_personal(&self, email: &EmailColumn) -> bool {
        let first_names = self.own.iter().find(|n| self.table.field(**n) == Some(FirstName));
        let fits = |row: &Row| {
            let address = row.cell(email.index);
            let name = self.name(row);
            let given = first_names.map(|n| row.cell(*n)).or_else(|| name.rsplit(", ").next());
            let first = given.and_then(|given| given.split(' ').next()).unwrap_or_default();
            resembles(address, first) || has_initials(address, &name)
        };
        is_majority(self.table.sample(email.index).map(fits))
    }

    /// Whether the table gives a reason to think that the addresses are other people's.
    pub(super) fn is_doubtful(&self, email: &EmailColumn) -> bool {
        match (email.owner, email.rank) {
            (Owner::ThirdParty, _) => !self.is_confirmed(email),
            (_, Some(Rank::Explicit)) => false,
            // Under a plain heading, that is more likely a slip in one row.
            (Owner::Shared, rank) => rank != Some(Rank::Plain) || self.table.repeats(email.index),
            (Owner::Listed, _) => {
                self.has_unknown_owner(email)
                    || self.follows_relative(email)
                    || self.follows_relationship(email)
                    || self.may_be_household(email)
            }
        }
    }

    /// Whether a heading such as "Contact email" is the only reason for doubt.
    pub(super) fn is_only_household(&self, email: &EmailColumn) -> bool {
        email.owner == Owner::Listed
            && self.may_be_household(email)
            && !self.has_unknown_owner(email)
            && !self.follows_relative(email)
            && !self.follows_relationship(email)
    }

    /// Whether nothing shows that a "Home email" or "Contact email" is the person's own.
    fn may_be_household(&self, email: &EmailColumn) -> bool {
        let heading = self.table.heading(email.index);
        is_household(heading)
            && self.has_names()
            && !is_about_subject(heading)
            && !self.is_personal(email)
    }

    /// Whether an unknown word of the heading may name the owner: "Probation officer email".
    fn has_unknown_owner(&self, email: &EmailColumn) -> bool {
        let heading = self.table.heading(email.index);
        // "UCL email" names the domain, and not a person.
        let first =
            heading.split(' ').next().filter(|word| !mentions_email(word)).map(str::to_lowercase);
        let is_at_named_domain = |cell: &str| {
            let host = cell.rsplit('@').next().unwrap_or_default();
            host.split('.').any(|label| Some(label) == first.as_deref())
        };

        email.rank == Some(Rank::Loose)
            && self.has_names()
            && !is_about_subject(heading)
            && !self.is_personal(email)
            && !self.table.mostly(email.index, is_at_named_domain)
    }

    /// Whether the addresses may go with the name before them, as in "Pupil, Guardian, Email".
    fn follows_relative(&self, email: &EmailColumn) -> bool {
        let table = self.table;
        let names = self.own.iter().chain(&self.others);
        let Some(&before) = names.filter(|name| **name < email.index).max() else { return false };
        let heading = table.heading(before);
        if self.own.contains(&before) || !is_relative(heading) && !is_household(heading) {
            return false;
        }

        if self.has_relatives_addresses() {
            return false;
        }

        let is_own = |row: &Row| {
            let address = row.cell(email.index);
            let name = self.name(row);
            let relative = row.cell(before);
            resembles(address, &distinct_part(&name, relative))
                || has_initials(address, &name) && !resembles(address, relative)
        };
        // A name that recurs is a member of staff, who would have one address.
        !table.repeats(before) && !is_majority(table.sample(email.index).map(is_own))
    }

    /// Whether the addresses come after a column with values such as "Mother" and "Father".
    fn follows_relationship(&self, email: &EmailColumn) -> bool {
        let table = self.table;
        let is_relationship = |column: usize| {
            let cells = table.sample(column).map(|row| row.cell(column));
            is_majority(cells.map(|cell| is_name(cell) && is_relative(cell)))
        };
        let mut before = (0..email.index).rev().take(COMPARED_COLUMNS_MAX);

        before.any(|column| !self.own.contains(&column) && is_relationship(column))
            && !self.has_relatives_addresses()
            && !self.is_personal(email)
    }

    /// Whether relatives' addresses have a column of their own.
    fn has_relatives_addresses(&self) -> bool {
        let table = self.table;
        table.columns().any(|n| is_relative(table.heading(n)) && table.mostly(n, has_address))
    }

    /// Whether any row has different addresses in two columns.
    pub(super) fn conflict(&self, one: usize, other: usize) -> bool {
        let mut pairs = self.table.rows.iter().map(|row| (row.cell(one), row.cell(other)));
        pairs.any(|(a, b)| has_address(a) && has_address(b) && !a.eq_ignore_ascii_case(b))
    }

    /// Whether `other` may supply the address of a row that has none in `main`.
    pub(super) fn is_fallback(&self, main: &EmailColumn, other: &EmailColumn) -> bool {
        if other.owner != Owner::Listed || other.rank <= Some(Rank::Loose) {
            return false;
        }
        // "Home email" is one's own beside "Work email", but maybe not beside "School email".
        let is_lesser = main.rank > other.rank || !is_own_variant(self.table.heading(main.index));
        if is_lesser && is_household(self.table.heading(other.index)) && !self.is_personal(other) {
            return false;
        }

        let conflict = self.conflict(main.index, other.index);
        let is_variant = is_own_variant(self.table.heading(other.index));
        let is_own = other.matches_names
            || other.rank == main.rank && (is_variant || !conflict)
            || self.table.relate(main.index, other.index, str::eq_ignore_ascii_case);
        // A row takes its first address from the left.
        is_own && (other.index > main.index || !conflict)
    }

    /// The columns with the listed people's phone numbers.
    pub(super) fn phones(&self) -> Vec<usize> {
        let table = self.table;
        let mut all = table.headed(Phone);
        all.truncate(COMPARED_COLUMNS_MAX);
        all.retain(|column| !self.is_named_like_other(*column));
        let best = all.iter().filter(|n| !table.is_empty(**n)).filter_map(|n| table.rank(*n)).max();
        let least = match best {
            Some(Rank::Explicit) if !self.others.is_empty() => best,
            _ => best.min(Some(Rank::Variant)),
        };
        let is_own = |&column: &usize| {
            let same = all.iter().copied().filter(|n| table.have_same_heading(column, *n));
            table.rank(column) >= least && !self.is_beside_other(column, &same.collect::<Vec<_>>())
        };
        all.iter().copied().filter(is_own).collect()
    }
}
