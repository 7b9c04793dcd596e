//! The one CSV writer: RFC 4180, UTF-8 with the byte order mark that Excel needs.
//!
//! Spreadsheets split a CSV file at the list separator of their locale. Where that is not a comma
//! they ignore our quotes, and any separator or line break inside a text starts a new cell.
//!
//! **Invariant:** under any of these separators no cell starts a formula. An apostrophe goes in
//! front of whatever could, and [`unescape`] removes it again.

/// Characters that start a formula. Some spreadsheets read the full-width forms as the plain ones.
const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// Characters inside a text after which a spreadsheet may start a new cell.
const SEPARATORS: [char; 5] = [';', '\t', '|', '\r', '\n'];

/// Builds a CSV file row by row.
#[derive(Debug)]
pub struct CsvWriter {
    text: String,
    has_semicolons: bool,
}

impl Default for CsvWriter {
    fn default() -> CsvWriter {
        CsvWriter { text: String::from('\u{FEFF}'), has_semicolons: false }
    }
}

impl CsvWriter {
    /// A writer for locales with a decimal comma. It also guards the text after a comma, where
    /// other locales would split. [`unescape`] leaves that apostrophe.
    pub fn with_semicolons() -> CsvWriter {
        CsvWriter { has_semicolons: true, ..CsvWriter::default() }
    }

    /// Adds a row.
    pub fn row(&mut self, cells: impl IntoIterator<Item = impl AsRef<str>>) {
        let guarded = if self.has_semicolons { escape_with_commas } else { escape };
        let cells: Vec<String> = cells.into_iter().map(|c| quoted(guarded(c.as_ref()))).collect();
        self.text += &cells.join(if self.has_semicolons { ";" } else { "," });
        self.text += "\r\n";
    }

    /// The file.
    pub fn finish(self) -> String {
        self.text
    }
}

/// The original text of a cell that [`CsvWriter`] wrote.
pub fn unescape(cell: &str) -> String {
    let guarded = |n: usize, part: &str| starts_formula(part) || (n == 0 && starts_blank(part));
    let parts = cell.split_inclusive(SEPARATORS).enumerate();
    parts
        .map(|(n, part)| part.strip_prefix('\'').filter(|rest| guarded(n, rest)).unwrap_or(part))
        .collect()
}

fn escape(cell: &str) -> String {
    if is_number(cell) {
        return cell.to_owned();
    }
    let mut escaped = String::with_capacity(cell.len());
    for (n, part) in cell.split_inclusive(SEPARATORS).enumerate() {
        if starts_formula(part) || (n == 0 && starts_blank(part)) {
            escaped.push('\'');
        }
        escaped += part;
    }
    escaped
}

fn escape_with_commas(cell: &str) -> String {
    if is_number(&cell.replace(',', ".")) {
        return cell.to_owned();
    }

    let mut escaped = String::with_capacity(cell.len());
    for (n, part) in escape(cell).split_inclusive(',').enumerate() {
        if n > 0 && starts_formula(part) {
            escaped.push('\'');
        }
        escaped += part;
    }
    escaped
}

/// Spreadsheets may skip spaces and quotes. Apostrophes are skipped too, so that the one that
/// [`escape`] adds can be told from the text's own.
fn starts_formula(part: &str) -> bool {
    part.trim_start_matches(|c: char| c.is_whitespace() || c == '"' || c == '\'')
        .starts_with(FORMULA_STARTS)
}

/// Spreadsheets skip a tab or a line break at the start of a cell, and evaluate what follows.
fn starts_blank(cell: &str) -> bool {
    cell.trim_start_matches('\'').starts_with(char::is_whitespace)
}

/// A plain number such as `-12.5`, which must stay a number.
fn is_number(cell: &str) -> bool {
    let digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let amount = cell.strip_prefix('-').unwrap_or(cell);
    match amount.split_once('.') {
        Some((whole, places)) => digits(whole) && digits(places),
        None => digits(amount),
    }
}

fn quoted(cell: String) -> String {
    let plain = !cell.ends_with(char::is_whitespace)
        && !cell.contains(['"', ','])
        && !cell.contains(SEPARATORS);
    if plain { cell } else { format!("\"{}\"", cell.replace('"', "\"\"")) }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn cell() -> impl Strategy<Value = String> {
        let characters: Vec<char> = "a1=+-@＝;,|\t\r\n'\" ".chars().collect();
        prop::collection::vec(prop::sample::select(characters), 0..10).prop_map(String::from_iter)
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]

        #[test]
        fn escaping_is_reversible(text in cell()) {
            prop_assert_eq!(unescape(&escape(&text)), text);
        }

        #[test]
        fn no_comma_starts_a_formula_between_semicolons(first in cell(), second in cell()) {
            let mut writer = CsvWriter::with_semicolons();
            writer.row(["id", &first, &second]);
            for part in writer.finish().split([',', '\r', '\n']) {
                let part = part.trim_start_matches([' ', '"']);
                prop_assert!(!part.starts_with(FORMULA_STARTS), "{:?}", part);
            }
        }

        #[test]
        fn no_separator_starts_a_formula(first in cell(), second in cell()) {
            let mut writer = CsvWriter::default();
            writer.row(["id", &first, &second]);
            for part in writer.finish().split(SEPARATORS) {
                let part = part.trim_start_matches([' ', '"']);
                prop_assert!(!part.starts_with(FORMULA_STARTS), "{:?}", part);
            }
        }
    }
}
