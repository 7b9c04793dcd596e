//! Lets the user leave out rows by an unused column with few values, such as a status or a role.

use std::collections::{HashMap, HashSet};

use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::search::fold;
use greenroom_domain::text_validation::in_one_line;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::headings::ColumnField;
use super::list::PeopleList;
use super::person::cell_value;
use crate::tables::Row;

/// The most values of a column that is offered: more tick boxes are not read at a glance.
const VALUES_MAX: usize = 6;

/// A longer value is a remark, not a category.
const VALUE_BYTES_MAX: usize = 60;

/// One of the few values of a column.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ColumnValue {
    /// Empty for the rows that have none.
    pub value: String,
    /// The number of rows that have it.
    pub rows: usize,
}

/// A value whose rows are skipped.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SkippedValue {
    /// Its column, counted from 1.
    pub column: usize,
    /// As in the column's `values`.
    pub value: String,
}

impl PeopleList {
    /// Lists the values of each unused column that has few, and rejects the rows with a `skipped`
    /// value in any unused column.
    pub(super) fn filter_by_values(&mut self, body: &[Row], skipped: &[SkippedValue]) {
        // A row of one cell is a remark, or a line in another layout.
        let table = body.iter().filter(|row| row.filled().count() > 1);
        let table: HashMap<usize, &Row> = table.map(|row| (row.line, row)).collect();
        let rows: Vec<&Row> =
            self.rows.iter().filter_map(|it| table.get(&it.line).copied()).collect();
        let used = self.class_columns.map(|it| [it.student_number, it.section]).unwrap_or_default();

        for (index, column) in self.columns.iter_mut().enumerate() {
            let is_unused = matches!(column.field, ColumnField::Other | ColumnField::Ignore);
            if !is_unused || used.contains(&Some(index + 1)) {
                continue;
            }
            column.values = few_values(&rows, index).unwrap_or_default();

            let own = skipped.iter().filter(|it| it.column == index + 1);
            let own: HashSet<String> = own.map(|it| fold(&it.value)).collect();
            if own.is_empty() {
                continue;
            }

            let detail = format!("the row is left out by its value in “{}”", column.heading);
            let key = ErrorKey::RowValueSkipped { column: column.heading.clone() };
            let problem = key.explain(detail);
            for person in &mut self.rows {
                let value = table.get(&person.line).map(|row| value_of(row, index));
                if value.is_some_and(|value| own.contains(&fold(&value))) {
                    person.reject(problem.clone());
                }
            }
        }
    }
}

/// A column's values in the order of their first rows, if there are several and one recurs.
/// Case and accents make no difference.
fn few_values(rows: &[&Row], column: usize) -> Option<Vec<ColumnValue>> {
    let mut values: Vec<ColumnValue> = Vec::new();
    // Folding every cell of a wide list would exceed the parser's time limit.
    let mut by_spelling: HashMap<&str, usize> = HashMap::new();
    for row in rows {
        if let Some(&known) = by_spelling.get(row.cell(column)) {
            values[known].rows += 1;
            continue;
        }

        let value = value_of(row, column);
        let folded = fold(&value);
        let known = values.iter().position(|it| fold(&it.value) == folded);
        by_spelling.insert(row.cell(column), known.unwrap_or(values.len()));
        match known {
            Some(known) => values[known].rows += 1,
            None if values.len() == VALUES_MAX || value.len() > VALUE_BYTES_MAX => return None,
            None => values.push(ColumnValue { value, rows: 1 }),
        }
    }
    (2..rows.len()).contains(&values.len()).then_some(values)
}

fn value_of(row: &Row, column: usize) -> String {
    in_one_line(&cell_value(row.cell(column)))
}
