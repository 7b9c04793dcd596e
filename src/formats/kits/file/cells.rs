//! Keeps a cell's text exact through writing and reading.

use greenroom_domain::csv::unescape;

/// A cell's text, trimmed unless a leading apostrophe marks it as exact.
pub(super) fn cell_text(cell: &str) -> String {
    let text = unescape(cell);
    match text.strip_prefix('\'') {
        Some(exact) if exact.ends_with(char::is_whitespace) => exact.to_owned(),
        _ if text.starts_with('\'') != cell.starts_with('\'') => text,
        _ => text.trim().to_owned(),
    }
}

/// Marks a text that ends in a space, which [`cell_text`] would otherwise drop.
pub(super) fn exact(text: String) -> String {
    if text.ends_with(char::is_whitespace) { format!("'{text}") } else { text }
}
