//! The facts of an HTTP response, and of what a command prints.

use std::io::{Cursor, read_to_string};

use serde_json::Value;

use super::facts::{Facts, without_ids};
use crate::api::Reply;

/// Headers of every response. One fact says that all are there, which keeps fixtures short.
const STANDARD_HEADERS: [&str; 5] = [
    "content-security-policy",
    "permissions-policy",
    "referrer-policy",
    "x-content-type-options",
    "x-request-id",
];

/// Headers that belong to the connection.
const TRANSPORT_HEADERS: [&str; 4] = ["connection", "content-length", "date", "transfer-encoding"];

/// Adds the media type, the names of headers and cookies, the error code and the body's shape.
pub(super) fn describe(facts: &mut Facts, subject: &str, reply: &Reply) {
    if STANDARD_HEADERS.iter().all(|name| reply.headers.contains_key(*name)) {
        facts.add(subject, ".headers", "standard");
    }
    for (name, value) in &reply.headers {
        let first = value.to_str().unwrap().split([';', '=']).next().unwrap();
        match name.as_str() {
            "content-type" => facts.add(subject, ".type", first),
            "set-cookie" => facts.add(subject, ".cookies", first),
            name if STANDARD_HEADERS.contains(&name) || TRANSPORT_HEADERS.contains(&name) => {}
            name => facts.add(subject, ".headers", name),
        }
    }
    match reply.header("content-type").split(';').next().unwrap() {
        "application/problem+json" => {
            facts.add(subject, ".code", reply.json()["code"].as_str().unwrap());
            facts.add_shape(subject, ".body", &reply.json());
        }
        // The OpenAPI document has facts of its own.
        "application/json" if reply.json().get("openapi").is_some() => {}
        "application/json" | "application/jwk-set+json" => {
            facts.add_shape(subject, ".body", &reply.json());
        }
        "application/zip" => archive(facts, subject, &reply.body),
        "text/csv" => columns(facts, subject, &reply.text()),
        _ => {}
    }
}

/// Adds the shape of the JSON values in a text, and returns the last one. Other text has none.
pub(super) fn json_values(facts: &mut Facts, subject: &str, path: &str, text: &str) -> Value {
    let values = serde_json::Deserializer::from_str(text).into_iter::<Value>();
    let values = values.collect::<Result<Vec<_>, _>>().unwrap_or_default();
    values.iter().for_each(|value| facts.add_shape(subject, path, value));
    values.into_iter().next_back().unwrap_or_default()
}

fn archive(facts: &mut Facts, subject: &str, bytes: &[u8]) {
    let mut archive = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
    for n in 0..archive.len() {
        let file = archive.by_index(n).unwrap();
        let path = format!(".{}", without_ids(&String::from_utf8_lossy(file.name_raw())));
        facts.add(subject, &path, "file");
        json_values(facts, subject, &path, &read_to_string(file).unwrap_or_default());
    }
}

/// Programs read a column by its name or by its position, so both are facts.
fn columns(facts: &mut Facts, subject: &str, text: &str) {
    let heading = text.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    for (n, name) in (1..).zip(heading.split(',')) {
        facts.add(subject, &format!(".column{n}"), name.trim_matches('"'));
    }
}
