//! Extractor for the multipart form that completes an application, as an idempotent write.

use axum::extract::{FromRequest, Multipart, Request};
use greenroom_domain::limit::CV_FILE_BYTES_MAX;
use greenroom_domain::refusal::Refusal;
use greenroom_services::app::SharedApp;

use super::idempotency_key::FingerprintInput;
use super::upload::{Upload, broken, name_and_media_type, no_form};
use super::{Head, WriteRequest};
use crate::error::ApiError;
use crate::extract::body_reader::body_read_error;

/// An applicant's link, CV and answers.
pub struct ApplicationForm {
    /// The token of the emailed link.
    pub token: String,
    /// The CV.
    pub file: Upload,
    /// JSON; empty if the field is missing.
    pub answers: String,
}

impl ApplicationForm {
    async fn read(request: Request) -> Result<ApplicationForm, ApiError> {
        let mut form = Multipart::from_request(request, &()).await.map_err(|_| no_form())?;
        let broken = |error| broken(&error, CV_FILE_BYTES_MAX);
        let mut token = None;
        let mut answers = None;
        let mut file: Option<Upload> = None;
        while let Some(field) = form.next_field().await.map_err(broken)? {
            match field.name() {
                Some("token") if token.is_none() => {
                    token = Some(field.text().await.map_err(broken)?);
                }
                Some("answers") if answers.is_none() => {
                    answers = Some(field.text().await.map_err(broken)?);
                }
                Some("file") if file.is_none() => {
                    let (name, media_type) = name_and_media_type(&field);
                    let bytes = field.bytes().await.map_err(broken)?;
                    file = Some(Upload { name, media_type, bytes });
                }
                _ => {
                    let detail = "the form takes one each of `token`, `file` and `answers`";
                    return Err(Refusal::field("body", detail).into());
                }
            }
        }
        let token = token.ok_or_else(|| Refusal::field("token", "the form contains no token"))?;
        let file = file.ok_or_else(|| Refusal::field("file", "the form contains no file"))?;
        if file.bytes.len() > CV_FILE_BYTES_MAX {
            return Err(body_read_error(true, CV_FILE_BYTES_MAX));
        }
        Ok(ApplicationForm { token, file, answers: answers.unwrap_or_default() })
    }
}

impl FromRequest<SharedApp> for WriteRequest<ApplicationForm> {
    type Rejection = ApiError;

    /// The handler scopes the idempotency key, once it has verified the token.
    async fn from_request(request: Request, app: &SharedApp) -> Result<Self, ApiError> {
        let (head, request) = Head::read(request, app).await?;
        Ok(head.with_body(ApplicationForm::read(request).await?, |target, form| {
            let ApplicationForm { file, answers, .. } = form;
            let parts = [file.name.as_bytes(), answers.as_bytes(), &file.bytes];
            FingerprintInput::of_parts(target, parts)
        }))
    }
}
