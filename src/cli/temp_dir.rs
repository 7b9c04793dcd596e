//! Private temporary directories for commands.

use std::fs::Permissions;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use tempfile::{Builder, TempDir};

use super::exit::CliError;

/// Creates a directory that is deleted on drop. `next` is the advice to show if that fails.
pub(super) fn create(parent: &Path, prefix: &str, next: &str) -> Result<TempDir, CliError> {
    let prefix = format!("{prefix}-");
    let private = Permissions::from_mode(0o700);
    Builder::new().prefix(&prefix).permissions(private).tempdir_in(parent).map_err(|error| {
        CliError::refused(format!("cannot create a directory in {}", parent.display()))
            .why(error.to_string())
            .next(next)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directory_is_private_and_removed_on_drop() {
        let parent = tempfile::tempdir().unwrap();
        let directory = create(parent.path(), "a", "b").unwrap();
        let path = directory.path().to_owned();
        assert_eq!(path.metadata().unwrap().permissions().mode() & 0o777, 0o700);
        std::fs::write(path.join("file"), "x").unwrap();
        drop(directory);
        assert!(!path.exists());
        assert!(create(&parent.path().join("missing"), "a", "b").is_err());
    }
}
