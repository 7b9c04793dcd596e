//! XLSX, ODS and XLS workbooks: `cargo +nightly fuzz run --fuzz-dir tests/fuzz spreadsheet`.

#![no_main]

use greenroom_formats::documents::displayed_sheets_of;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| {
    match displayed_sheets_of(bytes) {
        Ok(sheets) => {
            assert!(sheets.iter().flat_map(|sheet| &sheet.rows).all(|row| row.width() > 0));
        }
        Err(why) => assert!(!why.is_empty(), "a reason"),
    }
});
