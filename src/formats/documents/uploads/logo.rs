//! Checks the organisation's logo. The result is the picture without its metadata.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::intake::Logo;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use serde::{Deserialize, Serialize};

use super::{UploadParser, json, unreadable};
use crate::documents::{image, image_metadata};

/// A picture that every browser shows. SVG is refused, because it can contain scripts.
#[derive(Serialize, Deserialize)]
pub struct LogoFile;

impl UploadParser for LogoFile {
    const KIND: &'static str = "logo";
    const ADVICE: &'static str = "save the logo as PNG, JPEG or WebP";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        match image::inspect(file).filter(|(format, _)| format.is_web_image()) {
            Some((format, true)) => {
                let picture = image_metadata::remove(format, file);
                let picture = picture.ok_or_else(|| {
                    unreadable(
                        ErrorKey::FileDamaged.explain("the picture is damaged; save it again"),
                    )
                })?;
                let (media_type, content) =
                    (format.media_type().to_owned(), STANDARD.encode(picture));
                Ok(json(&Logo { media_type, content }))
            }
            Some((_, false)) => Err(unreadable(
                ErrorKey::FileDamaged.explain("the picture is incomplete; save it again"),
            )),
            None => {
                let detail = format!("this type of file is not supported; {}", Self::ADVICE);
                Err(Refusal::new(RefusalCode::InputUnsupportedType, detail))
            }
        }
    }
}
