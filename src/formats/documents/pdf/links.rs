//! The targets of a PDF's links.

use pdfboss_core::Document;
use pdfboss_core::annotation::ActionKind;

use super::PAGES_MAX;

pub(in crate::documents) fn targets(bytes: &[u8]) -> Vec<String> {
    let Ok(document) = Document::load(bytes.to_vec()) else { return Vec::new() };
    let pages = (0..document.page_count().min(PAGES_MAX)).filter_map(|at| document.page(at).ok());
    let notes = pages.flat_map(|page| document.annotations(&page));
    let urls = notes.filter_map(|note| match note.action?.kind {
        ActionKind::Uri { uri, .. } => Some(uri),
        _ => None,
    });
    urls.collect()
}
