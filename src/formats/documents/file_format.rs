//! The formats in which uploaded files are stored and served.
//!
//! **Invariant:** none of them is a web page or a program, so opening a download runs no script.

use serde::{Deserialize, Serialize};

use super::DocumentKind;

/// The format of a stored file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the variants are the formats' usual names")]
pub enum FileFormat {
    Pdf,
    Docx,
    Doc,
    Odt,
    Rtf,
    Pptx,
    Xlsx,
    Jpeg,
    Png,
    Webp,
    Gif,
    Bmp,
    Avif,
    Heic,
    Tiff,
    Markdown,
    Text,
}

const PPTX: &str = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// The media type and extensions of each format, in the order of the variants.
const FORMATS: [(FileFormat, &str, &[&str]); 17] = [
    (FileFormat::Pdf, DocumentKind::Pdf.media_type(), &["pdf"]),
    (FileFormat::Docx, DocumentKind::Docx.media_type(), &["docx"]),
    (FileFormat::Doc, "application/msword", &["doc"]),
    (FileFormat::Odt, DocumentKind::Odt.media_type(), &["odt"]),
    (FileFormat::Rtf, DocumentKind::Rtf.media_type(), &["rtf"]),
    (FileFormat::Pptx, PPTX, &["pptx"]),
    (FileFormat::Xlsx, XLSX, &["xlsx"]),
    (FileFormat::Jpeg, "image/jpeg", &["jpg", "jpeg"]),
    (FileFormat::Png, "image/png", &["png"]),
    (FileFormat::Webp, "image/webp", &["webp"]),
    (FileFormat::Gif, "image/gif", &["gif"]),
    (FileFormat::Bmp, "image/bmp", &["bmp"]),
    (FileFormat::Avif, "image/avif", &["avif"]),
    (FileFormat::Heic, "image/heic", &["heic", "heif"]),
    (FileFormat::Tiff, "image/tiff", &["tif", "tiff"]),
    (FileFormat::Markdown, "text/markdown", &["md", "markdown"]),
    (FileFormat::Text, "text/plain", &["txt", "text"]),
];

/// The media types of all formats.
pub const MEDIA_TYPES: [&str; FORMATS.len()] = {
    let mut all = [""; FORMATS.len()];
    let mut n = 0;
    while n < all.len() {
        assert!(FORMATS[n].0 as usize == n);
        all[n] = FORMATS[n].1;
        n += 1;
    }
    all
};

impl FileFormat {
    /// The format with this media type, whose parameters are ignored.
    pub fn of_media_type(media_type: &str) -> Option<FileFormat> {
        let essence = media_type.split(';').next()?;
        FORMATS.iter().find(|(_, known, _)| *known == essence).map(|(format, ..)| *format)
    }

    /// The format with this lower-case extension.
    pub fn of_extension(extension: &str) -> Option<FileFormat> {
        FORMATS.iter().find(|(.., known)| known.contains(&extension)).map(|(format, ..)| *format)
    }

    /// The media type, without a character set.
    pub fn media_type(self) -> &'static str {
        MEDIA_TYPES[self as usize]
    }

    /// The extensions, the usual one first.
    pub fn extensions(self) -> &'static [&'static str] {
        FORMATS[self as usize].2
    }

    /// Whether it is a picture that every browser shows.
    pub fn is_web_image(self) -> bool {
        matches!(self, Self::Jpeg | Self::Png | Self::Webp | Self::Gif | Self::Bmp | Self::Avif)
    }
}
