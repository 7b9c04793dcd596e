//! Rule: each third-party crate is used only in its own folders, so that it can be replaced in one
//! place.

use super::code::Code;
use super::names::names;
use super::tree::Violation;

/// A third-party crate and the paths that may use it. `src/store` covers the folder and
/// `src/store.rs`.
type Home = (&'static str, &'static [&'static str]);

/// Crates that are restricted to certain paths.
const HOMES: &[Home] = &[
    ("rusqlite", &["src/store"]),
    (
        "rustix",
        &[
            "src/store",
            "src/child_process",
            "src/media",
            "src/speech",
            "src/api/content",
            "src/cli/serve",
        ],
    ),
    ("pdfboss_core", &["src/documents"]),
    ("pdfboss_text", &["src/documents"]),
    ("calamine", &["src/documents"]),
    ("chardetng", &["src/tables/encoding.rs"]),
    ("encoding_rs", &["src/tables", "src/documents/rtf.rs"]),
    ("mail_parser", &["src/tables/people"]),
    ("quick_xml", &["src/documents"]),
    ("icu_normalizer", &["src/documents", "src/domain/search.rs"]),
    ("miniz_oxide", &["src/insight/calibration"]),
    ("zip", &["src/documents", "src/export", "src/cli/doctor"]),
    ("calcard", &["src/export/icalendar"]),
    ("symphonia", &["src/speech/audio"]),
    ("hound", &["src/speech/audio"]),
    ("rubato", &["src/speech/audio"]),
    ("earshot", &["src/speech/vad"]),
    ("faer", &["src/speech/whisper", "src/tensor"]),
    ("pulp", &["src/speech/whisper", "src/tensor"]),
    ("str0m", &["src/media"]),
    ("socket2", &["src/media"]),
    ("crc32c", &["src/store"]),
    ("openraft", &["src/cluster"]),
    ("rcgen", &["src/cluster", "src/http/tls"]),
    ("x509_parser", &["src/http/tls"]),
    ("time", &["src/http/tls"]),
    // The cluster listener, the HTTPS listener, the outbound HTTP client, and CLI commands that
    // connect to a remote node.
    ("rustls", &["src/cluster", "src/clients/http", "src/http/tls", "src/cli/client"]),
    ("tokio_rustls", &["src/cluster", "src/http/tls", "src/cli/client"]),
    ("rustls_native_certs", &["src/clients/http"]),
    // By default it follows redirects and proxies; only this module turns both off.
    ("reqwest", &["src/clients/http"]),
    ("idna", &["src/config/mail.rs"]),
    ("lettre", &["src/clients/notifications"]),
    ("axum", &["src/clients", "src/http", "src/api"]),
    ("rust_embed", &["src/api"]),
    ("serde_path_to_error", &["src/http"]),
    ("tower", &["src/http"]),
    // The API, and the types that appear in its responses.
    (
        "utoipa",
        &[
            "src/api",
            "src/http/router",
            "src/http/extract/pagination.rs",
            "src/stats",
            "src/tables",
            "src/domain",
            "src/insight",
            "src/room",
            "src/store/query",
        ],
    ),
    // The CLI and the demo connect to a node like any other client.
    ("hyper", &["src/http", "src/cli"]),
    ("hyper_util", &["src/http", "src/cli"]),
    ("http_body_util", &["src/http", "src/cli"]),
    ("tokio_tungstenite", &["src/http", "src/cli"]),
    ("clap", &["src/cli", "src/main.rs"]),
    ("clap_complete", &["src/cli/completions.rs"]),
    ("clap_mangen", &["src/cli/man.rs"]),
    ("sd_notify", &["src/cli/serve"]),
    ("ipnet", &["src/config"]),
    ("strsim", &["src/config"]),
    ("listenfd", &["src/cli/serve/socket_activation.rs"]),
    ("indicatif", &["src/cli", "src/main.rs"]),
    ("jsonwebtoken", &["src/auth"]),
    ("argon2", &["src/auth"]),
    ("governor", &["src/auth"]),
    ("aws_lc_rs", &["src/auth"]),
    // Settings, kits, calibrations and the demo script.
    (
        "toml",
        &["src/config", "src/kits", "src/insight/calibration", "src/cli/demo", "src/toml_depth"],
    ),
    ("toml_parser", &["src/toml_depth"]),
    ("serde_saphyr", &["src/kits/file"]),
    ("prometheus_client", &["src/telemetry"]),
    ("tracing_subscriber", &["src/telemetry"]),
    ("unicode_segmentation", &["src/insight"]),
    ("unicode_properties", &["src/domain/text_validation.rs"]),
];

/// General-purpose crates that any folder may use.
const SHARED: &[&str] = &[
    "base64",
    "bytes",
    "futures_util",
    "jiff",
    "serde",
    "serde_json",
    "sha2",
    "tempfile",
    "thiserror",
    "tokio",
    "tracing",
    "uuid",
];

/// Folders that may use only the listed crates.
const CLOSED: &[Home] = &[
    (
        "src/domain",
        &["icu_normalizer", "jiff", "serde", "serde_json", "unicode_properties", "utoipa", "uuid"],
    ),
    // Its weights are embedded in compressed form.
    (
        "src/insight",
        &[
            "miniz_oxide",
            "serde",
            "serde_json",
            "sha2",
            "thiserror",
            "toml",
            "unicode_segmentation",
            "utoipa",
        ],
    ),
];

/// Finds uses of crates outside their allowed paths.
pub(crate) fn check(code: &Code) -> Vec<Violation> {
    let mut found: Vec<Violation> = Vec::new();
    for name in names(code) {
        for text in complaints(&code.path, &name.parts[0]) {
            let line = code.line(name.at);
            // Report a `use` group once, however many items it imports.
            if !found.iter().any(|seen| seen.line == line && seen.text == text) {
                found.push(Violation::new(&code.path, line, text));
            }
        }
    }
    found
}

fn complaints(path: &str, first: &str) -> Vec<String> {
    let mut found = Vec::new();
    let home = HOMES.iter().find(|(krate, _)| *krate == first);
    if let Some((_, homes)) = home
        && path.starts_with("src/")
        && !homes.iter().any(|home| lies_in(path, home))
    {
        found.push(format!(
            "the crate `{first}` may only be used in {}; call that module's API, or add what you \
             need to it",
            homes.join(", ")
        ));
    }
    let known = home.is_some() || SHARED.contains(&first);
    for (folder, crates) in CLOSED {
        if found.is_empty() && known && lies_in(path, folder) && !crates.contains(&first) {
            found.push(format!(
                "`{folder}` may only use the crates {}; move this code to a higher layer",
                crates.join(", ")
            ));
        }
    }
    found
}

/// Finds dependencies that are listed in neither `HOMES` nor `SHARED`.
pub(crate) fn check_manifest(manifest: &str) -> Vec<Violation> {
    let table: toml::Table = manifest.parse().expect("Cargo.toml is TOML");
    let none = toml::Table::new();
    let dependencies = table.get("dependencies").and_then(toml::Value::as_table);
    let names = dependencies.unwrap_or(&none).keys();
    let names = names.map(|name| name.replace('-', "_"));
    let lost = names.filter(|name| {
        let at_home = HOMES.iter().any(|(krate, _)| krate == name);
        !at_home && !SHARED.contains(&name.as_str())
    });
    lost.map(|name| {
        let text = format!(
            "the dependency `{name}` has no allowed folder; add it to tests/architecture/crates.rs"
        );
        Violation::new("Cargo.toml", 0, text)
    })
    .collect()
}

/// Whether `path` is `home` itself, `home.rs`, or inside the folder `home`.
pub(crate) fn lies_in(path: &str, home: &str) -> bool {
    let rest = path.strip_prefix(home);
    rest.is_some_and(|rest| rest.is_empty() || rest == ".rs" || rest.starts_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broken(path: &str, text: &str) -> usize {
        check(&Code::new(path, text)).len()
    }

    #[test]
    fn a_crate_away_from_home_is_seen() {
        for (path, text) in [
            ("src/room/hub.rs", "use rusqlite::Connection;"),
            ("src/store/mod.rs", "use openraft;"),
            ("src/store/storehouse.rs", "use axum::{Router, routing::get};"),
            ("src/http/mod.rs", "fn f() { rusqlite::params![1]; }"),
            ("src/httpd/mod.rs", "use axum::Router;"),
            ("src/config/mod.rs", "#[derive(clap::Parser)] struct A;"),
            ("src/cli/setup.rs", "use toml::Table;"),
            ("src/store/mod.rs", "#[cfg(test)] mod tests { use hyper::Request; }"),
            ("src/domain/room.rs", "use tokio::sync::mpsc;"),
            ("src/domain/room.rs", "#[derive(thiserror::Error)] enum E {}"),
            ("src/insight/engine.rs", "use tracing::info;"),
        ] {
            assert_eq!(broken(path, text), 1, "{path}: {text}");
        }
    }

    #[test]
    fn a_crate_at_home_is_free() {
        for (path, text) in [
            ("src/store/apply/mod.rs", "use rusqlite::Connection;"),
            ("src/telemetry.rs", "use prometheus_client::registry::Registry;"),
            ("src/insight/calibration.rs", "toml::from_str(text)"),
            ("src/insight/calibration/tests.rs", "use toml::Table;"),
            ("src/main.rs", "use clap::Parser;"),
            ("src/domain/time.rs", "use jiff::Timestamp; use serde::Serialize;"),
            ("src/domain/time.rs", "// axum::Router\nlet a = \"rusqlite::x\";"),
            ("tests/it/main.rs", "use hyper::Request;"),
        ] {
            assert_eq!(broken(path, text), 0, "{path}: {text}");
        }
    }

    #[test]
    fn a_new_dependency_needs_a_place() {
        let manifest = "[dependencies]\naxum = \"1\"\ntower-http = { version = \"1\" }\n";
        let found = check_manifest(manifest);
        assert_eq!(found.len(), 1);
        assert!(found[0].text.contains("tower_http"));
    }
}
