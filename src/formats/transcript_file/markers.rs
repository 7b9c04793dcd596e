//! Finds the action items and highlights that Fathom inserts into a turn.

use super::SkipReason;

/// How far into a row a marker's link may start.
const MARKER_BYTES_MAX: usize = 1_000;

/// Splits off a marker of Fathom, like `ACTION ITEM: Call Bo - WATCH: https://…`. The speech
/// continues after the link.
pub(super) fn leading(row: &str) -> Option<(&str, SkipReason, &str)> {
    const LINK: &str = "- WATCH";
    let row = row.trim_start();
    let (kind, _) = row.split_once(':')?;
    let link = row[..row.floor_char_boundary(MARKER_BYTES_MAX)].find(LINK);
    let reason = match kind {
        "SCREEN SHARING" => SkipReason::Notice,
        "ACTION ITEM" | "HIGHLIGHT" | "BOOKMARK" => SkipReason::Summary,
        _ if link.is_some() && !kind.contains(char::is_lowercase) => SkipReason::Summary,
        _ => return None,
    };
    let mut rest = link.map_or("", |at| row[at + LINK.len()..].trim_start_matches([':', ' ']));
    if rest.starts_with("http") {
        rest = rest.split_once(' ').unwrap_or_default().1;
    }
    Some((&row[..row.len() - rest.len()], reason, rest))
}
