//! Splits a text into raw lines, and picks the questions from the tables in it.

use super::line::{Line, LineKind};
use super::wording::{asks, is_label, names_note, names_probe};
use super::{formatting, markers};
use crate::kits::file::columns::{self, NAME, SheetColumn};
use crate::kits::file::mapping::{self, KitColumnField};
use crate::kits::file::totals;
use crate::tables::{Row, delimited};

/// The columns among which the questions are searched. Any others are left out.
const COLUMNS_MAX: usize = 30;

pub(super) fn read(text: &str) -> Vec<Line> {
    let rows = rows(text);
    let mut lines = Vec::new();
    let mut previous = 0;
    let mut header = None;

    let is_same_table = |above: &Row, row: &Row| {
        above.cells.len() > 1
            && row.cells.len() > 1
            && !is_header(row)
            && (above.cells.len() == row.cells.len() || has_columns(above) && has_columns(row))
    };
    for block in rows.chunk_by(is_same_table) {
        let has_header = is_header(&block[0]);
        if has_header {
            header = block.first();
            lines.push(Line::new(block[0].line, LineKind::TableHeader, &joined(block[0].filled())));
        }

        // A table goes on below the name of a section.
        let own_header = header.filter(|row| has_header || row.cells.len() == block[0].cells.len());
        let body = &block[usize::from(has_header)..];
        if own_header.is_some()
            || 2 * body.iter().filter(|row| has_columns(row)).count() > body.len()
        {
            push_table(own_header, body, &mut lines);
            continue;
        }

        for row in body {
            let first = lines.len();
            push_row(row, &mut lines);
            if let Some(line) = lines.get_mut(first) {
                line.follows_gap = row.number > previous + 1;
            }
            previous = row.number;
        }
    }
    lines
}

/// Cells are between tabs or pipes. Commas and semicolons count only below a header.
fn rows(text: &str) -> Vec<Row> {
    let mut tabbed = String::new();
    let mut has_pipes = false;
    for line in text.lines().map(unquoted) {
        has_pipes = line.contains('|') && (has_pipes || line.trim_start().starts_with('|'));
        if has_pipes {
            let cells = line.trim().strip_prefix('|').unwrap_or(line);
            tabbed.push_str(&cells.replace('|', "\t").replace("\\\t", "|").replace("<br>", " "));
        } else {
            tabbed.push_str(line);
        }
        tabbed.push('\n');
    }

    let is_table = |rows: &[Row]| {
        columns::find_header(rows).is_some_and(|(at, _)| {
            let wide = rows[at..].iter().filter(|row| row.cells.len() >= rows[at].width());
            is_header(&rows[at]) && 2 * wide.count() > rows.len() - at + 1
        })
    };
    let table = delimited::read(&tabbed, columns::rating).ok().filter(|all| is_table(&all.rows));
    table.or_else(|| delimited::parse(&tabbed, Some('\t')).ok()).unwrap_or_default().rows
}

/// A line of quoted mail without its `>` signs.
fn unquoted(mut line: &str) -> &str {
    let is_quote =
        |rest: &&str| !rest.starts_with(char::is_numeric) || markers::split(rest).is_some();
    while let Some(rest) = line.trim_start_matches(' ').strip_prefix('>').filter(is_quote) {
        line = rest.strip_prefix(' ').unwrap_or(rest);
    }
    line
}

fn is_marker(cell: &str) -> bool {
    markers::split(&format!("{cell}\t")).is_some_and(|(_, rest)| rest.is_empty())
}

/// Whether a row has several cells, and not only a tab after its marker or label.
fn has_columns(row: &Row) -> bool {
    let is_lead = |cell: &&str| is_marker(cell) || cell.ends_with(':');
    row.filled().skip_while(is_lead).count() > 1
}

fn is_header(row: &Row) -> bool {
    let names_questions = |cell: &str| mapping::suggested(cell) == Some(KitColumnField::Question);
    has_columns(row)
        && !row.filled().any(is_marker)
        && !row.filled().any(|cell| cell.ends_with('?'))
        && row.filled().any(|cell| is_label(cell) && names_questions(cell))
        && row.filled().all(|cell| !asks(cell) || names_note(cell))
}

fn joined<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    cells.filter(|cell| cell.contains(char::is_alphanumeric)).collect::<Vec<_>>().join(" · ")
}

fn push_row(row: &Row, lines: &mut Vec<Line>) {
    let end = row.cells.iter().position(|cell| asks(cell.trim())).filter(|_| has_columns(row));
    let (text, others) = row.cells.split_at(end.map_or(row.cells.len(), |at| at + 1));
    push_cell(row.line, LineKind::Text, &text.join("\t"), lines);

    let others = joined(others.iter().map(|cell| cell.trim()));
    if !others.is_empty() {
        lines.push(Line::new(row.line, LineKind::Clutter, &others));
    }
}

fn push_table(header: Option<&Row>, rows: &[Row], lines: &mut Vec<Line>) {
    let width = rows.iter().map(Row::width).max().unwrap_or(0).min(COLUMNS_MAX);
    let column = |n: usize| SheetColumn {
        heading: header.map_or("", |header| header.cell(n)).to_owned(),
        standard: None,
        is_guessed: false,
    };
    let mut columns: Vec<SheetColumn> = (0..width).map(column).collect();
    mapping::infer(&mut columns, rows);

    let find = |name: &str| columns.iter().position(|column| column.standard == Some(name));
    let question = find(NAME)
        .filter(|n| header.is_some() || rows.len() > 2 || mapping::mostly(rows, *n, asks));
    let competency = find("competency").filter(|n| Some(*n) < question || !columns[*n].is_guessed);
    let probes = find("probes");

    for (row, is_total) in rows.iter().zip(totals::find(&columns, rows)) {
        let cell = |column: Option<usize>| column.map_or("", |n| row.cell(n));
        let is_alone = row.filled().count() == 1;
        if is_total || cell(question).is_empty() {
            let text = joined(row.filled());
            let is_section = is_alone && !is_total && is_label(&text) && !is_marker(&text);
            let kind = if is_section { LineKind::Heading } else { LineKind::Clutter };
            lines.push(Line::new(row.line, kind, &text));
            continue;
        }

        // One row of a spreadsheet, with a question in each cell.
        if header.is_none() && rows.len() == 1 && row.filled().all(asks) {
            row.filled().for_each(|cell| push_cell(row.line, LineKind::Cell, cell, lines));
            continue;
        }

        lines.push(Line::new(row.line, LineKind::Heading, cell(competency)));
        push_cell(row.line, LineKind::Cell, cell(question), lines);
        lines.extend(cell(probes).lines().map(|text| Line::new(row.line, LineKind::Probe, text)));

        let unused =
            (0..row.width()).filter(|n| ![question, competency, probes].contains(&Some(*n)));
        let unused = unused.filter(|n| *n > 0 || !is_marker(row.cell(0))).map(|n| row.cell(n));
        lines.push(Line::new(row.line, LineKind::Clutter, &joined(unused)));
    }
}

/// The lines of one cell are one text, up to a marker or a label.
fn push_cell(number: usize, kind: LineKind, cell: &str, lines: &mut Vec<Line>) {
    let mut parts = cell.lines();
    let mut line = Line::new(number, kind, parts.next().unwrap_or_default());

    for part in parts.filter(|part| !part.trim().is_empty()) {
        let label = part.split_once(':').map_or("", |(label, _)| label);
        let has_marker = markers::split(&formatting::plain(part)).is_some();
        if has_marker || names_note(label) || names_probe(label) {
            lines.push(std::mem::replace(&mut line, Line::new(number, LineKind::Text, part)));
        } else {
            line.text.truncate(line.text.trim_end().len());
            line.text.extend([" ", part.trim()]);
        }
    }
    lines.push(line);
}
