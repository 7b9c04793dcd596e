//! Chooses the columns that have a person's name.

use std::cmp::Reverse;

use super::table::{COMPARED_COLUMNS_MAX, Table};
use crate::tables::Row;
use crate::tables::people::addresses::has_address;
use crate::tables::people::headings::ColumnField::{
    self, Email, FirstName, LastName, MiddleName, Name, Other,
};
use crate::tables::people::headings::Rank;
use crate::tables::people::values::{is_full_name, resembles};

impl Table<'_> {
    /// The columns with a full or a first name, the most likely one first.
    pub(super) fn name_columns(&self) -> Vec<usize> {
        let mut found = [self.headed(FirstName), self.headed(Name)].concat();
        if !found.is_empty() && found.iter().all(|column| self.repeats(*column)) {
            let are_empty = found.iter().all(|column| self.is_empty(*column));
            found.extend(self.unlabelled_names(are_empty));
        }
        let mut emails = self.headed(Email);
        emails.retain(|column| self.mostly(*column, has_address));
        found.sort_by_cached_key(|&column| {
            // Of two people with an address each, the recruiter's is the more likely to match.
            let owns_email = matches!(emails[..], [only] if self.relate(only, column, resembles));
            Reverse((
                self.likelihood(column),
                owns_email,
                !self.is_sign_in(column),
                self.rank(column),
            ))
        });
        found.truncate(COMPARED_COLUMNS_MAX);
        // A form fills its own name column only for people who are signed in.
        let is_fuller = |column: &usize| {
            self.values(*column).count() > self.values(found[0]).count()
                && self.likelihood(*column) >= self.likelihood(found[0])
                && !self.differ(*column, found[0])
        };
        if let Some(index) = found.iter().position(is_fuller) {
            found[..=index].rotate_right(1);
        }
        found
    }

    /// Whether a column has the account that filled in a Microsoft form, which comes after the id,
    /// two times and the account's address.
    fn is_sign_in(&self, column: usize) -> bool {
        let is_time = |n: usize| self.mostly(n, |cell| cell.starts_with(char::is_numeric));
        column > 2 && self.field(column - 1) == Some(Email) && (0..column - 1).all(is_time)
    }

    /// Columns that are equal in this fit equally well.
    fn likelihood(&self, column: usize) -> (bool, bool, bool) {
        // In a long list, first names recur.
        let has_last_names = || self.part(LastName, column).is_some_and(|n| !self.repeats(n));
        let varies =
            !self.repeats(column) || self.field(column) == Some(FirstName) && has_last_names();
        (!self.is_empty(column), self.rank(column) == Some(Rank::Explicit), varies)
    }

    /// Full names under unknown headings: those that recur in the addresses, or else any.
    fn unlabelled_names(&self, accepts_any: bool) -> Vec<usize> {
        let own = || self.columns().filter(|column| !self.is_third_party[*column]);
        let emails = own().filter(|column| self.mostly(*column, has_address));
        let emails: Vec<usize> = emails.take(COMPARED_COLUMNS_MAX).collect();
        let unknown = own().filter(|n| self.known[*n].is_none() && !self.repeats(*n));
        let names = unknown.filter(|n| self.mostly(*n, is_full_name)).take(COMPARED_COLUMNS_MAX);
        let (confirmed, rest): (Vec<usize>, Vec<usize>) =
            names.partition(|n| emails.iter().any(|email| self.relate(*email, *n, resembles)));
        if confirmed.is_empty() && accepts_any { rest } else { confirmed }
    }

    /// Whether `other` could be the name as well as `best`, and names other people.
    pub(super) fn is_rival_name(&self, best: usize, other: usize) -> bool {
        let is_taken = self.name_fields(Some(best))[other] != Other;
        !is_taken && self.likelihood(other) == self.likelihood(best) && self.differ(best, other)
    }

    /// The filled column of a field that belongs to the name in `anchor`.
    fn part(&self, field: ColumnField, anchor: usize) -> Option<usize> {
        let filled = |field| {
            let columns = self.headed(field).into_iter().take(COMPARED_COLUMNS_MAX);
            columns.filter(|column| !self.is_empty(*column)).collect::<Vec<_>>()
        };
        let parts = filled(field);
        let anchors = filled(self.field(anchor).unwrap_or(Name));
        if parts.len() == anchors.len()
            && let Some(index) = anchors.iter().position(|column| *column == anchor)
        {
            return Some(parts[index]);
        }
        parts.into_iter().min_by_key(|n| (self.rank(*n) != self.rank(anchor), n.abs_diff(anchor)))
    }

    /// The fields of the name in `anchor` and of its other parts. All other columns are `Other`.
    pub(super) fn name_fields(&self, anchor: Option<usize>) -> Vec<ColumnField> {
        let mut fields = vec![Other; self.known.len()];
        let Some(anchor) = anchor.or_else(|| self.headed(LastName).first().copied()) else {
            return fields;
        };
        let own = self.field(anchor).unwrap_or(Name);
        let all = [Name, FirstName, MiddleName, LastName];
        let mut parts = all.map(|field| {
            let is_certain =
                |n: &usize| self.rank(*n) >= self.rank(anchor).min(Some(Rank::Variant));
            let part = || self.part(field, anchor).filter(|n| field == LastName || is_certain(n));
            if field == own { Some(anchor) } else { part() }
        });
        if let [Some(full), Some(first), middle, Some(last)] = parts
            && self.differ(full, first)
            && self.differ(full, last)
        {
            let split = [None, Some(first), middle, Some(last)];
            parts = if own == Name { [Some(full), None, None, None] } else { split };
        }
        for (column, field) in parts.iter().zip(all).filter_map(|(n, field)| n.zip(Some(field))) {
            fields[column] = field;
        }
        // A form with branches has the name in one of two columns.
        let alternates = |n: &usize| {
            let is_either = |row: &&Row| row.cell(anchor).is_empty() || row.cell(*n).is_empty();
            self.rank(*n) == self.rank(anchor)
                && !self.repeats(*n)
                && self.rows.iter().all(is_either)
        };
        if let Some(column) = self.headed(own).into_iter().find(alternates) {
            fields[column] = own;
        }
        // Spanish names have two last names.
        if let [.., Some(last)] = parts
            && self.headed(FirstName).len() < 2
        {
            let same = self.headed(LastName).into_iter();
            same.filter(|n| self.rank(*n) == self.rank(last)).for_each(|n| fields[n] = LastName);
        }
        fields
    }
}
