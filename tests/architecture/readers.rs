//! Rule: no text analysis while a database read connection is held. Connections are few and a
//! crafted text can be expensive, so read the rows first and analyse them in `room::analysis_pool`.

use std::ops::Range;

use super::code::{Code, is_word};
use super::names::names;
use super::tree::Violation;

/// The parameter type of code that holds a read connection.
const READER: &str = "&query::Connection";

/// Exempt, because it loads an engine from the state but never runs it.
const KEEPER: &str = "src/room/calibrations.rs";

/// Finds text analysis in functions and closures that hold a read connection.
pub(crate) fn check(code: &Code) -> Vec<Violation> {
    if !code.path.starts_with("src/") || code.path == KEEPER {
        return Vec::new();
    }
    let names = names(code);
    let functions: Vec<&str> = names
        .iter()
        .filter(|name| name.parts.starts_with(&["crate".to_owned(), "insight".to_owned()]))
        .filter_map(|name| name.parts.last())
        .filter(|last| last.starts_with(|c: char| c.is_ascii_lowercase()))
        .map(String::as_str)
        .chain(["engine"])
        .collect();
    let mut found = Vec::new();
    for body in code.find(READER).into_iter().filter_map(|at| body(code, at + READER.len())) {
        for (at, word) in words(code, body).filter(|(at, _)| !code.is_test(*at)) {
            if functions.contains(&word.as_str()) {
                let text = format!(
                    "`{word}` analyses text while a read connection is held; pass the rows to \
                     `compute_from`"
                );
                found.push(Violation::new(&code.path, code.line(at), text));
            }
        }
    }
    found
}

/// The body of the function or closure whose parameter ends at `from`: its block, or its expression
/// if it has no block.
fn body(code: &Code, from: usize) -> Option<Range<usize>> {
    let mut depth = 0_i32;
    let mut inside = false;
    for (at, letter) in code.blanked.iter().enumerate().skip(from) {
        match letter {
            '{' | '(' | '[' => depth += 1,
            '}' | ')' | ']' => depth -= 1,
            _ => {}
        }
        inside |= *letter == '{';
        let ends = match letter {
            '}' => inside && depth <= 0,
            ';' => depth <= 0,
            _ => false,
        };
        if ends {
            return Some(from..at);
        }
    }
    None
}

fn words(code: &Code, range: Range<usize>) -> impl Iterator<Item = (usize, String)> {
    let text = &code.blanked[range.clone()];
    let mut found: Vec<(usize, String)> = Vec::new();
    for (n, letter) in text.iter().enumerate().filter(|(_, letter)| is_word(**letter)) {
        match found.last_mut() {
            Some((at, word)) if *at + word.chars().count() == range.start + n => word.push(*letter),
            _ => found.push((range.start + n, letter.to_string())),
        }
    }
    found.into_iter()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(text: &str) -> usize {
        check(&Code::new("src/api/a.rs", text)).len()
    }

    #[test]
    fn analysis_is_reported_only_inside_a_read() {
        for text in [
            "let read = move |db: &query::Connection| { let a = rows(db)?; Ok(engine.job(&a)) };",
            "let read = |db: &query::Connection| Ok(engine.job(&rows(db)?));",
            "fn read(db: &query::Connection, a: u8) -> Result<(), Fault> { engine.job(&a) }",
            "use crate::insight::coach::{Turn, choose};\nfn a(d: &query::Connection) { choose(1) }",
        ] {
            assert_eq!(broken(text), 1, "{text}");
        }
        for text in [
            "let read = |db: &query::Connection| rows(db);\nlet a = engine.job(&rows);",
            "fn read(db: &query::Connection) -> Vec<Turn> { rows(db) }\nfn a() { engine.job(1) }",
            "use crate::insight::coach::Turn;\nfn a(db: &query::Connection) { Turn::of(db) }",
        ] {
            assert_eq!(broken(text), 0, "{text}");
        }
    }
}
