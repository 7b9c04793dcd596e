//! Renders a job description as its application page would, without storing it.

use axum::Json;
use greenroom_domain::limit::JOB_DESCRIPTION_BYTES_MAX;
use greenroom_domain::text_validation::optional_prose;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::prose;

/// A job description.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DescriptionPreviewBody {
    /// Markdown or plain text.
    description: String,
}

/// A job description as applicants see it.
#[derive(Serialize, ToSchema)]
pub(crate) struct DescriptionPreviewResponse {
    description_html: String,
}

pub(crate) async fn render(
    write: WriteRequest<DescriptionPreviewBody>,
) -> Result<Json<DescriptionPreviewResponse>, ApiError> {
    let typed = write.body.description.trim();
    let description = optional_prose("description", typed, JOB_DESCRIPTION_BYTES_MAX)?;

    let description_html = prose::render(&description).await.html.clone();
    Ok(Json(DescriptionPreviewResponse { description_html }))
}
