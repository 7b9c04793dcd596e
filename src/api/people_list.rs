//! Reads a list of people from a request, and the handler that previews it.

use axum::body::Bytes;
use axum::http::header;
use axum::response::IntoResponse;
use greenroom_domain::refusal::Refusal;
use greenroom_formats::documents::uploads;
use greenroom_formats::documents::uploads::list::ListFile;
use greenroom_formats::tables::people::{
    ClassOptions, ColumnField, ListOptions, ListPurpose, PeopleList, SkippedValue,
};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{JsonOrFile, Upload, WriteRequest};
use serde::Deserialize;
use utoipa::ToSchema;

/// A list of people, and corrections to how it is read. Whatever is omitted is detected.
#[derive(Clone, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PeopleListBody {
    /// A table, or names and addresses as a mail program lists them. Omit it with a file.
    pub(crate) csv: Option<String>,
    /// The field of each column, from left to right. Further columns are `other`.
    pub(crate) columns: Option<Vec<ColumnField>>,
    /// The line of the header, or 0 if there is none.
    pub(crate) header: Option<usize>,
    /// The sheet of a workbook.
    pub(crate) sheet: Option<String>,
    /// The encoding of a text file, such as `windows-1250`.
    pub(crate) encoding: Option<String>,
    /// Whether to skip the hidden rows of a sheet. By default they are read, with a warning.
    pub(crate) skip_hidden: Option<bool>,
    /// Skips the rows with these values, from the `values` of a column in the preview.
    pub(crate) skip_values: Option<Vec<SkippedValue>>,
    /// Set by the handlers of a class list.
    #[serde(skip)]
    pub(crate) class: Option<ClassOptions>,
}

/// Shows how a list would be imported. Nothing is stored.
pub(crate) async fn preview(
    write: WriteRequest<JsonOrFile<PeopleListBody>>,
) -> Result<Reply<PeopleList>, ApiError> {
    let JsonOrFile { fields, file } = &write.body;
    // The parser's JSON is passed on as it is: decoded, it would take many times the memory.
    let json = parse(fields.clone(), file.as_ref(), ListPurpose::Import, None).await??;
    let response = ([(header::CONTENT_TYPE, "application/json")], json).into_response();
    Ok(Reply::unchecked(response, false))
}

/// Parses the file, or else the text. [`ListFile`] explains `import` and the result.
pub(crate) async fn parse(
    body: PeopleListBody,
    file: Option<&Upload>,
    purpose: ListPurpose,
    import: Option<Vec<(String, String)>>,
) -> Result<Result<Bytes, Refusal>, ApiError> {
    let PeopleListBody { csv, columns, header, sheet, encoding, skip_hidden, skip_values, class } =
        body;
    let bytes = match (file, &csv) {
        (Some(_), Some(_)) => {
            return Ok(Err(Refusal::field("csv", "must be omitted with a file")));
        }
        (Some(file), None) => &file.bytes[..],
        (None, text) => text.as_deref().unwrap_or_default().as_bytes(),
    };
    let options = ListOptions { columns, header, sheet, encoding, skip_values };
    let parser = ListFile { options, class, purpose, skip_hidden, is_file: file.is_some(), import };
    Ok(uploads::run(&parser, bytes).await?)
}
