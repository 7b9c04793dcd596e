//! The import's first pass, which determines which ids in the stores are people.
//!
//! The legacy system stored a context per person and, by mistake, one per socket under the socket's
//! random id. Sessions held over a socket use that id and mostly have no owner. An id therefore
//! counts as a person only with evidence: a session or feedback entry names it as its owner, or its
//! context has data that only a signed-in user could have saved.

use std::collections::{HashMap, HashSet};

use greenroom_domain::limit;
use serde::Deserialize;
use serde_json::Value;
use uuid::Uuid;

use super::LegacyStore;
use super::json_stream::{self, ScannedEntry};

/// The evidence collected from all stores.
#[derive(Default)]
pub(super) struct OwnerSurvey {
    /// The number of bytes scanned.
    pub(super) bytes: u64,
    /// Ids that appear as an owner.
    owners: HashSet<String>,
    /// Session ids.
    sessions: HashSet<String>,
    /// The person linked to each session; `None` if there are several.
    hints: HashMap<String, Option<String>>,
}

/// The fields of a session that this pass needs.
#[derive(Deserialize)]
struct SessionOwner {
    #[serde(default)]
    user_id: Value,
}

impl OwnerSurvey {
    /// Collects evidence from one entry. Unreadable entries are ignored.
    pub(super) fn observe(&mut self, kind: LegacyStore, row: &ScannedEntry) {
        let (Ok(name), Ok(bytes)) = (&row.name, &row.value) else { return };
        match kind {
            LegacyStore::Context => {
                let Ok(context) = json_stream::parse::<Value>(bytes) else { return };
                let history = list(&context["interview_history"]);
                // A history also lists sessions that the person only viewed, so this is just a
                // hint.
                for entry in history.iter().chain([&context["interview"]]) {
                    self.note(&entry["session_id"], name);
                }
            }
            LegacyStore::Session => {
                self.sessions.insert(name.clone());
                let record = json_stream::parse::<SessionOwner>(bytes);
                let owner = record.ok().and_then(|named| owner_in(&named.user_id).ok().flatten());
                self.owners.extend(owner);
            }
            LegacyStore::Feedback => {
                self.owners.insert(name.clone());
                let items = json_stream::parse::<Value>(bytes).unwrap_or_default();
                for item in list(&items) {
                    self.note(&item["session_id"], name);
                }
            }
        }
    }

    fn note(&mut self, session: &Value, user: &str) {
        let Some(session) = session.as_str().filter(|session| *session != user) else { return };
        let known = self.hints.entry(session.to_owned()).or_insert_with(|| Some(user.to_owned()));
        if known.as_deref() != Some(user) {
            *known = None;
        }
    }

    /// Whether a context belongs to a person and not to a socket.
    pub(super) fn is_person(&self, name: &str, context: &Value) -> bool {
        if is_anonymous(name) {
            return false;
        }
        // Socket ids are always UUIDs, but people's ids may be too.
        if self.owners.contains(name) || Uuid::try_parse(name).is_err() {
            return true;
        }
        if self.sessions.contains(name) {
            return false;
        }
        let has_words = |field: &str| context[field].as_str().is_some_and(|t| !t.trim().is_empty());
        let of_others = |entry: &Value| entry["session_id"].as_str().is_some_and(|id| id != name);
        has_words("resume_text")
            || has_words("job_description")
            || of_others(&context["interview"])
            || list(&context["interview_history"]).iter().any(of_others)
            || list(&context["credibility_history"]).iter().any(of_others)
    }

    /// The person linked to a session, if there is exactly one.
    pub(super) fn hint(&self, session: &str) -> Option<String> {
        let user = self.hints.get(session).cloned().flatten();
        user.filter(|user| user.len() <= limit::NAME_BYTES_MAX)
    }
}

/// The owner named in a session record.
pub(super) fn owner(record: &Value) -> Result<Option<String>, String> {
    owner_in(&record["user_id"])
}

fn owner_in(value: &Value) -> Result<Option<String>, String> {
    match value {
        Value::Null => Ok(None),
        Value::String(name) => Ok(Some(name.trim().to_owned()).filter(|name| !is_anonymous(name))),
        Value::Number(name) => Ok(Some(name.to_string())),
        _ => Err("user_id is not a string or number".to_owned()),
    }
}

/// Whether an id is a placeholder for "no user". Importing it would merge all anonymous users into
/// one person.
pub(super) fn is_anonymous(name: &str) -> bool {
    ["", "None", "null", "undefined", "anonymous"].contains(&name)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const SOCKET: &str = "3f0d2c1e-5a4b-4c3d-8e2f-1a2b3c4d5e6f";
    const PERSON: &str = "7a1b2c3d-4e5f-4a6b-9c8d-0e1f2a3b4c5d";

    fn surveyed(rows: &[(LegacyStore, &str, Value)]) -> OwnerSurvey {
        let mut survey = OwnerSurvey::default();
        for (kind, name, value) in rows {
            let (name, value) = (Ok((*name).to_owned()), Ok(value.to_string().into_bytes()));
            survey.observe(*kind, &ScannedEntry { name, value, line: 1 });
        }
        survey
    }

    #[test]
    fn context_belongs_to_a_person_only_with_evidence() {
        let survey = surveyed(&[
            (LegacyStore::Session, SOCKET, json!({"user_id": null})),
            (LegacyStore::Session, "s", json!({"user_id": PERSON})),
        ]);
        let blank = json!({"resume_text": "", "company_mode": "general"});
        let own = json!({"interview": {"session_id": SOCKET}});
        assert!(survey.is_person(PERSON, &blank), "a session is theirs");
        assert!(survey.is_person("ada", &blank), "no socket is called so");
        assert!(!survey.is_person(SOCKET, &json!({"resume_text": "left by a socket"})));
        let none = OwnerSurvey::default();
        assert!(!none.is_person("None", &json!({"resume_text": "of whoever was not signed in"})));
        assert!(!none.is_person(SOCKET, &blank) && !none.is_person(SOCKET, &own));
        for words in [
            json!({"resume_text": "Baker"}),
            json!({"job_description": "Bake."}),
            json!({"interview_history": [{"session_id": "s"}]}),
        ] {
            assert!(none.is_person(SOCKET, &words), "{words}");
        }
    }

    #[test]
    fn owner_hint_requires_exactly_one_related_user() {
        let held = |session: &str| json!({"interview_history": [{"session_id": session}]});
        let survey = surveyed(&[
            (LegacyStore::Context, "ada", held("one")),
            (LegacyStore::Feedback, "ada", json!([{"session_id": "one"}, {"session_id": "two"}])),
            (LegacyStore::Context, "sam", held("two")),
        ]);
        assert_eq!(survey.hint("one").as_deref(), Some("ada"));
        assert_eq!((survey.hint("two"), survey.hint("three")), (None, None));
    }
}
