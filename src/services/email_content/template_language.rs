//! Chooses the text of a template for a language.
//!
//! The English template is also the general one, which an organisation may have rewritten in any
//! language. So a reader's language never replaces an edited text with a built-in one.

use greenroom_domain::id::PositionId;
use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::{EmailTemplate, TemplateText};
use greenroom_export::messages::default_template;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};

/// The language of an email, and where it comes from.
#[derive(Clone, Copy, Debug)]
pub enum TemplateLanguage {
    /// Staff set it for the position.
    OfPosition(Language),
    /// It is the recipient's own.
    OfReader(Language),
}

impl TemplateLanguage {
    /// The position's language if it has one, and otherwise the reader's.
    pub fn of(
        db: &Connection,
        position: Option<PositionId>,
        reader: Language,
    ) -> Result<TemplateLanguage, Fault> {
        let set = position.map_or(Ok(None), |id| query::language::of_position(db, id))?;
        Ok(set.map_or(Self::OfReader(reader), Self::OfPosition))
    }

    /// The language itself.
    pub fn language(self) -> Language {
        let (Self::OfPosition(language) | Self::OfReader(language)) = self;
        language
    }

    /// The text that is sent.
    pub fn text(self, db: &Connection, template: EmailTemplate) -> Result<TemplateText, Fault> {
        self.edited(db, template)?.map_or_else(|| self.unedited(db, template), Ok)
    }

    /// The organisation's own text in this language.
    pub fn edited(
        self,
        db: &Connection,
        template: EmailTemplate,
    ) -> Result<Option<TemplateText>, Fault> {
        match self.language() {
            Language::English => query::operations::mail::template(db, template),
            other => query::operations::mail::translation(db, template, other.code()),
        }
    }

    /// The text that is sent while the organisation has none in this language.
    pub fn unedited(self, db: &Connection, template: EmailTemplate) -> Result<TemplateText, Fault> {
        let general = match self {
            Self::OfPosition(_) | Self::OfReader(Language::English) => None,
            Self::OfReader(_) => query::operations::mail::template(db, template)?,
        };
        Ok(general.unwrap_or_else(|| default_template(self.language(), template)))
    }
}
