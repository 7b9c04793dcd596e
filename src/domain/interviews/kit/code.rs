//! The code that a kit's questions can carry. It is stored beside the kit, whose type is released.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Kit;
use super::diff::{ChangeKind, ChangeTarget, KitChange};
use crate::error_key::ErrorKey;
use crate::limit;
use crate::refusal::FieldError;
use crate::text_validation::{self, optional_prose, wrong};

/// A question's code in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CodeTemplate {
    /// What the pad starts with.
    #[serde(default)]
    #[schema(required)]
    pub starter: String,
    /// Example tests, which the candidate can see and run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub tests: Option<String>,
    /// A worked solution.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub solution: Option<String>,
}

/// A question's code, by language.
pub type QuestionCode = BTreeMap<String, CodeTemplate>;

/// A kit's code, by the id of the question.
pub type KitCode = BTreeMap<String, QuestionCode>;

impl CodeTemplate {
    fn parts(&self) -> [(&'static str, &str); 3] {
        [
            ("starter", &self.starter),
            ("tests", self.tests.as_deref().unwrap_or_default()),
            ("solution", self.solution.as_deref().unwrap_or_default()),
        ]
    }
}

/// Pairs a kit's questions with their code, which is in the same order.
pub fn by_question(kit: &Kit, code: impl IntoIterator<Item = QuestionCode>) -> KitCode {
    let ids = kit.questions.iter().map(|question| question.id.clone());
    ids.zip(code).filter(|(_, code)| !code.is_empty()).collect()
}

/// The errors in the code of the question with this index.
pub fn errors(n: usize, code: &QuestionCode) -> Vec<FieldError> {
    let field = format!("questions[{n}].code");
    if code.len() > limit::CODE_LANGUAGES_MAX {
        let detail = format!("at most {} languages", limit::CODE_LANGUAGES_MAX);
        let key = ErrorKey::TooMany { max: limit::CODE_LANGUAGES_MAX };
        return vec![wrong(&field, detail).with_key(key)];
    }
    let mut found = Vec::new();
    for (language, template) in code {
        if let Err(error) = text_validation::language(&field, language) {
            found.push(error);
            continue;
        }
        for (part, text) in template.parts() {
            let field = format!("{field}.{language}.{part}");
            found.extend(optional_prose(&field, text, limit::CODE_TEMPLATE_BYTES_MAX).err());
        }
    }
    found
}

/// The differences in the code of the questions that both versions have.
pub fn changes(before: (&Kit, &KitCode), after: (&Kit, &KitCode)) -> Vec<KitChange> {
    let mut found = Vec::new();
    let is_kept = |id: &str| before.0.questions.iter().any(|question| question.id == id);
    for question in after.0.questions.iter().filter(|question| is_kept(&question.id)) {
        let mut fields: BTreeMap<String, [&str; 2]> = BTreeMap::new();
        for (side, code) in [before.1, after.1].into_iter().enumerate() {
            for (language, template) in code.get(&question.id).into_iter().flatten() {
                for (part, text) in template.parts() {
                    fields.entry(format!("code.{language}.{part}")).or_default()[side] = text;
                }
            }
        }
        let text = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        let changed = fields.into_iter().filter(|(_, [old, new])| old != new);
        found.extend(changed.map(|(field, [old, new])| KitChange {
            kind: ChangeKind::Changed,
            of: ChangeTarget::Question,
            name: question.text.clone(),
            field: Some(field),
            before: text(old),
            after: text(new),
        }));
    }
    found
}
