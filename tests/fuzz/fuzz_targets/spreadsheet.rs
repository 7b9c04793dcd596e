//! XLSX, ODS and XLS workbooks: `cargo +nightly fuzz run --fuzz-dir tests/fuzz spreadsheet`.
//!
//! calamine panics on some damaged XLS files, which ends only the parser process. Those panics are
//! ignored here, so that the fuzzer goes on to find ours.

#![no_main]

use std::panic::{catch_unwind, set_hook, take_hook};

use greenroom_formats::documents::displayed_sheets_of;
use libfuzzer_sys::fuzz_target;

fn ignore_calamine_panics() {
    let abort = take_hook();
    set_hook(Box::new(move |panic| {
        if !panic.location().is_some_and(|at| at.file().contains("/calamine-")) {
            abort(panic);
        }
    }));
}

fuzz_target!(init: ignore_calamine_panics(), |bytes: &[u8]| {
    let Ok(read) = catch_unwind(|| displayed_sheets_of(bytes)) else { return };
    match read {
        Ok(sheets) => {
            assert!(sheets.iter().flat_map(|sheet| &sheet.rows).all(|row| row.width() > 0));
        }
        Err(why) => assert!(!why.is_empty(), "a reason"),
    }
});
