//! `doctor --support`: writes a redacted support bundle that is safe to share.
//!
//! **Invariant:** user-entered text is omitted or redacted. Only numeric, boolean and enumerated
//! settings are included. Other setting values and this machine's names are replaced by
//! placeholders wherever they appear.

use std::fs::File;
use std::io::{self, Write};
use std::net::IpAddr;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

use greenroom_config::definitions::{SETTINGS, SettingType};
use greenroom_config::help_and_template::show_json;
use greenroom_config::settings::Settings;
use serde_json::{Value, json};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::installation::{Installation, NodeDiagnostics};
use super::node::notes;

/// The number of crash reports included.
const NOTES_MAX: usize = 5;

/// Shorter values are not redacted, because they occur in ordinary text.
const REDACTED_CHARS_MIN: usize = 4;

/// The minimum length of a token. Code identifiers are shorter or have fewer digits.
const TOKEN_CHARS_MIN: usize = 24;

/// The lowest uid of a human user.
const FIRST_PERSON: u32 = 1_000;

/// Text settings that identify no one.
const HARMLESS: [&str; 1] = ["log.filter"];

/// Writes the bundle to a new file.
pub(super) fn write(
    file: &Path,
    checks: &Value,
    installation: Option<&Installation>,
    node: Option<&NodeDiagnostics>,
) -> io::Result<()> {
    let redactor = Redactor::for_installation(installation, node);
    let file = File::options().write(true).create_new(true).mode(0o600).open(file)?;
    let mut zip = ZipWriter::new(file);
    let mut add = |name: &str, text: String| -> io::Result<()> {
        let options = SimpleFileOptions::default().unix_permissions(0o600);
        zip.start_file(name, options).map_err(io::Error::other)?;
        zip.write_all(redactor.redact(&text).as_bytes())
    };
    add("checks.json", format!("{checks:#}"))?;
    add("versions.json", format!("{:#}", versions()))?;
    if let Some(installation) = installation {
        add("settings.json", format!("{:#}", describe_settings(&installation.settings)))?;
        for (_, name) in notes(installation.data_dir()).iter().rev().take(NOTES_MAX) {
            let note =
                std::fs::read_to_string(installation.data_dir().join(name)).unwrap_or_default();
            add(name, without_words(&note))?;
        }
    }
    if let Some(node) = node {
        let mut report = node.report.clone();
        // The probe token grants nothing, but support does not need it.
        report["way"].take();
        add("node.json", format!("{report:#}"))?;
        add("overview.json", format!("{:#}", node.overview))?;
        add("metrics.txt", node.metrics.clone())?;
    }
    zip.finish().map_err(io::Error::other)?.sync_all()
}

fn versions() -> Value {
    let read = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
    let system = read("/etc/os-release");
    let name = system.lines().find_map(|line| line.strip_prefix("PRETTY_NAME="));
    json!({
        "greenroom": env!("CARGO_PKG_VERSION"),
        "system": name.unwrap_or_default().trim_matches('"'),
        "kernel": read("/proc/sys/kernel/osrelease").trim(),
        "processor": std::env::consts::ARCH,
    })
}

/// Each setting with its origin, and its value unless that is free text.
fn describe_settings(settings: &Settings) -> Value {
    let all = show_json(settings);
    let rows =
        all["settings"].as_array().into_iter().flatten().zip(SETTINGS).map(|(row, setting)| {
            let plain = matches!(
                setting.takes,
                SettingType::Address
                    | SettingType::Switch
                    | SettingType::Choice(_)
                    | SettingType::Number(..)
            );
            let value = match plain || HARMLESS.contains(&setting.key) {
                true => row["value"].clone(),
                false if row["value"].is_null() => Value::Null,
                false => json!("(set)"),
            };
            let origin = row["origin"].as_str().unwrap_or_default();
            let origin = if origin.contains(':') { "file" } else { origin };
            json!({"key": setting.key, "value": value, "origin": origin})
        });
    Value::Array(rows.collect())
}

/// Removes the panic message from a crash report, because it may quote user text.
fn without_words(note: &str) -> String {
    let (before, rest) = note.split_once("What:").unwrap_or((note, ""));
    // Use the last match, because the message may contain another.
    let place = rest.rfind("\nWhere:").map_or("", |at| &rest[at + 1..]);
    format!("{before}What:   (left out)\n{place}")
}

/// The values to redact with their placeholders, longest first.
struct Redactor(Vec<(String, String)>);

impl Redactor {
    fn for_installation(
        installation: Option<&Installation>,
        node: Option<&NodeDiagnostics>,
    ) -> Redactor {
        let mut words = names(node.map(NodeDiagnostics::nodes).unwrap_or_default());
        let read = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
        words.push((read("/proc/sys/kernel/hostname").trim().to_owned(), "(machine)".to_owned()));
        for line in read("/etc/passwd").lines() {
            let fields: Vec<&str> = line.split(':').collect();
            let id = fields.get(2).and_then(|id| id.parse::<u32>().ok());
            if id.is_some_and(|id| (FIRST_PERSON..65_534).contains(&id)) {
                words.push((fields[0].to_owned(), "(account)".to_owned()));
            }
        }
        if let Some(installation) = installation {
            let all = show_json(&installation.settings);
            let rows = all["settings"].as_array().into_iter().flatten().zip(SETTINGS);
            for (row, setting) in rows {
                if matches!(
                    setting.takes,
                    SettingType::Path
                        | SettingType::Origin
                        | SettingType::Origins
                        | SettingType::Names
                        | SettingType::Tables
                ) || setting.takes == SettingType::Text && !HARMLESS.contains(&setting.key)
                {
                    gather(&row["value"], &format!("({})", setting.key), &mut words);
                }
            }
            let file = installation.file.iter().map(|path| path.display().to_string());
            words.extend(file.map(|path| (path, "(settings file)".to_owned())));
        }
        let is_harmless =
            |word: &str| word == "greenroom" || word.chars().count() < REDACTED_CHARS_MIN;
        words.retain(|(word, _)| !is_harmless(word));
        words.sort_by_key(|(word, _)| std::cmp::Reverse(word.len()));
        Redactor(words)
    }

    fn redact(&self, text: &str) -> String {
        let mut text = text.to_owned();
        // Single words are matched only whole (below), because a host may be called `rooms`.
        for (words, replacement) in self.0.iter().filter(|(words, _)| !words.chars().all(inner)) {
            text = text.replace(words.as_str(), replacement);
        }
        let mut page = String::with_capacity(text.len());
        let mut rest = text.as_str();
        while let Some(from) = rest.find(inner) {
            let (between, word) = rest.split_at(from);
            let (word, after) = word.split_at(word.find(|c: char| !inner(c)).unwrap_or(word.len()));
            page += between;
            let bare = word.trim_end_matches('.');
            page += if let Some((_, replacement)) = self.0.iter().find(|(known, _)| known == bare) {
                replacement
            } else if word.contains('@') {
                "(address)"
            } else if is_token(word) {
                "(token)"
            } else {
                word
            };
            rest = after;
        }
        page + rest
    }
}

/// The host names of the cluster's nodes. IP addresses are kept, as they reveal only the network.
fn names(nodes: &[Value]) -> Vec<(String, String)> {
    let mut words = Vec::new();
    for node in nodes {
        for at in [&node["address"], &node["http"]].into_iter().filter_map(Value::as_str) {
            let host = at.rsplit("//").next().unwrap_or_default().trim_end_matches('/');
            let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
            if host.trim_matches(['[', ']']).parse::<IpAddr>().is_err() {
                words.push((host.to_owned(), format!("(node {})", node["id"])));
            }
        }
    }
    words
}

/// Collects a setting's string values, and the host of each URL separately.
fn gather(value: &Value, replacement: &str, words: &mut Vec<(String, String)>) {
    match value {
        Value::String(text) => {
            if let Some((_, rest)) = text.split_once("://") {
                let host = rest.split(['/', ':', '?']).next().unwrap_or_default();
                words.push((host.to_owned(), replacement.to_owned()));
            }
            words.push((text.clone(), replacement.to_owned()));
        }
        Value::Array(items) => items.iter().for_each(|item| gather(item, replacement, words)),
        Value::Object(fields) => fields.values().for_each(|item| gather(item, replacement, words)),
        _ => {}
    }
}

/// Whether a character can be part of a word.
fn inner(c: char) -> bool {
    c.is_alphanumeric() || "-_.+@%".contains(c)
}

/// Whether a word looks like a token: long, with letters and several digits, and no dot.
fn is_token(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    let letters = word.bytes().any(|byte| byte.is_ascii_alphabetic());
    word.len() >= TOKEN_CHARS_MIN && digits >= 3 && letters && !word.contains('.')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_addresses_and_tokens_are_redacted() {
        let words = [("rooms.lighthouse.example".to_owned(), "(public_url)".to_owned())];
        let redactor = Redactor(words.to_vec());
        for (text, covered) in [
            ("to https://rooms.lighthouse.example/a", "to https://(public_url)/a"),
            ("<ada.lovelace@lighthouse.example>, 3", "<(address)>, 3"),
            ("Bearer grt_AZrQx7Kp2mN8vB4tY6wE1uI9oP3s", "Bearer (token)"),
            ("greenroom_tls_certificate_end_timestamp_seconds 12.5", ""),
            ("2026-12-23T02:00:00.000Z at 10.0.0.1:8080", ""),
            ("core::panicking::panic_fmt at /src/a.rs:12:5", ""),
        ] {
            let wanted = if covered.is_empty() { text } else { covered };
            assert_eq!(redactor.redact(text), wanted);
        }
    }

    #[test]
    fn peer_host_names_are_redacted() {
        let nodes = [
            json!({"id": 1, "address": "10.0.0.1:8081", "http": "https://[fd00::1]:8443"}),
            json!({"id": 2, "address": "two.lighthouse.example:8081", "http": null}),
        ];
        let covered = [("two.lighthouse.example".to_owned(), "(node 2)".to_owned())];
        assert_eq!(names(&nodes), covered);
    }

    #[test]
    fn multi_line_panic_message_is_omitted() {
        let note = "Greenroom 1 stopped.\nWhat:   inside 'I led\nWhere: in Lisbon' of `x`\n\
            Where:  src/a.rs:1:2\nThread: main\n\n0: f\n";
        let left = without_words(note);
        assert_eq!(
            left,
            "Greenroom 1 stopped.\nWhat:   (left out)\nWhere:  src/a.rs:1:2\nThread: main\n\n0: f\n"
        );
    }
}
