//! Embeds every Fluent file in `assets/messages`, so that a new one needs no code.

use std::path::Path;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let out = env::var_os("OUT_DIR").ok_or(io::ErrorKind::NotFound)?;
    let root = "../../assets/messages";
    println!("cargo::rerun-if-changed={root}");
    let mut files = Vec::new();
    for folder in fs::read_dir(root)? {
        let folder = folder?;
        if !folder.path().is_dir() {
            continue;
        }
        let code = folder.file_name().to_string_lossy().into_owned();
        for file in fs::read_dir(folder.path())? {
            let path = file?.path();
            if path.extension().is_some_and(|extension| extension == "ftl") {
                files.push((code.clone(), fs::read_to_string(path)?));
            }
        }
    }
    // The order of a directory differs between machines, and builds must not.
    files.sort();
    fs::write(Path::new(&out).join("messages.rs"), format!("&{files:?}"))
}
