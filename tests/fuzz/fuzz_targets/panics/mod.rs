//! Lets the fuzzer continue after a panic in a library that runs only in a child process.

use std::panic::{set_hook, take_hook};

/// Panics in crates whose names start with this unwind. All others still abort.
pub fn unwind_in(library: &str) {
    let (abort, folder) = (take_hook(), format!("/{library}-"));
    set_hook(Box::new(move |panic| {
        if !panic.location().is_some_and(|at| at.file().contains(&folder)) {
            abort(panic);
        }
    }));
}
