//! Rule: `domain`, `insight` and `store::apply` use no clock, disk, network or randomness. The
//! first two also use only integer arithmetic.

use super::code::Code;
use super::names::{Name, names};
use super::tree::Violation;

/// Modules whose results can differ between nodes or runs.
const OUTSIDE: [&str; 7] =
    ["std::env", "std::fs", "std::net", "std::os", "std::process", "std::thread", "std::time"];

/// Sources of times and ids. The proposer calls them and puts the result in the command.
const MAKERS: [&str; 7] = [
    "Instant::now",
    "SystemTime::now",
    "Timestamp::now",
    "Uuid::new_v4",
    "Uuid::now_v7",
    "Zoned::now",
    "RandomState::new",
];

/// Folders that contain only pure functions.
const PURE: [&str; 4] = ["src/domain", "src/store/audit", "src/insight", "src/store/apply"];

/// Folders without floating point. The exceptions are the JSON number serialiser and weight
/// training, whose results are rounded and stored, so scoring never uses floats.
const WHOLE: [&str; 2] = ["src/domain", "src/insight"];
const DECIMALS: [&str; 2] =
    ["src/domain/fixed_point.rs", "src/insight/scoring/model/training/ridge_regression.rs"];

/// Also exempt: statistics across interviews, which are computed on request and never stored.
const SHOWN: &str = "src/insight/stats";

/// Finds impure calls and floats in the restricted folders.
pub(crate) fn check(code: &Code) -> Vec<Violation> {
    let mut found = Vec::new();
    let is_build_script = code.path.ends_with("/build.rs");
    if !is_build_script && PURE.iter().any(|folder| is_under(&code.path, folder)) {
        for name in names(code) {
            // Tests may read golden files and measure time.
            if let Some(what) = outside(&name).filter(|_| !code.is_test(name.at)) {
                let text = format!(
                    "`{what}` makes this code impure; pass the value in as an argument, from the \
                     caller or the command"
                );
                found.push(Violation::new(&code.path, code.line(name.at), text));
            }
        }
    }
    let whole = WHOLE.iter().any(|folder| is_under(&code.path, folder));
    if whole && !is_under(&code.path, SHOWN) && !DECIMALS.contains(&code.path.as_str()) {
        found.extend(floats(code));
    }
    found
}

/// Whether `path` is `home` itself, `home.rs`, or inside the folder `home`.
fn is_under(path: &str, home: &str) -> bool {
    let rest = path.strip_prefix(home);
    rest.is_some_and(|rest| rest.is_empty() || rest == ".rs" || rest.starts_with('/'))
}

fn outside(name: &Name) -> Option<&'static str> {
    let path = name.parts.join("::");
    let begins = |what: &str| path == what || path.starts_with(&format!("{what}::"));
    let ends = |what: &str| path == what || path.ends_with(&format!("::{what}"));
    let module = OUTSIDE.into_iter().find(|what| begins(what));
    module.or_else(|| MAKERS.into_iter().find(|what| ends(what)))
}

fn floats(code: &Code) -> Vec<Violation> {
    let text: String = code.blanked.iter().collect();
    let mut found = Vec::new();
    for (n, line) in text.lines().enumerate() {
        let words: Vec<&str> = line.split(|c: char| !super::code::is_word(c)).collect();
        // A schema attribute names the JSON type and computes nothing.
        let is_schema = line.trim_start().starts_with("#[schema(");
        if !code.test[n] && !is_schema && (words.contains(&"f32") || words.contains(&"f64")) {
            let text =
                "use integer thousandths (`Milli`), so that results are identical on every machine";
            found.push(Violation::new(&code.path, n + 1, text));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(path: &str, text: &str) -> usize {
        check(&Code::new(path, text)).len()
    }

    #[test]
    fn impure_calls_and_floats_are_reported() {
        for text in [
            "use std::fs;",
            "use std::{collections::BTreeMap, time::Instant};",
            "let a = std::env::var(\"A\");",
            "let a = uuid::Uuid::now_v7();",
            "let a = Timestamp::now();",
        ] {
            for path in ["src/domain/room.rs", "src/insight/text.rs", "src/store/apply/mod.rs"] {
                assert_eq!(broken(path, text), 1, "{path}: {text}");
            }
            assert_eq!(broken("src/store/journal.rs", text), 0, "{text}");
        }
        assert_eq!(broken("src/domain/room.rs", "fn f(a: f64) {}"), 1);
        assert_eq!(broken("src/insight/text.rs", "let a = 3 as f32;"), 1);
    }

    #[test]
    fn tests_comments_and_the_fixed_point_module_are_exempt() {
        for (path, text) in [
            ("src/domain/room.rs", "#[cfg(test)]\nmod tests {\n    use std::fs;\n    f64::MAX;\n}"),
            ("src/domain/room.rs", "// std::fs::read and f64\nuse std::collections::BTreeMap;"),
            ("src/domain/fixed_point.rs", "let a = 1.0_f64 as f64;"),
            ("src/domain/limit.rs", "let af64b = 1;"),
        ] {
            assert_eq!(broken(path, text), 0, "{path}: {text}");
        }
    }
}
