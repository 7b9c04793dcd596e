//! Keeps names apart that only their fonts separate, such as a bold title and its employer.

use std::hash::{DefaultHasher, Hash, Hasher};

use pdfboss_text::TextSpan;

use super::TextLine;
use super::reading_order::{TextRow, is_year};

/// A title, an employer, a place and dates have this many changes. More are emphasis in prose.
const CHANGES_MAX: usize = 3;

/// An entry's names are within this many rows of its dates.
const DATE_ROWS: usize = 3;

/// Words that tie a name to the one before it.
const LINKS: [&str; 8] = ["and", "as", "at", "for", "in", "of", "the", "with"];

/// Identifies a typeface with its weight and slant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Font(u64);

impl Font {
    /// Europass gives all weights one name and no flags. So on a page where no font `has_bold`,
    /// each font resource counts as another font.
    pub(super) fn of(span: &TextSpan, has_bold: bool) -> Font {
        let mut hasher = DefaultHasher::new();
        // Subsets of one font differ in their prefix: "ABCDEF+Arial".
        (span.font_name.rsplit('+').next(), span.bold, span.italic).hash(&mut hasher);
        (!has_bold).then_some(&span.font).hash(&mut hasher);
        Font(hasher.finish())
    }
}

/// The byte offsets of the spaces in a line's `text` at which one name ends and another begins.
pub(super) fn find(line: &TextLine, text: &str) -> Vec<usize> {
    // Other letters may come from a fallback font.
    let has_letters = |at: &usize| line.runs[*at].text.contains(|c: char| c.is_ascii_alphabetic());
    let lettered: Vec<usize> = (0..line.runs.len()).filter(has_letters).collect();
    let font = |at: usize| line.runs[at].font;
    let changes = || lettered.windows(2).filter(|two| font(two[0]) != font(two[1]));
    if changes().count() > CHANGES_MAX || !is_names(text) {
        return Vec::new();
    }
    let offset = |two: &[usize]| {
        let end = (two[0]..=two[1]).find(|at| font(*at) != font(two[0]))?;
        let before = TextLine { runs: line.runs[..end].to_vec(), ..*line }.text();
        let after = text.strip_prefix(&before)?.strip_prefix(' ')?;
        let ends = before.ends_with(|c: char| c.is_alphanumeric() || ").+#".contains(c))
            && !LINKS.contains(&before.rsplit(' ').next()?);
        let begins = after.starts_with(char::is_alphanumeric)
            && after.split(' ').next()?.contains(char::is_uppercase);
        (ends && begins).then_some(before.len())
    };
    changes().filter_map(offset).collect()
}

/// Whether a text reads like names, and not like a sentence or a list item.
fn is_names(text: &str) -> bool {
    let is_common = |word: &&str| word.len() > 3 && word.starts_with(char::is_lowercase);
    let capitalised = text.split(' ').filter(|word| word.starts_with(char::is_uppercase)).count();
    text.starts_with(char::is_alphanumeric)
        && text.split(' ').filter(is_common).count() <= capitalised
}

/// Puts a tab at each font change near a date.
pub(super) fn marked(mut rows: Vec<TextRow>) -> Vec<TextRow> {
    let has_year = |row: &TextRow| row.text().split(|c: char| !c.is_alphanumeric()).any(is_year);
    let dated: Vec<bool> = rows.iter().map(has_year).collect();
    // The first row is the person's name, which many templates set in two weights.
    for (at, row) in rows.iter_mut().enumerate().skip(1) {
        if !dated[at.saturating_sub(DATE_ROWS)..dated.len().min(at + DATE_ROWS + 1)].contains(&true)
        {
            continue;
        }
        for cell in &mut row.cells {
            for space in &cell.font_changes {
                cell.text.replace_range(*space..=*space, "\t");
            }
        }
    }
    rows
}
