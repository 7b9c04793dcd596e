//! Regression test: any change to a golden result requires a new calibration version.

use std::path::PathBuf;

use super::*;
use crate::calibration::built_in;

fn place(version: &str) -> PathBuf {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    root.join("tests/golden/calibrations").join(format!("{version}.json"))
}

fn table(found: &[GoldenDifference]) -> String {
    let number = |value: Option<Milli>| {
        value.map_or("-".to_owned(), |v| serde_json::to_string(&v).expect("a number"))
    };
    let row = |d: &GoldenDifference| {
        format!("{:16} {:28} {:>9} -> {:>9}\n", d.id, d.what, number(d.from), number(d.to))
    };
    found.iter().map(row).collect()
}

/// Each built-in calibration's snapshot is committed and cannot be regenerated. Changed rules or
/// weights need a new version, and `BLESS` writes only missing snapshots.
#[test]
fn no_golden_number_changes_without_a_new_version() {
    for calibration in built_in::all() {
        let version = calibration.id().version.clone();
        let now = snapshot(&Engine::new(calibration));
        let path = place(&version);
        if !path.exists() && std::env::var_os("BLESS").is_some() {
            let lines: Vec<String> =
                now.iter().map(|one| serde_json::to_string(one).expect("JSON")).collect();
            std::fs::create_dir_all(path.parent().expect("a folder")).expect("made");
            std::fs::write(&path, format!("[\n{}\n]\n", lines.join(",\n"))).expect("written");
        }
        let kept = std::fs::read_to_string(&path).unwrap_or_else(|_| {
            panic!("{version} has no snapshot; `BLESS=1 cargo test` creates one for a new version")
        });
        let kept: Vec<GoldenResult> = serde_json::from_str(&kept).expect("a snapshot");
        let found = differences(&kept, &now);
        assert!(
            found.is_empty(),
            "the results of {version} have changed; restore them, or add a new version with a \
             higher engine number:\n{}",
            table(&found)
        );
    }
}

#[test]
fn every_golden_answer_is_read_and_most_of_them_are_scored() {
    let golden = snapshot(&Engine::built_in());
    assert_eq!(golden.len(), ANSWERS.lines().count());
    let scored = golden.iter().filter(|one| one.score.is_some()).count();
    assert!(scored >= 20 && scored < golden.len(), "{scored} of {}", golden.len());
}

#[test]
fn a_difference_names_the_answer_and_the_number() {
    let one = |id: &str, score: i64| GoldenResult {
        id: id.to_owned(),
        score: Some(Milli::whole(score)),
        values: BTreeMap::from([("structure".to_owned(), None)]),
        points: BTreeMap::from([("structure".to_owned(), Milli(score))]),
    };
    assert_eq!(differences(&[one("a", 1)], &[one("a", 1)]), []);
    let found = differences(&[one("a", 1), one("b", 2)], &[one("a", 3), one("c", 4)]);
    let descriptions: Vec<String> = found.iter().map(|d| format!("{} {}", d.id, d.what)).collect();
    let expected = [
        "a points.structure",
        "a score",
        "b points.structure",
        "b score",
        "c points.structure",
        "c score",
    ];
    assert_eq!(descriptions, expected);
    assert!(table(&found).contains("a                score"), "{}", table(&found));
}
