//! Reads a kit from TOML, YAML, CSV, a workbook or a document. The result is a [`ParsedKit`].

use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::interviews::kit::Kit;
use greenroom_domain::refusal::{FieldError, Refusal};
use greenroom_domain::text_validation::wrong;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{UploadParser, json, unreadable, utf8};
use crate::documents::{self, DocumentKind};
use crate::kits::file::{self, FILE_BYTES_MAX, KitColumn, KitFormat, KitOptions, KitPreview};
use crate::tables::{self, encoding};

/// A kit as a file or as pasted text.
#[derive(Serialize, Deserialize)]
pub struct KitFile {
    /// The file's name; `None` for pasted text.
    pub name: Option<String>,
    /// Detected by default.
    pub format: Option<KitFormat>,
    /// The sheet of a workbook. By default, the one with the most kit headings.
    pub sheet: Option<String>,
    /// The columns and the default texts.
    pub options: KitOptions,
}

/// What could be read of a kit.
#[derive(Serialize, Deserialize)]
pub struct ParsedKit {
    /// `None` if the file cannot be parsed.
    #[serde(serialize_with = "write_whole", deserialize_with = "read_whole")]
    pub kit: Option<Kit>,
    /// Errors that prevent an import.
    pub wrong: Vec<FieldError>,
    /// Problems that do not.
    pub warnings: Vec<FieldError>,
    /// The file's format.
    pub format: KitFormat,
    /// A file as text, unless it is too large for a kit. A sheet is converted to CSV.
    pub text: Option<String>,
    /// The sheets of a workbook, the one that was read first.
    pub sheets: Vec<String>,
    /// The columns of a table.
    pub columns: Vec<KitColumn>,
}

/// An uploaded file as text.
#[derive(Default)]
struct FileText {
    text: String,
    sheets: Vec<String>,
    warning: Option<Explanation>,
}

/// A kit's own JSON leaves out its code and essential points.
fn write_whole<S: Serializer>(kit: &Option<Kit>, out: S) -> Result<S::Ok, S::Error> {
    kit.as_ref().map(|kit| (kit, kit.code(), kit.essential())).serialize(out)
}

fn read_whole<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Kit>, D::Error> {
    let parts: Option<(Kit, _, _)> = Deserialize::deserialize(from)?;
    Ok(parts.map(|(mut kit, code, essential)| {
        kit.set_code(code);
        kit.set_essential(essential);
        kit
    }))
}

impl UploadParser for KitFile {
    const KIND: &'static str = "kit";
    const ADVICE: &'static str = "check that it is the right file";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        let document = self.name.as_ref().and_then(|_| document_kind(file));
        let FileText { text, sheets, warning } = match (&self.name, document) {
            (None, _) => FileText { text: utf8(file)?.to_owned(), ..FileText::default() },
            (_, Some(kind)) => document_text(kind, file)?,
            _ if documents::is_spreadsheet(file) => sheet_text(file, self.sheet.as_deref())?,
            _ => decoded(file)?,
        };
        let detected = || KitFormat::detect(self.name.as_deref().unwrap_or_default(), &text);
        let is_text = sheets.is_empty() && document.is_none();
        let format = if is_text { self.format.unwrap_or_else(detected) } else { KitFormat::Csv };
        let (KitPreview { kit, wrong: errors, mut warnings }, columns) =
            file::preview_with_options(format, &text, &self.options);
        warnings.extend(warning.map(|warning| warning.about("the file")));
        let text = (self.name.is_some() && text.len() <= FILE_BYTES_MAX).then_some(text);
        Ok(json(&ParsedKit { kit, wrong: errors, warnings, format, text, sheets, columns }))
    }
}

/// The kind of a file that has paragraphs. Workbooks are the same kinds of archive.
fn document_kind(file: &[u8]) -> Option<DocumentKind> {
    DocumentKind::of(file).filter(|kind| match kind {
        DocumentKind::Docx => documents::contains(file, b"word/document"),
        DocumentKind::Odt => documents::contains(file, b"opendocument.text"),
        DocumentKind::Pdf => file.trim_ascii_start().starts_with(b"%PDF-"),
        DocumentKind::Rtf => true,
    })
}

fn document_text(kind: DocumentKind, file: &[u8]) -> Result<FileText, Refusal> {
    let text = match kind {
        DocumentKind::Docx => documents::docx::read_outline(file).map(|(text, _)| text),
        _ => documents::read_text(kind, file).map(|read| read.text),
    };

    let text = text.map_err(|mut why| {
        why.detail = why.detail.replace("the text of the CV", "the questions");
        unreadable(why)
    })?;
    Ok(FileText { text, ..FileText::default() })
}

fn decoded(file: &[u8]) -> Result<FileText, Refusal> {
    // UTF-16 takes twice the space.
    if file.len() > 2 * FILE_BYTES_MAX {
        let detail = "this is too large for a kit; check that it is the right file";
        return Err(unreadable(ErrorKey::KitFileTooLarge.explain(detail)));
    }
    let decoded = encoding::decode(file).map_err(|why| {
        unreadable(
            ErrorKey::KitFileType
                .explain(format!("{why}; use DOCX, PDF, TOML, YAML, CSV, XLSX or ODS")),
        )
    })?;
    let warning = decoded.doubt();
    Ok(FileText { text: decoded.text, sheets: Vec::new(), warning })
}

fn sheet_text(file: &[u8], sheet: Option<&str>) -> Result<FileText, Refusal> {
    let all = documents::spreadsheet::read(file).map_err(unreadable)?;
    let chosen = match sheet {
        Some(name) => tables::sheet_named(&all, name)
            .map_err(|why| wrong("sheet", why).with_key(ErrorKey::UnknownSheet))?,
        None => file::best_sheet(&all)
            .ok_or_else(|| unreadable(ErrorKey::FileEmpty.explain("it is empty")))?,
    };
    let others = all.iter().map(|sheet| &sheet.name).filter(|name| **name != chosen.name);
    let sheets = [&chosen.name].into_iter().chain(others).cloned().collect();
    let key = ErrorKey::OneSheetRead { sheet: chosen.name.clone() };
    let warning = key.explain(format!("has several sheets; only “{}” was read", chosen.name));
    let warning = (all.len() > 1).then_some(warning);
    Ok(FileText { text: file::sheet_text(chosen), sheets, warning })
}
