//! Extractor for a multipart form with one file, as an idempotent write.

use axum::body::Bytes;
use axum::extract::multipart::{Field, MultipartError};
use axum::extract::{FromRequest, FromRequestParts, Multipart, Request};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_services::app::SharedApp;

use super::command_batch::StagedCommands;
use super::idempotency_key::{FingerprintInput, read_key};
use super::{UnscopedKey, WriteRequest, enter};
use crate::auth::caller::Caller;
use crate::connection::client_ip;
use crate::connection::request_info::RequestId;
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
        let (mut parts, body) = request.into_parts();
        let caller = Caller::from_request_parts(&mut parts, app).await?;
        let request_id = parts.extensions.get::<RequestId>().map(|id| id.0.clone());
        let from = client_ip::network(&parts.extensions);
        let target = format!("{} {}", parts.method, parts.uri.path());
        let key = read_key(&parts.headers)?;
        let body: Upload<BYTES_MAX> = form_of(Request::from_parts(parts, body)).await?;
        // Fingerprint the file, not the body: clients pick a new boundary for each retry.
        let unscoped_key = key.map(|key| {
            let name = [body.name.as_bytes(), body.media_type.as_bytes()];
            let parts = [target.as_bytes(), name[0], name[1], &body.bytes];
            UnscopedKey { key, material: FingerprintInput::of_parts(parts) }
        });
        let (key, in_flight) = enter(app, &caller, unscoped_key.as_ref())?;
        let request_id = request_id.unwrap_or_default();
        Ok(WriteRequest {
            body,
            caller,
            staged: StagedCommands::default(),
            request_id,
            from,
            unscoped_key,
            key,
            in_flight,
        })
    }
}

/// Reads a multipart body that contains exactly one file.
pub async fn form_of<const BYTES_MAX: usize>(
    request: Request,
) -> Result<Upload<BYTES_MAX>, ApiError> {
    let form = Multipart::from_request(request, &()).await.map_err(|_| no_form())?;
    file_of(form).await
}

/// Reads the form's only file.
async fn file_of<const BYTES_MAX: usize>(
    mut form: Multipart,
) -> Result<Upload<BYTES_MAX>, ApiError> {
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
        .into(),
    }
}
