//! Layout rules: no catch-all file names, a fixed top level, and design notes for complex modules.

use super::tree;

/// Catch-all names, which attract unrelated code.
const VAGUE: [&str; 7] = ["common", "helper", "helpers", "misc", "types", "util", "utils"];

/// The allowed top-level entries, apart from dotfiles.
const TOP: [&str; 15] = [
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "Cargo.lock",
    "Cargo.toml",
    "LICENSE",
    "README.md",
    "assets",
    "build.rs",
    "docs",
    "migrations",
    "packaging",
    "src",
    "systemd",
    "tests",
];

#[test]
fn no_file_has_a_catch_all_name() {
    let mut paths = tree::files("src");
    assert!(!paths.is_empty());
    paths.retain(|path| path.split(['/', '.']).any(|name| VAGUE.contains(&name)));
    assert!(paths.is_empty(), "move each item of {paths:?} to the module for its subject");
}

#[test]
fn the_top_level_is_fixed() {
    let ignored = tree::read(".gitignore");
    let is_ignored = |name: &str| ignored.lines().any(|line| line.strip_prefix('/') == Some(name));
    let mut names = tree::entries(".");
    names.retain(|name| !name.starts_with('.') && !is_ignored(name));
    assert_eq!(names, TOP, "move new files into an existing folder");
}

#[test]
fn complex_crates_have_a_design_note() {
    for name in ["cluster", "insight", "room", "store"] {
        let note = format!("src/{name}/DESIGN.md");
        assert!(tree::read_if_there(&note).is_some(), "{note} is missing");
    }
}
