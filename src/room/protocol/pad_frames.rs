//! The fields of a client's frames for the code pad.

use greenroom_domain::id::QuestionId;
use greenroom_domain::interviews::pad::{PadEdit, TextChange};
use greenroom_domain::refusal::FieldError;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

/// A selection in the code pad.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PadCursor {
    #[serde(rename = "type", skip_serializing)]
    _type: IgnoredAny,
    /// The version that the offsets refer to.
    version: u32,
    anchor: u32,
    head: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct EditFrame {
    #[serde(rename = "type")]
    _type: IgnoredAny,
    pub(super) id: String,
    base_version: u32,
    changes: Vec<TextChange>,
    #[serde(default)]
    language: Option<String>,
    #[serde(default)]
    question_id: Option<QuestionId>,
}

impl EditFrame {
    pub(super) fn into_edit(self) -> Result<PadEdit, FieldError> {
        let EditFrame { id, base_version, changes, language, question_id, .. } = self;
        let edit =
            PadEdit { id, base_version: base_version.into(), changes, language, question_id };
        edit.check().map(|()| edit)
    }
}
