//! A sheet as spreadsheets save it: cells between commas, semicolons or tabs, after RFC 4180.

use std::iter::Peekable;
use std::mem::take;
use std::str::Chars;

use super::tree::{Place, Wrong};
use crate::domain::csv::unescape;

/// A row with something in it.
pub(super) struct Row {
    /// As the spreadsheet counts: blank rows too, and a row with line breaks once.
    pub(super) number: usize,
    pub(super) cells: Vec<String>,
}

pub(super) fn read(text: &str) -> Result<Vec<Row>, Wrong> {
    let between = separator(text);
    let mut letters = text.chars().peekable();
    let (mut rows, mut cells, mut cell) = (Vec::new(), Vec::new(), String::new());
    let (mut number, mut quoted) = (1, false);
    loop {
        match letters.next() {
            Some('"') if !quoted && cell.trim().is_empty() => {
                cell = quotation(&mut letters).ok_or_else(|| {
                    let detail = "has a text that begins with a quote (\") and never ends with one";
                    Wrong::new(Place::row(number), detail)
                })?;
                quoted = true;
            }
            Some(letter) if Some(letter) == between => {
                cells.push(take(&mut cell));
                quoted = false;
            }
            Some('\r') if letters.peek() == Some(&'\n') => {}
            end @ (Some('\n' | '\r') | None) => {
                cells.push(take(&mut cell));
                quoted = false;
                let cells = take(&mut cells);
                if cells.iter().any(|cell| !cell.trim().is_empty()) {
                    rows.push(Row { number, cells });
                }
                number += 1;
                if end.is_none() {
                    return Ok(rows);
                }
            }
            Some(letter) if !quoted => cell.push(letter),
            Some(letter) if letter.is_whitespace() => {}
            Some(_) => {
                let detail =
                    "has a quote (\") inside a text in quotes; write it twice there (\"\")";
                return Err(Wrong::new(Place::row(number), detail));
            }
        }
    }
}

/// The text that is meant by a cell. Spaces around it are dropped, unless an apostrophe in front
/// says that the text is meant exactly.
pub(super) fn meant(cell: &str) -> String {
    let text = unescape(cell);
    match text.strip_prefix('\'') {
        Some(exact) if exact.ends_with(char::is_whitespace) => exact.to_owned(),
        _ if text.starts_with('\'') != cell.starts_with('\'') => text,
        _ => text.trim().to_owned(),
    }
}

/// Marks a text that ends in a space, which [`meant`] would otherwise drop.
pub(super) fn exact(text: String) -> String {
    if text.ends_with(char::is_whitespace) { format!("'{text}") } else { text }
}

/// The rest of a text in quotes, where two of them are one of the text; nothing if it does not end.
fn quotation(letters: &mut Peekable<Chars<'_>>) -> Option<String> {
    let mut text = String::new();
    loop {
        match letters.next()? {
            '"' if letters.next_if_eq(&'"').is_none() => return Some(text),
            letter => text.push(letter),
        }
    }
}

/// What stands between the headings; nothing if there is one only, whose texts may have commas.
fn separator(text: &str) -> Option<char> {
    let mut found = [(',', 0), (';', 0), ('\t', 0)];
    let mut quoted = false;
    for letter in text.trim_start_matches(['\r', '\n']).chars() {
        match letter {
            '"' => quoted = !quoted,
            _ if quoted => {}
            '\r' | '\n' => break,
            _ => found.iter_mut().filter(|(sign, _)| *sign == letter).for_each(|(_, n)| *n += 1),
        }
    }
    let found = found.into_iter().filter(|(_, times)| *times > 0);
    found.max_by_key(|(_, times)| *times).map(|(sign, _)| sign)
}
