//! Checks the organisation's logo. The result is its format.

use greenroom_domain::refusal::{Refusal, RefusalCode};
use serde::{Deserialize, Serialize};

use super::{UploadParser, json, unreadable};
use crate::documents::image;

/// A picture that every browser shows. SVG is refused, because it can contain scripts.
#[derive(Serialize, Deserialize)]
pub struct LogoFile;

impl UploadParser for LogoFile {
    const KIND: &'static str = "logo";
    const ADVICE: &'static str = "save the logo as PNG, JPEG or WebP";

    fn parse(self, file: &[u8]) -> Result<Vec<u8>, Refusal> {
        match image::inspect(file).filter(|(format, _)| format.is_web_image()) {
            Some((format, true)) => Ok(json(&format)),
            Some((_, false)) => Err(unreadable("the picture is incomplete; save it again")),
            None => {
                let detail = format!("this type of file is not supported; {}", Self::ADVICE);
                Err(Refusal::new(RefusalCode::InputUnsupportedType, detail))
            }
        }
    }
}
