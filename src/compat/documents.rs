//! The released paths of `greenroom::documents`.

pub use greenroom_formats::documents::{
    COMMAND, DocumentKind, DocumentKind as Kind, ExtractedText as Extract, ExtractedText, extract,
    extract_sheets, is_spreadsheet, read, sheets_of, text_of,
};
