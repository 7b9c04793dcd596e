//! Repository file access for the rules, and the `Violation` type.

use std::fmt;
use std::path::{Path, PathBuf};

/// A violation of a rule.
#[derive(Debug)]
pub(crate) struct Violation {
    /// The file.
    pub(crate) path: String,
    /// The 1-based line, or 0 for the whole file.
    pub(crate) line: usize,
    /// What is wrong, and what to do.
    pub(crate) text: String,
}

impl Violation {
    /// Creates a violation at a location.
    pub(crate) fn new(path: &str, line: usize, text: impl Into<String>) -> Violation {
        Violation { path: path.to_owned(), line, text: text.into() }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            0 => write!(f, "  {}: {}", self.path, self.text),
            line => write!(f, "  {}:{line}: {}", self.path, self.text),
        }
    }
}

/// Folders that are generated, third-party or too large to walk.
const SKIPPED: [&str; 4] = ["target", "node_modules", ".git", "shots"];

/// The sorted paths of the files under a folder, or the file itself. Empty if it does not exist.
pub(crate) fn files(top: &str) -> Vec<String> {
    let full = root().join(top);
    if full.is_dir() {
        return entries(top).iter().flat_map(|name| files(&format!("{top}/{name}"))).collect();
    }
    Vec::from_iter(full.is_file().then(|| top.to_owned()))
}

/// The sorted names in a folder, without the skipped ones.
pub(crate) fn entries(folder: &str) -> Vec<String> {
    let read = std::fs::read_dir(root().join(folder));
    let mut names: Vec<String> = read
        .unwrap_or_else(|error| panic!("{folder} cannot be read: {error}"))
        .map(|entry| entry.expect("an entry of the folder").file_name())
        .map(|name| name.into_string().expect("names are UTF-8"))
        .filter(|name| !SKIPPED.contains(&name.as_str()))
        .collect();
    names.sort();
    names
}

/// The text of a compressed file.
pub(crate) fn read_gzip(path: &str) -> String {
    let file = std::fs::File::open(root().join(path)).expect("the file was listed");
    std::io::read_to_string(flate2::read::GzDecoder::new(file)).expect("the build wrote text")
}

/// The text of a file.
pub(crate) fn read(path: &str) -> String {
    let text = std::fs::read_to_string(root().join(path));
    text.unwrap_or_else(|error| panic!("{path} cannot be read: {error}"))
}

/// The text of a file, if there is one.
pub(crate) fn read_if_there(path: &str) -> Option<String> {
    root().join(path).is_file().then(|| read(path))
}

/// Writes a golden file.
pub(crate) fn write(path: &str, text: &str) {
    let full = root().join(path);
    let folder = full.parent().expect("a file is in a folder");
    let written = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(&full, text));
    written.unwrap_or_else(|error| panic!("{path} cannot be written: {error}"));
}

/// The top of the repository.
pub(crate) fn root() -> PathBuf {
    Path::new(env!("CARGO_WORKSPACE_DIR")).to_path_buf()
}
