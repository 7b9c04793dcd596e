//! What runs along the top and the foot of each page stands once in the text, and page numbers not
//! at all: they would stand between an employer and its posts.

use super::order::Row;

/// So many lines at each end of a page may be no part of its text.
const LINES: usize = 2;

/// The pages without their numbers, and without what stands in the margin of an earlier one too.
pub(super) fn once(mut pages: Vec<Vec<Row>>) -> Vec<Vec<Row>> {
    let margins: Vec<Vec<Row>> = pages.iter().map(|rows| margin(rows)).collect();
    let mut feet = Vec::new();
    for (number, rows) in pages.iter_mut().enumerate() {
        let middle = rows.iter().map(|row| row.y).sum::<f32>() / rows.len() as f32;
        rows.retain(|row| {
            if !margins[number].iter().any(|own| own.y == row.y) {
                return true;
            }
            let same = |other: &Row| (other.y - row.y).abs() < 1.0 && words(other) == words(row);
            let stands = |pages: &[Vec<Row>]| pages.iter().flatten().any(same);
            match () {
                () if is_number(&row.text(), number + 1) || stands(&margins[..number]) => false,
                () if row.y < middle && stands(&margins[number + 1..]) => {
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

/// The uppermost and the lowest rows.
fn margin(rows: &[Row]) -> Vec<Row> {
    let mut down = rows.to_vec();
    down.sort_by(|a, b| b.y.total_cmp(&a.y));
    if down.len() > 2 * LINES {
        down.drain(LINES..down.len() - LINES);
    }
    down
}

fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// The words of a line, but for what may be the number of a page.
fn words(row: &Row) -> Vec<String> {
    pieces(&row.text()).filter(|word| word.parse::<u8>().is_err()).map(str::to_owned).collect()
}

/// "2", "- 2 -", "Page 2 of 3"
fn is_number(text: &str, page: usize) -> bool {
    let says = |word: &str| word.eq_ignore_ascii_case("page") || word == "of";
    let mut numbers = pieces(text).filter(|word| !says(word)).map(str::parse::<u8>);
    numbers.next().is_some_and(|first| first.is_ok_and(|first| usize::from(first) == page))
        && numbers.all(|other| other.is_ok())
}
