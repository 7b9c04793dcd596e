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

const TEXTS: [&str; 4] = ["token", "answers", "phone", "other_positions"];

/// An applicant's link, CV and answers.
pub struct ApplicationForm {
    /// The token of the emailed link.
    pub token: String,
    /// The CV.
    pub file: Upload,
    /// JSON; empty if the field is missing.
    pub answers: String,
    /// Empty if the field is missing.
    pub phone: String,
    /// Whether they agree to be considered for other positions.
    pub other_positions: bool,
}

impl ApplicationForm {
    async fn read(request: Request) -> Result<ApplicationForm, ApiError> {
        let mut form = Multipart::from_request(request, &()).await.map_err(|_| no_form())?;
        let broken = |error| broken(&error, CV_FILE_BYTES_MAX);
        let mut texts = TEXTS.map(|_| None);
        let mut file: Option<Upload> = None;
        while let Some(field) = form.next_field().await.map_err(broken)? {
            let text = TEXTS.iter().position(|name| field.name() == Some(name));
            match text {
                Some(n) if texts[n].is_none() => {
                    texts[n] = Some(field.text().await.map_err(broken)?);
                }
                None if field.name() == Some("file") && file.is_none() => {
                    let (name, media_type) = name_and_media_type(&field);
                    let bytes = field.bytes().await.map_err(broken)?;
                    file = Some(Upload { name, media_type, bytes });
                }
                _ => {
                    let detail = format!("the form takes one each of file, {}", TEXTS.join(", "));
                    return Err(Refusal::field("body", detail).into());
                }
            }
        }
        let [token, answers, phone, other_positions] = texts;
        let other_positions = other_positions.map_or(Ok(false), |text| text.parse());
        let other_positions = other_positions
            .map_err(|_| Refusal::field("other_positions", "must be true or false"))?;
        let token = token.ok_or_else(|| Refusal::field("token", "the form contains no token"))?;
        let file = file.ok_or_else(|| Refusal::field("file", "the form contains no file"))?;
        if file.bytes.len() > CV_FILE_BYTES_MAX {
            return Err(body_read_error(true, CV_FILE_BYTES_MAX));
        }
        let (answers, phone) = (answers.unwrap_or_default(), phone.unwrap_or_default());
        Ok(ApplicationForm { token, file, answers, phone, other_positions })
    }
}

impl FromRequest<SharedApp> for WriteRequest<ApplicationForm> {
    type Rejection = ApiError;

    /// The handler scopes the idempotency key, once it has verified the token.
    async fn from_request(request: Request, app: &SharedApp) -> Result<Self, ApiError> {
        let (head, request) = Head::read(request, app).await?;
        Ok(head.with_body(ApplicationForm::read(request).await?, |target, form| {
            let ApplicationForm { file, answers, phone, other_positions, .. } = form;
            let texts = format!("{answers}{phone}{}", if *other_positions { "\0" } else { "" });
            let parts = [file.name.as_bytes(), texts.as_bytes(), &file.bytes];
            FingerprintInput::of_parts(target, parts)
        }))
    }
}
