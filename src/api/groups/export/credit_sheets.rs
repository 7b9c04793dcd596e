//! The sheets from which a coach gives credit.
//!
//! **Invariant:** in the summary, an assignment's cell is a whole number or empty, because Moodle
//! refuses a file with anything else. The reasons are in the notes.
//!
//! **Invariant:** in a file for Canvas, an assignment's cell is a number or `EX`. Canvas clears the
//! grade for any other text and for an empty cell, and keeps only what the file leaves out.

use std::collections::HashMap;

use greenroom_domain::groups::Membership;
use greenroom_domain::groups::credit::Credit;
use greenroom_domain::language::Language;
use greenroom_export::message;
use greenroom_export::spreadsheet::SheetCell;
use greenroom_store::query::groups::table::{Entry, Term};

use super::columns::{self, Column, Locale, Row, Table, number, text};
use super::labels;

/// Canvas knows a gradebook by these headings, in this order and in any language.
const CANVAS_HEADINGS: [&str; 5] = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];
const CANVAS_POINTS: &str = "Points Possible";
const CANVAS_EXCUSED: &str = "EX";

/// Stands for a missing number or address. Moodle stops at it, but would give the marks of a row
/// with an empty one to the person above.
const NO_IDENTIFIER: &str = "–";

/// One row for each person, and one column for each assignment.
pub(super) fn summary(language: Language, term: &Term<'_>, rows: &[Row]) -> Table {
    let mut columns = vec![
        name(language),
        text(message!(language, "credit-surname"), |row| Some(row.entry.surname.clone())),
    ];
    columns.extend(student_number(language, rows));
    if rows.iter().any(|row| row.entry.section.is_some()) {
        columns.push(text(message!(language, "credit-section"), |row| row.entry.section.clone()));
    }
    columns.push(email(language));

    for (index, title) in columns::titles(term.assignments).into_iter().enumerate() {
        columns.push(number(title, move |row| term.credit(&row.entry, index).points()));
    }

    let titles = columns::titles(term.assignments);
    columns.extend([
        number(message!(language, "credit-total"), |row| {
            Some(term.credits(&row.entry).into_iter().filter_map(Credit::points).sum())
        }),
        number(message!(language, "credit-out-of"), |row| {
            Some(term.credits(&row.entry).into_iter().filter(|it| it.is_required()).count())
        }),
        text(message!(language, "completion-notes"), move |row| {
            Some(notes(language, &row.entry, &term.credits(&row.entry), &titles))
        }),
    ]);
    Table::of(&columns, graded(rows))
}

/// One row for each person and assignment.
pub(super) fn details(locale: &Locale, term: &Term<'_>, rows: &[Row]) -> Table {
    let language = locale.language;
    let columns_of = |index: usize, title: String| {
        let (person, work) =
            (locale.person_columns(), locale.work_columns(index, term.assignments));
        let mut columns = vec![name(language)];
        columns.extend(student_number(language, rows));
        columns.extend([
            email(language),
            text(message!(language, "completion-assignment"), move |_| Some(title.clone())),
            text(work.status.heading, move |row| {
                Some(status(language, &row.entry, index, term.credit(&row.entry, index)))
            }),
        ]);
        columns.extend(work.counts);
        columns.extend([work.handed_in_at, work.late]);
        columns.extend(work.details);
        columns.push(person.membership);
        columns.extend(person.dates.into_iter().skip(1));
        columns
    };

    let titles = columns::titles(term.assignments).into_iter().enumerate();
    let by_assignment: Vec<_> = titles.map(|(index, title)| columns_of(index, title)).collect();
    let mut table = Table::of(&columns_of(0, String::new()), []);
    for row in rows {
        table.sheet.rows.extend(by_assignment.iter().map(|columns| columns::cells(columns, row)));
    }
    table
}

/// Everyone's marks for Canvas, in the assignments in which everyone has one.
pub(super) fn class_for_canvas(term: &Term<'_>, rows: &[Row]) -> Table {
    let is_decided = |index| graded(rows).all(|row| canvas_mark(term, row, index).is_some());
    let decided: Vec<usize> = (0..term.assignments.len()).filter(|it| is_decided(*it)).collect();
    for_canvas(term, rows, &decided)
}

/// The marks in the assignments at these indexes, of the people who have one in each. It has no
/// total, which Canvas would take for an assignment.
pub(super) fn for_canvas(term: &Term<'_>, rows: &[Row], assignments: &[usize]) -> Table {
    let mut uses: HashMap<&str, usize> = HashMap::new();
    for row in graded(rows) {
        *uses.entry(&row.entry.name).or_default() += 1;
    }
    let has_namesake = |entry: &Entry| uses.get(entry.name.as_str()).is_some_and(|it| *it > 1);

    let [student, id, user_id, login_id, section] = CANVAS_HEADINGS.map(str::to_owned);
    let mut columns = vec![
        text(student, |row| Some(canvas_name(&row.entry, has_namesake(&row.entry)))),
        text(id, |_| None),
        text(user_id, |row| row.entry.student_number.clone()),
        text(login_id, |row| address(&row.entry)),
        text(section, |row| row.entry.section.clone()),
    ];
    let mut possible = vec![String::new(); columns.len()];
    possible[0] = CANVAS_POINTS.to_owned();

    let titles = columns::titles(term.assignments);
    for &index in assignments {
        possible.push("1".to_owned());
        columns.push(text(canvas_title(&titles[index]), move |row| canvas_mark(term, row, index)));
    }

    let marked = graded(rows)
        .filter(|row| assignments.iter().all(|&index| canvas_mark(term, row, index).is_some()));
    let mut table = Table::of(&columns, marked);
    table.sheet.rows.insert(0, possible.into_iter().map(SheetCell::Text).collect());
    table
}

/// Canvas takes a final number in round brackets for the id of one of its assignments.
fn canvas_title(title: &str) -> String {
    match title.strip_suffix(')').and_then(|rest| rest.rsplit_once('(')) {
        Some((start, number)) if number.parse::<u128>().is_ok() => format!("{start}[{number}]"),
        _ => title.to_owned(),
    }
}

/// `None` while the credit is undecided.
fn canvas_mark(term: &Term<'_>, row: &Row, index: usize) -> Option<String> {
    match term.credit(&row.entry, index) {
        Credit::Excused => Some(CANVAS_EXCUSED.to_owned()),
        other => other.points().map(|points| points.to_string()),
    }
}

/// Leaves out an account that has gone, is on no list and earned nothing, such as a student's second
/// one. An import would stop at it, or give its zeros to that student.
fn graded(rows: &[Row]) -> impl Iterator<Item = &Row> {
    rows.iter().filter(|Row { entry, .. }| {
        entry.left_at.is_none()
            || entry.is_listed
            || entry.student_number.is_some()
            || entry.cells.iter().any(|work| work.counts)
    })
}

/// If Canvas knows neither number nor address, it takes the first person of that name. It asks the
/// coach about a name that it does not know.
fn canvas_name(entry: &Entry, has_namesake: bool) -> String {
    match entry.student_number.clone().or_else(|| address(entry)) {
        Some(distinction) if has_namesake => format!("{} ({distinction})", entry.name),
        _ => entry.name.clone(),
    }
}

fn name<'a>(language: Language) -> Column<'a> {
    text(message!(language, "export-name"), |row| Some(row.entry.name.clone()))
}

fn email<'a>(language: Language) -> Column<'a> {
    identifier(message!(language, "export-email"), address)
}

/// `None` if no one has a number.
fn student_number<'a>(language: Language, rows: &[Row]) -> Option<Column<'a>> {
    let heading = message!(language, "credit-student-number");
    let is_used = rows.iter().any(|row| row.entry.student_number.is_some());
    is_used.then(|| identifier(heading, |entry| entry.student_number.clone()))
}

fn identifier<'a>(heading: String, value: fn(&Entry) -> Option<String>) -> Column<'a> {
    text(heading, move |row| value(&row.entry).or_else(|| Some(NO_IDENTIFIER.to_owned())))
}

/// The school's systems know the listed address, not a private one.
fn address(entry: &Entry) -> Option<String> {
    let address = entry.listed_email.as_ref().unwrap_or(&entry.email);
    (!address.is_empty()).then(|| address.clone())
}

/// Why a row has an empty cell or a zero, where a coach may want to act on it.
fn notes(language: Language, entry: &Entry, credits: &[Credit], titles: &[String]) -> String {
    let membership = match entry.membership {
        Membership::Member => None,
        Membership::Invited => Some(message!(language, "credit-not-joined")),
        Membership::Left => Some(message!(language, "credit-left")),
        Membership::Removed => Some(message!(language, "credit-removed")),
    };
    let with = |credit: Credit| {
        let found = titles.iter().zip(credits).filter(|(_, it)| **it == credit);
        let found: Vec<&str> = found.map(|(title, _)| title.as_str()).collect();
        (!found.is_empty()).then(|| found.join(", "))
    };

    let notes = [
        membership,
        with(Credit::ToReview).map(|titles| message!(language, "credit-to-review", titles)),
        with(Credit::Redo).map(|titles| message!(language, "credit-redo", titles)),
        with(Credit::Excused).map(|titles| message!(language, "credit-excused", titles)),
        with(Credit::JoinedLate).map(|titles| message!(language, "credit-joined-late", titles)),
        with(Credit::NeverReviewed).map(|titles| message!(language, "credit-unreviewed", titles)),
        with(Credit::Extended).map(|titles| message!(language, "credit-extended", titles)),
    ];
    notes.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

fn status(language: Language, entry: &Entry, index: usize, credit: Credit) -> String {
    match (credit, entry.cells.get(index)) {
        (Credit::Earned, _) => message!(language, "credit-status-earned"),
        (Credit::Excused, _) => message!(language, "credit-status-excused"),
        (Credit::NotOpen, _) => message!(language, "credit-status-not-open"),
        (Credit::Redo, _) => message!(language, "credit-status-redo"),
        (_, Some(work)) => labels::status(language, work, entry.membership),
        (_, None) => message!(language, "completion-not-handed-in"),
    }
}
