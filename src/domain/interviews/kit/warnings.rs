//! Flaws that do not stop a kit from being stored: the first release accepted them, so the API
//! still does and reports them as warnings. Drafts and kit files list them with the errors.

use std::collections::BTreeSet;

use super::Kit;
use crate::error_key::ErrorKey;
use crate::refusal::FieldError;
use crate::{limit, text_validation};

impl Kit {
    /// What the author should correct, although [`Kit::validate`] accepts it.
    pub fn find_warnings(&self) -> Vec<FieldError> {
        let mut found = Vec::new();
        found.extend(text_validation::slug("id", &self.id).err());
        for (n, competency) in self.competencies.iter().enumerate() {
            let field = |name: &str| format!("competencies[{n}].{name}");
            found.extend(text_validation::slug(&field("id"), &competency.id).err());
            if self.competencies[..n].iter().any(|earlier| earlier.id == competency.id) {
                let key = ErrorKey::Duplicate;
                found.push(text_validation::wrong(&field("id"), "is a duplicate").with_key(key));
            }
            found.extend(too_long(&field("about"), &competency.about));
            for (m, anchor) in competency.anchors.iter().enumerate() {
                let field = field(&format!("anchors[{m}]"));
                found.extend(
                    text_validation::prose(&field, anchor, limit::QUESTION_BYTES_MAX).err(),
                );
            }
        }
        for (n, question) in self.questions.iter().enumerate() {
            let field = |name: &str| format!("questions[{n}].{name}");
            found.extend(text_validation::slug(&field("id"), &question.id).err());
            if self.questions[..n].iter().any(|earlier| earlier.id == question.id) {
                let key = ErrorKey::Duplicate;
                found.push(text_validation::wrong(&field("id"), "is a duplicate").with_key(key));
            }
            for (name, texts) in [("looks_for", &question.looks_for), ("focus", &question.focus)] {
                for (m, text) in texts.iter().enumerate() {
                    found.extend(too_long(&field(&format!("{name}[{m}]")), text));
                }
            }
        }
        found
    }

    /// Errors, then warnings about the other fields: all that is left to do in an editor.
    pub fn find_problems(&self) -> Vec<FieldError> {
        let mut found = self.validate().err().unwrap_or_default();
        let refused: BTreeSet<String> = found.iter().map(|error| error.field.clone()).collect();
        found.extend(
            self.find_warnings().into_iter().filter(|warning| !refused.contains(&warning.field)),
        );
        found
    }

    /// The kit as it is stored: names without direction marks, and no id twice, because ratings
    /// and questions are looked up by id. A repeated id gets a number.
    pub fn normalized(mut self) -> Kit {
        let names = self.competencies.iter_mut().map(|competency| &mut competency.name);
        for name in names.chain([&mut self.title, &mut self.role]) {
            *name = text_validation::without_direction_marks(name);
        }
        number_repeats(self.competencies.iter_mut().map(|item| &mut item.id).collect());
        number_repeats(self.questions.iter_mut().map(|item| &mut item.id).collect());
        self
    }
}

/// An id is the client's key and stays as it was sent, so a direction mark in it is only a warning.
pub(super) fn check_id(field: &str, id: &str) -> Result<String, FieldError> {
    text_validation::key(field, id, text_validation::SLUG_CHARS_MAX)?;
    text_validation::slug(field, &text_validation::without_direction_marks(id))
}

fn too_long(field: &str, text: &str) -> Option<FieldError> {
    text_validation::optional_prose(field, text, limit::QUESTION_BYTES_MAX).err()
}

fn number_repeats(ids: Vec<&mut String>) {
    /// Leaves room for a hyphen and three digits.
    const STEM_CHARS_MAX: usize = text_validation::SLUG_CHARS_MAX - 4;
    let mut taken: BTreeSet<String> = ids.iter().map(|id| (**id).clone()).collect();
    let mut seen = BTreeSet::new();
    for id in ids {
        if seen.insert(id.clone()) {
            continue;
        }
        let stem: String = id.chars().take(STEM_CHARS_MAX).collect();
        let mut numbered = (2..=taken.len() + 2).map(|n| format!("{stem}-{n}"));
        if let Some(free) = numbered.find(|numbered| !taken.contains(numbered)) {
            taken.insert(free.clone());
            *id = free;
        }
    }
}
