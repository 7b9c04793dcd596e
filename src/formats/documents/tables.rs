//! What the readers of word processor files share about tables.

/// The XML nesting depth; nested tables reach 40.
pub(super) const DEPTH_MAX: usize = 256;

/// Joins the cells of a row. If one cell has several lines, such as duties beside dates, its first
/// line joins the other cells. If several have, they are columns and follow each other.
pub(super) fn join_cells(row: &[String]) -> String {
    let cells: Vec<&str> = row.iter().map(|cell| cell.trim_matches('\n')).collect();
    if cells.iter().filter(|cell| cell.contains('\n')).count() > 1 {
        return cells.join("\n") + "\n";
    }
    let split = |cell: &&str| -> (String, String) {
        let (first, rest) = cell.split_once('\n').unwrap_or((cell, ""));
        (first.to_owned(), rest.to_owned())
    };
    let (first, rest): (Vec<String>, Vec<String>) = cells.iter().map(split).unzip();
    let mut text = first.join("\t") + "\n";
    rest.iter()
        .filter(|rest| !rest.is_empty())
        .for_each(|rest| text.push_str(&(rest.clone() + "\n")));
    text
}
