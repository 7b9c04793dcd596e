//! What a page needs to ask about a list.

use greenroom_domain::error_key::ErrorKey;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{ColumnField, PeopleList};

/// Columns that fit the same field.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ColumnChoice {
    /// `name` or `email`.
    pub field: ColumnField,
    /// The most likely one first.
    pub options: Vec<ColumnOption>,
    /// The entry of `warnings` or `questions` that a choice settles.
    pub detail: String,
}

/// One answer to a choice of columns.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ColumnOption {
    /// The column's heading.
    pub heading: String,
    /// Its first values.
    pub examples: Vec<String>,
    /// The `columns` to send for this answer.
    pub columns: Vec<ColumnField>,
}

/// Rows that are hidden or filtered out in a sheet.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct HiddenRows {
    /// The numbers of those that could be imported.
    pub lines: Vec<usize>,
    /// The entry of `warnings` that `skip_hidden` settles.
    pub detail: String,
}

impl PeopleList {
    /// Skips the rows on the sorted `lines`, or warns of them if the user has not decided.
    pub(crate) fn mark_hidden(&mut self, lines: &[usize], skip: Option<bool>) {
        let valid = self.rows.iter_mut().filter(|row| row.problem.is_none());
        let hidden: Vec<_> = valid.filter(|row| lines.binary_search(&row.line).is_ok()).collect();
        let Some(first) = hidden.first().map(|row| row.line) else { return };
        let lines: Vec<usize> = hidden.iter().map(|row| row.line).collect();
        let detail = match lines.len() - 1 {
            0 => format!("row {first} is hidden in the sheet, and is imported too"),
            n => format!("row {first} and {n} more are hidden in the sheet, and are imported too"),
        };
        if skip == Some(true) {
            for row in hidden {
                let detail = "the row is hidden in the sheet";
                row.reject(ErrorKey::RowHidden.explain(detail));
            }
        } else if skip.is_none() {
            self.warn(ErrorKey::HiddenRows { first, more: lines.len() - 1 }.explain(&detail));
        }
        self.hidden_rows = Some(HiddenRows { lines, detail });
    }
}
