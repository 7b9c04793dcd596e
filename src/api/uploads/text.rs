//! Decides the type of an uploaded CV, and extracts its text.

use axum::body::{Body, Bytes};
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_formats::documents;
use greenroom_formats::documents::uploads::plain_text::PlainText;
use greenroom_formats::documents::uploads::{self, plain_text};
use greenroom_http::error::ApiError;
use greenroom_http::write::{Upload, form_of};

use super::file_name::disposition;

const PLAIN: &str = "text/plain; charset=utf-8";

const MARKDOWN: &str = "text/markdown; charset=utf-8";

/// The file's type and its text.
pub(crate) async fn read(
    file: &Upload,
) -> Result<(&'static str, documents::ExtractedText), ApiError> {
    if let Some(kind) = documents::DocumentKind::of(&file.bytes) {
        return Ok((kind.media_type(), documents::extract(kind, &file.bytes).await??));
    }
    let media_type = plain_media_type(file)?;
    let text = uploads::run_json(&PlainText, &file.bytes).await??;
    Ok((media_type, documents::ExtractedText { text, pages: None }))
}

/// The media type of a plain text or Markdown file.
pub(crate) fn plain_media_type(file: &Upload) -> Result<&'static str, Refusal> {
    let media_type = media_type(file)?;
    // The download is the original file, which may be in another encoding.
    let is_utf8 = str::from_utf8(&file.bytes).is_ok() && !file.bytes.contains(&0);
    Ok(if is_utf8 { media_type } else { media_type.trim_end_matches("; charset=utf-8") })
}

/// The fuzzing entry point. Returns an upload's `Content-Disposition` and media type, or the status
/// of its refusal. Documents are only detected, because this process never parses them.
pub async fn sort(content_type: &str, body: Bytes) -> Result<(String, &'static str), u16> {
    let refused = |error: ApiError| error.into_response().status().as_u16();
    let request = axum::extract::Request::builder()
        .header(header::CONTENT_TYPE, content_type)
        .body(Body::from(body))
        .map_err(|_| StatusCode::BAD_REQUEST.as_u16())?;
    let file = form_of(request).await.map_err(refused)?;
    let media_type = match documents::DocumentKind::of(&file.bytes) {
        Some(kind) => kind.media_type(),
        None => plain_media_type(&file)
            .and_then(|media_type| plain_text::text_of(&file.bytes).map(|_| media_type))
            .map_err(|refusal| refused(refusal.into()))?,
    };
    Ok((disposition(&file.name, media_type), media_type))
}

/// The media type of a text file. Refuses any other file.
fn media_type(file: &Upload) -> Result<&'static str, Refusal> {
    let unsupported = |detail: &str| Err(Refusal::new(RefusalCode::InputUnsupportedType, detail));
    let formats = "PDF, DOCX, ODT, RTF, TXT or Markdown";
    let paste = format!("paste the text of the CV instead, or upload it as {formats}");
    // The signature of Word files before 2007, and of password-protected DOCX files.
    if file.bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err(Refusal::new(
            RefusalCode::InputUnreadable,
            "this is an old DOC file or is password-protected; save it as DOCX without a password",
        )
        .with_key(ErrorKey::FileOldOrProtected));
    }
    if file.bytes.is_empty() {
        return Err(Refusal::new(
            RefusalCode::InputUnreadable,
            "there is no text in the file: it is empty",
        )
        .with_key(ErrorKey::FileEmpty));
    }
    let name = file.name.to_lowercase();
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    match (extension, file.media_type.as_str()) {
        ("md" | "markdown", _) | ("", "text/markdown") => Ok(MARKDOWN),
        ("txt" | "text", _) | ("", "text/plain") => Ok(PLAIN),
        ("pdf" | "docx" | "odt" | "rtf", _) => {
            unsupported(&format!("this is not a {extension} file, despite its name; {paste}"))
        }
        _ => unsupported(&format!("this type of file cannot be read; {paste}")),
    }
}
