//! Greenroom: a self-hosted platform for interview practice and hiring, in one binary.
//!
//! The code is in the workspace's other crates, which are internal; `ARCHITECTURE.md` maps them.
//! This crate embeds the web app and the commit id, and exports the released paths.

mod compat;
mod embedded;

pub use compat::*;
