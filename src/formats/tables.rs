//! Reads tables and lists as people bring them: delimited text in any common encoding, and
//! addresses pasted from a mail program. `documents` parses spreadsheets into the same rows.
//!
//! **Invariant:** every row that is not blank is either read or returned with a reason.

pub mod delimited;
pub mod encoding;
pub mod people;
pub(crate) mod words;

use serde::{Deserialize, Serialize};

/// The size of an uploaded table: 5,000 candidates with 2 KiB of notes each.
pub const FILE_BYTES_MAX: usize = 10 << 20;

/// The width of a table. Contact exports have about 100 columns.
pub const COLUMNS_MAX: usize = 1_000;

/// The cells of a table, including empty ones: 5,000 candidates with 400 columns.
pub const CELLS_MAX: usize = 2_000_000;

/// The rows among which the header is searched. Reports have up to a dozen rows above it.
pub const HEADER_ROWS_MAX: usize = 30;

/// A row that is not blank.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The row number as a spreadsheet shows it: blank rows count, and multi-line rows count once.
    pub number: usize,
    /// The line on which it starts in a text editor. In a spreadsheet it equals `number`.
    pub line: usize,
    /// The cells, untrimmed.
    pub cells: Vec<String>,
}

/// A sheet of a workbook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sheet {
    /// The name on its tab.
    pub name: String,
    /// Its rows in order.
    pub rows: Vec<Row>,
}

impl Row {
    /// The trimmed cell of a column; empty if the row is shorter.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", |cell| cell.trim())
    }

    /// The number of columns up to the last filled cell.
    pub fn width(&self) -> usize {
        self.cells.iter().rposition(|cell| !cell.trim().is_empty()).map_or(0, |last| last + 1)
    }

    /// The trimmed cells that are not empty.
    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(|cell| cell.trim()).filter(|cell| !cell.is_empty())
    }
}

/// Finds a sheet by name.
///
/// # Errors
///
/// A message that lists the sheets.
pub fn sheet_named<'a>(sheets: &'a [Sheet], name: &str) -> Result<&'a Sheet, String> {
    sheets.iter().find(|sheet| sheet.name == name).ok_or_else(|| {
        let names = quoted_list(sheets.iter().map(|sheet| sheet.name.as_str()));
        format!("there is no sheet “{name}”; choose one of {names}")
    })
}

/// Names for a message: “a”, “b”.
pub fn quoted_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    names.map(|name| format!("“{name}”")).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests;
