//! Parses uploaded files in a child process with limits on memory, time and output. The files are
//! untrusted, and an endless loop, a zip bomb or a stack overflow ends only the child.
//!
//! **Invariant:** no uploaded file is parsed in the node's own process.

mod doc;
mod docx;
pub mod file_format;
mod flow;
mod html;
mod image;
mod image_metadata;
mod links;
mod odt;
mod parser_process;
mod pdf;
mod rtf;
mod spreadsheet;
mod tables;
pub mod uploads;

use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_coverage::TextCoverage;
use greenroom_runtime::Fault;
pub use parser_process::COMMAND;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::tables::Sheet;

/// A file format that needs a parser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DocumentKind {
    /// Portable Document Format.
    Pdf,
    /// Office Open XML, as word processors write it.
    Docx,
    /// OpenDocument text, as LibreOffice writes it.
    Odt,
    /// Rich Text Format.
    Rtf,
}

/// The text extracted from a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExtractedText {
    /// The text, a line for each line or paragraph.
    pub text: String,
    /// The page count, if the format has pages.
    pub pages: Option<u32>,
}

/// The child's output: the text, or an error message for the user.
type ExtractResult = Result<ExtractedText, Explanation>;

/// A file's raw text, and what it leaves out.
type ReadResult = Result<(String, TextCoverage), Explanation>;

/// The child's argument for a spreadsheet.
const SPREADSHEET: &str = "spreadsheet";

/// The same for one whose numbers are read as they are displayed.
const DISPLAYED_SPREADSHEET: &str = "displayed-spreadsheet";

/// The fewest letters that count as text; less is a heading above a picture.
const LETTERS_MIN: usize = 20;

const ZIP: &[u8] = b"PK\x03\x04";

const INSTEAD: &str = "paste the text of the CV instead, or save the file again and upload that";

impl DocumentKind {
    /// Detects the format from the first bytes, regardless of the file name.
    pub fn of(bytes: &[u8]) -> Option<DocumentKind> {
        // Some programs write a line before the PDF header.
        let head = &bytes[..bytes.len().min(1_024)];
        if head.windows(5).any(|window| window == b"%PDF-") {
            return Some(DocumentKind::Pdf);
        }
        if head.strip_prefix(b"\xef\xbb\xbf").unwrap_or(head).trim_ascii().starts_with(b"{\\rtf") {
            return Some(DocumentKind::Rtf);
        }
        if !bytes.starts_with(ZIP) {
            return None;
        }
        // An archive ends with the names of its entries.
        let tail = &bytes[bytes.len().saturating_sub(16 << 10)..];
        let has = |name: &[u8]| tail.windows(name.len()).any(|window| window == name);
        let is_odt = has(b"META-INF/manifest.xml") && !has(b"[Content_Types].xml");
        Some(if is_odt { DocumentKind::Odt } else { DocumentKind::Docx })
    }

    /// The name as an argument.
    pub const fn as_str(self) -> &'static str {
        match self {
            DocumentKind::Pdf => "pdf",
            DocumentKind::Docx => "docx",
            DocumentKind::Odt => "odt",
            DocumentKind::Rtf => "rtf",
        }
    }

    /// The media type.
    pub const fn media_type(self) -> &'static str {
        match self {
            DocumentKind::Pdf => "application/pdf",
            DocumentKind::Docx => {
                "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
            }
            DocumentKind::Odt => "application/vnd.oasis.opendocument.text",
            DocumentKind::Rtf => "application/rtf",
        }
    }
}

/// Extracts a file's text in a child, once the pool has a slot. A refusal says what is wrong with
/// the file.
pub async fn extract(
    kind: DocumentKind,
    bytes: &[u8],
) -> Result<Result<ExtractedText, Refusal>, Fault> {
    parse_in_child(kind.as_str(), bytes, INSTEAD).await
}

/// Whether a file is a workbook or another Office file, and so not plain text.
pub fn is_spreadsheet(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP) || bytes.starts_with(spreadsheet::COMPOUND_FILE)
}

/// Reads a workbook's visible sheets in a child, like [`extract`].
pub async fn extract_sheets(bytes: &[u8]) -> Result<Result<Vec<Sheet>, Refusal>, Fault> {
    parse_in_child(SPREADSHEET, bytes, "copy the rows that you need into a new file").await
}

/// Like [`extract_sheets`], with numbers as they are displayed instead of as they are stored.
pub async fn extract_displayed_sheets(bytes: &[u8]) -> Result<Result<Vec<Sheet>, Refusal>, Fault> {
    parse_in_child(DISPLAYED_SPREADSHEET, bytes, "copy the rows that you need into a new file")
        .await
}

async fn parse_in_child<T: DeserializeOwned>(
    kind: &'static str,
    bytes: &[u8],
    advice: &str,
) -> Result<Result<T, Refusal>, Fault> {
    let output = match parser_process::run(kind, ([bytes, &[]], None), advice).await? {
        Ok(output) => output,
        Err(refusal) => return Ok(Err(refusal)),
    };
    let parsed: Result<T, Explanation> = serde_json::from_slice(&output)?;
    Ok(parsed.map_err(|why| why.refuse(RefusalCode::InputUnreadable)))
}

/// The child's entry point: sets its limits, parses standard input and prints the result.
///
/// # Errors
///
/// If the limits cannot be set, in which case nothing is parsed.
pub fn read(kind: &str) -> std::io::Result<()> {
    parser_process::serve(kind, parse)
}

fn parse(kind: &str, bytes: &[u8]) -> std::io::Result<Vec<u8>> {
    Ok(match kind {
        "pdf" => serde_json::to_vec(&read_text(DocumentKind::Pdf, bytes))?,
        "docx" => serde_json::to_vec(&read_text(DocumentKind::Docx, bytes))?,
        "odt" => serde_json::to_vec(&read_text(DocumentKind::Odt, bytes))?,
        "rtf" => serde_json::to_vec(&read_text(DocumentKind::Rtf, bytes))?,
        SPREADSHEET => serde_json::to_vec(&spreadsheet::read(bytes))?,
        DISPLAYED_SPREADSHEET => {
            serde_json::to_vec(&spreadsheet::read_displayed(bytes).map(|book| book.sheets))?
        }
        _ => uploads::parse(kind, bytes)?,
    })
}

/// Parses a workbook without any resource limit. Only the child and the fuzzer may call it.
///
/// # Errors
///
/// A message for the user, if the file cannot be parsed.
pub fn sheets_of(bytes: &[u8]) -> Result<Vec<Sheet>, String> {
    spreadsheet::read(bytes).map_err(|why| why.detail)
}

/// Like [`sheets_of`], with numbers as they are displayed instead of as they are stored.
///
/// # Errors
///
/// A message for the user, if the file cannot be parsed.
pub fn displayed_sheets_of(bytes: &[u8]) -> Result<Vec<Sheet>, String> {
    spreadsheet::read_displayed(bytes).map(|workbook| workbook.sheets).map_err(|why| why.detail)
}

/// Parses a file without any resource limit. Only the child and the fuzzer may call it.
///
/// # Errors
///
/// A message for the user, if the file cannot be parsed.
pub fn text_of(kind: DocumentKind, bytes: &[u8]) -> Result<ExtractedText, String> {
    read_text(kind, bytes).map_err(|why| why.detail)
}

fn read_text(kind: DocumentKind, bytes: &[u8]) -> ExtractResult {
    let unpaged = |(text, _)| ExtractedText { text, pages: None };
    let read = match kind {
        DocumentKind::Pdf => pdf::read(bytes),
        DocumentKind::Docx => docx::read(bytes).map(unpaged),
        DocumentKind::Odt => odt::read(bytes).map(unpaged),
        DocumentKind::Rtf => rtf::read(bytes),
    };
    read.and_then(fit)
}

/// Puts a text between its page headers and footers, whose pages often repeat the same lines.
fn between_margins(headers: &str, body: &str, footers: &str) -> String {
    let mut seen = std::collections::HashSet::new();
    let [headers, footers] = [headers, footers].map(|margin| {
        margin.lines().filter(|line| seen.insert(*line)).collect::<Vec<_>>().join("\n")
    });
    format!("{headers}\n{body}\n{footers}")
}

fn contains(bytes: &[u8], mark: &[u8]) -> bool {
    bytes.windows(mark.len()).any(|window| window == mark)
}

/// Normalises the text, and refuses it if it is empty, garbled or too long.
fn fit(extract: ExtractedText) -> ExtractResult {
    let text = normalised(&extract.text)?;
    if text.len() > limit::CV_BYTES_MAX {
        let detail = format!(
            "its text has {} bytes, but at most {} are allowed; shorten it",
            text.len(),
            limit::CV_BYTES_MAX
        );
        return Err(ErrorKey::FileTextTooLong.explain(detail));
    }
    Ok(ExtractedText { text, pages: extract.pages })
}

/// Normalises text of any length, and refuses it if it is empty or garbled.
fn normalised(raw: &str) -> Result<String, Explanation> {
    let mut text = String::with_capacity(raw.len());
    let mut blank = 0;
    for line in raw.replace("\r\n", "\n").split(['\n', '\r', '\u{c}']) {
        let line = line.chars().fold(String::with_capacity(line.len()), typed);
        let line = line.trim_end();
        blank = if line.trim().is_empty() { blank + 1 } else { 0 };
        // Keep one blank line between paragraphs; more only come from page breaks.
        if blank < 2 {
            text.push_str(line);
            text.push('\n');
        }
    }
    let text = text.trim().to_owned();
    let letters = text.chars().filter(|c| c.is_alphanumeric()).count();
    if letters < LETTERS_MIN {
        let detail =
            format!("there is no text in this file; it may contain only images; {INSTEAD}");
        return Err(ErrorKey::FileWithoutText.explain(detail));
    }
    let lost = text.chars().filter(|c| *c == '\u{fffd}').count();
    if lost * 10 > letters {
        let detail = format!("the text of this file cannot be decoded from its fonts; {INSTEAD}");
        return Err(ErrorKey::FileFontsUnreadable.explain(detail));
    }
    Ok(text)
}

/// Whether a character is an invisible break or direction mark. Google Docs puts two direction
/// marks around each word.
fn is_invisible(c: char) -> bool {
    let direction = matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    direction || matches!(c, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
}

/// Appends a character in its typed form, expanding ligatures and typographic spaces.
fn typed(mut line: String, c: char) -> String {
    match c {
        '\u{fb00}' => line.push_str("ff"),
        '\u{fb01}' => line.push_str("fi"),
        '\u{fb02}' => line.push_str("fl"),
        '\u{fb03}' => line.push_str("ffi"),
        '\u{fb04}' => line.push_str("ffl"),
        '\u{fb05}' | '\u{fb06}' => line.push_str("st"),
        '\u{a0}' | '\u{202f}' => line.push(' '),
        // Symbol font characters: keep arrows, dashes and bullets, which carry meaning.
        '\u{f0e0}' => line.push('→'),
        '\u{f02d}' => line.push('–'),
        '\u{f076}' | '\u{f0a7}' | '\u{f0b7}' | '\u{f0d8}' | '\u{f0fc}' => line.push('•'),
        '\u{e000}'..='\u{f8ff}' => line.push(' '),
        // No number is hyphenated, so this is a range such as 3-5.
        '\u{ad}' if line.ends_with(|c: char| c.is_ascii_digit()) => line.push('-'),
        c if is_invisible(c) => {}
        c if c.is_control() && c != '\t' => {}
        c => line.push(c),
    }
    line
}

#[cfg(test)]
mod tests;
