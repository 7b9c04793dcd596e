//! The text of an ODT file: a ZIP archive with the body in `content.xml`, and the page headers and
//! footers in `styles.xml`.

use std::collections::HashSet;
use std::io::{Cursor, Read};

use greenroom_domain::error_key::ErrorKey;
use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::docx::{XML_BYTES_MAX, attribute, entity};
use super::tables::{DEPTH_MAX, join_cells};
use super::{ExtractResult, ExtractedText, INSTEAD};

/// Elements whose text is not on the page: deletions, comments, footnote marks, descriptions of
/// pictures, templates of indexes, and cached list numbers.
const SKIPPED: [&str; 9] = [
    "text:tracked-changes",
    "office:annotation",
    "text:note-citation",
    "svg:title",
    "svg:desc",
    "office:binary-data",
    "text:table-of-content-source",
    "text:number",
    "text:hidden-text",
];

/// The longest run of spaces that is kept. More only position text.
const SPACES_MAX: usize = 80;

pub(super) fn read(bytes: &[u8]) -> ExtractResult {
    let broken =
        |what: &str| ErrorKey::FileDamaged.explain(format!("this ODT file {what}; {INSTEAD}"));
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| broken(DAMAGED))?;
    let mut part = |name: &str| {
        let mut xml = Vec::new();
        if let Ok(entry) = archive.by_name(name) {
            entry.take(XML_BYTES_MAX + 1).read_to_end(&mut xml).map_err(|_| broken(DAMAGED))?;
        }
        if xml.len() as u64 > XML_BYTES_MAX {
            Err(broken("is too large when it is unpacked"))
        } else {
            Ok(xml)
        }
    };
    if String::from_utf8_lossy(&part("META-INF/manifest.xml")?).contains("encryption-data") {
        let detail = "this file is password-protected; save it without a password";
        return Err(ErrorKey::FileProtected.explain(detail));
    }
    let mut parser = OdtParser::default();
    let margins = parser.read(&part("styles.xml")?).map_err(broken)?;
    let body = parser.read(&part("content.xml")?).map_err(broken)?;
    if !parser.has_body {
        let detail = format!("this OpenDocument file is not a text document; {INSTEAD}");
        return Err(ErrorKey::FileNeedsOtherProgram.explain(detail));
    }
    // Page styles often repeat the same header.
    let mut seen = HashSet::new();
    let lines: Vec<&str> = margins.lines().filter(|line| seen.insert(*line)).collect();
    Ok(ExtractedText { text: format!("{}\n{body}", lines.join("\n")), pages: None })
}

const DAMAGED: &str = "is damaged or incomplete";

#[derive(Default)]
struct OdtParser {
    /// The text so far of the part, and of each open cell, text box and footnote.
    frames: Vec<String>,
    /// The cells of each open table row.
    rows: Vec<Vec<String>>,
    /// The footnotes, which follow the text.
    notes: String,
    /// The styles that hide text, and the style that is being defined.
    hiding: HashSet<String>,
    style: String,
    depth: usize,
    /// The depth of the element whose content is being skipped.
    skipped: Option<usize>,
    /// The depths of the open paragraphs and of the containers within them. Text counts only
    /// inside a paragraph.
    paragraphs: Vec<(usize, bool)>,
    has_body: bool,
}

impl OdtParser {
    fn read(&mut self, xml: &[u8]) -> Result<String, &'static str> {
        let mut reader = Reader::from_reader(xml);
        self.frames = vec![String::new()];
        loop {
            match reader.read_event().map_err(|_| "is not well-formed XML")? {
                Event::Start(_) if self.depth >= DEPTH_MAX => return Err("is nested too deeply"),
                Event::Start(element) => self.begin(&element),
                Event::Empty(element) => {
                    self.begin(&element);
                    self.end(element.name().as_ref());
                }
                Event::End(element) => self.end(element.name().as_ref()),
                Event::Text(piece) => self.append_text(piece.as_ref()),
                Event::CData(piece) => self.append_text(piece.as_ref()),
                Event::GeneralRef(name) => self.append_text(entity(&name).encode_utf8(&mut [0; 4])),
                Event::Eof if self.depth > 0 => return Err("is incomplete"),
                Event::Eof => return Ok(self.frames.concat() + &std::mem::take(&mut self.notes)),
                _ => {}
            }
        }
    }

    fn begin(&mut self, element: &BytesStart<'_>) {
        self.depth += 1;
        let is_hidden = attribute(element, "display").is_some_and(|shown| shown == "none");
        let style = attribute(element, "style-name").unwrap_or_default();
        match element.name().as_ref() {
            _ if self.skipped.is_some() => {}
            "style:style" => {
                self.style = attribute(element, "name").unwrap_or_default().into_owned();
                let parent = attribute(element, "parent-style-name");
                if parent.is_some_and(|parent| self.hiding.contains(&*parent)) {
                    self.hiding.insert(self.style.clone());
                }
            }
            "style:text-properties" if is_hidden && !self.style.is_empty() => {
                self.hiding.insert(self.style.clone());
            }
            name if SKIPPED.contains(&name) || is_hidden || self.hiding.contains(&*style) => {
                self.skipped = Some(self.depth);
            }
            "office:text" => self.has_body = true,
            "text:p" | "text:h" => self.paragraphs.push((self.depth, true)),
            "text:list-item" => self.push("• "),
            "text:tab" => self.push("\t"),
            "text:line-break" => self.push("\n"),
            "text:s" => {
                let count = attribute(element, "c").and_then(|count| count.parse().ok());
                self.push(&" ".repeat(count.unwrap_or(1).min(SPACES_MAX)));
            }
            "table:table-row" => self.rows.push(Vec::new()),
            "table:table-cell" | "draw:frame" | "draw:custom-shape" | "text:note" => {
                self.frames.push(String::new());
                self.paragraphs.push((self.depth, false));
            }
            _ => {}
        }
    }

    fn end(&mut self, name: &str) {
        let depth = self.depth;
        self.depth = depth.saturating_sub(1);
        self.paragraphs.pop_if(|(opened, _)| *opened == depth);
        if self.skipped.is_some() {
            self.skipped.take_if(|skipped| *skipped == depth);
            return;
        }
        match name {
            "style:style" => self.style.clear(),
            "text:p" | "text:h" => self.push("\n"),
            "table:table-cell" => {
                let cell = self.close();
                if let Some(row) = self.rows.last_mut() {
                    row.push(cell);
                }
            }
            "table:table-row" => {
                let row = self.rows.pop().unwrap_or_default();
                self.push(&join_cells(&row));
            }
            "text:note" => {
                let note = self.close();
                self.notes += &note;
            }
            // A text box is anchored in a paragraph, and is output before it.
            "draw:frame" | "draw:custom-shape" => {
                let inner = self.close();
                if let Some(outer) = self.frames.last_mut() {
                    outer.insert_str(outer.rfind('\n').map_or(0, |at| at + 1), &inner);
                }
            }
            _ => {}
        }
    }

    /// Adds a paragraph's characters. Runs of white space count as one space.
    fn append_text(&mut self, text: &str) {
        let is_shown = self.skipped.is_none() && matches!(self.paragraphs.last(), Some((_, true)));
        let Some(frame) = self.frames.last_mut().filter(|_| is_shown) else { return };
        for c in text.chars() {
            if !c.is_ascii_whitespace() {
                frame.push(c);
            } else if !frame.is_empty() && !frame.ends_with([' ', '\n']) {
                frame.push(' ');
            }
        }
    }

    fn push(&mut self, text: &str) {
        if let Some(frame) = self.frames.last_mut() {
            frame.push_str(text);
        }
    }

    /// Closes the innermost cell, text box or footnote and returns its text.
    fn close(&mut self) -> String {
        if self.frames.len() > 1 { self.frames.pop().unwrap_or_default() } else { String::new() }
    }
}
