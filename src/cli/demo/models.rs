//! Lends the demo the models that are installed on this machine.
//!
//! **Invariant:** the demo never changes them. It has folders of its own with links in them, so an
//! installation in the demo replaces only a link.

use std::os::unix::fs::symlink;
use std::path::Path;
use std::{fs, io};

use greenroom_config::models::ModelKind;
use greenroom_inference::models::ModelInstaller;

/// Links the models of the data directory `installed` into `demo`. Returns the kinds that the demo
/// has. A model that is damaged or that this user cannot read counts as missing.
pub(super) fn borrow(installed: &Path, demo: &Path) -> Vec<ModelKind> {
    let (from, to) = (ModelInstaller::new(installed), ModelInstaller::new(demo));
    let is_borrowed = |kind: &ModelKind| {
        let Ok(Some((_, model))) = from.current(*kind) else { return false };
        link(&from.folder(*kind), &model, &to.folder(*kind)).is_ok()
    };
    ModelKind::ALL.into_iter().filter(is_borrowed).collect()
}

/// The manifest comes last, because the running node takes it as the sign of a whole model.
fn link(from: &Path, model: &Path, to: &Path) -> io::Result<()> {
    const MANIFEST: &str = "model.json";

    let name = model.strip_prefix(from).map_err(io::Error::other)?;
    fs::create_dir_all(to)?;
    symlink(model.canonicalize()?, to.join(name))?;
    symlink(from.join(MANIFEST).canonicalize()?, to.join(MANIFEST))
}

/// What the terminal says about them.
pub(super) fn describe(borrowed: &[ModelKind], installed: &Path) -> Vec<String> {
    let names = |is_there: bool| -> Vec<&str> {
        let kinds = ModelKind::ALL.into_iter().filter(|kind| borrowed.contains(kind) == is_there);
        kinds.map(ModelKind::as_str).collect()
    };
    let (used, missing) = (names(true), names(false));

    let mut lines = Vec::new();
    if !used.is_empty() {
        lines.push(format!("Using the models in {}: {}.", installed.display(), used.join(", ")));
    }
    if !missing.is_empty() {
        lines.push(format!(
            "Models that are not installed: {}. The job seeker's page offers to install them.",
            missing.join(", ")
        ));
    }
    lines
}
