//! The request body that creates or replaces a kit.

use greenroom_domain::analysis::QuestionType;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::kit::code::{self, KitCode, QuestionCode};
use greenroom_domain::kit::essential::{self, EssentialPoints};
use greenroom_domain::kit::{Competency, Kit, KitQuestion};
use greenroom_domain::limit;
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use greenroom_http::router::body::{JsonSchema, RequestBody};
use serde::Deserialize;
use serde_json::{Value, json};

/// A kit in a request: either as `GET` returned it, or just its questions and competencies.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct KitBody {
    id: Option<String>,
    title: Option<String>,
    role: Option<String>,
    #[serde(default)]
    description: String,
    #[serde(default)]
    practice: bool,
    competencies: Vec<Competency>,
    questions: Vec<QuestionBody>,
    /// This field and the next are set by the server. They are accepted and ignored.
    #[serde(rename = "version")]
    _version: Option<u32>,
    #[serde(rename = "built_in")]
    _built_in: Option<bool>,
    /// Part of the response to a write, which a client may edit and send back.
    #[serde(rename = "warnings")]
    _warnings: Option<Value>,
}

impl KitBody {
    /// Builds the kit, using `id` if the body has none.
    pub(crate) fn kit(&self, id: String) -> Kit {
        let title = self.title.as_ref().or(self.role.as_ref());
        // Candidates may see the title, so the default is never derived from a question.
        let title = title.cloned().unwrap_or_else(|| "Interview".to_owned());
        Kit {
            id: self.id.clone().unwrap_or(id),
            version: 0,
            role: self.role.clone().unwrap_or_else(|| title.clone()),
            title,
            description: self.description.clone(),
            practice: self.practice,
            competencies: self.competencies.clone(),
            questions: self.questions.iter().cloned().map(QuestionBody::into_question).collect(),
        }
    }

    /// The starter code, under the question ids of `kit`, which was built from this body.
    pub(crate) fn code(&self, kit: &Kit) -> KitCode {
        code::by_question(kit, self.questions.iter().map(|question| question.code.clone()))
    }

    /// The essential points of `kit`, which was built from this body, and warnings about marks that
    /// name no point. A question without the field keeps its `earlier` marks, because its client
    /// may not know the field.
    pub(crate) fn essential(
        &self,
        kit: &Kit,
        earlier: &EssentialPoints,
    ) -> (EssentialPoints, Vec<FieldError>) {
        let marks = self.questions.iter().zip(&kit.questions).map(|(sent, stored)| {
            sent.essential.as_ref().or(earlier.get(&stored.id)).map_or(&[][..], Vec::as_slice)
        });
        let pairs = kit.questions.iter().zip(marks.clone()).enumerate();
        let warnings = pairs.filter_map(|(n, (question, marks))| {
            let why = essential::unmatched(&question.looks_for, marks)?;
            Some(why.about(&format!("questions[{n}].essential")))
        });
        (essential::by_question(kit, marks), warnings.collect())
    }

    /// The questions that have more marks than checked points.
    pub(crate) fn essential_errors(&self) -> Vec<FieldError> {
        let max = limit::CONTENT_POINTS_MAX;
        let counts = self.questions.iter().map(|one| one.essential.as_ref().map_or(0, Vec::len));
        let over = counts.enumerate().filter(|(_, count)| *count > max);
        over.map(|(n, _)| {
            wrong(&format!("questions[{n}].essential"), format!("at most {max}"))
                .with_key(ErrorKey::TooMany { max })
        })
        .collect()
    }

    /// The errors in the starter code.
    pub(crate) fn code_errors(&self) -> Vec<FieldError> {
        self.questions.iter().enumerate().flat_map(|(n, one)| code::errors(n, &one.code)).collect()
    }
}

/// A [`KitQuestion`] with its extras. Flattening it would accept unknown fields.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
struct QuestionBody {
    id: String,
    text: String,
    competency: String,
    #[serde(default)]
    looks_for: Vec<String>,
    #[serde(default)]
    follow_ups: Vec<String>,
    example: Option<String>,
    reference: Option<String>,
    #[serde(default)]
    red_flags: Vec<String>,
    #[serde(default)]
    focus: Vec<String>,
    #[serde(default)]
    probes: Vec<String>,
    minutes: Option<u32>,
    asks: Option<QuestionType>,
    #[serde(default)]
    code: QuestionCode,
    essential: Option<Vec<String>>,
}

impl QuestionBody {
    fn into_question(self) -> KitQuestion {
        KitQuestion {
            id: self.id,
            text: self.text,
            competency: self.competency,
            looks_for: self.looks_for,
            follow_ups: self.follow_ups,
            example: self.example,
            reference: self.reference,
            red_flags: self.red_flags,
            focus: self.focus,
            probes: self.probes,
            minutes: self.minutes,
            asks: self.asks,
        }
    }
}

impl RequestBody for KitBody {
    const JSON: Option<JsonSchema> = Some(JsonSchema::Written("Kit", kit_schema));
}

fn kit_schema() -> Value {
    let text = json!({"type": "string"});
    let texts = json!({"type": "array", "items": {"type": "string"}});
    let kinds: Vec<Option<QuestionType>> =
        QuestionType::ALL.into_iter().map(Some).chain([None]).collect();
    json!({
        "type": "object",
        "required": ["competencies", "questions"],
        "properties": {
            "built_in": {"type": "boolean", "description": "Ignored in requests"},
            "id": text, "version": {"type": "integer", "minimum": 0}, "title": text, "role": text,
            "description": text,
            "practice": {"type": "boolean", "default": false,
                "description": "Whether candidates may see it and practise with it"},
            "competencies": {"type": "array", "items": {
                "type": "object",
                "required": ["id", "name", "about", "anchors"],
                "properties": {"id": text, "name": text, "about": text, "anchors": texts},
            }},
            "questions": {"type": "array", "items": {
                "type": "object",
                "required": ["id", "text", "competency"],
                "properties": {"id": text, "text": text, "competency": text,
                    "looks_for": texts, "focus": texts, "probes": texts,
                    "code": {
                        "type": "object", "description": "Starter code by language",
                        "additionalProperties": {"$ref": "#/components/schemas/CodeTemplate"},
                    },
                    "follow_ups": texts, "red_flags": texts,
                    "essential": {"type": ["array", "null"], "items": text, "description":
                        "The texts of the essential key points. If absent, a PUT keeps the marks"},
                    "example": {"type": ["string", "null"]},
                    "reference": {"type": ["string", "null"]},
                    "minutes": {"type": ["integer", "null"], "minimum": 1},
                    "asks": {"type": ["string", "null"], "enum": kinds,
                        "description": "The question type. If null, it is inferred from the text"}},
            }},
        },
    })
}
