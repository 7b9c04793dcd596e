//! Rule: a top-level module imports only from itself and from lower layers.

use super::code::Code;
use super::names::{Name, names};
use super::tree::Violation;

/// The layers, lowest first. Each may import from those before it.
pub(crate) const FOLDERS: [&str; 25] = [
    "domain",
    "stats",
    "toml_depth",
    "insight",
    "tables",
    "config",
    "kits",
    "pool",
    "child_process",
    "tensor",
    "speech",
    "entailment",
    "store",
    "documents",
    "cluster",
    "auth",
    "room",
    "media",
    "export",
    "jobs",
    "clients",
    "http",
    "notify",
    "api",
    "cli",
];

/// On the same layer as `config`. It may import `domain`, and `config` and later layers may import
/// it.
pub(crate) const BESIDE: &str = "telemetry";

/// Finds imports that break the layer order.
pub(crate) fn check(code: &Code) -> Vec<Violation> {
    if !code.path.starts_with("src/") {
        return Vec::new();
    }
    let module = code.module();
    // `main.rs` and `lib.rs` may use any module.
    let Some(from) = module.first() else {
        return Vec::new();
    };
    if place(from).is_none() {
        let text = format!(
            "`{from}` is not a known layer; move the file into the module for its subject, or add \
             the new module here and in ARCHITECTURE.md"
        );
        return vec![Violation::new(&code.path, 0, text)];
    }
    let named = names(code);
    let broken = named.iter().filter(|name| !code.is_released_path(name.at)).filter_map(|name| {
        let to = target(name)?;
        let text = complaint(from, &to)?;
        Some(Violation::new(&code.path, code.line(name.at), text))
    });
    broken.collect()
}

fn complaint(from: &str, to: &str) -> Option<String> {
    if from == to {
        return None;
    }
    if place(to).is_none() {
        return Some(format!(
            "`crate::{to}` is not a known layer; import the item from the module that defines it"
        ));
    }
    (!may_import(from, to)).then(|| {
        format!(
            "`{from}` may not import from the higher layer `{to}`; move the item to a lower \
             layer, or let the higher layer call this one"
        )
    })
}

fn may_import(from: &str, to: &str) -> bool {
    match (place(from), place(to)) {
        _ if from == BESIDE => to == "domain",
        (from, _) if to == BESIDE => from >= place("config"),
        (Some(from), Some(to)) => to < from,
        _ => false,
    }
}

/// A folder's position in the layer order. `BESIDE` has the position of `config`.
fn place(folder: &str) -> Option<usize> {
    let folder = if folder == BESIDE { "config" } else { folder };
    FOLDERS.iter().position(|known| *known == folder)
}

/// The top-level module that a path points to, or `None` unless it starts with `crate`, `super` or
/// `self`.
fn target(name: &Name) -> Option<String> {
    let mut module = name.module.as_slice();
    let mut parts = name.parts.iter().map(String::as_str).peekable();
    match parts.next()? {
        "crate" => return parts.next().map(str::to_owned),
        "super" => module = &module[..module.len().saturating_sub(1)],
        "self" => {}
        _ => return None,
    }
    while parts.next_if_eq(&"super").is_some() {
        module = &module[..module.len().saturating_sub(1)];
    }
    match module.first() {
        Some(folder) => Some(folder.clone()),
        None => parts.next().map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(path: &str, text: &str) -> usize {
        check(&Code::new(path, text)).len()
    }

    #[test]
    fn every_way_down_is_seen() {
        for (path, text) in [
            ("src/domain/room.rs", "use crate::store::Store;"),
            ("src/domain/room.rs", "use super::super::http::router;"),
            ("src/domain/mod.rs", "use super::insight::Engine;"),
            ("src/room/task.rs", "use crate::{domain::id, http::Door};"),
            ("src/room/task.rs", "fn f() { crate::jobs::export::render(); }"),
            ("src/room/task.rs", "#[cfg(test)] mod tests { use super::super::super::cli::X; }"),
            ("src/insight/a/b.rs", "pub type A = Vec<crate::config::Settings>;"),
            ("src/insight/a/b.rs", "use crate::telemetry::Metrics;"),
            ("src/telemetry/metrics.rs", "use crate::config::Settings;"),
            ("src/telemetry.rs", "use crate::insight::Engine;"),
            ("src/store/mod.rs", "use crate::*;"),
            ("src/store/mod.rs", "use crate::shared::Thing;"),
            ("src/shared/mod.rs", ""),
            ("src/lost.rs", ""),
        ] {
            assert_eq!(broken(path, text), 1, "{path}: {text}");
        }
    }

    #[test]
    fn ways_up_and_around_the_own_folder_are_free() {
        for (path, text) in [
            ("src/cli/serve.rs", "use crate::{http, room::hub, telemetry};"),
            ("src/store/mod.rs", "use crate::telemetry::Metrics;"),
            ("src/telemetry.rs", "use crate::domain::limit;"),
            ("src/room/task.rs", "use super::hub; use crate::room::view; use self::x::y;"),
            ("src/room/task.rs", "#[cfg(test)] mod tests { use super::super::hub; use super::*; }"),
            ("src/domain/id.rs", "// crate::store\nlet a = \"crate::store::x\";"),
            ("src/domain/id.rs", "pub(in crate::domain) fn f() { serde::a::b() }"),
            ("src/main.rs", "use greenroom::cli; use crate::anything;"),
            ("src/lib.rs", "pub mod domain;"),
            ("src/config/mod.rs", "#[doc(hidden)]\npub use crate::kits;"),
            ("tests/it/main.rs", "use crate::server::Server;"),
        ] {
            assert_eq!(broken(path, text), 0, "{path}: {text}");
        }
    }
}
