//! Finds names and phone numbers by content, where the headings are missing or unknown.

use greenroom_domain::error_key::{ErrorKey, Explanation};

use super::table::{COMPARED_COLUMNS_MAX, Table};
use super::{EXAMPLES, Mapping};
use crate::tables::Row;
use crate::tables::people::addresses::has_address;
use crate::tables::people::headings::ColumnField::{
    self, Email, FirstName, LastName, MiddleName, Name, Other, Phone,
};
use crate::tables::people::person;
use crate::tables::people::preview::{ColumnChoice, ColumnOption};
use crate::tables::people::values::{
    has_dialling_code, is_east_asian, is_full_name, is_name, is_phone, resembles,
};
use crate::tables::words::fold;

/// The readings of a name that are offered. Any other can be set column by column.
const READINGS_MAX: usize = 6;

/// The columns of a name, each with its field.
type Reading = Vec<(usize, ColumnField)>;

impl Table<'_> {
    /// Finds the phone number, unless a heading names it.
    pub(super) fn find_phone(&self, unknown: &[usize], mapping: &mut Mapping) {
        let fits = |column: &usize| match self.header {
            None => self.mostly(*column, is_phone),
            Some(_) => self.mostly(*column, has_dialling_code) && !self.is_fax(*column),
        };
        if self.headed(Phone).is_empty()
            && let Some(column) = unknown.iter().copied().find(fits)
        {
            mapping.fields[column] = Phone;
            if self.header.is_some() {
                let label = self.labels(&[column]);
                let key = ErrorKey::PhoneColumnGuessed { column: self.reference(column) };
                mapping.warnings.push(key.explain(format!("{label} is read as the phone number")));
            }
        }
    }

    /// Looks beside half a name for its other half. Returns whether a column could be it.
    pub(super) fn complete_name(&self, unknown: &[usize], mapping: &mut Mapping) -> bool {
        let own: Vec<usize> = self.columns().filter(|n| mapping.fields[*n] <= LastName).collect();
        let [half] = own[..] else { return false };
        let field = mapping.fields[half];
        let is_word = |cell: &str| !cell.contains(char::is_whitespace) && !is_east_asian(cell);
        if field == Name && !self.mostly(half, is_word) {
            return false;
        }
        let is_part = |cell: &str| {
            is_name(cell) && cell.split(' ').count() <= 3 && !cell.contains(char::is_numeric)
        };
        let fits = |n: &usize| unknown.contains(n) && self.mostly(*n, is_part) && !self.repeats(*n);
        let (before, after) = (half.saturating_sub(1), half + 1);
        let (missing, beside) = if field == LastName {
            (FirstName, [before, after])
        } else {
            (LastName, [after, before])
        };
        let beside: Vec<usize> = beside.into_iter().filter(fits).collect();
        if beside.is_empty() {
            return false;
        }
        let email = mapping.fields.iter().position(|field| *field == Email).unwrap_or(0);
        let confirmed = beside.iter().find(|n| self.relate(email, **n, resembles));
        // The English and German headings of names are known, so an unknown one is something else.
        let heading = fold(self.heading(half));
        let is_known = ["name", "first", "last"].iter().any(|word| heading.contains(word));
        let is_likely = field != Name;
        let with = |column: &usize| vec![(half, field), (*column, missing)];
        let best = confirmed.or(beside.first().filter(|_| is_likely)).map(with);
        // A patronymic may come between the first and the last name.
        let first = half.checked_sub(2).filter(|n| field == LastName && fits(n) && fits(&before));
        let three = first.map(|n| vec![(n, FirstName), (before, MiddleName), (half, LastName)]);
        let is_confirmed = first.is_some_and(|n| self.relate(email, n, resembles));
        let best = if is_confirmed { three.clone() } else { best }.filter(|_| !is_known);
        let others = beside.iter().map(with).chain(three);
        let readings = best.into_iter().chain([vec![(half, field)]]).chain(others);
        self.ask_for_name(readings, mapping);
        true
    }

    /// Uses the first reading with a warning, and offers the others.
    fn ask_for_name(&self, readings: impl Iterator<Item = Reading>, mapping: &mut Mapping) {
        let mut options: Vec<ColumnOption> = Vec::new();
        for reading in readings.take(READINGS_MAX + 1) {
            let option = self.name_option(&reading, &mapping.fields);
            if options.iter().all(|earlier| earlier.columns != option.columns) {
                options.push(option);
            }
        }
        options.truncate(READINGS_MAX);
        let Some(best) = options.first() else { return };
        mapping.fields.clone_from(&best.columns);
        let used: Vec<usize> = self.columns().filter(|n| best.columns[*n] <= LastName).collect();
        let warning = self.guessed_name(&used);
        let detail = warning.detail.clone();
        mapping.warnings.push(warning);
        if options.len() > 1 {
            mapping.name_choice = Some(ColumnChoice { field: Name, options, detail });
        }
    }

    fn name_option(&self, reading: &[(usize, ColumnField)], base: &[ColumnField]) -> ColumnOption {
        let mut columns: Vec<ColumnField> =
            base.iter().map(|field| if *field <= LastName { Other } else { *field }).collect();
        for (column, field) in reading {
            columns[*column] = *field;
        }
        let no_labels = vec![String::new(); columns.len()];
        let rows = self.sample(reading[0].0).take(EXAMPLES);
        let examples = rows.map(|row| person::from_row(row, &columns, &no_labels).name).collect();
        let used = self.columns().filter(|n| columns[*n] <= LastName);
        let heading = used.map(|n| self.distinct_label(n)).collect::<Vec<_>>().join(" + ");
        ColumnOption { heading, examples, columns }
    }

    /// The columns that could have a name. A job or a town recurs, and a remark is long.
    fn text_columns(&self, unknown: &[usize], email: usize) -> Vec<usize> {
        // A name that only another column's addresses resemble is another person's.
        let others = self.columns().filter(|n| *n != email && self.mostly(*n, has_address));
        let others: Vec<usize> = others.take(COMPARED_COLUMNS_MAX).collect();
        let is_other = |n: usize| {
            !self.relate(email, n, resembles)
                && others.iter().any(|other| self.relate(*other, n, resembles))
        };
        let texts = unknown.iter().copied().filter(|column| self.mostly(*column, is_name));
        let texts: Vec<usize> = texts.take(COMPARED_COLUMNS_MAX).collect();
        let is_likely = |n: &usize| {
            // In a long list first names recur too, but there are many different ones.
            let is_category = self.repeats(*n) && self.distinct(*n) < 10;
            !is_category && !is_other(*n) && self.mostly(*n, |cell| cell.split(' ').count() < 7)
        };
        let likely: Vec<usize> = texts.iter().copied().filter(is_likely).collect();
        if self.header.is_none() || likely.is_empty() { texts } else { likely }
    }

    /// Finds the name by content: the text before the address, or else the text after it.
    pub(super) fn find_name(&self, unknown: &[usize], mapping: &mut Mapping) {
        let email = mapping.fields.iter().position(|field| *field == Email).unwrap_or(0);
        let texts = self.text_columns(unknown, email);
        let (before, after): (Vec<usize>, Vec<usize>) =
            texts.iter().copied().partition(|column| *column < email);
        let columns = if before.is_empty() { after } else { before };
        let is_phrase = |column: usize| self.mostly(column, |cell| cell.contains(' '));
        let is_confirmed = |column: &usize| {
            self.mostly(*column, is_full_name) && self.relate(email, *column, resembles)
        };
        let confirmed = self.header.and_then(|_| unknown.iter().copied().find(is_confirmed));
        // Two last names also look like a full name, but follow a first name.
        let follows_word = |n: &usize| *n > 0 && columns.contains(&(n - 1)) && !is_phrase(n - 1);
        let columns = confirmed.filter(|n| !follows_word(n)).map_or(columns.clone(), |n| vec![n]);
        // No part of an East Asian name has a space in it.
        let is_whole =
            |n: &usize| self.mostly(*n, |cell| is_east_asian(cell) && is_full_name(cell));
        let whole = columns.iter().copied().find(is_whole).filter(|_| columns.len() > 1);
        let columns = whole.map_or(columns, |n| vec![n]);
        let (fields, is_certain): (&[ColumnField], bool) = match columns[..] {
            [] => return,
            [_] => (&[Name], whole.is_none()),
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
            let best: Reading = columns.iter().copied().zip(fields.iter().copied()).collect();
            let others = texts.iter().flat_map(|&n| {
                let has_next = texts.contains(&(n + 1)) && !is_phrase(n);
                let pair = has_next.then(|| vec![(n, FirstName), (n + 1, LastName)]);
                [vec![(n, Name)]].into_iter().chain(pair)
            });
            self.ask_for_name([best].into_iter().chain(others), mapping);
        }
    }

    /// The warning for a name that was found by content.
    pub(super) fn guessed_name(&self, columns: &[usize]) -> Explanation {
        let labels = self.labels(columns);
        let detail =
            format!("no heading identifies the name, so it is read from {labels}; check the names");
        let key = ErrorKey::NameColumnGuessed { columns: self.references(columns) };
        key.explain(detail)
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
}
