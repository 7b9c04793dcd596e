//! The targets of the links in a DOCX, and in an ODT, which is an archive of XML too.

use std::io::Cursor;

use quick_xml::Reader;
use quick_xml::events::Event;
use zip::ZipArchive;

use super::{PARTS_PER_KIND_MAX, attribute, part};

/// The relationships of a DOCX's body, and an ODT's headers and body.
const PARTS: [&str; 3] = ["word/_rels/document.xml.rels", "styles.xml", "content.xml"];

pub(in crate::documents) fn targets(bytes: &[u8]) -> Vec<String> {
    let Ok(mut archive) = ZipArchive::new(Cursor::new(bytes)) else { return Vec::new() };
    let margins = (1..=PARTS_PER_KIND_MAX)
        .flat_map(|n| ["header", "footer"].map(|kind| format!("word/_rels/{kind}{n}.xml.rels")));
    let mut targets = Vec::new();
    for name in margins.chain(PARTS.map(str::to_owned)) {
        let Ok(Some(xml)) = part(&mut archive, &name) else { continue };
        let mut reader = Reader::from_reader(xml.as_slice());
        loop {
            match reader.read_event() {
                Ok(Event::Start(tag) | Event::Empty(tag)) => {
                    let target = attribute(&tag, "Target").or_else(|| attribute(&tag, "href"));
                    targets.extend(target.map(String::from));
                }
                Ok(Event::Eof) | Err(_) => break,
                Ok(_) => {}
            }
        }
    }
    targets
}
