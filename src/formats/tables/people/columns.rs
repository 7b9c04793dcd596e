//! Finds a table's header row and decides what each column contains: by heading where possible,
//! and otherwise by content.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use ColumnField::{Email, FirstName, Id, LastName, MiddleName, Name, Other, Phone};
use greenroom_domain::limit::NAME_BYTES_MAX;
use greenroom_domain::text_validation::in_one_line;

use super::addresses::{has_address, is_bare_address};
use super::headings::{ColumnField, Rank, field_of};
use crate::tables::{COLUMNS_MAX, HEADER_ROWS_MAX, Row, quoted_list};

/// The field of each column, with the doubts about it.
#[derive(Debug, Default)]
pub(super) struct Mapping {
    pub(super) fields: Vec<ColumnField>,
    /// A guess that the user should check.
    pub(super) warning: Option<String>,
    /// A choice that only the user can make.
    pub(super) question: Option<String>,
}

pub(super) fn row_has_address(row: &Row) -> bool {
    row.filled().any(has_address)
}

/// The index of the header row, and the number of fields that it names.
pub(super) fn find_header(rows: &[Row]) -> Option<(usize, usize)> {
    let first_data = rows.iter().position(row_has_address).unwrap_or(rows.len());
    let data_cells = rows.get(first_data).map_or(1, |row| row.filled().count());
    let rated = rows.iter().enumerate().take(HEADER_ROWS_MAX).filter_map(|(index, row)| {
        let fields = row.filled().take(COLUMNS_MAX).filter_map(field_of).map(|(field, _)| field);
        let fields: BTreeSet<ColumnField> = fields.filter(|field| *field != Other).collect();
        let is_header = if index < first_data {
            // One word above wider rows is a title.
            !fields.is_empty() && (row.filled().count() > 1 || data_cells == 1)
        } else {
            // The lines above a report's header may have its author's address.
            fields.len() > 1 && fields.contains(&Email) && !row_has_address(row)
        };
        is_header.then_some((index, fields.len()))
    });
    rated.min_by_key(|(index, count)| (Reverse(*count), index.abs_diff(first_data)))
}

/// Whether rows without a header form a table: all have their one address in the same column.
pub(super) fn is_regular(rows: &[Row]) -> bool {
    let column = |row: &Row| {
        let mut columns = (0..row.cells.len()).filter(|column| has_address(row.cell(*column)));
        columns.next().filter(|only| is_bare_address(row.cell(*only)) && columns.next().is_none())
    };
    let mut columns = rows.iter().filter(|row| row_has_address(row)).map(column);
    columns.next().flatten().is_some_and(|first| columns.all(|other| other == Some(first)))
}

/// The heading of a column, or its number if it has none.
pub(super) fn label(header: Option<&Row>, column: usize) -> String {
    match header.map(|header| header.cell(column)).filter(|heading| !heading.is_empty()) {
        Some(heading) => in_one_line(&heading[..heading.floor_char_boundary(NAME_BYTES_MAX)]),
        None => format!("Column {}", column + 1),
    }
}

/// Maps the columns of a table.
pub(super) fn map(header: Option<&Row>, rows: &[Row]) -> Mapping {
    let width = header.into_iter().chain(rows).map(Row::width).max().unwrap_or(0);
    let table = Table { header, rows: rows.iter().filter(|row| row_has_address(row)).collect() };
    let known: Vec<Option<(ColumnField, Rank)>> =
        (0..width).map(|column| table.recognise(column)).collect();
    let mut mapping = Mapping { fields: best_of_each(&known), ..Mapping::default() };
    table.find_email(&mut mapping);
    let is_unknown = |column: &usize| known[*column].is_none() && mapping.fields[*column] == Other;
    let unknown: Vec<usize> = (0..width).filter(is_unknown).collect();
    if header.is_none()
        && let Some(column) = unknown.iter().find(|column| table.mostly(**column, is_phone))
    {
        mapping.fields[*column] = Phone;
    }
    if !mapping.fields.iter().any(|field| matches!(field, Name | FirstName | LastName)) {
        table.find_name(&unknown, &mut mapping);
    } else if !mapping.fields.iter().any(|field| matches!(field, Name | LastName)) {
        let warning = "no column with last names was recognised; check the names";
        mapping.warning = Some(warning.to_owned());
    }
    mapping
}

/// Keeps the best heading of each field. Only addresses, phones and last names can have several.
fn best_of_each(known: &[Option<(ColumnField, Rank)>]) -> Vec<ColumnField> {
    let mut fields = Vec::new();
    for (field, rank) in known.iter().map(|known| known.unwrap_or((Other, Rank::Plain))) {
        let is_outranked = known.iter().flatten().any(|(same, r)| *same == field && *r > rank);
        let is_taken = fields.contains(&field) && !matches!(field, Email | LastName);
        fields.push(if field != Phone && (is_outranked || is_taken) { Other } else { field });
    }
    fields
}

/// Whether a cell looks like a phone number. Plain digits need more than the usual id has.
pub(super) fn is_phone(cell: &str) -> bool {
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    let groups: Vec<usize> = cell.split(['-', '.', '/']).map(str::len).collect();
    let is_date = matches!(groups[..], [4, 1..=2, 1..=2] | [1..=2, 1..=2, 2 | 4]);
    let least = if digits == cell.len() { 9 } else { 7 };
    let is_allowed = |c: char| c.is_ascii_digit() || " \u{a0}+-()./".contains(c);
    (least..=15).contains(&digits) && cell.chars().all(is_allowed) && !is_date
}

fn is_name(cell: &str) -> bool {
    let letters = cell.chars().filter(|c| c.is_alphabetic()).count();
    let digits = cell.chars().filter(char::is_ascii_digit).count();
    letters > digits && !cell.contains("://") && !cell.starts_with("www.") && !has_address(cell)
}

struct Table<'a> {
    header: Option<&'a Row>,
    /// The rows that have an address.
    rows: Vec<&'a Row>,
}

impl Table<'_> {
    fn values(&self, column: usize) -> impl Iterator<Item = &str> {
        self.rows.iter().map(move |row| row.cell(column)).filter(|cell| !cell.is_empty())
    }

    /// Whether more than half of a column's values pass a test.
    fn mostly(&self, column: usize, test: impl Fn(&str) -> bool) -> bool {
        2 * self.values(column).filter(|cell| test(cell)).count() > self.values(column).count()
    }

    fn labels(&self, columns: &[usize]) -> String {
        let labels: Vec<String> = columns.iter().map(|n| label(self.header, *n)).collect();
        quoted_list(labels.iter().map(String::as_str))
    }

    /// The field that a heading names, unless the content contradicts it.
    fn recognise(&self, column: usize) -> Option<(ColumnField, Rank)> {
        let (field, rank) = field_of(self.header?.cell(column))?;
        let is_contradicted = match field {
            // "Candidate" may head a column of numbers, and "User" a column of names.
            Name => self.mostly(column, |cell| !cell.contains(char::is_alphabetic)),
            Id => self.mostly(column, |cell| is_name(cell) && cell.contains(' ')),
            _ => false,
        };
        (!is_contradicted).then_some((field, rank))
    }

    /// Finds the addresses by content if no heading names them.
    fn find_email(&self, mapping: &mut Mapping) {
        let all = 0..mapping.fields.len();
        let named: Vec<usize> = all.clone().filter(|n| mapping.fields[*n] == Email).collect();
        let has_both = |row: &&Row| named.iter().filter(|n| has_address(row.cell(**n))).count() > 1;
        if self.rows.iter().any(has_both) {
            let labels = self.labels(&named);
            mapping.warning =
                Some(format!("{labels} have addresses; the first filled one is used"));
        }
        let has_two = |row: &&&Row| named.iter().any(|n| row.cell(*n).matches('@').count() > 1);
        if let Some(row) = self.rows.iter().filter(|row| row.filled().count() > 1).find(has_two) {
            let warning = format!("line {} has several addresses in one cell", row.line);
            mapping.warning = Some(format!("{warning}; the first one is used"));
        }
        if !named.is_empty() {
            return;
        }
        let found: Vec<usize> = all.filter(|column| self.mostly(*column, has_address)).collect();
        if let Some(first) = found.first() {
            mapping.fields[*first] = Email;
        }
        if found.len() > 1 {
            let labels = self.labels(&found);
            mapping.question = Some(format!("{labels} have addresses; choose the email column"));
        }
    }

    /// Finds the name by content: the text before the address, or else the text after it.
    fn find_name(&self, unknown: &[usize], mapping: &mut Mapping) {
        let email = mapping.fields.iter().position(|field| *field == Email).unwrap_or(0);
        let texts = unknown.iter().copied().filter(|column| self.mostly(*column, is_name));
        let (before, after): (Vec<usize>, Vec<usize>) = texts.partition(|column| *column < email);
        let columns = if before.is_empty() { after } else { before };
        let is_phrase = |column: usize| self.mostly(column, |cell| cell.contains(' '));
        let (fields, is_certain): (&[ColumnField], bool) = match columns[..] {
            [] => return,
            [_] => (&[Name], true),
            [first, second, ..] if is_phrase(first) && !self.is_in_address(second, email) => {
                (&[Name], false)
            }
            [_, second] => (&[FirstName, LastName], !is_phrase(second) && !self.repeats(second)),
            [_, _, third, ..] if self.is_in_address(third, email) => {
                (&[FirstName, MiddleName, LastName], false)
            }
            _ => (&[FirstName, LastName], false),
        };
        for (column, field) in columns.iter().zip(fields) {
            mapping.fields[*column] = *field;
        }
        // An unknown heading may mean anything.
        if !is_certain || self.header.is_some() {
            let labels = self.labels(&columns[..fields.len()]);
            let warning = format!("no heading identifies the name, so it is read from {labels}");
            mapping.warning = Some(format!("{warning}; check the names"));
        }
    }

    /// Whether most addresses contain a column's value, as they often contain a last name.
    fn is_in_address(&self, column: usize, email: usize) -> bool {
        let contains = |row: &&&Row| {
            let local = row.cell(email).split('@').next().unwrap_or_default().to_lowercase();
            let value = row.cell(column).to_lowercase().replace(' ', "");
            value.len() > 2 && local.contains(&value)
        };
        2 * self.rows.iter().filter(contains).count() > self.rows.len()
    }

    /// Whether values recur as job titles do.
    fn repeats(&self, column: usize) -> bool {
        2 * self.values(column).collect::<BTreeSet<_>>().len() <= self.values(column).count()
    }
}
