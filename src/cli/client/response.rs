//! Turns a node's response into a JSON document or an error with an exit code.

use serde_json::Value;

use crate::exit::{CliError, ExitKind};

/// How much of an unexpected response is shown.
const SHOWN_CHARS_MAX: usize = 200;

pub(super) fn read(status: u16, bytes: &[u8]) -> Result<Value, CliError> {
    let body = match bytes {
        [] => Some(Value::Null),
        bytes => serde_json::from_slice(bytes).ok(),
    };
    match (status, body) {
        (200..=299, Some(body)) => Ok(body),
        (400.., Some(problem)) if problem["code"].is_string() => Err(refusal(status, &problem)),
        _ => {
            let text = String::from_utf8_lossy(bytes);
            let shown: String = text.chars().take(SHOWN_CHARS_MAX).collect();
            Err(CliError::new(exit(status), format!("unexpected response (status {status})"))
                .why(shown.replace(char::is_control, " "))
                .next("check that this is the address of a Greenroom node"))
        }
    }
}

/// Converts problem details into an error.
pub(super) fn refusal(status: u16, problem: &Value) -> CliError {
    let code = problem["code"].as_str().unwrap_or_default();
    let detail = problem["detail"].as_str().unwrap_or("the node gave no reason");
    let mut error = CliError::new(exit(status), format!("{detail} ({code})"));
    let fields: Vec<String> = problem["errors"].as_array().map_or_else(Vec::new, |errors| {
        let line = |e: &Value| Some(format!("{}: {}", e["field"].as_str()?, e["detail"].as_str()?));
        errors.iter().filter_map(line).collect()
    });
    // With a single field, the detail already says it.
    if fields.len() > 1 {
        error = error.why(fields.join("\n"));
    }
    match (code, problem["request_id"].as_str()) {
        ("auth.missing" | "auth.expired", _) => {
            error.next("pass an admin's access token with --token, or use --data-dir")
        }
        ("fault", Some(id)) => error.next(format!("look for {id} in the node's log")),
        _ => error,
    }
}

fn exit(status: u16) -> ExitKind {
    match status {
        // These are all worth retrying.
        429 | 502..=504 => ExitKind::Unavailable,
        500.. => ExitKind::Fault,
        400.. => ExitKind::Refused,
        // A success or redirect from something that is not a node.
        _ => ExitKind::Unavailable,
    }
}
