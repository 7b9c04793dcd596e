//! Finds the binary of this checkout, and builds it if necessary.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use serde_json::Value;

/// The binary of this checkout. `tests/all.sh` passes it in `BUILT_BINARY`, and Cargo passes it to
/// the benchmarks, which are in its package.
pub(crate) fn built() -> &'static Path {
    static PATH: LazyLock<PathBuf> = LazyLock::new(|| {
        let from_cargo = option_env!("CARGO_BIN_EXE_greenroom").map(PathBuf::from);
        let from_script = std::env::var_os("BUILT_BINARY").map(PathBuf::from);
        from_cargo.or(from_script).unwrap_or_else(build)
    });
    &PATH
}

/// The build that `RELEASE_BINARY` names, by a path from the top of the repository.
pub(crate) fn other() -> Option<PathBuf> {
    let path = std::env::var_os("RELEASE_BINARY")?;
    Some(Path::new(env!("CARGO_WORKSPACE_DIR")).join(path))
}

/// Cargo builds a binary only for the tests of its own package. This is always the quick build,
/// because Cargo does not tell a test its profile.
fn build() -> PathBuf {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--bin", "greenroom"]);
    cargo.args(["--quiet", "--message-format", "json-render-diagnostics"]);
    cargo.current_dir(env!("CARGO_WORKSPACE_DIR")).stderr(Stdio::inherit());
    // Cargo set these for the test. Build scripts that watch them would run again.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            cargo.env_remove(name);
        }
    }

    let output = cargo.output().unwrap();
    assert!(output.status.success(), "`cargo build` failed; its errors are above");
    let mut messages = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>();
    messages.find_map(|message| message.unwrap()["executable"].as_str().map(PathBuf::from)).unwrap()
}
