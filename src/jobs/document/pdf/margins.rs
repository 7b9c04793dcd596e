//! What runs along the top and the foot of each page stands once in the text, and page numbers not
//! at all: they would stand between an employer and its posts.

use super::order::Row;

/// So many lines at each end of a page may be no part of its text, if they stand so many sizes from
/// the next one.
const LINES: usize = 2;
const APART: f32 = 2.2;

/// The pages without their numbers, and without what stands in the margin of an earlier one too.
/// What stands at the foot of several comes last.
pub(super) fn once(mut pages: Vec<Vec<Row>>) -> Vec<Vec<Row>> {
    let margins: Vec<Vec<(f32, String)>> =
        (1..).zip(&pages).map(|(number, rows)| margin(rows, number)).collect();
    let mut feet = Vec::new();
    for (at, rows) in pages.iter_mut().enumerate() {
        let middle = rows.iter().map(|row| row.y).sum::<f32>() / rows.len() as f32;
        rows.retain(|row| {
            let own = (row.y, words(row, at + 1));
            if !margins[at].contains(&own) {
                return true;
            }
            let same = |(y, words): &(f32, String)| (y - row.y).abs() < 1.0 && *words == own.1;
            let stands = |pages: &[Vec<(f32, String)>]| pages.iter().flatten().any(same);
            match () {
                () if is_number(&own.1) || stands(&margins[..at]) => false,
                () if row.y < middle && stands(&margins[at + 1..]) => {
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

/// The baselines and the words of the rows that stand apart at both ends of a page.
fn margin(rows: &[Row], number: usize) -> Vec<(f32, String)> {
    let mut down: Vec<&Row> = rows.iter().collect();
    down.sort_by(|a, b| b.y.total_cmp(&a.y));
    let up: Vec<&Row> = down.iter().rev().copied().collect();
    let mut found = Vec::new();
    for rows in [down, up] {
        let apart = |two: &[&Row]| (two[0].y - two[1].y).abs() > APART * two[0].size;
        let count = rows.windows(2).take(LINES).rposition(apart).map_or(0, |at| at + 1);
        found.extend(rows[..count].iter().map(|row| (row.y, words(row, number))));
    }
    found
}

/// The words of a line in small letters, with `#` for the first that is the number of its page.
fn words(row: &Row, number: usize) -> String {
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
