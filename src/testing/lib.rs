//! The package of the Rust tests in `tests`. This library is the `greenroom` crate without the web
//! app, the handbook and the commit id, so that a change to those recompiles no test.

#[path = "../compat/mod.rs"]
mod compat;

pub use compat::*;

mod embedded {
    /// There is nothing to hand over. Tests of the embedded files run the binary.
    pub(crate) fn register() {}
}
