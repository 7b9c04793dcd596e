//! The backup format with files beside the state: it stays readable, and no damage goes unnoticed.

use std::path::{Path, PathBuf};

use greenroom_store::backup;
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};

use crate::node::{Node, run};
use crate::operations::stored_files;
use crate::upgrade;

/// A backup of the golden directory of schema version 24, whose CV is beside the state.
fn golden(folder: &Path) -> PathBuf {
    let packed = Path::new(env!("CARGO_WORKSPACE_DIR")).join("tests/golden/format-2.backup.gz");
    let file = folder.join("golden.backup");
    let gzip = |flag: &str, input: &Path| {
        run(std::process::Command::new("gzip").args([flag, "-nc"]).arg(input), b"").stdout
    };
    if std::env::var_os("BLESS_DATA").is_some() {
        let mut node = upgrade::node_of(24);
        node.restart();
        assert!(run(node.command().args(["backup", "create"]).arg(&file), b"").status.success());
        std::fs::write(&packed, gzip("-9", &file)).unwrap();
    }
    std::fs::write(&file, gzip("-d", &packed)).unwrap();
    file
}

#[test]
fn a_backup_in_format_2_restores_with_its_file() {
    let (folder, node) = (tempfile::tempdir().unwrap(), Node::on(|_| {}));
    let file = golden(folder.path());
    assert!(std::fs::read(&file).unwrap().starts_with(b"greenroom-backup 2\n"));
    assert!(run(node.command().args(["backup", "restore"]).arg(file), b"").status.success());
    let files = stored_files(&node).into_iter().flat_map(std::fs::read_to_string);
    assert_eq!(files.collect::<Vec<_>>(), ["# Baker\n\n2019 to 2024\n"]);
}

#[test]
fn no_changed_or_cut_archive_passes_verification() {
    let folder = tempfile::tempdir().unwrap();
    let file = golden(folder.path());
    let good = std::fs::read(&file).unwrap();
    // The header, the index, the file and the state's own header come first.
    let place = prop_oneof![9 => 0..800_usize, 1 => 0..good.len()];
    let config = Config { failure_persistence: None, ..Config::default() };
    let result = TestRunner::new(config).run(&(place, 0..=255_u8), |(at, change)| {
        let mut bytes = good.clone();
        bytes[at] ^= change;
        bytes.truncate(if change % 8 == 0 { at } else { good.len() });
        std::fs::write(&file, bytes).unwrap();
        prop_assert!(!backup::verify(&file, folder.path()).is_ok_and(|verdict| verdict.ok()));
        Ok(())
    });
    result.unwrap();
}
