//! The switch that keeps a drill's process from contacting anyone.
//!
//! It is checked where connections are opened, so it also covers clients that are added later.

use std::sync::atomic::{AtomicBool, Ordering};

static IS_ISOLATED: AtomicBool = AtomicBool::new(false);

/// Refuses all later outbound requests and emails of this process.
pub fn isolate() {
    IS_ISOLATED.store(true, Ordering::SeqCst);
}

/// Fails with the reason if this process may contact nobody.
pub(crate) fn check() -> Result<(), &'static str> {
    if IS_ISOLATED.load(Ordering::SeqCst) {
        return Err("this is a restore drill, which contacts nobody");
    }
    Ok(())
}
