//! The calibrations and model weights embedded in the binary. A released one never changes; a newer
//! one is added and must be activated.

use std::sync::OnceLock;

use super::Calibration;

/// The calibration that a new organisation starts with.
pub const NEWEST: &str = include_str!("../../../assets/calibration/core-12.toml");

/// The fallback if no usable calibration was activated. An upgrade from `core-1` lands here.
pub const UNCHOSEN: &str = include_str!("../../../assets/calibration/core-2.toml");

/// The first release's name for [`UNCHOSEN`].
pub const DEFAULT: &str = UNCHOSEN;

/// All built-in calibrations that this engine supports, oldest first.
pub const ALL: [&str; 11] = [
    UNCHOSEN,
    include_str!("../../../assets/calibration/core-3.toml"),
    include_str!("../../../assets/calibration/core-4.toml"),
    include_str!("../../../assets/calibration/core-5.toml"),
    include_str!("../../../assets/calibration/core-6.toml"),
    include_str!("../../../assets/calibration/core-7.toml"),
    include_str!("../../../assets/calibration/core-8.toml"),
    include_str!("../../../assets/calibration/core-9.toml"),
    include_str!("../../../assets/calibration/core-10.toml"),
    include_str!("../../../assets/calibration/core-11.toml"),
    NEWEST,
];

/// Retired calibrations as version, hash and file. Stored results name them, so they can still be
/// read, but they no longer score.
pub const EARLIER: [(&str, &str, &str); 1] = [(
    "core-1",
    "c1d095602f12a1cd44ae5b7ec6139ced6286138072c910432b2f79ffe03beb02",
    include_str!("../../../assets/calibration/core-1.toml"),
)];

/// Model weights by name, compressed by `build.rs`. A `const` would be duplicated in the binary at
/// each use.
static READINGS: [(&str, &[u8]); 9] = [
    ("reading-1", include_bytes!(concat!(env!("OUT_DIR"), "/reading-1"))),
    ("reading-2", include_bytes!(concat!(env!("OUT_DIR"), "/reading-2"))),
    ("reading-3", include_bytes!(concat!(env!("OUT_DIR"), "/reading-3"))),
    ("reading-4", include_bytes!(concat!(env!("OUT_DIR"), "/reading-4"))),
    ("reading-5", include_bytes!(concat!(env!("OUT_DIR"), "/reading-5"))),
    ("reading-6", include_bytes!(concat!(env!("OUT_DIR"), "/reading-6"))),
    ("reading-7", include_bytes!(concat!(env!("OUT_DIR"), "/reading-7"))),
    ("reading-8", include_bytes!(concat!(env!("OUT_DIR"), "/reading-8"))),
    ("reading-9", include_bytes!(concat!(env!("OUT_DIR"), "/reading-9"))),
];

/// The named model weights as text.
///
/// # Errors
///
/// Lists the available names.
pub fn reading(name: &str) -> Result<&'static str, String> {
    /// Each is decompressed once, on first use.
    static UNPACKED: [OnceLock<String>; READINGS.len()] =
        [const { OnceLock::new() }; READINGS.len()];
    let Some(at) = READINGS.iter().position(|(known, _)| *known == name) else {
        let known: Vec<&str> = READINGS.iter().map(|(known, _)| *known).collect();
        return Err(format!("reading: there is no {name}; use one of {}", known.join(", ")));
    };
    Ok(UNPACKED[at].get_or_init(|| unpacked(READINGS[at].1)))
}

/// Decompresses a text that `build.rs` compressed.
pub(crate) fn unpacked(packed: &[u8]) -> String {
    let text = miniz_oxide::inflate::decompress_to_vec_zlib(packed).ok();
    text.and_then(|text| String::from_utf8(text).ok())
        .expect("invariant: embedded data decompresses to UTF-8")
}

/// The built-in calibration of this version.
pub fn find(version: &str) -> Option<Calibration> {
    all().into_iter().find(|calibration| calibration.id().version == version)
}

/// All built-in calibrations, oldest first.
pub fn all() -> Vec<Calibration> {
    // A test checks that all of them parse, so none is skipped.
    ALL.iter().filter_map(|text| Calibration::parse(text).ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn built_in_calibrations_are_valid_with_unique_versions() {
        let mut versions: Vec<String> = all().iter().map(|one| one.id().version.clone()).collect();
        assert_eq!(versions.len(), ALL.len());
        versions.dedup();
        assert_eq!(versions.len(), ALL.len());
        assert!(find("core-10").is_some() && find("core-1").is_none());
    }
}
