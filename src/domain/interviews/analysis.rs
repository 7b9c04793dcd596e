//! The result of scoring one answer: score, drivers, signals, evidence and hints.
//!
//! The engine (`insight`) produces these types; commands, events and reports carry them. A stored
//! analysis is never recomputed, and names the calibration that produced it.
//!
//! **Invariant:** offsets count Unicode code points in the answer, `from < to <= length`.
//!
//! **Invariant:** `baseline + sum(points) == score`, exactly.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::openapi::schema::ArrayItems;
use utoipa::openapi::{ArrayBuilder, Object, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

use super::content_check::Content;
use crate::fixed_point::Milli;
use crate::id::AnswerId;

/// The signals present in every result, in display order.
pub const SIGNAL_NAMES: [&str; 11] = [
    "structure",
    "ownership",
    "quantified_evidence",
    "specificity",
    "trade_off",
    "causal",
    "relevance",
    "filler_rate",
    "words_per_minute",
    "pause_share",
    "length_words",
];

/// Signals that the `meters` frame has carried since the first release, besides [`SIGNAL_NAMES`].
/// They are measured for a whole answer only, so the frame has null for each.
pub const UNMETERED_SIGNAL_NAMES: [&str; 17] = [
    "articulation_rate",
    "categorical_index",
    "distinct_per_minute",
    "distinct_words",
    "fluent_share",
    "group_rate",
    "hedge_rate",
    "like_rate",
    "mean_length_of_run",
    "pause_rate",
    "repair_rate",
    "self_rate",
    "speech_rate",
    "tic_rate",
    "type_token_ratio",
    "um_rate",
    "word_length",
];

/// Identifies the calibration that produced a score.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct CalibrationId {
    /// The version's name, for instance `core-1`.
    pub version: String,
    /// SHA-256 of the calibration's canonical form, as 64 hexadecimal digits.
    pub sha256: String,
}

/// Whether the answer could be scored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = AnalysisStatus)]
pub enum ScoreStatus {
    /// A score was given.
    Scored,
    /// Too short, gibberish or broken: signals are given, a score is not.
    Insufficient,
}

/// A span of the answer that a rule matched.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Evidence {
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
    /// The rule's stable id, for instance `ownership.first_person_action`.
    pub rule: String,
}

/// One measured property of an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Signal {
    /// The value on the signal's own scale; `None` if there was too little data.
    #[schema(required)]
    pub value: Option<Milli>,
    /// The supporting spans.
    pub evidence: Vec<Evidence>,
    /// The description of the level that the value reaches.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub anchor: Option<String>,
    /// Advice for raising the value.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub next: Option<String>,
}

/// The type of a question, which selects the signals, labels, hints and weights that apply.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum QuestionType {
    /// A past experience.
    Story,
    /// A self-introduction.
    Intro,
    /// The candidate's motivation.
    Motivation,
    /// An explanation or comparison.
    Knowledge,
    /// How something would be built or planned.
    Design,
    /// What the candidate would do in a given situation.
    Hypothetical,
    /// One short fact.
    Fact,
    /// Views, strengths and weaknesses.
    Opinion,
    /// What the candidate usually does.
    Habit,
}

impl QuestionType {
    /// All question types.
    pub const ALL: [QuestionType; 9] = [
        QuestionType::Story,
        QuestionType::Intro,
        QuestionType::Motivation,
        QuestionType::Knowledge,
        QuestionType::Design,
        QuestionType::Hypothetical,
        QuestionType::Fact,
        QuestionType::Opinion,
        QuestionType::Habit,
    ];

    /// The serialised name.
    pub const fn name(self) -> &'static str {
        match self {
            QuestionType::Story => "story",
            QuestionType::Intro => "intro",
            QuestionType::Motivation => "motivation",
            QuestionType::Knowledge => "knowledge",
            QuestionType::Design => "design",
            QuestionType::Hypothetical => "hypothetical",
            QuestionType::Fact => "fact",
            QuestionType::Opinion => "opinion",
            QuestionType::Habit => "habit",
        }
    }
}

/// The role of a sentence in the STAR structure of a story.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum StarPart {
    /// Where and when it happened.
    Situation,
    /// What had to be done.
    Task,
    /// What was done.
    Action,
    /// The outcome.
    Result,
    /// What was learned.
    Reflection,
    /// None of these.
    Other,
}

/// One sentence of the answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Sentence {
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
    /// Its STAR role.
    pub star: StarPart,
    /// Codes of its weaknesses, for instance `vague`.
    pub weak: Vec<String>,
}

/// One signal's contribution to the score, relative to the baseline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ScoreDriver)]
pub struct Driver {
    /// The signal's name.
    pub signal: String,
    /// Points, positive or negative.
    pub points: Milli,
}

/// Whether the question was answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AnsweredLabel {
    /// The question was answered.
    Clear,
    /// The answer is partial or evasive.
    Partial,
    /// The speaker declined to answer.
    Declined,
}

/// Whether the question was answered, with the terms that show it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = Answered)]
pub struct Responsiveness {
    /// `None` without a question.
    #[schema(required)]
    pub label: Option<AnsweredLabel>,
    /// The question's focus terms that the answer mentions. Only `core-1` fills the two lists; they
    /// are always serialised, because released clients read them.
    #[serde(default)]
    pub met: Vec<String>,
    /// Focus terms that the answer omits.
    #[serde(default)]
    pub missed: Vec<String>,
}

/// How much a conflict matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ConflictSeverity)]
pub enum Severity {
    /// Worth a question.
    Minor,
    /// Should be clarified before a decision relies on it.
    Material,
}

/// One side of a conflict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ConflictQuote)]
pub struct Quote {
    /// `answer`, `cv`, or `earlier` with `index`.
    pub source: String,
    /// The index of the earlier answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub index: Option<u32>,
    /// The quoted text.
    pub text: String,
    /// First code point in its source.
    pub from: u32,
    /// One past the last code point in its source.
    pub to: u32,
}

/// Whether a conflict was addressed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ConflictState {
    /// Not addressed.
    #[default]
    Open,
    /// The speaker explained how both statements are true.
    Explained,
    /// The speaker retracted one statement.
    Resolved,
}

/// Two inconsistent statements. The wording always asks the speaker to reconcile them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Conflict {
    /// The earlier statement.
    pub a: Quote,
    /// The later one.
    pub b: Quote,
    /// The rule's stable id.
    pub rule: String,
    /// How much it matters.
    pub severity: Severity,
    /// Whether it was addressed.
    #[serde(default)]
    pub state: ConflictState,
    /// A follow-up question about it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub probe: Option<String>,
}

/// A suggestion for the speaker, with a span of the answer where possible.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Hint {
    /// Stable code.
    pub code: String,
    /// The advice.
    pub text: String,
    /// First code point, if the hint refers to a span.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past the last code point.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
}

/// The engine's complete result for one answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Analysis {
    /// The answer's id; `None` if the answer was not stored, and in results of older engines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub id: Option<AnswerId>,
    /// Whether a score was given.
    pub status: ScoreStatus,
    /// 0 to 100, or `None` with [`ScoreStatus::Insufficient`].
    #[schema(required)]
    pub score: Option<Milli>,
    /// The score range that contains 80% of model-labelled grades.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, value_type = Option<(f64, f64)>)]
    pub between: Option<[Milli; 2]>,
    /// The score of an average answer to this type of question.
    pub baseline: Milli,
    /// The weights that were used.
    pub calibration: CalibrationId,
    /// The question type; `None` without a question, and in results of older engines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub asks: Option<QuestionType>,
    /// Signals by name; the fixed names are always present.
    pub signals: BTreeMap<String, Signal>,
    /// In reading order.
    pub sentences: Vec<Sentence>,
    /// Contributions to the score; empty with [`ScoreStatus::Insufficient`].
    pub drivers: Vec<Driver>,
    /// Whether the question was answered.
    pub answered: Responsiveness,
    /// The check against the question's rubric; `None` in results of older engines.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub content: Option<Content>,
    /// Inconsistent statements.
    pub conflicts: Vec<Conflict>,
    /// Suggestions for improvement.
    pub hints: Vec<Hint>,
    /// Explains why there is no score.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub insufficient_because: Option<String>,
}

/// Word with its start and end in seconds: `["word", 0.12, 0.40]` on the wire.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedWord(pub String, pub Milli, pub Milli);

impl ToSchema for TimedWord {}

// The derive macro does not describe the items of a tuple struct.
impl PartialSchema for TimedWord {
    fn schema() -> RefOr<Schema> {
        let items = [Type::String, Type::Number, Type::Number].map(Object::with_type);
        ArrayBuilder::new()
            .description(Some("A word with its start and end in seconds."))
            .prefix_items(items)
            .items(ArrayItems::False)
            .into()
    }
}
