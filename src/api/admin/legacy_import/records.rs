//! Converts rows of the legacy system's stores into import items.

use std::collections::BTreeMap;

use greenroom_cluster::fresh;
use greenroom_domain::command::NewPerson;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{FeedbackId, InterviewId, PersonId};
use greenroom_domain::legacy_import::{
    ImportItem, ImportedFeedback, ImportedPerson, ImportedPractice, NO_ADDRESS, NO_NAME,
};
use greenroom_domain::limit::{self, import as bounds};
use greenroom_domain::person::{BY_INTERVIEW, CandidateContext, Role};
use greenroom_domain::refusal::{FieldError, Refusal};
use greenroom_domain::text_validation::{self, Email};
use greenroom_domain::time::Time;
use greenroom_insight::Calibration;
use greenroom_insight::reports::readiness::legacy::record::{self, LegacySession};
use greenroom_store::query::legacy_import::UnownedRecord;
use serde::Deserialize;
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::{ImportRowBody, ImportUserBody};

/// The context for converting rows.
pub(super) struct LegacyParser<'a> {
    /// The active calibration, which defines the valid modes.
    pub(super) calibration: &'a Calibration,
    /// The current time.
    pub(super) now: Time,
}

/// The external issuer whose subjects are the legacy user ids.
pub(super) struct LegacyIssuer {
    pub(super) name: String,
    /// Whether the request named the issuer. Otherwise it was taken from the settings.
    pub(super) is_said: bool,
}

/// Converted rows, each an item or the reason why it is invalid, and their owners.
pub(super) struct ImportBatch {
    pub(super) people: Vec<ImportedPerson>,
    pub(super) rows: Vec<Result<ImportItem, String>>,
}

/// The context fields that map to fields of `CandidateContext`.
const PLACED: [&str; 4] = ["resume_text", "job_description", "company_mode", "assist"];

impl LegacyParser<'_> {
    /// Converts rows and collects their owners.
    pub(super) fn batch(
        &self,
        rows: &[ImportRowBody],
        known: &[ImportUserBody],
        issuer: Option<&LegacyIssuer>,
    ) -> Result<ImportBatch, Refusal> {
        let mut addresses: BTreeMap<&str, (Email, Option<String>)> = BTreeMap::new();
        for one in known {
            let email = Email::parse("people", &one.email).map_err(refused)?;
            let name =
                text_validation::optional_name("people", one.name.as_deref()).map_err(refused)?;
            addresses.insert(&one.user_id, (email, name));
        }
        let mut people: BTreeMap<String, ImportedPerson> = BTreeMap::new();
        let mut read = Vec::with_capacity(rows.len());
        for row in rows {
            let item = self.item(&row.kind, &row.id, row.user_id.is_some(), &row.record);
            let item = item.and_then(|item| {
                let subject = row.user_id.as_deref().map(subject).transpose()?;
                let hint = row.hint.as_deref().and_then(|hint| self::subject(hint).ok());
                Ok(ImportItem { subject, hint, ..item })
            });
            if let Ok(ImportItem { subject: Some(subject), .. }) = &item
                && !people.contains_key(subject)
            {
                let known = addresses.get(subject.as_str()).cloned();
                people.insert(subject.clone(), newcomer(subject, issuer, known)?);
            }
            read.push(item);
        }
        Ok(ImportBatch { people: people.into_values().collect(), rows: read })
    }

    /// Converts a stored unowned record that now has an owner.
    pub(super) fn ready(&self, one: &UnownedRecord) -> Result<ImportItem, String> {
        let record: Value = serde_json::from_str(&one.body).map_err(|error| error.to_string())?;
        self.item(&one.kind, &one.name, true, &record)
    }

    fn item(
        &self,
        kind: &str,
        name: &str,
        owned: bool,
        record: &Value,
    ) -> Result<ImportItem, String> {
        let name = text_validation::key("id", name, bounds::NAME_BYTES_MAX).map_err(said)?;
        let object = record.as_object().ok_or("it is not a JSON object")?;
        let item = ImportItem {
            id: trace(kind, &name),
            kind: kind.to_owned(),
            name,
            at: self.now,
            subject: None,
            hint: None,
            context: None,
            practice: None,
            judgement: None,
            kept: None,
        };
        let item = match kind {
            "context" => self.context(item, object)?,
            "session" => self.session(item, object, record)?,
            "feedback" => self.feedback(item, object, record)?,
            _ => return Err("its kind is not context, session or feedback".to_owned()),
        };
        match owned {
            true => Ok(item),
            // The legacy system left an empty context for every socket.
            false if kind == "context" && !object.iter().any(says_something) => {
                Err("it is empty and has no owner".to_owned())
            }
            // Keep the raw record, which is converted again once it has an owner.
            false => {
                let kept = Some(record.to_string());
                Ok(ImportItem { context: None, practice: None, judgement: None, kept, ..item })
            }
        }
    }

    fn context(&self, item: ImportItem, object: &Map<String, Value>) -> Result<ImportItem, String> {
        let cv = record::text(object, "resume_text", limit::CV_BYTES_MAX)?;
        let job = record::text(object, "job_description", limit::JOB_DESCRIPTION_BYTES_MAX)?;
        let mode = record::text(object, "company_mode", limit::NAME_BYTES_MAX)?;
        // The legacy system ignored unknown modes too.
        let mode = mode
            .map(|mode| mode.to_lowercase())
            .filter(|mode| self.calibration.check_mode(mode).is_ok());
        let blank = CandidateContext::blank();
        let help = object.get("assist").and_then(|assist| assist.get("intensity"));
        let help = help.and_then(|help| Milli::deserialize(help).ok());
        let help = help.and_then(|help| u8::try_from((help.0 / 1_000).clamp(1, 3)).ok());
        let context = CandidateContext {
            cv_text: cv.unwrap_or_default(),
            job_description: job.unwrap_or_default(),
            mode: mode.unwrap_or(blank.mode),
            assist_intensity: help.unwrap_or(blank.assist_intensity),
            target_role: blank.target_role,
        };
        let rest = object
            .iter()
            .filter(|(name, value)| !PLACED.contains(&name.as_str()) && !is_blank(value));
        let rest: Map<String, Value> = rest.map(|(k, v)| (k.clone(), v.clone())).collect();
        let kept = (!rest.is_empty()).then(|| Value::Object(rest).to_string());
        Ok(ImportItem { context: Some(Box::new(context)), kept, ..item })
    }

    fn session(
        &self,
        item: ImportItem,
        object: &Map<String, Value>,
        record: &Value,
    ) -> Result<ImportItem, String> {
        let past = LegacySession::read(record)?;
        self.check_time("generated_at", past.at)?;
        let own = record::text(object, "session_id", bounds::NAME_BYTES_MAX)?;
        if own.is_some_and(|own| own != item.name) {
            return Err("its session_id does not match its key in the store".to_owned());
        }
        let role = text_validation::optional_name("role", past.role.as_deref()).map_err(said)?;
        let id = InterviewId(at_time(past.at, item.id));
        let report = serde_json::to_string(&past.report(&id.to_string()));
        let title = match &role {
            Some(role) => shortened(&format!("Earlier practice: {role}")),
            None => "Earlier practice".to_owned(),
        };
        let (score, report) = (past.score, report.map_err(|error| error.to_string())?);
        let practice = Some(Box::new(ImportedPractice { id, title, role, score, report }));
        Ok(ImportItem { at: past.at, practice, ..item })
    }

    fn feedback(
        &self,
        item: ImportItem,
        object: &Map<String, Value>,
        record: &Value,
    ) -> Result<ImportItem, String> {
        let session = record::text(object, "session_id", bounds::NAME_BYTES_MAX)?;
        let session = session.ok_or("session_id is missing")?;
        let at = record::time(object, "created_at")?;
        self.check_time("created_at", at)?;
        let accurate = object.get("felt_accuracy").and_then(Value::as_bool);
        let judgement = ImportedFeedback {
            id: FeedbackId(at_time(at, item.id)),
            session: trace("session", &session),
            accurate: accurate.ok_or("felt_accuracy is neither true nor false")?,
            note: record::text(object, "note", limit::FEEDBACK_BYTES_MAX)?,
        };
        // The legacy readiness index has no field in the feedback, so keep the raw record.
        Ok(ImportItem { at, judgement: Some(judgement), kept: Some(record.to_string()), ..item })
    }

    fn check_time(&self, name: &str, at: Time) -> Result<(), String> {
        match at > self.now.plus_ms(bounds::AHEAD_MS) {
            true => Err(format!("{name} is in the future")),
            false => Ok(()),
        }
    }
}

fn said(error: FieldError) -> String {
    format!("{} {}", error.field, error.detail)
}

fn refused(error: FieldError) -> Refusal {
    Refusal::fields(vec![error])
}

fn subject(name: &str) -> Result<String, String> {
    text_validation::key("user_id", name, limit::NAME_BYTES_MAX).map_err(said)
}

/// Whether a context field contains text worth keeping.
fn says_something((name, value): (&String, &Value)) -> bool {
    fn has_words(value: &Value) -> bool {
        match value {
            Value::String(text) => !text.trim().is_empty(),
            Value::Array(items) => items.iter().any(has_words),
            Value::Object(fields) => fields.values().any(has_words),
            Value::Null | Value::Bool(_) | Value::Number(_) => false,
        }
    }
    name != "company_mode" && has_words(value)
}

fn is_blank(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(fields) => fields.values().all(is_blank),
        Value::Bool(_) | Value::Number(_) => false,
    }
}

/// Truncates a title, because a role with a prefix can exceed the name limit.
fn shortened(title: &str) -> String {
    let ends = title.char_indices().map(|(at, letter)| at + letter.len_utf8());
    let end = ends.take_while(|end| *end <= limit::NAME_BYTES_MAX).last().unwrap_or_default();
    title[..end].trim_end().to_owned()
}

/// Builds the account for a legacy user id.
fn newcomer(
    subject: &str,
    issuer: Option<&LegacyIssuer>,
    known: Option<(Email, Option<String>)>,
) -> Result<ImportedPerson, Refusal> {
    let id = trace("person", subject);
    // An issuer that was only assumed may use `7` or `ada` for another person. UUIDs are unique.
    let issuer = issuer.filter(|issuer| issuer.is_said || Uuid::try_parse(subject).is_ok());
    let (email, name) = match known {
        Some((email, name)) => (email, name),
        None => {
            let stand_in = format!("{}{NO_ADDRESS}", id.simple());
            (Email::parse("user_id", &stand_in).map_err(refused)?, None)
        }
    };
    // A prefix is enough to recognise a UUID, but a name or an email address is needed whole.
    let called: String = match Uuid::try_parse(subject) {
        Ok(_) => subject.chars().take(8).collect(),
        Err(_) => text_validation::in_one_line(subject),
    };
    let person = NewPerson {
        id: PersonId(fresh()),
        email,
        display_name: name.unwrap_or_else(|| shortened(&format!("{NO_NAME} ({called})"))),
        role: Role::Candidate,
        password_hash: None,
        // People with an issuer need no invitation. The others have not been invited yet.
        invite_expires_at: issuer.is_none().then_some(BY_INTERVIEW),
    };
    let issuer = issuer.map(|issuer| issuer.name.clone());
    Ok(ImportedPerson { id, subject: subject.to_owned(), issuer, person })
}

/// Derives a deterministic id, so that every import gives a record the same one.
fn trace(kind: &str, name: &str) -> Uuid {
    let hash = Sha256::digest(format!("greenroom import\0{kind}\0{name}"));
    let mut bytes = [0; 16];
    bytes.copy_from_slice(&hash[..16]);
    marked(bytes, 8)
}

/// Derives a deterministic id that sorts by `at`.
fn at_time(at: Time, trace: Uuid) -> Uuid {
    let mut bytes = *trace.as_bytes();
    bytes[..6].copy_from_slice(&at.0.to_be_bytes()[2..]);
    marked(bytes, 7)
}

/// Sets the version and variant bits (RFC 9562).
fn marked(mut bytes: [u8; 16], version: u8) -> Uuid {
    bytes[6] = bytes[6] & 0x0f | version << 4;
    bytes[8] = bytes[8] & 0x3f | 0x80;
    Uuid::from_bytes(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_id_that_others_may_have_opens_an_account_only_if_somebody_has_said_so() {
        const RANDOM: &str = "7a1b2c3d-4e5f-4a6b-9c8d-0e1f2a3b4c5d";
        for (subject, is_said, opens) in
            [(RANDOM, false, true), ("7", false, false), ("7", true, true)]
        {
            let issuer = LegacyIssuer { name: "https://id.example.org".to_owned(), is_said };
            let made = newcomer(subject, Some(&issuer), None).unwrap();
            let needs_link = made.person.invite_expires_at.is_some();
            assert_eq!((made.issuer.is_some(), needs_link), (opens, !opens), "{subject} {is_said}");
        }
    }
}
