//! Style rules for source files: size limits, module comments, panics and unfinished work.

use super::code::{Code, is_word};
use super::tree::Violation;

const COLUMNS_MAX: usize = 100;
const FUNCTION_LINES_MAX: usize = 70;
const FILE_LINES_MAX: usize = 400;
const FILE_WITH_TESTS_LINES_MAX: usize = 500;

/// Files exempt from the size limit, each with a reason. Only word lists belong here, not code.
const LONG: &[(&str, &str)] = &[];

/// A file starts with a module comment.
pub(crate) fn check_doc(code: &Code) -> Vec<Violation> {
    let says = |line: &String| line.starts_with("//! ") && line.len() > "//! ".len();
    if code.lines.first().is_some_and(says) {
        return Vec::new();
    }
    let text = "the first line must be a `//! ` comment that says what the file is for";
    vec![Violation::new(&code.path, 1, text)]
}

/// Checks the line width limit.
pub(crate) fn check_columns(code: &Code) -> Vec<Violation> {
    let lines = (1..).zip(&code.lines);
    let wide = lines.map(|(n, line)| (n, line.chars().count()));
    let wide = wide.filter(|(_, columns)| *columns > COLUMNS_MAX);
    wide.map(|(n, columns)| {
        let text = format!("{columns} columns exceed the limit of {COLUMNS_MAX}; break the line");
        Violation::new(&code.path, n, text)
    })
    .collect()
}

/// Checks the function length limit.
pub(crate) fn check_functions(code: &Code) -> Vec<Violation> {
    let functions = code.functions().into_iter();
    let measured = functions.map(|(name, range)| {
        let (from, to) = (code.line(range.start), code.line(range.end));
        (name, from, to - from + 1)
    });
    let long = measured.filter(|(_, _, lines)| *lines > FUNCTION_LINES_MAX);
    long.map(|(name, from, lines)| {
        let text = format!(
            "`{name}` has {lines} lines and the limit is {FUNCTION_LINES_MAX}; extract a step \
             into its own function"
        );
        Violation::new(&code.path, from, text)
    })
    .collect()
}

/// Checks the file length limits.
pub(crate) fn check_size(code: &Code) -> Vec<Violation> {
    let all = code.lines.len();
    let product = code.test.iter().filter(|test| !**test).count();
    let exempt = LONG.iter().any(|(path, _)| *path == code.path);
    let text = if exempt {
        return Vec::new();
    } else if product > FILE_LINES_MAX {
        format!(
            "{product} lines without tests exceed the limit of {FILE_LINES_MAX}; split the file \
             by subject"
        )
    } else if all > FILE_WITH_TESTS_LINES_MAX {
        format!(
            "{all} lines with tests exceed the limit of {FILE_WITH_TESTS_LINES_MAX}; move the \
             tests into the module's `tests.rs`, or split the file by subject"
        )
    } else {
        return Vec::new();
    };
    vec![Violation::new(&code.path, 0, text)]
}

/// Outside tests, code may panic only on a named invariant.
pub(crate) fn check_panics(code: &Code) -> Vec<Violation> {
    if !code.path.starts_with("src/") {
        return Vec::new();
    }
    let mut found = Vec::new();
    let mut note = |at: usize, text: &str| {
        if !code.is_test(at) {
            found.push(Violation::new(&code.path, code.line(at), text));
        }
    };
    for call in [".unwrap()", ".unwrap_err()"] {
        for at in code.find(call) {
            note(
                at,
                "handle the error, or use `expect(\"invariant: …\")` to say why it cannot happen",
            );
        }
    }
    for at in code.find("panic!") {
        let before = at.checked_sub(1).map_or(' ', |before| code.blanked[before]);
        if !is_word(before) {
            note(at, "return an error, or use `assert!` for a programming error");
        }
    }
    for at in code.find(".expect(") {
        let given: String = code.letters[at + ".expect(".len()..].iter().take(200).collect();
        let given = given.trim_start();
        if given.starts_with('"') && !given.starts_with("\"invariant: ") {
            note(at, "start the message with `invariant: ` and say why it holds");
        }
    }
    found
}

/// Finds unfinished code and disabled tests.
pub(crate) fn check_leftovers(code: &Code) -> Vec<Violation> {
    let mut found = Vec::new();
    for call in ["todo!", "unimplemented!", "dbg!", "#[ignore", "#[path"] {
        for at in code.find(call) {
            let before = at.checked_sub(1).map_or(' ', |before| code.blanked[before]);
            // These files use `#[path]` to include their modules or to share test code.
            let shares = [
                "src/inference/models/speech/tests.rs",
                "tests/architecture.rs",
                "tests/bench/calls.rs",
                "tests/bench/failover.rs",
                "tests/bench/keys.rs",
                "tests/bench/reads.rs",
                "tests/bench/rooms/main.rs",
                "tests/bench/spine.rs",
            ];
            let own = call == "#[path" && shares.contains(&code.path.as_str());
            if !is_word(before) && !own {
                let text = format!("`{call}` must not be committed; finish or remove it");
                found.push(Violation::new(&code.path, code.line(at), text));
            }
        }
    }
    for (n, line) in (1..).zip(&code.lines) {
        let mut words = line.split(|c: char| !is_word(c));
        if words.any(|word| MARKS.contains(&word)) {
            let text =
                "finish the work, or open an issue and describe what is missing in a sentence";
            found.push(Violation::new(&code.path, n, text));
        }
    }
    found
}

/// Markers of unfinished work, split so that this file does not contain them.
const MARKS: [&str; 3] = [concat!("TO", "DO"), concat!("FIX", "ME"), concat!("XX", "X")];

#[cfg(test)]
mod tests {
    use super::*;

    fn code(text: &str) -> Code {
        Code::new("src/room/task.rs", text)
    }

    #[test]
    fn a_file_without_purpose_is_reported() {
        for wrong in ["", "fn a() {}", "//!\n", "//! \n", "\n//! Late.", "// No doc."] {
            assert_eq!(check_doc(&code(wrong)).len(), 1, "{wrong:?}");
        }
        assert!(check_doc(&code("//! Tasks.\n")).is_empty());
    }

    #[test]
    fn columns_are_counted_in_characters() {
        assert!(check_columns(&code(&"é".repeat(100))).is_empty());
        let found = check_columns(&code(&format!("\n{}", "é".repeat(101))));
        assert_eq!(found[0].line, 2);
    }

    #[test]
    fn only_long_functions_are_reported() {
        let function = |lines: usize| format!("fn a() {{\n{}}}\n", "    b();\n".repeat(lines - 2));
        assert!(check_functions(&code(&function(70).repeat(3))).is_empty());
        let found = check_functions(&code(&format!("{}{}", function(10), function(71))));
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].line, 11);
        let hidden = format!("fn a() {{\n// }}\n{}}}\n", "    \"}\";\n".repeat(70));
        assert_eq!(check_functions(&code(&hidden)).len(), 1);
    }

    #[test]
    fn tests_do_not_count_as_product() {
        let tests =
            |lines: usize| format!("#[cfg(test)]\nmod tests {{\n{}}}\n", "\n".repeat(lines));
        assert!(check_size(&code(&("\n".repeat(400) + &tests(90)))).is_empty());
        assert_eq!(check_size(&code(&"\n".repeat(401))).len(), 1);
        assert_eq!(check_size(&code(&("\n".repeat(300) + &tests(200)))).len(), 1);
        let mut whole = code(&"\n".repeat(450));
        whole.test.fill(true);
        assert!(check_size(&whole).is_empty());
    }

    #[test]
    fn a_panic_without_an_invariant_is_reported() {
        for wrong in [
            "a.unwrap();",
            "a\n    .unwrap();",
            "panic!(\"x\");",
            "a.expect(\"should work\");",
            "a.expect(\n    \"should work\",\n);",
        ] {
            assert_eq!(check_panics(&code(wrong)).len(), 1, "{wrong}");
        }
        for right in [
            "#[cfg(test)]\nmod tests {\n    fn a() { b.unwrap(); panic!(); }\n}",
            "a.expect(\"invariant: made above\");",
            "a.unwrap_or(b); // .unwrap()",
            "let a = \".unwrap() panic!\";",
        ] {
            assert!(check_panics(&code(right)).is_empty(), "{right}");
        }
    }

    #[test]
    fn unfinished_code_is_reported() {
        for wrong in [
            "todo!()",
            "dbg!(a);",
            "unimplemented!();",
            "#[ignore]\nfn a() {}",
            "#[path = \"x.rs\"]\nmod x;",
            concat!("// TO", "DO: later"),
            concat!("/* FIX", "ME */"),
        ] {
            assert_eq!(check_leftovers(&code(wrong)).len(), 1, "{wrong}");
        }
        let right = "// Nothing to do: the todos are done.\nlet my_dbg = \"dbg!\";";
        assert!(check_leftovers(&code(right)).is_empty());
    }
}
