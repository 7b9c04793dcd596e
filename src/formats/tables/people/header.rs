//! Finds a table's header, and joins the headings of one that has two rows.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use super::addresses::{AT_SIGNS, is_bare_address};
use super::columns::row_has_address;
use super::headings::ColumnField::{self, Email, LastName, Name, Other, Phone};
use super::headings::{Rank, field_of, is_qualifier, is_role, is_third_party, mentions_email};
use super::values::{is_blank, is_full_name};
use crate::tables::{COLUMNS_MAX, HEADER_ROWS_MAX, Row};

/// The index of the header row, and the number of fields that it names.
pub(super) fn find(rows: &[Row]) -> Option<(usize, usize)> {
    let first_data = rows.iter().position(row_has_address).unwrap_or(rows.len());
    let data_cells = rows.get(first_data).map_or(1, |row| row.filled().count());
    let rated = rows.iter().enumerate().take(HEADER_ROWS_MAX).filter_map(|(index, row)| {
        let fields = fields(row, Rank::Loose);
        let is_exact = || !self::fields(row, Rank::Variant).is_empty();
        let is_header = if index < first_data {
            // "Student" may be the role of a person who has no address.
            let is_value = |n: usize| {
                is_role(row.cell(n))
                    && rows.get(first_data).is_some_and(|data| data.cell(n) == row.cell(n))
            };
            let has_value = || (0..row.width().min(COLUMNS_MAX)).any(is_value);
            // One word above wider rows is a title.
            (fields.len() > 1 || is_exact() && !has_value())
                && (row.filled().count() > 1 || data_cells == 1)
        } else {
            // The lines above a report's header may have its author's address.
            fields.len() > 1 && fields.contains(&Email) && is_exact() && !row_has_address(row)
        };
        is_header.then_some((index, fields.len()))
    });
    rated.min_by_key(|(index, count)| (Reverse(*count), index.abs_diff(first_data)))
}

/// The index of a header without a known word: a row of labels directly above the first address.
pub(super) fn by_shape(rows: &[Row]) -> Option<usize> {
    let index = rows.iter().take(HEADER_ROWS_MAX).position(row_has_address)?.checked_sub(1)?;
    let (labels, data) = (&rows[index], &rows[index + 1]);
    let email = labels.cell((0..data.width()).find(|n| is_bare_address(data.cell(*n)))?);
    let is_number = |cell: &str| !cell.is_empty() && !cell.contains(char::is_alphabetic);
    let is_lower = |cell: &str| cell.starts_with(char::is_lowercase);
    let pairs = || (0..data.width()).map(|n| (labels.cell(n), data.cell(n)));
    // A person may have a mistyped address, or a remark in its place.
    let is_no_label = is_blank(email)
        || email.contains(AT_SIGNS)
        || email.replace(". ", "").trim_end_matches('.').contains('.')
        || is_lower(email) && !labels.filled().all(is_lower);
    let has_value = pairs().any(|(label, value)| {
        label == value && !label.is_empty() || is_number(label) && label.contains(char::is_numeric)
    });
    let heads_numbers = pairs().any(|(label, value)| !label.is_empty() && is_number(value));
    let has_name = pairs().any(|(label, value)| {
        label.starts_with(char::is_uppercase) && is_full_name(label) && is_full_name(value)
    });
    let emails = pairs().filter(|(label, value)| is_bare_address(value) && mentions_email(label));
    let heads_emails = emails.count() > usize::from(!is_third_party(email));
    let is_person = is_no_label || has_value || has_name && !heads_numbers && !heads_emails;
    ((labels.filled().count() > 1 || heads_emails) && !is_person).then_some(index)
}

/// The headings of the header at `index`, and the rows that they take up.
pub(super) fn read(rows: &[Row], index: usize) -> (Row, Range<usize>) {
    let header = &rows[index];
    let join_at = |top: usize, fits: fn(&Row, &Row) -> bool| {
        let [upper, lower] = rows.get(top..top + 2)? else { return None };
        let has_data = row_has_address(upper) || row_has_address(lower);
        if has_data || upper.number + 1 != lower.number || !fits(upper, lower) {
            return None;
        }
        let joined = Row { cells: join(upper, lower), ..*header };
        // A title such as "Recruiter report" must not claim the only names or addresses.
        let identity = |row| {
            let fields = fields(row, Rank::Loose);
            [fields.contains(&Email), fields.iter().any(|field| *field <= LastName)]
        };
        let keeps_all =
            identity(&joined).into_iter().zip(identity(header)).all(|(now, was)| now || !was);
        let has_two_people = is_repeated(lower, Name) || is_repeated(lower, Email);
        (keeps_all || has_two_people).then_some((joined, top..top + 2))
    };
    join_at(index, has_subheadings)
        .or_else(|| join_at(index.checked_sub(1)?, has_groups))
        .unwrap_or_else(|| (header.clone(), index..index + 1))
}

fn fields(row: &Row, least: Rank) -> BTreeSet<ColumnField> {
    let known = row.filled().take(COLUMNS_MAX).filter_map(field_of);
    known.filter(|(field, rank)| *field != Other && *rank >= least).map(|known| known.0).collect()
}

fn is_repeated(row: &Row, field: ColumnField) -> bool {
    row.filled().filter(|cell| field_of(cell) == Some((field, Rank::Plain))).count() > 1
}

fn is_personal(heading: &str) -> bool {
    field_of(heading).is_some_and(|(field, _)| field <= Phone)
}

/// Whether the row below a header divides its headings, as "First" and "Last" divide "Name".
fn has_subheadings(upper: &Row, lower: &Row) -> bool {
    let is_heading = |cell: &&str| {
        is_qualifier(cell)
            || is_role(cell) && !cell.contains(' ')
            || field_of(cell).is_some_and(|(_, rank)| rank > Rank::Loose)
    };
    let has_gap = (0..upper.width().max(lower.width())).any(|n| upper.cell(n).is_empty());
    has_gap && upper.cells != lower.cells && lower.filled().filter(is_heading).count() > 1
}

/// Whether the row above a header groups or completes its headings, and so is no title.
fn has_groups(upper: &Row, lower: &Row) -> bool {
    let has_two_people = is_repeated(lower, Name) || is_repeated(lower, Email);
    let is_group = |column: usize| {
        let group = upper.cell(column);
        let spans = upper.cell(column + 1).is_empty() && is_personal(lower.cell(column));
        lower.cell(column).is_empty() && field_of(group).is_some()
            || is_third_party(group) && spans && (column > 0 || upper.filled().count() > 1)
            || has_two_people && column > 0 && !group.is_empty()
    };
    let has_labelled_value = upper.cell(0).ends_with(':') && !upper.cell(1).is_empty();
    upper.cells != lower.cells && !has_labelled_value && (0..upper.width()).any(is_group)
}

/// Puts the group before each heading that needs it: "Recruiter: Email". A merged cell has its text
/// in its first column, so a group lasts until the next one, or until a heading repeats.
fn join(upper: &Row, lower: &Row) -> Vec<String> {
    let mut start = 0;
    let heading = |column: usize| {
        let own = lower.cell(column);
        let is_gap = |n: usize| lower.cell(n) == own || lower.cell(n).is_empty();
        if !upper.cell(column).is_empty() || (start..column).any(is_gap) {
            start = column;
        }
        let group = upper.cell(start);
        let is_needed = if is_role(own) {
            is_personal(group) && !is_role(group)
        } else if is_personal(own) {
            is_third_party(group) || lower.filled().filter(|cell| *cell == own).count() > 1
        } else {
            is_qualifier(own)
        };
        if own.is_empty() {
            upper.cell(column).to_owned()
        } else if is_needed && !group.is_empty() && group != own {
            format!("{}: {own}", group.trim_end_matches(':'))
        } else {
            own.to_owned()
        }
    };
    (0..upper.cells.len().max(lower.cells.len()).min(COLUMNS_MAX)).map(heading).collect()
}
