//! What `build.rs` puts into the binary. It changes with every commit and every edit of a page or
//! doc, so it is in this crate, on which no other depends.

use rust_embed::RustEmbed;

#[derive(RustEmbed)]
#[folder = "assets/web/dist"]
struct WebAssets;

/// What `--version` prints after the name. The version stays the second word, for scripts.
const VERSION: &str = concat!(env!("CARGO_PKG_VERSION"), " (commit ", env!("BUILD_COMMIT"), ")");

/// Hands the web app and the version to the crates that use them.
pub(crate) fn register() {
    greenroom_api::assets::set_files(|path| Some(WebAssets::get(path)?.data));
    greenroom_cli::set_version(VERSION);
}
