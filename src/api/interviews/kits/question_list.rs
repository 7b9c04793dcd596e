//! The handler that previews typed or pasted questions, for a kit, an assignment or a practice.

use axum::Json;
use greenroom_domain::text_validation::optional_prose;
use greenroom_formats::documents::uploads;
use greenroom_formats::documents::uploads::questions::PastedQuestions;
use greenroom_formats::kits::file::list::QuestionList;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use serde::Deserialize;
use utoipa::ToSchema;

/// Fifty questions of maximum length take 100 kB.
const TEXT_BYTES_MAX: usize = 128 << 10;

/// Questions as they were typed or pasted.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct QuestionListBody {
    /// At most 128 KiB.
    text: String,
    /// Reads every line as a question, and only removes its marker.
    each_line: Option<bool>,
}

/// Returns the questions of a text, and what is left out. Nothing is stored.
pub(crate) async fn read(
    write: WriteRequest<QuestionListBody>,
) -> Result<Json<QuestionList>, ApiError> {
    let text = optional_prose("text", &write.body.text, TEXT_BYTES_MAX)?;
    let parser = PastedQuestions { each_line: write.body.each_line.unwrap_or_default() };
    Ok(Json(uploads::run_json(&parser, text.as_bytes()).await??))
}
