//! CSV parser (RFC 4180) for any separator.
//!
//! Unlike the usual libraries, it numbers rows as a spreadsheet does and reports misplaced quotes,
//! which would otherwise swallow the rows after them.

use super::{CELLS_MAX, Row};

/// The separators that are detected, the least likely in prose first.
pub const SEPARATORS: [char; 4] = ['\t', ';', ',', '|'];

/// The text from which the separator is detected: enough for the header of the widest table.
const SAMPLE_BYTES: usize = 64 << 10;

/// Parsed text.
#[derive(Debug, Default)]
pub struct Parsed {
    /// The rows that are not blank.
    pub rows: Vec<Row>,
    /// The row number and description of the first misplaced quote. Such a quote is read as text.
    pub misquoted: Option<(usize, &'static str)>,
}

/// The rows that are read for each record: lists also have titles, rules and wrapped lines.
pub(super) const ROWS_PER_RECORD: usize = 4;

/// Parses text with the separator that its `sep=` line declares, or else with the one whose rows
/// `score` rates highest. Reading it as a single column wins a tie.
///
/// # Errors
///
/// If it has more than [`CELLS_MAX`] cells.
pub fn read<S: Ord>(text: &str, score: impl Fn(&[Row]) -> S) -> Result<Parsed, String> {
    read_within(text, CELLS_MAX, score)
}

/// Like [`read`], but stops with an error once there are far more than `records_max` rows.
pub(super) fn read_within<S: Ord>(
    text: &str,
    records_max: usize,
    score: impl Fn(&[Row]) -> S,
) -> Result<Parsed, String> {
    let text = text.trim_start_matches('\u{feff}');
    if let Some((separator, rest)) = declared(text) {
        // A spreadsheet does not show that line.
        let mut parsed = parse_within(rest, Some(separator), records_max)?;
        parsed.rows.iter_mut().for_each(|row| row.line += 1);
        return Ok(parsed);
    }
    let sample = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
    let mut best = (score(&parse(sample, None)?.rows), None);
    for separator in SEPARATORS.into_iter().filter(|separator| sample.contains(*separator)) {
        let rating = score(&parse(sample, Some(separator))?.rows);
        if rating > best.0 {
            best = (rating, Some(separator));
        }
    }
    parse_within(text, best.1, records_max)
}

/// The separator of Excel's `sep=;` line, and the text after that line.
pub(super) fn declared(text: &str) -> Option<(char, &str)> {
    let end = text.find(['\r', '\n'])?;
    let line = text[..end].trim_start_matches('"');
    let separator = line.get(..4).filter(|start| start.eq_ignore_ascii_case("sep="));
    let separator = separator.and_then(|_| line[4..].chars().next())?;
    let is_alone = !line[4..].contains(char::is_alphanumeric);
    is_alone.then(|| (separator, after_line_break(&text[end..])))
}

/// Parses text with a known separator; `None` for a single column.
///
/// # Errors
///
/// If it has more than [`CELLS_MAX`] cells.
pub fn parse(text: &str, separator: Option<char>) -> Result<Parsed, String> {
    parse_within(text, separator, CELLS_MAX)
}

fn parse_within(text: &str, separator: Option<char>, records_max: usize) -> Result<Parsed, String> {
    let mut parsed = Parsed::default();
    let mut row = Row { number: 1, line: 1, cells: Vec::new() };
    let (mut rest, mut line, mut cells) = (text, 1, 0);
    loop {
        let (cell, after, misquoted) = next_cell(rest, separator);
        parsed.misquoted = parsed.misquoted.or(misquoted.map(|detail| (row.number, detail)));
        line += lines(&cell).count() - 1;
        row.cells.push(cell);
        if cells + row.cells.len() > CELLS_MAX {
            return Err(format!("has more than {CELLS_MAX} cells; split it into smaller files"));
        }
        if let Some(next) = separator.and_then(|separator| after.strip_prefix(separator)) {
            rest = next;
            continue;
        }
        line += 1;
        let next = Row { number: row.number + 1, line, cells: Vec::new() };
        let complete = std::mem::replace(&mut row, next);
        if complete.width() > 0 {
            cells += complete.cells.len();
            parsed.rows.push(complete);
        }
        if parsed.rows.len() > ROWS_PER_RECORD * records_max {
            return Err(format!("has more than {records_max} rows; split it into smaller files"));
        }
        if after.is_empty() {
            return Ok(parsed);
        }
        rest = after_line_break(after);
    }
}

/// Splits text at CRLF, LF and CR.
pub(super) fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.split("\r\n").flat_map(|part| part.split(['\r', '\n']))
}

fn after_line_break(text: &str) -> &str {
    text.strip_prefix("\r\n").or_else(|| text.get(1..)).unwrap_or_default()
}

/// The first cell, the text from its terminator on, and what is wrong with its quotes.
fn next_cell(text: &str, separator: Option<char>) -> (String, &str, Option<&'static str>) {
    let ends = |c: char| Some(c) == separator || c == '\r' || c == '\n';
    let is_padding = |c: char| c.is_whitespace() && !ends(c);
    let misquoted = match text.trim_start_matches(is_padding).strip_prefix('"').map(quotation) {
        None => None,
        Some(None) => Some("has an opening quote (\") without a closing one"),
        Some(Some((cell, after))) => {
            let after = after.trim_start_matches(is_padding);
            if after.is_empty() || after.starts_with(ends) {
                return (cell, after, None);
            }
            Some("has a quote (\") inside quoted text; write it twice (\"\")")
        }
    };
    let (cell, after) = text.split_at(text.find(ends).unwrap_or(text.len()));
    (cell.to_owned(), after, misquoted)
}

/// Reads the rest of a quoted cell, where `""` is a quote; `None` if it is not closed.
fn quotation(mut text: &str) -> Option<(String, &str)> {
    let mut cell = String::new();
    loop {
        let (before, after) = text.split_once('"')?;
        cell.push_str(before);
        let Some(more) = after.strip_prefix('"') else { return Some((cell, after)) };
        cell.push('"');
        text = more;
    }
}

/// A row as comma-separated text for a form field. `domain::csv` writes files for spreadsheets.
pub fn row_text(row: &Row) -> String {
    let quoted = |cell: &String| {
        if cell.contains([',', '"', '\r', '\n']) {
            format!("\"{}\"", cell.replace('"', "\"\""))
        } else {
            cell.clone()
        }
    };
    row.cells[..row.width()].iter().map(quoted).collect::<Vec<_>>().join(",")
}

/// Rows as text, with blank lines that preserve their numbers.
pub fn text_of(rows: &[Row], row_text: impl Fn(&Row) -> String) -> String {
    let (mut text, mut number) = (String::new(), 1);
    for row in rows {
        text += &"\n".repeat(row.number.saturating_sub(number));
        text += &row_text(row);
        number = row.number;
    }
    text
}
