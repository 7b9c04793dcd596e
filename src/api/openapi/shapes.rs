//! What the route table does not say of a route: answers that are no JSON, and what may stand
//! behind its `?`. `tests/schema` asks a running node whether it is true.

use serde_json::{Value, json};

/// Lists that come in pages.
const LISTS: [&str; 19] = [
    "/api/v1/interviews",
    "/api/v1/interviews/{id}/notes",
    "/api/v1/interviews/{id}/readings",
    "/api/v1/interviews/{id}/shares",
    "/api/v1/people",
    "/api/v1/people/{id}/tokens",
    "/api/v1/positions",
    "/api/v1/kits",
    "/api/v1/calibrations",
    "/api/v1/auth/oidc",
    "/api/v1/me/feedback",
    "/api/v1/me/ledger",
    "/api/v1/me/sessions",
    "/api/v1/me/tokens",
    "/api/v1/admin/backups",
    "/api/v1/admin/erasures",
    "/api/v1/admin/holds",
    "/api/v1/admin/imports",
    "/api/v1/admin/notices",
];

/// The media types of a good answer.
pub(crate) fn media(method: &str, path: &str) -> &'static [&'static str] {
    match (method, path) {
        ("GET", "/livez" | "/readyz") => &["text/plain"],
        ("GET", "/metrics") => &["application/openmetrics-text"],
        ("GET", "/api/docs") => &["text/html"],
        ("GET", "/api/docs/viewer.js") => &["text/javascript"],
        ("GET", "/api/docs/viewer.css") => &["text/css"],
        ("GET", "/api/v1/admin/backup") => &["application/octet-stream"],
        ("GET", "/api/v1/me/export") => &["application/zip"],
        ("GET", "/api/v1/me/cv") => &[
            "application/pdf",
            "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            "text/plain",
            "text/markdown",
        ],
        ("GET", "/api/v1/interviews/{id}/invite.ics" | "/api/v1/calendars/{token}") => {
            &["text/calendar"]
        }
        ("GET", "/api/v1/kits/{id}/file") => &["application/toml", "application/yaml", "text/csv"],
        ("GET", "/api/v1/positions/{id}/candidates/{person}/record") => {
            &["application/json", "text/csv", "text/html"]
        }
        ("GET", "/api/v1/fairness") => &["application/json", "text/csv"],
        ("GET", "/api/v1/interviews/{id}/export") => {
            &["application/json", "text/csv", "text/markdown", "text/html"]
        }
        _ => &["application/json"],
    }
}

/// The file in a form.
pub(crate) fn file(path: &str) -> Value {
    let media_type = match path {
        "/api/v1/speech" => "audio/wav",
        _ => "text/plain",
    };
    json!({"type": "string", "contentMediaType": media_type})
}

/// What a read may be asked for behind its `?`.
pub(crate) fn query(method: &str, path: &str) -> Vec<Value> {
    let text = json!({"type": "string"});
    let limit = ("limit", "How many items at most", json!({"type": "integer", "minimum": 1}));
    let stale = ("stale", "`ok`: this node's own state will do", text.clone());
    let given: Vec<(&str, &str, Value)> = match (method, path) {
        ("GET", path) if LISTS.contains(&path) => {
            vec![limit, ("cursor", "`next` of the page before", text), stale]
        }
        ("GET", "/api/v1/admin/audit") => {
            let row = json!({"type": "integer"});
            vec![
                limit,
                ("cursor", "`next` of the page before", row.clone()),
                ("after", "Only rows after this one, oldest first", row),
                ("action", "Only rows of this action, without `after`", text),
                stale,
            ]
        }
        ("GET", "/api/v1/interviews/{id}/events") => {
            let seq = json!({"type": "integer", "minimum": 0});
            let cursor = ("cursor", "The same, as other lists call it", seq.clone());
            vec![("after", "The last seq that is known", seq), cursor, limit, stale]
        }
        ("GET", "/api/v1/interviews/{id}/export") => {
            let formats = json!({"type": "string", "enum": ["json", "csv", "md", "html"]});
            vec![("format", "`json` if it is left out", formats), stale]
        }
        ("GET", "/api/v1/me/readiness") => {
            vec![("calibration", "Which index; `core` if it is left out", text), stale]
        }
        ("GET", "/api/v1/speech" | "/api/v1/admin/overview" | "/api/v1/admin/history") => {
            vec![stale]
        }
        ("GET", "/api/v1/modes") => vec![("mode", "The weights in this mode too", text), stale],
        ("GET", "/api/v1/calibrations/{version}/drift") => {
            vec![("against", "The version to compare with", text), stale]
        }
        _ => of_hiring(method, path),
    };
    given
        .into_iter()
        .map(|(name, description, schema)| {
            json!({"name": name, "in": "query", "required": false, "description": description,
                "schema": schema})
        })
        .collect()
}

fn of_hiring(method: &str, path: &str) -> Vec<(&'static str, &'static str, Value)> {
    let text = json!({"type": "string"});
    let number = json!({"type": "integer", "minimum": 1});
    let stale = ("stale", "`ok`: this node's own state will do", text.clone());
    let one_of = |formats: [&str; 3]| json!({"type": "string", "enum": formats});
    let version = ("version", "The newest if it is left out", number.clone());
    match (method, path) {
        ("GET", "/api/v1/kits/{id}") => vec![version, stale],
        ("GET", "/api/v1/kits/{id}/file") => {
            vec![
                ("format", "`toml` if it is left out", one_of(["toml", "yaml", "csv"])),
                version,
                stale,
            ]
        }
        ("GET", "/api/v1/kits/{id}/changes") => {
            vec![("from", "A version", number.clone()), ("to", "Another one", number), stale]
        }
        ("GET", "/api/v1/positions/{id}/candidates/{person}/record") => {
            vec![("format", "`json` if it is left out", one_of(["json", "csv", "html"])), stale]
        }
        ("GET", "/api/v1/interviews/{id}/appointment") => {
            let about = "`false` leaves out the emails and their guest links";
            vec![("letters", about, json!({"type": "boolean"}))]
        }
        ("GET", "/api/v1/reliability") => vec![
            ("kit_id", "Only interviews with this kit", text.clone()),
            ("from", "Ended on this day or later", text.clone()),
            ("to", "Ended on this day or earlier", text),
            stale,
        ],
        ("GET", "/api/v1/fairness") => vec![
            ("position_id", "Only candidates of this position", text.clone()),
            ("format", "`csv` for a table", text),
            stale,
        ],
        _ => Vec::new(),
    }
}

/// Bodies that `domain` reads itself.
pub(crate) fn bodies() -> [(&'static str, Value); 3] {
    let text = || json!({"type": "string"});
    let rating = json!({
        "type": "object", "required": ["competency"],
        "properties": {
            "competency": text(),
            "rating": {"type": ["integer", "null"], "minimum": 1, "maximum": 5},
            "not_assessed": {"type": "boolean"}, "evidence": text(),
        },
    });
    let recommendation = json!({
        "type": ["string", "null"], "enum": ["strong_no", "no", "yes", "strong_yes", null],
    });
    let card = json!({
        "type": "object", "description": "What is left out stays as it is.",
        "properties": {
            "ratings": {"type": "array", "items": rating}, "recommendation": recommendation,
            "summary": text(), "private_note": text(),
        },
    });
    let adjustments = json!({
        "type": "object", "description": "What a candidate needs.",
        "properties": {
            "more_time": {"type": "integer", "enum": [0, 25, 50, 100]},
            "text_only": {"type": "boolean"}, "no_delivery": {"type": "boolean"}, "note": text(),
        },
    });
    let own = |description: &str| json!({"type": ["string", "null"], "description": description});
    let demographics = json!({
        "type": "object", "description": "Who a candidate is, as far as they say so.",
        "properties": {"sex": own("See GET"), "ethnicity": own("See GET")},
    });
    [("CardPatch", card), ("Adjustments", adjustments), ("Demographics", demographics)]
}
