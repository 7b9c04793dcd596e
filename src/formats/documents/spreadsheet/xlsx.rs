//! Reads the hidden rows of an XLSX file.

use std::collections::HashMap;
use std::io::{BufReader, Cursor};

use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::appearance::Appearance;
use crate::documents::docx::attribute;

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

/// The appearance of each sheet; `None` if a part is damaged or has an unusual name.
pub(super) fn scan(bytes: &[u8]) -> Option<Vec<Appearance>> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).ok()?;
    let get = |element: &BytesStart<'_>, name| attribute(element, name).map(String::from);
    let mut targets = HashMap::new();
    visit(&mut archive, "xl/_rels/workbook.xml.rels", "Relationship", |link| {
        targets.extend(get(link, "Id").zip(get(link, "Target")));
    })?;
    let mut ids = Vec::new();
    visit(&mut archive, "xl/workbook.xml", "sheet", |sheet| ids.push(get(sheet, "id")))?;
    let read = |id: Option<String>| {
        // Macro modules are listed as sheets without a part.
        let Some(target) = id.and_then(|id| targets.get(&id)) else {
            return Some(Appearance::default());
        };
        let path = target.trim_start_matches('/').trim_start_matches("xl/");
        sheet(&mut archive, &format!("xl/{path}"))
    };
    ids.into_iter().map(read).collect()
}

fn sheet(archive: &mut Archive<'_>, path: &str) -> Option<Appearance> {
    let mut sheet = Appearance::default();
    let mut number = 0_usize;
    visit(archive, path, "row", |row| {
        let given = attribute(row, "r").and_then(|number| number.parse().ok());
        number = given.unwrap_or(number.saturating_add(1));
        if matches!(attribute(row, "hidden").as_deref(), Some("1" | "true")) {
            sheet.hidden_rows.push(number.saturating_sub(1)..number);
        }
    })?;
    sheet.hidden_rows.sort_by_key(|rows| rows.start);
    Some(sheet)
}

/// Calls `each` for the elements of a part that have a given name.
fn visit(
    archive: &mut Archive<'_>,
    path: &str,
    name: &str,
    mut each: impl FnMut(&BytesStart<'_>),
) -> Option<()> {
    let mut reader = quick_xml::Reader::from_reader(BufReader::new(archive.by_name(path).ok()?));
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer).ok()? {
            Event::Start(tag) | Event::Empty(tag) if tag.local_name().as_ref() == name => {
                each(&tag)
            }
            Event::Eof => return Some(()),
            _ => {}
        }
    }
}
