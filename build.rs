//! Build script. Rebuilds the web app and the handbook, which the binary embeds, if their sources
//! changed.
//!
//! A stamp file with the sources' hash is kept in `node_modules`, so an unchanged app costs nothing
//! and this script never writes a file that it watches. `GREENROOM_UI=skip` embeds a placeholder
//! page, for work on the server alone.
//!
//! It also passes the commit id to the compiler.

use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

fn main() {
    commit();
    let web = PathBuf::from("assets/web");
    let dist = web.join("dist");
    println!("cargo::rerun-if-env-changed=GREENROOM_UI");
    let sources = sources(&[&web, Path::new("assets/help"), Path::new("docs")]);
    for path in sources.keys() {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    println!("cargo::rerun-if-changed={}", web.join("src").display());
    println!("cargo::rerun-if-changed=docs");
    if std::env::var("GREENROOM_UI").as_deref() == Ok("skip") {
        if !dist.join("index.html").exists() {
            write_stub(&dist);
        }
        return;
    }
    let stamp = web.join("node_modules").join(".greenroom-stamp");
    let hash = hash(&sources);
    let built = dist.join("index.html").exists();
    if built && fs::read_to_string(&stamp).is_ok_and(|stored| stored == hash) {
        return;
    }
    match build(&web) {
        Ok(()) => fs::write(&stamp, hash).expect("the stamp of the web app can be written"),
        Err(why) if built => {
            println!("cargo::warning=the web app is older than its sources: {why}");
        }
        Err(why) => panic!(
            "the web app cannot be built: {why}\n\
             Install Node 20.19 or newer, or set GREENROOM_UI=skip to build the server alone."
        ),
    }
}

/// Sets `BUILD_COMMIT` for `--version`: `SOURCE_COMMIT` if the builder set it, else the checked-out
/// commit, else `unknown`. Neither name starts with `GREENROOM_`, which is reserved for settings.
fn commit() {
    println!("cargo::rerun-if-env-changed=SOURCE_COMMIT");
    let given = std::env::var("SOURCE_COMMIT").ok();
    let commit = given.filter(|given| !given.trim().is_empty()).or_else(checked_out);
    let short: String = commit.as_deref().unwrap_or("unknown").trim().chars().take(12).collect();
    println!("cargo::rustc-env=BUILD_COMMIT={short}");
}

/// The checkout's commit. Only existing files that change with it are watched, because Cargo treats
/// a missing file as changed and would rebuild every time.
fn checked_out() -> Option<String> {
    // Sources that were unpacked inside another repository must not get its commit.
    if !Path::new(".git").exists() {
        return None;
    }
    let existing = |name: &str| {
        git(&["rev-parse", "--git-path", name]).filter(|path| Path::new(path).exists())
    };
    // A packed branch has no file until the next commit, which the reflog also records.
    let branch = git(&["symbolic-ref", "--quiet", "HEAD"]).and_then(|branch| {
        [branch.as_str(), "logs/HEAD", "reftable", "refs/heads"].into_iter().find_map(existing)
    });
    for path in existing("HEAD").into_iter().chain(branch) {
        println!("cargo::rerun-if-changed={path}");
    }
    git(&["rev-parse", "HEAD"])
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Every source file of the web app and the handbook, with its content.
fn sources(folders: &[&Path]) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut found = BTreeMap::new();
    let mut folders: Vec<PathBuf> = folders.iter().map(|folder| folder.into()).collect();
    while let Some(folder) = folders.pop() {
        let Ok(entries) = fs::read_dir(&folder) else { continue };
        for entry in entries.flatten() {
            let path = entry.path();
            let name = entry.file_name();
            if name == "node_modules" || name == "dist" {
                continue;
            }
            if path.is_dir() {
                folders.push(path);
            } else if let Ok(content) = fs::read(&path) {
                found.insert(path, content);
            }
        }
    }
    found
}

fn hash(sources: &BTreeMap<PathBuf, Vec<u8>>) -> String {
    let mut hasher = DefaultHasher::new();
    sources.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

fn build(web: &Path) -> Result<(), String> {
    npm(web, &["ci", "--no-audit", "--no-fund"])?;
    npm(web, &["run", "build"])
}

fn npm(web: &Path, arguments: &[&str]) -> Result<(), String> {
    let output = Command::new("npm")
        .args(arguments)
        .current_dir(web)
        .output()
        .map_err(|error| format!("npm does not start: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let said = String::from_utf8_lossy(&output.stderr);
    let last: Vec<&str> = said.lines().rev().take(20).collect();
    let last: Vec<&str> = last.into_iter().rev().collect();
    Err(format!("npm {} failed:\n{}", arguments.join(" "), last.join("\n")))
}

fn write_stub(dist: &Path) {
    let page = "<!doctype html><html lang=\"en\"><title>Greenroom</title>\
                <h1>Built without the web app</h1><p>The API answers under /api/docs.</p></html>";
    fs::create_dir_all(dist).expect("the folder of the web app can be made");
    fs::write(dist.join("index.html"), page).expect("the page can be written");
}
