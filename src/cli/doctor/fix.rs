//! `doctor --fix`: applies the safe automatic fixes and reports each one.
//!
//! **Invariant:** it only changes modes and creates folders. No file is opened, moved or deleted.

use std::collections::BTreeMap;
use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, lchown};
use std::path::Path;

use greenroom_store::data_dir::restrict;

use super::finding::{AutoFix, CheckResult};

/// Applies the fixes and returns one line for each. New folders get the data directory's owner,
/// which is the node's user.
pub(super) fn all(findings: &BTreeMap<&'static str, CheckResult>, data_dir: &Path) -> Vec<String> {
    let fixes = findings.values().filter_map(|finding| finding.auto_fix.as_ref());
    let lines = fixes.map(|auto_fix| {
        let (what, done) = match auto_fix {
            AutoFix::Mode(path, mode) => {
                (format!("chmod {mode:o} {}", path.display()), restrict(path, *mode))
            }
            AutoFix::Folder(path) => {
                (format!("mkdir -m 700 {}", path.display()), create_folder(path, data_dir))
            }
        };
        match done {
            Ok(()) => format!("done: {what}"),
            Err(error) => format!("not done: {what}: {error}"),
        }
    });
    lines.collect()
}

fn create_folder(folder: &Path, data_dir: &Path) -> io::Result<()> {
    DirBuilder::new().mode(0o700).create(folder)?;
    // The parent's owner may have swapped in a symbolic link, so do not follow links.
    let (created, data) = (std::fs::symlink_metadata(folder)?, std::fs::metadata(data_dir)?);
    if created.uid() == data.uid() {
        Ok(())
    } else {
        lchown(folder, Some(data.uid()), Some(data.gid()))
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn fix_repairs_modes_and_folders_and_reports_each() {
        let dir = tempfile::tempdir().unwrap();
        let (key, folder) = (dir.path().join("key"), dir.path().join("backups"));
        std::fs::write(&key, "secret").unwrap();
        let finding = |auto_fix| CheckResult::fail("", "").with_auto_fix(auto_fix);
        let lost = dir.path().join("a/b");
        let findings = BTreeMap::from([
            ("104", finding(AutoFix::Mode(key.clone(), 0o600))),
            ("701", finding(AutoFix::Folder(folder.clone()))),
            ("702", CheckResult::fail("", "")),
            ("703", finding(AutoFix::Folder(lost))),
        ]);
        let lines = all(&findings, dir.path());
        assert_eq!(lines.len(), 3);
        assert!(lines[0].starts_with("done: chmod 600 ") && lines[1].starts_with("done: mkdir"));
        assert!(lines[2].starts_with("not done: "), "{}", lines[2]);
        let mode = |path: &Path| path.metadata().unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&key), mode(&folder)), (0o600, 0o700));
    }
}
