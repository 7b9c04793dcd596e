//! Rule: the modules in a folder have no import cycles, at any depth, so that they can be read in
//! dependency order.

use std::collections::{BTreeMap, BTreeSet};

use super::code::Code;
use super::names::{Name, names};
use super::tree::Violation;

/// Each module's imports of sibling modules, with the location of the first one.
type Graph = BTreeMap<String, BTreeMap<String, (String, usize)>>;

/// Finds the import cycles in each folder.
pub(crate) fn check(all: &[Code]) -> Vec<Violation> {
    let modules: BTreeSet<Vec<String>> = all
        .iter()
        .filter(|code| code.path.starts_with("src/"))
        .flat_map(|code| {
            let module = code.module();
            (1..=module.len()).map(|n| module[..n].to_vec()).collect::<Vec<_>>()
        })
        .collect();
    let mut folders: BTreeMap<Vec<String>, Graph> = BTreeMap::new();
    for code in all.iter().filter(|code| code.path.starts_with("src/")) {
        let from = code.module();
        if from.is_empty() {
            continue;
        }
        for name in names(code).iter().filter(|name| !code.is_test(name.at)) {
            let Some(to) = target(name) else { continue };
            // Find the deepest common folder, and the two sibling modules in it.
            let shared = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
            let (Some(here), Some(there)) = (from.get(shared), to.get(shared)) else { continue };
            let folder = from[..shared].to_vec();
            if folder.is_empty() || !modules.contains(&to[..=shared]) {
                continue;
            }
            let place = (code.path.clone(), code.line(name.at));
            let graph = folders.entry(folder).or_default();
            graph.entry(here.clone()).or_default().entry(there.clone()).or_insert(place);
        }
    }
    folders.iter().flat_map(|(folder, graph)| cycles(folder, graph)).collect()
}

/// Resolves a path to its crate and modules, if it points into the same crate.
fn target(name: &Name) -> Option<Vec<String>> {
    let mut at = name.module.clone();
    let mut parts = name.parts.iter().map(String::as_str).peekable();
    match parts.next()? {
        "crate" => at.truncate(1),
        "super" => drop(at.pop()),
        "self" => {}
        _ => return None,
    }
    while parts.next_if_eq(&"super").is_some() {
        at.pop();
    }
    at.extend(parts.map(str::to_owned));
    Some(at)
}

/// One violation for each import that closes a cycle.
fn cycles(folder: &[String], graph: &Graph) -> Vec<Violation> {
    let mut found = Vec::new();
    for (from, imports) in graph {
        for (to, (path, line)) in imports {
            // Report each cycle once, at the import in its alphabetically first module.
            if let Some(way) = way(graph, to, from)
                && way.iter().all(|module| from <= module)
            {
                let text = format!(
                    "`{}` has an import cycle: {from} → {}; move the shared code into a module \
                     that imports neither",
                    folder.join("::"),
                    way.join(" → ")
                );
                found.push(Violation::new(path, *line, text));
            }
        }
    }
    found
}

/// The shortest import path from one module to another.
fn way(graph: &Graph, from: &str, to: &str) -> Option<Vec<String>> {
    let mut ways = vec![vec![from.to_owned()]];
    let mut seen = BTreeSet::from([from.to_owned()]);
    let mut next = 0;
    while let Some(way) = ways.get(next).cloned() {
        next += 1;
        let last = way.last()?;
        if last == to {
            return Some(way);
        }
        for module in graph.get(last).into_iter().flat_map(BTreeMap::keys) {
            if seen.insert(module.clone()) {
                ways.push([way.clone(), vec![module.clone()]].concat());
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(files: &[(&str, &str)]) -> Vec<String> {
        let all: Vec<Code> = files.iter().map(|(path, text)| Code::new(path, text)).collect();
        check(&all).iter().map(ToString::to_string).collect()
    }

    #[test]
    fn a_cycle_in_any_notation_is_reported_once() {
        for files in [
            [("src/http/a.rs", "use super::b::X;"), ("src/http/b.rs", "use crate::a;")],
            [("src/http/a/x.rs", "use crate::b;"), ("src/http/b.rs", "use super::a::X;")],
            [("src/api/q/a.rs", "use super::b;"), ("src/api/q/b.rs", "fn f() { super::a::g() }")],
        ] {
            let found = found(&files);
            assert_eq!(found.len(), 1, "{files:?}: {found:?}");
        }
        let three = [
            ("src/http/a.rs", "use super::b::X;"),
            ("src/http/b.rs", "use super::{c::Y, d::Z};"),
            ("src/http/c.rs", "use super::a::Z;"),
            ("src/http/d.rs", ""),
        ];
        assert!(found(&three)[0].contains("a → b → c → a"), "{:?}", found(&three));
    }

    #[test]
    fn one_way_imports_parents_and_tests_are_allowed() {
        for files in [
            [("src/http/a.rs", "use super::b::X;"), ("src/http/b.rs", "use std::fmt;")],
            [("src/http/a.rs", "mod x; use x::Y;"), ("src/http/a/x.rs", "use super::Z;")],
            [
                ("src/http/a.rs", "use super::b::X;"),
                ("src/http/b.rs", "#[cfg(test)] mod tests { use super::super::a::Y; }"),
            ],
        ] {
            assert_eq!(found(&files), Vec::<String>::new(), "{files:?}");
        }
    }
}
