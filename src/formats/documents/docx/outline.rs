//! Writes out what a DOCX keeps outside its text: heading levels, automatic numbers and cells.

use std::collections::HashMap;

use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

use super::attribute;

/// The levels of Word's lists and headings.
const LEVELS: usize = 9;

/// A paragraph's place in the outline, as far as it or a style sets that.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct OutlinePlace {
    /// 0 for the title.
    heading: Option<usize>,
    /// 0 turns a style's numbering off.
    list: Option<usize>,
    level: Option<usize>,
}

fn integer(element: &BytesStart<'_>, name: &str) -> Option<usize> {
    attribute(element, name)?.parse().ok()
}

impl OutlinePlace {
    pub(super) fn set(&mut self, element: &BytesStart<'_>) {
        match element.local_name().as_ref() {
            "numId" => self.list = integer(element, "val"),
            "ilvl" => self.level = integer(element, "val"),
            "outlineLvl" => self.heading = integer(element, "val").map(|n| n.min(LEVELS) + 1),
            // The names of built-in styles are English in every language.
            "name" => {
                let name = attribute(element, "val").unwrap_or_default().to_lowercase();
                let level = name.strip_prefix("heading ").and_then(|level| level.parse().ok());
                self.heading = level.or((name == "title").then_some(0));
            }
            _ => {}
        }
    }

    /// Takes what it does not set from `base`.
    pub(super) fn or(self, base: OutlinePlace) -> OutlinePlace {
        OutlinePlace {
            heading: self.heading.or(base.heading),
            list: self.list.or(base.list),
            level: self.level.or(base.level),
        }
    }
}

/// A document's lists, and how far each has counted.
#[derive(Debug, Default)]
pub(super) struct Numbering {
    /// The definition of each list.
    definitions: HashMap<usize, usize>,
    /// The number format by definition and level.
    formats: HashMap<(usize, usize), String>,
    counts: HashMap<usize, [usize; LEVELS]>,
}

impl Numbering {
    /// Lists whose definition is missing or damaged get bullets.
    pub(super) fn read(xml: &[u8]) -> Numbering {
        let mut reader = Reader::from_reader(xml);
        let mut numbering = Numbering::default();
        let mut definition = None;
        let mut level = None;
        let mut list = None;

        loop {
            let element = match reader.read_event() {
                Ok(Event::Start(element) | Event::Empty(element)) => element,
                Ok(Event::Eof) | Err(_) => return numbering,
                Ok(_) => continue,
            };
            match element.local_name().as_ref() {
                "abstractNum" => definition = integer(&element, "abstractNumId"),
                "lvl" => level = integer(&element, "ilvl"),
                "numFmt" => {
                    let format = attribute(&element, "val").map(String::from);
                    numbering.formats.extend(definition.zip(level).zip(format));
                }
                "num" => {
                    definition = None;
                    list = integer(&element, "numId");
                }
                "abstractNumId" => numbering.definitions.extend(list.zip(integer(&element, "val"))),
                _ => {}
            }
        }
    }

    /// What Markdown would have before the next paragraph.
    pub(super) fn prefix(&mut self, place: OutlinePlace) -> String {
        if let Some(heading) = place.heading.filter(|heading| *heading <= LEVELS) {
            return "#".repeat(heading + 1) + " ";
        }
        let Some(list) = place.list.filter(|list| *list > 0) else { return String::new() };

        let level = place.level.unwrap_or(0).min(LEVELS - 1);
        let counts = self.counts.entry(list).or_default();
        counts[level] += 1;
        counts[level + 1..].fill(0);

        let indent = "    ".repeat(level);
        let format = self.definitions.get(&list).and_then(|id| self.formats.get(&(*id, level)));
        match (format.map(String::as_str), ('a'..='z').nth(counts[level] - 1)) {
            (None | Some("bullet" | "none"), _) => format!("{indent}• "),
            (Some("lowerLetter"), Some(letter)) => format!("{indent}{letter}. "),
            (Some("upperLetter"), Some(letter)) => format!("{indent}{}. ", letter.to_uppercase()),
            _ => format!("{indent}{}. ", counts[level]),
        }
    }
}

/// A table row as a spreadsheet copies it. A single cell is only a frame around paragraphs.
pub(super) fn row_text(cells: &[String]) -> String {
    let quoted = |cell: &str| {
        if cells.len() > 1 && cell.contains(['\n', '\t', '"']) {
            format!("\"{}\"", cell.replace('"', "\"\""))
        } else {
            cell.to_owned()
        }
    };
    cells.iter().map(|cell| quoted(cell.trim())).collect::<Vec<_>>().join("\t") + "\n"
}
