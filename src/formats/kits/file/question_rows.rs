//! Picks the questions from a sheet that also has totals, section names or a repeated header.

use greenroom_domain::error_key::ErrorKey;

use super::columns::{NAME, SheetColumn, has_kinds};
use super::totals;
use super::tree::{FileLocation, KitFileError};
use crate::tables::Row;

/// The rows to import. Any other row with content gets a warning.
pub(super) fn select(
    columns: &[SheetColumn],
    rows: &[Row],
    wrong: &mut Vec<KitFileError>,
) -> Vec<Row> {
    if has_kinds(columns) {
        return rows.to_vec();
    }
    let find = |name: &str| columns.iter().position(|column| column.standard == Some(name));
    // With one of these, a row without a question defines a competency.
    let has_definitions = ["id", "about", "level 1"].into_iter().any(|name| find(name).is_some());
    let question = find(NAME).filter(|_| !has_definitions);
    let is_header =
        |row: &Row| columns.iter().enumerate().all(|(n, one)| row.cell(n) == one.heading);
    let mut selected = Vec::new();
    for (row, is_total) in rows.iter().zip(totals::find(columns, rows)) {
        let place = FileLocation::row(row.number);
        if is_total {
            let detail = "is a total and is not imported";
            wrong.push(KitFileError::warning(place, ErrorKey::TotalIgnored.explain(detail)));
        } else if question.is_some_and(|n| row.cell(n).is_empty()) {
            let detail = "has no question and is not imported";
            wrong.push(KitFileError::warning(place, ErrorKey::RowWithoutQuestion.explain(detail)));
        } else if !is_header(row) && !is_rule(row) && !row.cell(0).starts_with("```") {
            selected.push(row.clone());
        }
    }
    selected
}

/// The line below the header of a Markdown table.
fn is_rule(row: &Row) -> bool {
    row.filled().all(|cell| cell.trim_matches(['-', ':']).is_empty())
}
