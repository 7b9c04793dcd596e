//! The released paths of `greenroom::tables`.

pub use greenroom_formats::tables::{
    CELLS_MAX, COLUMNS_MAX, FILE_BYTES_MAX, HEADER_ROWS_MAX, Row, Sheet, quoted_list, sheet_named,
};
pub mod delimited {
    pub use greenroom_formats::tables::delimited::{
        Parsed, SEPARATORS, parse, read, row_text, text_of,
    };
}
pub mod encoding {
    pub use greenroom_formats::tables::encoding::{DecodedText, decode, decode_as};
}
pub mod people {
    pub use crate::compat::uploads::{from_bytes, from_sheets, from_text, with_ids};
    pub use greenroom_formats::compat::{ListedPerson, PeopleList};
    pub use greenroom_formats::tables::people::{
        ColumnField, ListColumn, ListLine, ListOptions, deliverable,
    };
}
