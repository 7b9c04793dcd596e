//! The released readers of documents, kit files and lists of people.

use greenroom_domain::compat::{FieldError, Freeze, Refusal};
use greenroom_domain::interviews::kit::Kit;
use greenroom_formats::compat::PeopleList;
use greenroom_formats::documents::{self, DocumentKind, ExtractedText};
use greenroom_formats::kits::file::{self, KitFormat};
use greenroom_formats::tables::Sheet;
use greenroom_formats::tables::people::{self, ListOptions};
use greenroom_store::Fault;

#[derive(Clone, Debug)]
pub struct KitPreview {
    pub kit: Option<Kit>,
    pub wrong: Vec<FieldError>,
    pub warnings: Vec<FieldError>,
}

pub fn preview(format: KitFormat, text: &str) -> KitPreview {
    let read = file::preview(format, text);
    KitPreview { kit: read.kit, wrong: read.wrong.freeze(), warnings: read.warnings.freeze() }
}

pub fn draft(format: KitFormat, text: &str) -> (Option<Kit>, Vec<FieldError>) {
    let (kit, errors) = file::draft(format, text);
    (kit, errors.freeze())
}

pub fn with_ids(
    read: impl Fn(&ListOptions) -> Result<PeopleList, String>,
) -> Result<PeopleList, String> {
    people::with_ids(|options| read(options).map(Into::into)).map(Into::into)
}

pub async fn extract(
    kind: DocumentKind,
    bytes: &[u8],
) -> Result<Result<ExtractedText, Refusal>, Fault> {
    Ok(documents::extract(kind, bytes).await?.freeze())
}

pub async fn extract_sheets(bytes: &[u8]) -> Result<Result<Vec<Sheet>, Refusal>, Fault> {
    Ok(documents::extract_sheets(bytes).await?.freeze())
}

pub fn read(format: KitFormat, text: &str) -> Result<Kit, Vec<FieldError>> {
    file::read(format, text).freeze()
}

pub fn from_bytes(bytes: &[u8], options: &ListOptions) -> Result<PeopleList, String> {
    people::from_bytes(bytes, options).map(Into::into)
}

pub fn from_text(text: &str, options: &ListOptions) -> Result<PeopleList, String> {
    people::from_text(text, options).map(Into::into)
}

pub fn from_sheets(sheets: &[Sheet], options: &ListOptions) -> Result<PeopleList, String> {
    people::from_sheets(sheets, options).map(Into::into)
}
