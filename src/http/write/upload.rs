//! Extractor for a multipart form with one file, as an idempotent write.

use axum::body::Bytes;
use axum::extract::multipart::{Field, MultipartError};
use axum::extract::{FromRequest, Multipart, Request};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_services::app::SharedApp;

use super::idempotency_key::FingerprintInput;
use super::{Head, WriteRequest};
use crate::error::ApiError;
use crate::extract::body_reader::body_read_error;

/// An uploaded file of at most `BYTES_MAX` bytes, by default the limit for a CV.
pub struct Upload<const BYTES_MAX: usize = { limit::CV_FILE_BYTES_MAX }> {
    /// The file name sent by the client.
    pub name: String,
    /// The media type sent by the client, in lower case and without parameters.
    pub media_type: String,
    /// The file's contents.
    pub bytes: Bytes,
}

impl<const BYTES_MAX: usize> FromRequest<SharedApp> for WriteRequest<Upload<BYTES_MAX>> {
    type Rejection = ApiError;

    async fn from_request(request: Request, app: &SharedApp) -> Result<Self, ApiError> {
        let (head, request) = Head::read(request, app).await?;
        let write = head.with_body(form_of(request).await?, |target, file: &Upload<BYTES_MAX>| {
            let Upload { name, media_type, bytes } = file;
            FingerprintInput::of_parts(target, [name.as_bytes(), media_type.as_bytes(), bytes])
        });
        write.of_caller(app)
    }
}

/// Reads a multipart body that contains exactly one file.
pub async fn form_of<const BYTES_MAX: usize>(
    request: Request,
) -> Result<Upload<BYTES_MAX>, ApiError> {
    let mut form = Multipart::from_request(request, &()).await.map_err(|_| no_form())?;
    let broken = |error| broken(&error, BYTES_MAX);
    let Some(field) = form.next_field().await.map_err(broken)? else {
        return Err(Refusal::field("file", "the form contains no file").into());
    };
    let (name, media_type) = name_and_media_type(&field);
    let bytes = field.bytes().await.map_err(broken)?;
    if bytes.len() > BYTES_MAX {
        return Err(body_read_error(true, BYTES_MAX));
    }
    if form.next_field().await.map_err(broken)?.is_some() {
        return Err(Refusal::field("file", "the form contains more than one file").into());
    }
    Ok(Upload { name, media_type, bytes })
}

pub(super) fn name_and_media_type(field: &Field<'_>) -> (String, String) {
    let name = field.file_name().unwrap_or_default().to_owned();
    let media_type = field.content_type().unwrap_or_default();
    let media_type = media_type.split(';').next().unwrap_or_default().trim();
    (name, media_type.to_ascii_lowercase())
}

pub(super) fn no_form() -> Refusal {
    let detail = "the body must be a form with a file; send Content-Type: multipart/form-data";
    Refusal::new(RefusalCode::InputUnsupportedType, detail)
}

pub(super) fn broken(error: &MultipartError, bytes_max: usize) -> ApiError {
    match error.status().as_u16() {
        413 => body_read_error(true, bytes_max),
        _ => Refusal::field(
            "file",
            format!("the multipart form is malformed: {}", error.body_text()),
        )
        .with_key(ErrorKey::UploadInterrupted)
        .into(),
    }
}
