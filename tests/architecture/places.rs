//! Layout rules: no catch-all file names, a fixed top level, and design notes for complex modules.

use super::tree::Violation;

/// Catch-all names, which attract unrelated code.
const VAGUE: [&str; 6] = ["common", "helper", "helpers", "misc", "types", "utils"];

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

/// Modules that need a `DESIGN.md`, because the code does not show the reasons for their design.
const DEEP: [&str; 4] = ["cluster", "insight", "room", "store"];

/// Finds files and folders with catch-all names.
pub(crate) fn check_names(paths: &[String]) -> Vec<Violation> {
    let vague = paths.iter().filter_map(|path| {
        let mut names = path.split('/').map(|name| name.split('.').next().unwrap_or(""));
        let name = names.find(|name| VAGUE.contains(name) || *name == "util")?;
        let text =
            format!("`{name}` is a catch-all name; move each item to the module for its subject");
        Some(Violation::new(path, 0, text))
    });
    vague.collect()
}

/// Finds unexpected top-level entries. Those that `.gitignore` lists are skipped.
pub(crate) fn check_top(entries: &[String], ignored: &str) -> Vec<Violation> {
    let local: Vec<&str> = ignored.lines().filter_map(|line| line.strip_prefix('/')).collect();
    let unknown = entries.iter().filter(|name| {
        let known = TOP.contains(&name.as_str()) || local.contains(&name.as_str());
        !known && !name.starts_with('.')
    });
    unknown
        .map(|name| {
            let text = "is not allowed at the top level of the repository; move it into a folder";
            Violation::new(name, 0, text)
        })
        .collect()
}

/// Finds missing `DESIGN.md` files.
pub(crate) fn check_designs(paths: &[String]) -> Vec<Violation> {
    let notes = DEEP.iter().map(|folder| format!("src/{folder}/DESIGN.md"));
    let missing = notes.filter(|note| !paths.contains(note));
    missing
        .map(|note| {
            let text = "is missing; explain the module's design decisions and what depends on them";
            Violation::new(&note, 0, text)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn owned(names: &[&str]) -> Vec<String> {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    #[test]
    fn catch_all_names_are_reported() {
        for wrong in ["src/utils.rs", "src/room/helpers/mod.rs", "src/http/types.rs"] {
            assert_eq!(check_names(&owned(&[wrong])).len(), 1, "{wrong}");
        }
        let right = owned(&["src/cluster/raft_types.rs", "src/http/router.rs"]);
        assert!(check_names(&right).is_empty());
    }

    #[test]
    fn unexpected_top_level_entries_are_reported() {
        let entries =
            owned(&["src", "Cargo.toml", ".ci", "greenroom-data", "notes.txt", "scripts"]);
        let found = check_top(&entries, "/target\n/greenroom-data\nnotes.txt\n");
        let names: Vec<&str> = found.iter().map(|found| found.path.as_str()).collect();
        assert_eq!(names, ["notes.txt", "scripts"]);
    }

    #[test]
    fn a_missing_note_is_reported() {
        let paths = owned(&["src/store/DESIGN.md", "src/room/DESIGN.md", "src/insight/DESIGN.md"]);
        let found = check_designs(&paths);
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].path, "src/cluster/DESIGN.md");
    }
}
