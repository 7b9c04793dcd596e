//! Keeps running headers and footers only once, and removes page numbers. Otherwise they would
//! separate an employer from its jobs.

use super::reading_order::TextRow;

/// Up to `LINES` lines at each end of a page are a margin, if they are `GAP_MIN` font sizes from
/// the next line.
const LINES: usize = 2;
const GAP_MIN: f32 = 2.2;

/// Removes page numbers and repeated margin lines. A repeated footer moves to the end.
pub(super) fn once(mut pages: Vec<Vec<TextRow>>) -> Vec<Vec<TextRow>> {
    let margins: Vec<Vec<(f32, String)>> =
        (1..).zip(&pages).map(|(number, rows)| margin(rows, number)).collect();
    let mut feet = Vec::new();
    for (at, rows) in pages.iter_mut().enumerate() {
        let middle = rows.iter().map(|row| row.y).sum::<f32>() / rows.len() as f32;
        rows.retain(|row| {
            let own = (row.y, words(row, at + 1));
            if !margins[at].contains(&own) {
                // On a full page, "Page 2 of 3" is close to the text.
                return !(own.1.starts_with("page # of ") && is_number(&own.1));
            }
            let same = |(y, words): &(f32, String)| (y - row.y).abs() < 1.0 && *words == own.1;
            let occurs_in = |pages: &[Vec<(f32, String)>]| pages.iter().flatten().any(same);
            match () {
                () if is_number(&own.1) || occurs_in(&margins[..at]) => false,
                () if row.y < middle && occurs_in(&margins[at + 1..]) => {
                    feet.push(row.clone());
                    false
                }
                () => true,
            }
        });
    }
    pages.push(feet);
    pages
}

/// The baselines and words of the margin rows at both ends of a page.
fn margin(rows: &[TextRow], number: usize) -> Vec<(f32, String)> {
    let mut down: Vec<&TextRow> = rows.iter().collect();
    down.sort_by(|a, b| b.y.total_cmp(&a.y));
    let up: Vec<&TextRow> = down.iter().rev().copied().collect();
    let mut found = Vec::new();
    for rows in [down, up] {
        let is_separated = |two: &[&TextRow]| (two[0].y - two[1].y).abs() > GAP_MIN * two[0].size;
        let count = rows.windows(2).take(LINES).rposition(is_separated).map_or(0, |at| at + 1);
        found.extend(rows[..count].iter().map(|row| (row.y, words(row, number))));
    }
    found
}

/// A line's words in lower case, with `#` for the first one that equals the page number.
fn words(row: &TextRow, number: usize) -> String {
    let (text, number) = (row.text().to_lowercase(), number.to_string());
    let mut words: Vec<&str> =
        text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if let Some(own) = words.iter_mut().find(|word| **word == number) {
        *own = "#";
    }
    words.join(" ")
}

/// "2", "- 2 -", "Page 2 of 3"
fn is_number(words: &str) -> bool {
    let all = words.trim_start_matches("page ").strip_prefix('#');
    all.is_some_and(|all| {
        all.is_empty() || all.trim_start_matches(" of").trim().parse::<u8>().is_ok()
    })
}
