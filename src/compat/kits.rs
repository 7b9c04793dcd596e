//! The released paths of `greenroom::kits`.

pub use greenroom_formats::kits::built_in;
pub mod file {
    pub use crate::compat::uploads::{KitPreview, draft, preview, read};
    pub use greenroom_formats::kits::file::{
        FILE_BYTES_MAX, KitFormat as Format, KitFormat, best_sheet, sheet_text, write,
    };
}
pub mod question_bank {
    pub use greenroom_formats::kits::question_bank::bank;
}
