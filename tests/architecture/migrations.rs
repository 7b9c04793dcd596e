//! Rule: a released migration never changes, because existing databases were created by it.

use sha2::{Digest, Sha256};

use super::tree::Violation;

/// The file that lists the checksums.
pub(crate) const LIST: &str = "tests/golden/migrations.txt";

/// The SHA-256 of a text, in hex.
pub(crate) fn sum(text: &str) -> String {
    let bytes = Sha256::digest(text.as_bytes());
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Formats the list, with one migration's path and checksum per line.
pub(crate) fn list(present: &[(String, String)]) -> String {
    let head = "# Released migrations with the SHA-256 of their text. No line ever changes.\n\
        # Written at a release by: PIN_MIGRATIONS=1 cargo test --test architecture\n";
    let lines = present.iter().map(|(path, sum)| format!("{path} {sum}\n"));
    head.to_owned() + &lines.collect::<String>()
}

/// Finds the listed migrations that were changed or removed. An unreleased one is not listed.
pub(crate) fn check(listed: &str, present: &[(String, String)]) -> Vec<Violation> {
    let lines = listed.lines().filter(|line| !line.starts_with('#'));
    let advice = "was released, so existing databases need it; restore it and add a new migration";
    lines
        .filter_map(|line| line.split_once(' '))
        .filter(|(path, sum)| !present.iter().any(|file| file.0 == *path && file.1 == *sum))
        .map(|(path, _)| Violation::new(path, 0, advice))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changed_and_removed_migrations_are_reported_but_new_ones_are_not() {
        let file = |name: &str, text: &str| (name.to_owned(), sum(text));
        let before = [file("a.sql", "one"), file("b.sql", "two")];
        let kept = list(&before);
        assert!(check(&kept, &before).is_empty());
        let after = [file("a.sql", "one!"), file("c.sql", "three")];
        let found = check(&kept, &after);
        let paths: Vec<&str> = found.iter().map(|found| found.path.as_str()).collect();
        assert_eq!(paths, ["a.sql", "b.sql"]);
    }

    #[test]
    fn the_checksum_matches_the_standard_vector() {
        let known = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(sum("abc"), known);
    }
}
