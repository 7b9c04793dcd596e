//! Rule: one version names one schema. Builds between releases have the next version with `-dev`.

use super::{migrations, tree};

const LIST: &str = "tests/golden/versions.txt";

/// What a checkout says about itself.
#[derive(Clone, Copy)]
struct Checkout<'a> {
    version: &'a str,
    schema: usize,
    /// Whether it has unreleased changelog entries or unpinned migrations.
    has_unreleased_work: bool,
}

fn check(releases: &str, checkout: Checkout<'_>) -> Result<(), String> {
    let Checkout { version, schema, has_unreleased_work } = checkout;
    let number = version.trim_end_matches("-dev");
    let is_development = number != version;
    let listed = releases.lines().find_map(|line| line.strip_prefix(number)?.strip_prefix(' '));

    match listed {
        None if is_development => Ok(()),
        None => Err(format!("add `{version} {schema}` to {LIST}, or use {version}-dev")),
        Some(listed) if is_development || has_unreleased_work || listed != schema.to_string() => {
            Err(format!("{number} was released; set the next version, with -dev, in Cargo.toml"))
        }
        Some(_) => Ok(()),
    }
}

#[test]
fn the_version_names_one_schema() {
    let mut files = tree::files("migrations/state");
    files.retain(|path| path.ends_with(".sql") && !path.ends_with(".down.sql"));
    let pinned = tree::read(migrations::LIST);
    let is_pinned = files.iter().all(|path| pinned.contains(path));

    let checkout = Checkout {
        version: env!("CARGO_PKG_VERSION"),
        schema: files.len(),
        has_unreleased_work: !is_pinned || tree::read("CHANGELOG.md").contains("\n## Unreleased"),
    };
    assert_eq!(check(&tree::read(LIST), checkout), Ok(()));
}

#[test]
fn a_released_version_cannot_be_used_for_later_work() {
    let passes = |checkout| check("0.3.0 21\n0.4.0 28\n", checkout).is_ok();
    let release = Checkout { version: "0.4.0", schema: 28, has_unreleased_work: false };
    assert!(passes(release));
    assert!(passes(Checkout { version: "0.5.0-dev", schema: 31, has_unreleased_work: true }));

    assert!(!passes(Checkout { schema: 31, ..release }));
    assert!(!passes(Checkout { has_unreleased_work: true, ..release }));
    assert!(!passes(Checkout { version: "0.4.0-dev", ..release }));
    assert!(!passes(Checkout { version: "0.5.0", ..release }));
}
