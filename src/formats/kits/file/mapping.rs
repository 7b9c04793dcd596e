//! Decides what the columns of a question sheet contain, where their headings are not ours.

use std::collections::BTreeSet;

use greenroom_domain::limit::{KIT_COMPETENCIES_MAX, NAME_BYTES_MAX};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::KitColumnField::{
    Competency, Ignore, LooksFor, Minutes, Other, Probes, Question, RedFlags,
};
use super::columns::{NAME, SheetColumn};
use super::prose::{ends_question, is_sentence, minutes};
use super::vocabulary::{HEADING_STEMS, MINUTE_UNITS, TOPICS};
use crate::tables::Row;
use crate::tables::words::{fold, key};

/// The rows by which a column is judged: twice the questions of a kit.
const SAMPLE_ROWS: usize = 100;

/// The values shown for a column: enough to see what it is.
const EXAMPLES: usize = 2;

/// What a column of a question sheet is read as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum KitColumnField {
    /// The question.
    Question,
    /// The competency that it assesses.
    Competency,
    /// Its probes.
    Probes,
    /// Its duration.
    Minutes,
    /// Its key points.
    LooksFor,
    /// Its red flags.
    RedFlags,
    /// Another column of a kit file, as its heading says.
    Other,
    /// Not imported.
    Ignore,
}

const STANDARD_HEADINGS: [(KitColumnField, &str); 6] = [
    (Question, NAME),
    (Competency, "competency"),
    (Probes, "probes"),
    (Minutes, "minutes"),
    (LooksFor, "looks for"),
    (RedFlags, "red flags"),
];

/// A column of a question sheet.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KitColumn {
    /// Empty if it has none.
    pub heading: String,
    /// What it is read as.
    pub field: KitColumnField,
    /// Whether only its values suggest that.
    pub guessed: bool,
    /// Its first values.
    pub examples: Vec<String>,
}

impl KitColumnField {
    fn standard(self) -> Option<&'static str> {
        STANDARD_HEADINGS.iter().find(|(field, _)| *field == self).map(|(_, heading)| *heading)
    }
}

pub(super) fn values(rows: &[Row], column: usize) -> impl Iterator<Item = &str> {
    rows.iter().take(SAMPLE_ROWS).map(move |row| row.cell(column)).filter(|cell| !cell.is_empty())
}

/// Whether a column has values, and at least half of them pass a test.
pub(super) fn mostly(rows: &[Row], column: usize, test: impl Fn(&str) -> bool) -> bool {
    let passed = values(rows, column).filter(|cell| test(cell)).count();
    passed > 0 && 2 * passed >= values(rows, column).count()
}

/// The field that a word in a heading suggests.
pub(super) fn suggested(heading: &str) -> Option<KitColumnField> {
    if fold(heading).split(|c: char| !c.is_alphabetic()).any(|word| MINUTE_UNITS.has(word)) {
        return Some(Minutes);
    }
    let heading = key(heading);
    HEADING_STEMS.iter().find(|(_, stems)| stems.occurs_in(&heading)).map(|(field, _)| *field)
}

/// Whether a column's values can be read as a field.
fn fits(field: KitColumnField, rows: &[Row], column: usize) -> bool {
    let is_text = mostly(rows, column, |cell| cell.contains(char::is_alphabetic));
    match field {
        Question | Probes => mostly(rows, column, is_sentence),
        Minutes => values(rows, column).all(|cell| minutes(cell).is_some()),
        Competency => {
            let names: BTreeSet<&str> = values(rows, column).collect();
            let is_name = |name: &&str| name.len() <= NAME_BYTES_MAX && !name.contains('\n');
            let is_code = |cell: &str| is_sentence(cell) || cell.contains(char::is_numeric);
            is_text
                && names.len() <= KIT_COMPETENCIES_MAX
                && names.iter().all(is_name)
                && !mostly(rows, column, is_code)
        }
        _ => is_text,
    }
}

/// Gives a field that no column has to the first free column that passes a test.
fn assign(
    columns: &mut [SheetColumn],
    field: KitColumnField,
    test: impl Fn(usize, &str) -> bool,
) -> Option<usize> {
    if columns.iter().any(|column| column.standard == field.standard()) {
        return None;
    }
    let is_free = |n: &usize| columns[*n].standard.is_none() && test(*n, &columns[*n].heading);
    let found = (0..columns.len()).find(is_free)?;
    columns[found].standard = field.standard();
    Some(found)
}

/// Maps the free columns by the words of their headings, and then by their values alone.
pub(super) fn infer(columns: &mut [SheetColumn], rows: &[Row]) {
    for (field, _) in STANDARD_HEADINGS {
        assign(columns, field, |n, heading| {
            suggested(heading) == Some(field) && fits(field, rows, n)
        });
    }
    assign(columns, Competency, |n, heading| {
        TOPICS.has(&key(heading)) && fits(Competency, rows, n)
    });
    let length = |n: usize| values(rows, n).map(str::len).sum::<usize>();
    let free =
        (0..columns.len()).filter(|n| columns[*n].standard.is_none() && fits(Other, rows, *n));
    let named = |n: usize| suggested(&columns[n].heading) == Some(Question);
    let longest = free.max_by_key(|n| (named(*n), length(*n)));
    let is_named = longest.is_some_and(named);
    let question = assign(columns, Question, |n, _| !is_named && fits(Question, rows, n))
        .or_else(|| assign(columns, Question, |n, _| Some(n) == longest));
    let has_unit = |cell: &str| cell.contains(char::is_alphabetic);
    let guesses = [
        question,
        assign(columns, Probes, |n, _| mostly(rows, n, ends_question)),
        assign(columns, Minutes, |n, _| fits(Minutes, rows, n) && mostly(rows, n, has_unit)),
        // Beside known headings, short texts are as likely an owner or a question type.
        assign(columns, Competency, |n, _| question.is_some() && fits(Competency, rows, n)),
    ];
    guesses.into_iter().flatten().for_each(|n| columns[n].is_guessed = true);
}

/// Applies the user's choice. Further columns stay as they were detected.
pub(super) fn choose(columns: &mut [SheetColumn], fields: &[KitColumnField]) {
    for (column, field) in columns.iter_mut().zip(fields).filter(|(_, field)| **field != Other) {
        (column.standard, column.is_guessed) = (field.standard(), false);
    }
}

/// The columns for a preview.
pub(super) fn describe(columns: &[SheetColumn], rows: &[Row]) -> Vec<KitColumn> {
    let describe = |(n, column): (usize, &SheetColumn)| {
        let known = STANDARD_HEADINGS.iter().find(|(_, name)| Some(*name) == column.standard);
        let unlisted = if column.standard.is_some() { Other } else { Ignore };
        KitColumn {
            heading: column.heading.clone(),
            field: known.map_or(unlisted, |(field, _)| *field),
            guessed: column.is_guessed,
            examples: values(rows, n).take(EXAMPLES).map(str::to_owned).collect(),
        }
    };
    columns.iter().enumerate().map(describe).collect()
}
