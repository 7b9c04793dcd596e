//! Measures the sheets of an ODS file, and reads their hidden rows and the text of their numbers.

use std::ops::Range;
use std::rc::Rc;

use greenroom_domain::error_key::Explanation;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

use super::appearance::{Appearance, NumberStyle};
use super::too_many_cells;
use crate::documents::docx::{attribute, entity};
use crate::tables::CELLS_MAX;

const NUMBER_TYPES: [&str; 5] = ["float", "percentage", "currency", "date", "time"];

/// The appearance of each sheet. Refuses repeated rows and cells that expand beyond the limits.
pub(super) fn scan(content: &[u8]) -> Result<Vec<Appearance>, Explanation> {
    let mut reader = Reader::from_reader(content);
    reader.config_mut().expand_empty_elements = true;
    let mut sheets: Vec<Appearance> = Vec::new();
    let mut extent = Extent::default();
    // Malformed XML is calamine's to report.
    while let Ok(event) = reader.read_event() {
        let element = match event {
            Event::Start(element) => element,
            Event::Eof => break,
            _ => continue,
        };
        extent.advance(&element)?;
        let get = |name| attribute(&element, name).unwrap_or_default();
        match (element.local_name().as_ref(), sheets.last_mut()) {
            ("table", _) => sheets.push(Appearance::default()),
            ("table-row", Some(sheet)) if matches!(&*get("visibility"), "collapse" | "filter") => {
                sheet.hidden_rows.push(extent.rows.clone());
            }
            ("table-cell", Some(sheet)) if NUMBER_TYPES.contains(&&*get("value-type")) => {
                let text: Rc<str> = cell_text(&mut reader).into();
                // A text that equals the value need not be kept.
                if *text != *get("value") {
                    let style = |position| (position, NumberStyle::Text(text.clone()));
                    sheet.numbers.extend(extent.positions().map(style));
                }
            }
            _ => {}
        }
    }
    Ok(sheets)
}

/// Reads to the end of a cell, and returns its paragraph without comments and drawings.
fn cell_text(reader: &mut Reader<&[u8]>) -> String {
    let mut text = String::new();
    let mut depth = 0_usize;
    let mut is_paragraph = false;
    while let Ok(event) = reader.read_event() {
        match event {
            Event::Start(element) => {
                if depth == 0 {
                    is_paragraph = element.local_name().as_ref() == "p";
                } else if is_paragraph && element.local_name().as_ref() == "s" {
                    text.push(' ');
                }
                depth += 1;
            }
            Event::End(_) if depth > 0 => depth -= 1,
            Event::End(_) | Event::Eof => break,
            Event::Text(piece) if is_paragraph => text.push_str(piece.as_ref()),
            Event::GeneralRef(name) if is_paragraph => text.push(entity(&name)),
            _ => {}
        }
    }
    text
}

/// The current cell with its repetitions, and the size of the grids so far.
#[derive(Default)]
struct Extent {
    rows: Range<usize>,
    columns: Range<usize>,
    height: usize,
    width: usize,
    earlier_cells: usize,
}

impl Extent {
    fn advance(&mut self, element: &BytesStart<'_>) -> Result<(), Explanation> {
        let next = |last: &Range<usize>, name| {
            let count = attribute(element, name).and_then(|count| count.parse().ok());
            last.end..last.end.saturating_add(count.unwrap_or(1).max(1))
        };
        match element.local_name().as_ref() {
            "table" => *self = Extent { earlier_cells: self.cells(), ..Extent::default() },
            "table-row" => {
                self.rows = next(&self.rows, "number-rows-repeated");
                self.columns = 0..0;
            }
            "table-cell" | "covered-table-cell" => {
                self.columns = next(&self.columns, "number-columns-repeated");
                let has = |name| attribute(element, name).is_some();
                if has("value-type") || has("value") || has("formula") {
                    self.height = self.rows.end;
                    self.width = self.width.max(self.columns.end);
                }
            }
            _ => {}
        }
        if self.cells() > CELLS_MAX { Err(too_many_cells()) } else { Ok(()) }
    }

    fn cells(&self) -> usize {
        self.height.saturating_mul(self.width).saturating_add(self.earlier_cells)
    }

    fn positions(&self) -> impl Iterator<Item = (usize, usize)> {
        self.rows.clone().flat_map(|row| self.columns.clone().map(move |column| (row, column)))
    }
}
