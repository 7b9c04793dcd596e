//! Webhook settings.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::identity_providers::{is_safe_url, list, text};

/// One configured webhook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Webhook {
    /// Its name, which also appears in the delivery log.
    pub name: String,
    /// The receiver's URL.
    pub url: String,
    /// The file with the signing secret.
    pub secret_file: PathBuf,
    /// The events that it subscribes to.
    #[serde(default = "all_events", skip_serializing_if = "are_all_events")]
    pub events: Vec<String>,
}

/// The available events.
pub const EVENTS: [&str; 2] = ["scorecard.submitted", "decision.made"];

fn all_events() -> Vec<String> {
    EVENTS.map(str::to_owned).to_vec()
}

fn are_all_events(events: &[String]) -> bool {
    events == all_events()
}

/// Parses and validates the list of webhooks.
pub(super) fn webhooks(value: &Value) -> Result<Vec<Webhook>, String> {
    let hooks: Vec<Webhook> = list(value)?;
    for (n, webhook) in hooks.iter().enumerate() {
        let numbered = |detail: String| format!("number {}: {detail}", n + 1);
        check(webhook).map_err(numbered)?;
        if hooks[..n].iter().any(|other| other.name == webhook.name) {
            return Err(numbered(format!("the name `{}` is already in the list", webhook.name)));
        }
    }
    Ok(hooks)
}

fn check(webhook: &Webhook) -> Result<(), String> {
    text("name", &webhook.name)?;
    if !is_safe_url(&webhook.url) || webhook.url.contains('#') {
        return Err(format!("`url`: `{}` must be an https address", webhook.url));
    }
    let known = EVENTS.join(", ");
    if webhook.events.is_empty() {
        return Err(format!("`events` must include at least one of {known}"));
    }
    match webhook.events.iter().find(|event| !EVENTS.contains(&event.as_str())) {
        Some(event) => Err(format!("`events`: `{event}` is not one of {known}")),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn webhook_gets_all_events_by_default_and_is_validated() {
        let base = json!({"name": "ATS", "url": "https://ats.example.org/in?a=b",
            "secret_file": "/etc/ats"});
        let read = webhooks(&json!([base])).unwrap();
        assert_eq!(read[0].events, EVENTS);
        assert_eq!(serde_json::to_value(&read).unwrap(), json!([base]), "nothing is added");
        for (name, value, why) in [
            ("name", json!(" "), "name"),
            ("name", json!("a\nb"), "name"),
            ("url", json!("http://ats.example.org/in"), "https"),
            ("url", json!("https://ats.example.org/#in"), "https"),
            ("events", json!([]), "decision.made"),
            ("events", json!(["decision.made", "lunch"]), "lunch"),
            ("secret_file", json!(null), "number 1"),
            ("secret", json!("in clear"), "secret"),
        ] {
            let mut row = base.clone();
            row[name] = value.clone();
            let refused = webhooks(&json!([row])).unwrap_err();
            assert!(refused.contains(why), "{name} = {value}: {refused}");
        }
        assert!(webhooks(&json!([base, base])).unwrap_err().contains("already"));
    }
}
