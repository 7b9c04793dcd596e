//! Extractor for the multipart form of a transcript import, as an idempotent write.

use axum::body::Bytes;
use axum::extract::{FromRequest, Multipart, Request};
use greenroom_domain::refusal::Refusal;
use greenroom_services::app::SharedApp;

use super::idempotency_key::FingerprintInput;
use super::upload::{broken, no_form};
use super::{Head, WriteRequest};
use crate::error::ApiError;
use crate::extract::body_reader::body_read_error;

/// A transcript file with its speakers.
pub struct TranscriptForm {
    /// The transcript file.
    pub file: Bytes,
    /// JSON; empty if the field is missing.
    pub speakers: Bytes,
}

impl TranscriptForm {
    /// The largest file. Two hours of WebVTT have 0.4 MB, and Teams adds photos to a document.
    pub const FILE_BYTES_MAX: usize = greenroom_domain::limit::CV_FILE_BYTES_MAX;

    async fn read(request: Request) -> Result<TranscriptForm, ApiError> {
        let mut form = Multipart::from_request(request, &()).await.map_err(|_| no_form())?;
        let broken = |error| broken(&error, Self::FILE_BYTES_MAX);
        let (mut file, mut speakers) = (None, None);
        while let Some(field) = form.next_field().await.map_err(broken)? {
            let slot = match field.name() {
                Some("file") if file.is_none() => &mut file,
                Some("speakers") if speakers.is_none() => &mut speakers,
                _ => {
                    let detail = "the form must have one `file` and one `speakers` field";
                    return Err(Refusal::field("body", detail).into());
                }
            };
            *slot = Some(field.bytes().await.map_err(broken)?);
        }
        let file = file.ok_or_else(|| Refusal::field("file", "the form contains no file"))?;
        if file.len() > Self::FILE_BYTES_MAX {
            return Err(body_read_error(true, Self::FILE_BYTES_MAX));
        }
        Ok(TranscriptForm { file, speakers: speakers.unwrap_or_default() })
    }
}

impl FromRequest<SharedApp> for WriteRequest<TranscriptForm> {
    type Rejection = ApiError;

    async fn from_request(request: Request, app: &SharedApp) -> Result<Self, ApiError> {
        let (head, request) = Head::read(request, app).await?;
        let write = head.with_body(TranscriptForm::read(request).await?, |target, form| {
            FingerprintInput::of_parts(target, [&form.speakers, b"", &form.file])
        });
        write.of_caller(app)
    }
}
