//! The released paths of `greenroom::documents`.

pub use crate::compat::uploads::{extract, extract_sheets};
pub use greenroom_formats::documents::{
    COMMAND, DocumentKind, DocumentKind as Kind, ExtractedText as Extract, ExtractedText,
    is_spreadsheet, read, sheets_of, text_of,
};
