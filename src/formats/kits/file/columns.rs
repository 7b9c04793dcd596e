//! Finds the header row of a kit's table and matches its headings.

use std::cmp::Reverse;

use greenroom_config::did_you_mean;
use greenroom_domain::error_key::ErrorKey;

use super::mapping::{self, KitColumnField};
use super::prose::{ends_sentence, is_phrase, is_sentence};
use super::tree::{FileLocation, KitFileError, plain};
use super::vocabulary::{ENGLISH, TITLE_STEMS};
use crate::tables::words::key;
use crate::tables::{HEADER_ROWS_MAX, Row};

/// The column for competency names, question texts and kit property values.
pub(super) const NAME: &str = "name or question";

/// The column of `follow_ups`. The heading "follow ups" alone has always meant `probes`.
pub(super) const FOLLOW_UPS: &str = "point follow ups";

/// The column of `essential`. In other people's sheets, "essential" alone rates the whole question.
pub(super) const ESSENTIAL: &str = "essential points";

pub(super) const HEADINGS: [&str; 20] = [
    "kind",
    "id",
    NAME,
    "about",
    "level 1",
    "level 2",
    "level 3",
    "level 4",
    "level 5",
    "competency",
    "looks for",
    "focus",
    "probes",
    "minutes",
    "asks",
    FOLLOW_UPS,
    "example",
    "reference",
    "red flags",
    ESSENTIAL,
];

/// The row kinds that set a property of the kit.
pub(super) const KIT: [&str; 6] = ["title", "role", "description", "id", "version", "practice"];

/// Alternative headings for the same columns.
const ALIASES: [(&str, &[&str]); 9] = [
    (NAME, &["name", "text", "title", "question", "questions", "question text"]),
    (NAME, &["interview question", "interview questions", "frage", "fragen", "pregunta", "vraag"]),
    (ESSENTIAL, &["essential point", "essential key points"]),
    ("kind", &["type"]),
    ("about", &["description"]),
    ("competency", &["competencies", "competence", "kompetenz", "compétence", "competencia"]),
    ("focus", &["keywords"]),
    ("probes", &["follow ups", "follow up", "follow up questions"]),
    ("minutes", &["minuten", "minutos", "time (min)", "duration (min)"]),
];

/// A wider sheet cannot be a kit.
const COLUMNS_MAX: usize = 100;

pub(super) struct SheetColumn {
    pub(super) heading: String,
    /// The standard heading that it matches, if any.
    pub(super) standard: Option<&'static str>,
    /// Whether only its values suggest that.
    pub(super) is_guessed: bool,
}

/// Whether a sheet says what each row is, as those that we write do. Nothing in it is guessed.
pub(super) fn has_kinds(columns: &[SheetColumn]) -> bool {
    columns.iter().any(|column| column.standard == Some("kind"))
}

/// The parts of a kit's table.
pub(super) struct SheetLayout<'a> {
    /// The rows above the header.
    pub(super) titles: &'a [Row],
    pub(super) columns: Vec<SheetColumn>,
    pub(super) rows: &'a [Row],
}

/// The index of the row with the most known headings, and their number.
pub(super) fn find_header(rows: &[Row]) -> Option<(usize, usize)> {
    let rated = rows.iter().take(HEADER_ROWS_MAX).enumerate().filter_map(|(index, row)| {
        // Bare numbers head the level columns, but also occur in other rows.
        let words = row.filled().take(COLUMNS_MAX).filter(|cell| cell.len() > 1);
        let known: Vec<&str> = words.filter_map(standard_heading).collect();
        // A title row such as `Title,Night porter` is followed by the real header.
        let is_property = KIT.contains(&plain(row.cell(0)).as_str());
        (!known.is_empty()).then_some((Reverse(known.len()), is_property, index))
    });
    let known = rated.min().map(|(Reverse(count), _, index)| (index, count));
    known.or_else(|| {
        let first = first_question(rows)?;
        // A section's name may come between the header and the first question.
        Some((rows[..first].iter().rposition(is_table_row)?, 0))
    })
}

/// The header, or else the first row of a table whose questions have no punctuation.
fn header_index(rows: &[Row]) -> Option<usize> {
    find_header(rows).map(|(index, _)| index).or_else(|| {
        let index = rows.iter().take(HEADER_ROWS_MAX).position(is_table_row)?;
        let below = &rows[index + 1..];
        let is_table = 2 * below.iter().filter(|row| is_table_row(row)).count() > below.len();
        let has_text = below.iter().any(|row| row.filled().any(is_phrase));
        // A row with a bare number is data, and would be lost as a header.
        let has_labels = rows[index].filled().all(|cell| cell.parse::<u32>().is_err());
        (is_table && has_text && has_labels && first_question(rows).is_none()).then_some(index)
    })
}

/// Whether a row has several cells, and is not prose that was split at its commas.
fn is_table_row(row: &Row) -> bool {
    row.filled().count() > 1 && !row.cells[1..].iter().all(|cell| cell.starts_with(' '))
}

/// The index of the first row of a table that has a sentence in a column of sentences.
fn first_question(rows: &[Row]) -> Option<usize> {
    (0..rows.len().min(HEADER_ROWS_MAX)).find(|&index| {
        let row = &rows[index];
        let asks =
            |n: usize| is_sentence(row.cell(n)) && mapping::mostly(&rows[index..], n, is_sentence);
        let is_table = || {
            2 * rows[index..].iter().filter(|row| is_table_row(row)).count() > rows.len() - index
        };
        is_table_row(row) && (0..row.width().min(COLUMNS_MAX)).any(asks) && is_table()
    })
}

/// Rates a separator by the header that it yields. Without one, the text is a list of questions, in
/// which a comma and a space are prose.
pub(super) fn rating(rows: &[Row]) -> (usize, usize) {
    match (find_header(rows), rows.first()) {
        (Some((index, count)), _) => (count, rows[index].cells.len()),
        (None, Some(first)) if !first.cells.iter().any(|cell| cell.starts_with(' ')) => {
            (0, first.cells.len())
        }
        _ => (0, 0),
    }
}

pub(super) fn layout<'a>(
    rows: &'a [Row],
    chosen: &[KitColumnField],
    wrong: &mut Vec<KitFileError>,
) -> Result<SheetLayout<'a>, KitFileError> {
    let no_header = Row { number: 1, ..Row::default() };
    let (titles, header, below, wide) = if let Some(index) = header_index(rows) {
        (&rows[..index], &rows[index], &rows[index + 1..], rows[index].width())
    } else if let Some(index) = first_question(rows) {
        (&rows[..index], &no_header, &rows[index..], rows.iter().map(Row::width).max().unwrap_or(0))
    } else {
        return question_list(rows);
    };
    let place = FileLocation::row(header.number);
    if wide > COLUMNS_MAX {
        let why = ErrorKey::KitFileTooLarge.explain(format!(
            "has {wide} columns, too many for a kit; check that it is the right sheet"
        ));
        return Err(KitFileError::new(place, why));
    }
    let values =
        |n: usize| below.iter().map(move |row| row.cell(n)).filter(|cell| !cell.is_empty());
    let is_filled = |n: usize| values(n).next().is_some();
    let column = |n: usize| {
        let heading = header.cell(n).to_owned();
        // In other people's sheets, "Type" classifies the questions.
        let is_foreign = plain(&heading) == "type" && is_filled(n) && !values(n).any(is_row_kind);
        let standard = standard_heading(&heading).filter(|_| !is_foreign);
        SheetColumn { heading, standard, is_guessed: false }
    };
    let mut columns: Vec<SheetColumn> = (0..wide).map(column).collect();
    // In another language, a heading that is close to one of ours is no typing error.
    let is_english = columns.iter().all(|column| column.heading.is_ascii())
        && below
            .iter()
            .flat_map(Row::filled)
            .any(|cell| cell.split(' ').any(|word| ENGLISH.has(&key(word))))
        && columns.iter().any(|column| HEADINGS.contains(&plain(&column.heading).as_str()));
    if !has_kinds(&columns) {
        mapping::infer(&mut columns, below);
    }
    mapping::choose(&mut columns, chosen);
    for (n, SheetColumn { heading, standard, is_guessed }) in columns.iter().enumerate() {
        let is_same = |column: &&SheetColumn| standard.is_some() && column.standard == *standard;
        if let Some(same) = columns[..n].iter().find(is_same) {
            let key = ErrorKey::ColumnRepeated { other: same.heading.clone() };
            let why =
                key.explain(format!("means the same as “{}”; keep one of them", same.heading));
            wrong.push(KitFileError::new(place.column(heading), why));
        } else if *is_guessed {
            let key = ErrorKey::ColumnGuessed { number: n + 1 };
            let why = key.explain(format!(
                "has no known heading for column {}; check how it is read",
                n + 1
            ));
            wrong.push(KitFileError::warning(place.clone(), why));
        } else if standard.is_none()
            && is_filled(n)
            && chosen.get(n) != Some(&KitColumnField::Ignore)
        {
            wrong.push(unknown(&place, n, heading, is_english));
        }
    }
    Ok(SheetLayout { titles, columns, rows: below })
}

fn is_row_kind(cell: &str) -> bool {
    let kind = plain(cell);
    KIT.contains(&kind.as_str()) || kind == "question" || kind == "competency"
}

/// Accepts a list of questions without a header, below an optional title.
fn question_list(rows: &[Row]) -> Result<SheetLayout<'_>, KitFileError> {
    let Some((first, below)) = rows.split_first() else {
        let detail = "is empty";
        return Err(KitFileError::new(
            FileLocation::default(),
            ErrorKey::FileEmpty.explain(detail),
        ));
    };
    let is_sentence = |row: &Row| ends_sentence(row.cell(0));
    let words = plain(first.cell(0));
    let is_short = words.split(' ').count() <= 5;
    let is_title = !is_sentence(first)
        && !below.is_empty()
        && (words.ends_with(':')
            || words.ends_with("questions")
            || words.starts_with("questions ")
            || TITLE_STEMS.occurs_in(&key(&words)) && below.iter().any(is_sentence)
            || !is_phrase(&words) && below.iter().all(|row| is_phrase(row.cell(0)))
            || is_short && below.iter().all(is_sentence));
    if first.width() > 1 || !is_title && !words.contains(' ') && !is_sentence(first) {
        let why = ErrorKey::HeadingsRequired
            .explain("must contain the column headings, for example “question” and “competency”");
        return Err(KitFileError::new(FileLocation::row(first.number), why));
    }
    let (titles, rows) = rows.split_at(usize::from(is_title));
    let columns = vec![SheetColumn {
        heading: "question".to_owned(),
        standard: Some(NAME),
        is_guessed: false,
    }];
    Ok(SheetLayout { titles, columns, rows })
}

/// A misspelt heading is an error. Any other column is left out with a warning.
fn unknown(header: &FileLocation, n: usize, heading: &str, is_english: bool) -> KitFileError {
    if heading.is_empty() {
        let key = ErrorKey::ColumnUnnamed { number: n + 1 };
        let why =
            key.explain(format!("has no heading for column {}, which is not imported", n + 1));
        return KitFileError::warning(header.clone(), why);
    }
    let name = plain(heading);
    if name.contains("essential") {
        let why = ErrorKey::ColumnNotEssential
            .explain(format!("is not imported; to mark key points, name it “{ESSENTIAL}”"));
        return KitFileError::warning(header.column(heading), why);
    }
    let known = HEADINGS.into_iter().chain(ALIASES.into_iter().flat_map(|(_, all)| all).copied());
    match did_you_mean::nearest(&name, known).filter(|meant| is_english && *meant != name) {
        Some(meant) => {
            let key = ErrorKey::MisspeltName { name: heading.into(), meant: meant.into() };
            let why = key.explain(format!("is not a kit column; did you mean “{meant}”?"));
            KitFileError::new(header.column(heading), why)
        }
        None => KitFileError::warning(
            header.column(heading),
            ErrorKey::ColumnIgnored.explain("is not imported into a kit"),
        ),
    }
}

fn standard_heading(heading: &str) -> Option<&'static str> {
    let heading = plain(heading.trim().trim_end_matches([':', '*']));
    let level = heading.strip_prefix("level").unwrap_or(&heading).trim();
    let is = |known: &&str| *known == heading || known.strip_prefix("level ") == Some(level);
    let also = ALIASES.iter().find(|(_, all)| all.contains(&heading.as_str()));
    also.map(|(column, _)| *column).or_else(|| HEADINGS.into_iter().find(is))
}
