//! Output helpers for commands: text, JSON and tables.
//!
//! **Invariant:** user-supplied text (names, answers) is printed without control characters.

use std::io::{self, Write};

use serde_json::Value;

use super::exit::CliError;

/// The separator between table columns.
const GAP: &str = "  ";

/// Prints text unchanged.
pub(super) fn text(text: &str) -> Result<(), CliError> {
    let mut stdout = io::stdout().lock();
    let written = stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush());
    written.map_err(|error| CliError::output(&error))
}

/// Prints indented JSON.
pub(super) fn json(value: &Value) -> Result<(), CliError> {
    text(&format!("{value:#}\n"))
}

/// Prints a message on stderr.
pub(super) fn note(line: &str) {
    // A closed stderr is no reason to stop.
    let _ = writeln!(io::stderr().lock(), "{line}");
}

/// Formats a table with a header and aligned columns.
pub(super) fn table<const N: usize>(header: [&str; N], rows: &[[String; N]]) -> String {
    let mut all = vec![header.map(str::to_owned)];
    all.extend(rows.iter().map(|row| row.each_ref().map(|cell| clean(cell))));
    columns(&all)
}

/// Formats names and values, one pair per line.
pub(super) fn facts(rows: &[(&str, String)]) -> String {
    let rows = rows.iter().map(|(name, value)| [(*name).to_owned(), clean(value)]);
    columns(&rows.collect::<Vec<_>>())
}

/// Wraps text to `width` characters including the indent. A longer word gets its own line.
pub(super) fn wrap(text: &str, indent: &str, width: usize) -> String {
    let (mut page, mut column) = (String::new(), 0);
    let available = width.saturating_sub(indent.chars().count());
    for word in clean(text).split_whitespace() {
        let chars = word.chars().count();
        if column == 0 || column + 1 + chars > available {
            page += if page.is_empty() { "" } else { "\n" };
            page += indent;
            column = chars;
        } else {
            page.push(' ');
            column += 1 + chars;
        }
        page += word;
    }
    page + "\n"
}

/// Formats a byte count as kB, MB or GB.
pub(super) fn size(bytes: u64) -> String {
    match bytes {
        0..1_000_000 => format!("{} kB", bytes.div_ceil(1_000)),
        1_000_000..10_000_000_000 => format!("{} MB", bytes.div_ceil(1_000_000)),
        _ => format!("{} GB", bytes / 1_000_000_000),
    }
}

/// Truncates text to `chars_max` characters, with an ellipsis.
pub(super) fn shortened(text: &str, chars_max: usize) -> String {
    let text = clean(text);
    if text.chars().count() <= chars_max {
        return text;
    }
    let kept: String = text.chars().take(chars_max.saturating_sub(1)).collect();
    format!("{}…", kept.trim_end())
}

/// Replaces control characters with spaces, so that escape sequences cannot affect the terminal.
fn clean(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

fn columns<const N: usize>(rows: &[[String; N]]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let widths: [usize; N] = std::array::from_fn(|column| width(column).unwrap_or(0));
    let mut page = String::new();
    for row in rows {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(widths) {
            line += &format!("{cell:width$}{GAP}");
        }
        page += line.trim_end();
        page.push('\n');
    }
    page
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_as_wide_as_their_widest_cell() {
        let row = |a: &str, b: &str, c: &str| [a, b, c].map(str::to_owned);
        let rows = [row("Linh", "x", ""), row("Zoë Ångström", "", "last")];
        let wanted = "name          a  end\nLinh          x\nZoë Ångström     last\n";
        assert_eq!(table(["name", "a", "end"], &rows), wanted);
        assert_eq!(table(["name", "a", "end"], &[]), "name  a  end\n");
        assert_eq!(facts(&[("id", "7".into()), ("name", "x".into())]), "id    7\nname  x\n");
    }

    #[test]
    fn control_characters_in_user_text_are_removed() {
        let shown = table(["name"], &[["\x1b[2Jgone\nnext\u{9b}1m".to_owned()]]);
        assert_eq!(shown, "name\n [2Jgone next 1m\n");
        assert_eq!(wrap("a\x07b", "", 80), "a b\n");
    }

    #[test]
    fn lines_are_wrapped_and_texts_cut_by_characters() {
        assert_eq!(wrap("één twee drie vier", "  ", 10), "  één twee\n  drie\n  vier\n");
        assert_eq!(wrap("abcdefghijkl m", "", 5), "abcdefghijkl\nm\n");
        assert_eq!(wrap("", "  ", 10), "\n");
        assert_eq!(shortened("één twee", 8), "één twee");
        assert_eq!(shortened("één twee", 5), "één…");
    }
}
