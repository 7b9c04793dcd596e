//! Parses a session record of the legacy system and converts it to a report.
//!
//! **Invariant:** metrics keep their legacy names and values. Nothing that the legacy system did
//! not store, above all the answers, is invented.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::CalibrationId;
use greenroom_domain::limit;
use greenroom_domain::text_validation::in_one_line;
use greenroom_domain::time::Time;
use serde::Deserialize;
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};

use super::{LegacyMetrics, NAME};
use crate::reports::report::{Report, ReportInput, TimelineEntry, build};

/// A finished legacy session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LegacySession {
    /// When its metrics were computed.
    pub at: Time,
    /// The role's name.
    pub role: Option<String>,
    /// Its legacy score.
    pub score: Option<Milli>,
    decision: Option<String>,
    strengths: Vec<String>,
    risks: Vec<String>,
    figures: BTreeMap<String, Option<Milli>>,
    questions: Vec<LegacyQuestion>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct LegacyQuestion {
    text: String,
    figures: BTreeMap<String, Milli>,
}

const OF_100: Milli = Milli::whole(100);

/// A higher count in one session is an error.
const COUNT_MAX: Milli = Milli::whole(1_000_000);

/// The session metrics by legacy name, each with its maximum.
const FIGURES: [(&str, Milli); 10] = [
    ("metric_usage_score", OF_100),
    ("ownership_clarity_score", OF_100),
    ("tradeoff_depth_score", OF_100),
    ("contradictions_detected", COUNT_MAX),
    ("drift_frequency", COUNT_MAX),
    ("metric_inflation_flags", COUNT_MAX),
    ("confidence_drop_moments", COUNT_MAX),
    ("assist_high_severity_spikes", COUNT_MAX),
    ("rambling_bursts", COUNT_MAX),
    ("speaking_time_ratio", COUNT_MAX),
];

/// The per-question metrics.
const OF_QUESTION: [&str; 6] =
    ["confidence", "clarity", "communication", "technical", "metric_signal", "rambling"];

/// Maximum strengths, or risks, in one session.
const NAMED_MAX: usize = 20;

/// The definition of `seed-v1`. Reports identify it by the hash of this text.
const DEFINITION: &str = "seed-v1: credibility 26, structure 18, pressure 16, figures 16, \
    consistency 12, risk 12, of 100";

const NOTE: &str = "These figures were imported from your previous system, under their original \
     names. Greenroom did not compute them, so compare them with each other and not with \
     Greenroom scores.";

const LIMITS: &str = "The previous system did not store the answers, so these figures cannot be \
     traced to quotes. They say nothing about ability, honesty or success in a job.";

impl LegacySession {
    /// Parses one record.
    ///
    /// # Errors
    ///
    /// Names the invalid field.
    pub fn read(record: &Value) -> Result<LegacySession, String> {
        let record = record.as_object().ok_or("it is not a JSON object")?;
        let summary = record.get("summary").and_then(Value::as_object);
        let summary = summary.ok_or("summary is missing or not a JSON object")?;
        let mut figures = BTreeMap::new();
        for (name, most) in FIGURES {
            figures.insert(name.to_owned(), figure(summary, name, most)?);
        }
        Ok(LegacySession {
            at: time(record, "generated_at")?,
            role: text(record, "role", limit::NAME_BYTES_MAX)?
                .map(|role| in_one_line(&role))
                .filter(|role| !role.is_empty()),
            score: figure(summary, "score", OF_100)?,
            decision: text(summary, "decision", limit::QUESTION_BYTES_MAX)?,
            strengths: texts(summary, "strengths")?,
            risks: texts(summary, "risk_flags")?,
            figures,
            questions: questions(record)?,
        })
    }

    /// Converts it to the report of the interview with this id.
    pub fn report(&self, interview_id: &str) -> Report {
        let calibration = CalibrationId {
            version: NAME.to_owned(),
            sha256: Sha256::digest(DEFINITION).iter().map(|b| format!("{b:02x}")).collect(),
        };
        let timeline = (1..).zip(&self.questions).map(|(n, question): (u32, _)| TimelineEntry {
            seq: None,
            at: None,
            kind: "question".to_owned(),
            question_id: n.to_string(),
            answer_id: None,
            score: None,
            words: None,
            label: question.text.clone(),
            figures: question.figures.clone(),
        });
        Report {
            interview_id: interview_id.to_owned(),
            kind: "practice".to_owned(),
            role: self.role.clone(),
            finished_at: Some(self.at.to_string()),
            calibration: Some(calibration),
            calibration_note: Some(NOTE.to_owned()),
            in_words: self.in_words(),
            score: self.score,
            summary: self.figures.clone(),
            timeline: timeline.collect(),
            limits: LIMITS.to_owned(),
            ..build(&ReportInput::default())
        }
    }

    /// The legacy verdict, strengths and risks as text.
    fn in_words(&self) -> String {
        let named = |what: &str, all: &[String]| {
            (!all.is_empty()).then(|| format!("{what}: {}.", all.join(", ")))
        };
        let decision = self.decision.as_ref();
        let parts = [
            decision.map(|decision| format!("The previous system's verdict was “{decision}”.")),
            named("Strengths", &self.strengths),
            named("Risks", &self.risks),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Parses a timestamp in Unix seconds, the format of all legacy stores.
///
/// # Errors
///
/// The field is missing or not a timestamp.
pub fn time(object: &Map<String, Value>, name: &str) -> Result<Time, String> {
    let value = object.get(name).filter(|value| !value.is_null());
    let value = value.ok_or_else(|| format!("{name} is missing"))?;
    match number(value) {
        // Thousandths of a second are `Time`'s milliseconds.
        Some(seconds) if seconds > Milli::ZERO => Ok(Time(seconds.0)),
        _ => Err(format!("{name} is not a time in seconds since 1970")),
    }
}

/// A number, which some rows store as a string.
fn number(value: &Value) -> Option<Milli> {
    match value.as_str() {
        Some(text) => serde_json::from_str(text.trim()).ok(),
        None => Milli::deserialize(value).ok(),
    }
}

/// Parses an optional text; blank is `None`. Removes the NULs that PDF extraction leaves in a CV.
///
/// # Errors
///
/// The field is not a string, or too long.
pub fn text(
    object: &Map<String, Value>,
    name: &str,
    bytes_max: usize,
) -> Result<Option<String>, String> {
    match object.get(name) {
        None | Some(Value::Null) => Ok(None),
        Some(Value::String(text)) if text.len() > bytes_max => {
            Err(format!("{name} has more than {bytes_max} bytes"))
        }
        Some(Value::String(text)) => {
            Ok(Some(text.replace('\0', "").trim().to_owned()).filter(|text| !text.is_empty()))
        }
        Some(_) => Err(format!("{name} is not a string")),
    }
}

fn figure(object: &Map<String, Value>, name: &str, most: Milli) -> Result<Option<Milli>, String> {
    let Some(value) = object.get(name).filter(|value| !value.is_null()) else { return Ok(None) };
    match number(value) {
        Some(figure) if (Milli::ZERO..=most).contains(&figure) => Ok(Some(figure)),
        _ => Err(format!("summary.{name} is not a number from 0 to {}", most.0 / 1_000)),
    }
}

fn texts(object: &Map<String, Value>, name: &str) -> Result<Vec<String>, String> {
    let wrong = || format!("summary.{name} is not a list of short strings");
    let items = match object.get(name) {
        None | Some(Value::Null) => return Ok(Vec::new()),
        Some(value) => value.as_array().ok_or_else(wrong)?,
    };
    let text = |item: &Value| {
        let text = item.as_str().filter(|text| text.len() <= limit::QUESTION_BYTES_MAX);
        text.map(|text| text.replace('\0', "")).ok_or_else(wrong)
    };
    if items.len() > NAMED_MAX { Err(wrong()) } else { items.iter().map(text).collect() }
}

fn questions(record: &Map<String, Value>) -> Result<Vec<LegacyQuestion>, String> {
    let items = match record.get("timeline") {
        None | Some(Value::Null) => return Ok(Vec::new()),
        Some(value) => value.as_array().ok_or("timeline is not a list")?,
    };
    if items.len() > limit::QUESTIONS_PER_INTERVIEW_MAX {
        return Err(format!("timeline has more than {} items", limit::QUESTIONS_PER_INTERVIEW_MAX));
    }
    let question = |item: &Value| {
        let item = item.as_object().ok_or("an item of timeline is not a JSON object")?;
        let question = text(item, "question", limit::ANSWER_BYTES_MAX)?;
        let figures = OF_QUESTION.into_iter().filter_map(|name| {
            let value = item.get(name)?;
            let figure = match value.as_bool() {
                Some(yes) => Milli::whole(i64::from(yes)),
                None => number(value)?,
            };
            Some((name.to_owned(), figure))
        });
        Ok(LegacyQuestion { text: question.unwrap_or_default(), figures: figures.collect() })
    };
    items.iter().map(question).collect()
}

/// The legacy metrics of an imported session; `None` for a practice held in Greenroom.
pub(super) fn session(report: &Report) -> Option<LegacyMetrics> {
    if report.calibration.as_ref().is_none_or(|calibration| calibration.version != NAME) {
        return None;
    }
    let figure = |name: &str| report.summary.get(name).copied().flatten().unwrap_or_default();
    let count = |name: &str| u32::try_from(figure(name).0 / 1_000).unwrap_or(u32::MAX);
    Some(LegacyMetrics {
        score: report.score.unwrap_or_default(),
        metric_usage: figure("metric_usage_score"),
        ownership: figure("ownership_clarity_score"),
        trade_off: figure("tradeoff_depth_score"),
        contradictions: count("contradictions_detected"),
        drift: figure("drift_frequency"),
        inflation_flags: count("metric_inflation_flags"),
        confidence_drops: count("confidence_drop_moments"),
        assist_spikes: count("assist_high_severity_spikes"),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::reports::readiness::legacy::{self, from_sessions};

    fn record() -> Value {
        json!({
            "session_id": "s", "role": "devops", "generated_at": 1_739_785_200.25,
            "summary": {
                "decision": "Hire", "score": 74, "strengths": ["Clear ownership"],
                "risk_flags": [], "contradictions_detected": 1, "metric_usage_score": 78.0,
                "metric_inflation_flags": 0, "ownership_clarity_score": 72,
                "tradeoff_depth_score": 56, "drift_frequency": 0.14, "speaking_time_ratio": 0.6,
                "confidence_drop_moments": 0, "assist_high_severity_spikes": 0,
            },
            "timeline": [{"index": 1, "question": "Why?", "clarity": 61.5, "rambling": true}],
        })
    }

    /// The legacy golden vector `anxious`, round-tripped through a stored report.
    #[test]
    fn imported_session_reproduces_the_legacy_index_exactly() {
        let read = LegacySession::read(&record()).unwrap();
        let stored = serde_json::to_string(&read.report("i")).unwrap();
        let report: Report = serde_json::from_str(&stored).unwrap();
        let session = legacy::session(&report);
        for (mode, index) in [("general", 84_030), ("google", 79_910), ("amazon", 80_650)] {
            assert_eq!(from_sessions(&[session], mode).index, Some(Milli(index)), "{mode}");
        }
        assert_eq!(report.finished_at.as_deref(), Some("2025-02-17T09:40:00.250Z"));
        assert_eq!(
            report.in_words,
            "The previous system's verdict was “Hire”. Strengths: Clear ownership."
        );
        assert!(report.answers.is_empty() && report.baseline.is_none());
        let figures = &report.timeline[0].figures;
        assert_eq!((figures["clarity"], figures["rambling"]), (Milli(61_500), Milli::whole(1)));
    }

    #[test]
    fn invalid_fields_are_named_and_absent_fields_stay_missing() {
        for (path, value, why) in [
            ("/generated_at", json!(-5.0), "generated_at is not a time"),
            ("/generated_at", json!("now"), "generated_at is not a time"),
            ("/generated_at", Value::Null, "generated_at is missing"),
            ("/summary", json!([]), "summary is missing"),
            ("/summary/score", json!(101), "summary.score is not a number from 0 to 100"),
            ("/summary/score", json!("high"), "summary.score is not a number"),
            ("/summary/drift_frequency", json!(-0.1), "summary.drift_frequency"),
            ("/summary/strengths", json!("many"), "summary.strengths is not a list"),
            ("/role", json!("x".repeat(201)), "role has more than 200 bytes"),
            ("/timeline", json!({}), "timeline is not a list"),
            ("/timeline/0", json!(7), "an item of timeline"),
        ] {
            let mut record = record();
            *record.pointer_mut(path).unwrap() = value;
            let refused = LegacySession::read(&record).unwrap_err();
            assert!(refused.starts_with(why), "{path}: {refused}");
        }
        let bare = LegacySession::read(&json!({"generated_at": 1, "summary": {}})).unwrap();
        assert_eq!((bare.score, bare.report("i").in_words.as_str()), (None, ""));
        assert!(LegacySession::read(&json!(7)).is_err());
    }
}
