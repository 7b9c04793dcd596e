//! Tests of successful installations, and that failed ones change nothing.

use std::fs::OpenOptions;
use std::os::unix::fs::MetadataExt;

use sha2::{Digest, Sha256};

use super::*;
use crate::models::disk::lock_file;

#[path = "../../../../tests/it/speech/synthetic.rs"]
#[allow(dead_code, reason = "all speech tests share this model, and each uses only a part")]
pub(crate) mod synthetic;

/// The same model with one bit of a weight flipped.
pub(crate) fn another() -> Vec<u8> {
    let mut bytes = synthetic::model();
    let last = bytes.len() - 2;
    bytes[last] ^= 1;
    bytes
}

fn names(folder: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(folder).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> = names.collect();
    names.sort();
    names
}

#[test]
fn a_complete_model_replaces_the_previous_one() {
    let dir = tempfile::tempdir().unwrap();
    let folder = folder(dir.path());
    assert_eq!(current(&folder).unwrap(), None);
    let first = install(&folder, &synthetic::model()[..], None, "first.bin").unwrap();
    assert_eq!(current(&folder).unwrap().as_ref(), Some(&first));
    assert_eq!((first.from.as_str(), first.bytes), ("first.bin", synthetic::model().len() as u64));

    let sum = Sha256::digest(another());
    let sum: String = sum.iter().map(|byte| format!("{byte:02X}")).collect();
    let second = install(&folder, &another()[..], Some(&format!(" {sum}\n")), "second").unwrap();
    assert_ne!(second.sha256, first.sha256);
    assert_eq!(current(&folder).unwrap().as_ref(), Some(&second));
    let model = format!("{:.16}.bin", second.sha256);
    let mut wanted = [model.as_str(), "lock", "model.json"];
    wanted.sort_unstable();
    assert_eq!(names(&folder), wanted);
    for path in [folder.clone(), second.path(&folder), folder.join(MANIFEST)] {
        assert_eq!(std::fs::metadata(&path).unwrap().mode() & 0o077, 0, "{}", path.display());
    }
}

#[test]
fn an_invalid_file_changes_nothing() {
    let dir = tempfile::tempdir().unwrap();
    let folder = folder(dir.path());
    let used = install(&folder, &synthetic::model()[..], None, "used").unwrap();
    let before = names(&folder);
    let (good, page) = (another(), b"<!DOCTYPE html><title>Sign in</title>".to_vec());
    let cut = good[..good.len() / 2].to_vec();
    let other = "0".repeat(64);
    for (what, bytes, sum) in [
        ("another sum", &good, Some(other.as_str())),
        ("no sum", &good, Some("12ab")),
        ("half of it", &cut, None),
        ("a page", &page, None),
        ("a page with a sum", &page, Some(other.as_str())),
        ("nothing", &Vec::new(), None),
    ] {
        let why = install(&folder, &bytes[..], sum, what).unwrap_err();
        let fits = match what {
            "another sum" => matches!(why, ModelInstallError::OtherSum { .. }),
            "no sum" => matches!(why, ModelInstallError::BadSum(_)),
            _ => matches!(why, ModelInstallError::Unreadable(_)),
        };
        assert!(fits, "{what}: {why}");
        assert_eq!(current(&folder).unwrap().as_ref(), Some(&used), "{what}");
        assert_eq!(names(&folder), before, "{what}");
    }
}

#[test]
fn an_interrupted_or_concurrent_installation_is_an_error() {
    struct Broken;
    impl Read for Broken {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            Err(io::Error::other("the line is dead"))
        }
    }
    let dir = tempfile::tempdir().unwrap();
    let folder = folder(dir.path());
    let model = synthetic::model();
    let why = install(&folder, model[..1_000].chain(Broken), None, "a line").unwrap_err();
    assert!(why.to_string().contains("the line is dead"), "{why}");

    let lock = lock_file(&folder).unwrap();
    let why = install(&folder, &model[..], None, "x").unwrap_err();
    assert!(matches!(why, ModelInstallError::Busy), "{why}");
    drop(lock);
    install(&folder, &model[..], None, "x").unwrap();
}

#[test]
fn a_damaged_manifest_or_model_is_reported() {
    let dir = tempfile::tempdir().unwrap();
    let folder = folder(dir.path());
    let installed = install(&folder, &synthetic::model()[..], None, "x").unwrap();
    let file = OpenOptions::new().write(true).open(installed.path(&folder)).unwrap();
    file.set_len(installed.bytes - 1).unwrap();
    assert!(matches!(current(&folder), Err(InstalledModelError::Lost(_))));
    std::fs::write(folder.join(MANIFEST), "{}").unwrap();
    assert!(matches!(current(&folder), Err(InstalledModelError::Unclear { .. })));
}
