//! What candidates agree to in a live interview.
//!
//! An own text replaces that of its language only, because a person cannot agree to what they
//! cannot read. The setting names no language, so it replaces every built-in text.

use greenroom_domain::language::Language;
use greenroom_export::message;
use greenroom_store::{Fault, query};

use super::App;

/// The consent text for the readers of one language.
#[derive(Clone, Debug)]
pub struct ConsentText {
    /// The text.
    pub text: String,
    /// Its language; `None` for the text of `privacy.consent_text`.
    pub language: Option<Language>,
    /// Whether an admin wrote it for this language.
    pub is_custom: bool,
}

pub(super) fn default_setting() -> String {
    built_in(Language::English)
}

fn built_in(language: Language) -> String {
    message!(language, "consent-text")
}

/// The organisation's text in this language, or else the setting, or else the built-in text.
pub async fn text(app: &App, language: Language) -> Result<ConsentText, Fault> {
    let own = app.replica.read(move |db| query::language::consent_text(db, language)).await?;
    let is_custom = own.is_some();
    if !is_custom && app.consent_text != default_setting() {
        return Ok(ConsentText { text: app.consent_text.clone(), language: None, is_custom });
    }
    let text = own.unwrap_or_else(|| built_in(language));
    Ok(ConsentText { text, language: Some(language), is_custom })
}
