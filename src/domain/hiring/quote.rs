//! Quotes: passages of an interview that a scorecard cites as evidence.
//!
//! **Invariant:** a quote holds places and no words. Its words are read from the events, so
//! erasing a speaker or removing an import leaves no copy in a scorecard.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::hiring::scorecard::Card;
use crate::id::{InterviewId, QuoteId};
use crate::interviews::kit::Competency;
use crate::refusal::FieldError;
use crate::schema_version::EVIDENCE;
use crate::time::Time;

/// The quotes of one scorecard: several for each competency of a large kit.
pub const QUOTES_PER_CARD_MAX: usize = 50;

/// The lines of one quote. Imported captions have only a few words in each.
pub const QUOTE_PARTS_MAX: usize = 40;

/// The characters of one quote: about two minutes of speech.
pub const QUOTE_CHARS_MAX: usize = 2_000;

/// One speaker's words, cited for one competency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quote {
    /// Its id.
    pub id: QuoteId,
    /// The competency's id in the kit.
    pub competency: String,
    /// When its first line was said.
    pub at: Time,
    /// One part for each line, in order of speaking.
    pub parts: Vec<QuotePart>,
}

/// The quoted range of one line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuotePart {
    /// The line's event.
    pub seq: u64,
    /// The event whose text was quoted: the line itself, or its latest correction at that time.
    pub version: u64,
    /// The start in that text, in code points.
    pub from: u32,
    /// The exclusive end.
    pub to: u32,
    /// Whether words were left out between the previous part and this one.
    pub after_gap: bool,
}

/// A change to the quotes of the caller's draft scorecard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum QuoteCommand {
    /// Adds a quote, unless its competency already cites the same place.
    Add {
        /// The interview.
        interview: InterviewId,
        /// The quote.
        quote: Quote,
    },
    /// Removes a quote, if it exists.
    Remove {
        /// The interview.
        interview: InterviewId,
        /// The quote.
        quote: QuoteId,
    },
}

impl QuoteCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Add { .. } | Self::Remove { .. } => Policy::since(EVIDENCE),
        }
    }
}

/// What must be filled in before a card can be submitted. A quote counts as evidence.
pub fn missing(card: &Card, quotes: &[Quote], competencies: &[Competency]) -> Vec<FieldError> {
    let quoted: Vec<String> =
        quotes.iter().map(|quote| format!("ratings.{}.evidence", quote.competency)).collect();
    let mut missing = card.missing_fields(competencies);
    missing.retain(|error| !quoted.contains(&error.field));
    missing
}
