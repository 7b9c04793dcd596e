//! Scorecards: what each interviewer of a live interview says of a candidate, alone, competency by
//! competency.
//!
//! ```text
//! empty ── draft ── submit ─▶ submitted ── amend ─▶ submitted
//!   └────────┴───── decline ─▶ declined
//! ```
//!
//! **Invariant:** a submitted scorecard never changes. An amendment is stored beside it, and
//! statistics use the original, which was written before the debrief.

use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::interviews::kit::Competency;
use crate::limit;
use crate::refusal::FieldError;
use crate::text_validation::{self, wrong};
use crate::time::Time;

/// The state of a scorecard; one that does not exist is empty.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CardState {
    /// Still being written.
    Draft,
    /// Submitted and frozen.
    Submitted,
    /// Its author declined to rate, with a reason.
    Declined,
}

impl CardState {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            CardState::Draft => "draft",
            CardState::Submitted => "submitted",
            CardState::Declined => "declined",
        }
    }
}

/// A four-point recommendation. There is no neutral option, so that raters take a side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Recommendation {
    /// Strongly against.
    StrongNo,
    /// Against.
    No,
    /// In favour.
    Yes,
    /// Strongly in favour.
    StrongYes,
}

/// The rating of one competency.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Rating {
    /// Its id in the kit.
    pub competency: String,
    /// The level, 1 to 5.
    #[schema(required)]
    pub rating: Option<u8>,
    /// Whether the interview gave no chance to assess it.
    #[serde(default)]
    #[schema(required)]
    pub not_assessed: bool,
    /// What was said or done that shows the level.
    #[serde(default)]
    #[schema(required)]
    pub evidence: String,
}

/// The content of a scorecard.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Card {
    /// In the kit's order.
    pub ratings: Vec<Rating>,
    /// Whether to go on with the candidate.
    pub recommendation: Option<Recommendation>,
    /// A summary of a few sentences.
    #[serde(default)]
    pub summary: String,
}

/// A partial update of a scorecard; omitted fields are unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CardPatch {
    /// Ratings to change; other competencies are unchanged.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ratings: Vec<RatingPatch>,
    /// `null` clears it.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    pub recommendation: Option<Option<Recommendation>>,
    /// The summary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub summary: Option<String>,
    /// Visible only to the author.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub private_note: Option<String>,
}

/// A partial update of a rating.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RatingPatch {
    /// The competency's id.
    pub competency: String,
    /// `null` clears it.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    pub rating: Option<Option<u8>>,
    /// Whether there was no chance to assess it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub not_assessed: Option<bool>,
    /// The evidence for the rating.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub evidence: Option<String>,
}

/// A change to a submitted scorecard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Amendment {
    /// Its time.
    pub at: Time,
    /// The reason.
    pub reason: String,
    /// The new ratings; the others stay.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ratings: Vec<Rating>,
    /// The new recommendation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub recommendation: Option<Recommendation>,
    /// The new summary.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub summary: Option<String>,
}

/// The decision on a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = DecisionOutcome)]
pub enum HiringDecision {
    /// Advance to the next round.
    Advance,
    /// Put on hold.
    Hold,
    /// Reject.
    Decline,
    /// Make an offer.
    Offer,
}

impl HiringDecision {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            HiringDecision::Advance => "advance",
            HiringDecision::Hold => "hold",
            HiringDecision::Decline => "decline",
            HiringDecision::Offer => "offer",
        }
    }
}

/// Distinguishes a `null` field from an omitted one.
fn given<'de, D, T>(deserializer: D) -> Result<Option<Option<T>>, D::Error>
where
    D: Deserializer<'de>,
    T: Deserialize<'de>,
{
    Option::deserialize(deserializer).map(Some)
}

impl CardPatch {
    /// Validates the patch and returns all errors at once.
    pub fn validate(&self, competencies: &[Competency]) -> Result<(), Vec<FieldError>> {
        let mut found = Vec::new();
        for (n, entry) in self.ratings.iter().enumerate() {
            let field = |name: &str| format!("ratings[{n}].{name}");
            if !competencies.iter().any(|known| known.id == entry.competency) {
                let known: Vec<&str> = competencies.iter().map(|c| c.id.as_str()).collect();
                let detail = match known.as_slice() {
                    [] => "this interview has no kit, and so no competencies to rate".to_owned(),
                    known => {
                        format!("is not a competency of this interview's kit: {}", known.join(", "))
                    }
                };
                let key = ErrorKey::UnknownCompetency;
                found.push(wrong(&field("competency"), detail).with_key(key));
            }
            if self.ratings[..n].iter().any(|before| before.competency == entry.competency) {
                let key = ErrorKey::Duplicate;
                found.push(wrong(&field("competency"), "is a duplicate").with_key(key));
            }
            let level = entry.rating.flatten();
            if level.is_some_and(|level| !(1..=5).contains(&level)) {
                let key = ErrorKey::OutOfRange { min: 1, max: 5 };
                found.push(wrong(&field("rating"), "must be 1 to 5, or null").with_key(key));
            }
            if level.is_some() && entry.not_assessed == Some(true) {
                let detail = "cannot be true together with a rating; send only one of them";
                found.push(wrong(&field("not_assessed"), detail));
            }
            found.extend(long(&field("evidence"), entry.evidence.as_deref()));
        }
        found.extend(long("summary", self.summary.as_deref()));
        found.extend(long("private_note", self.private_note.as_deref()));
        if found.is_empty() { Ok(()) } else { Err(found) }
    }
}

impl Amendment {
    /// Applies the amendment to a card.
    pub fn lay_on(&self, card: &mut Card) {
        for new in &self.ratings {
            match card.ratings.iter_mut().find(|entry| entry.competency == new.competency) {
                Some(old) => *old = new.clone(),
                None => card.ratings.push(new.clone()),
            }
        }
        card.recommendation = self.recommendation.or(card.recommendation);
        if let Some(summary) = &self.summary {
            card.summary.clone_from(summary);
        }
    }
}

fn long(field: &str, value: Option<&str>) -> Option<FieldError> {
    text_validation::optional_prose(field, value?, limit::CARD_TEXT_BYTES_MAX).err()
}

impl Card {
    /// Applies a patch, except for the private note, which is stored separately.
    pub fn take(&mut self, patch: &CardPatch, competencies: &[Competency]) {
        for new in &patch.ratings {
            let at = self.ratings.iter().position(|entry| entry.competency == new.competency);
            let at = at.unwrap_or_else(|| {
                let competency = new.competency.clone();
                self.ratings.push(Rating { competency, ..Rating::default() });
                self.ratings.len() - 1
            });
            let entry = &mut self.ratings[at];
            if let Some(level) = new.rating {
                entry.rating = level;
                entry.not_assessed &= level.is_none();
            }
            if let Some(not_assessed) = new.not_assessed {
                entry.not_assessed = not_assessed;
                entry.rating = entry.rating.filter(|_| !not_assessed);
            }
            if let Some(evidence) = &new.evidence {
                entry.evidence.clone_from(evidence);
            }
        }
        let place = |entry: &Rating| competencies.iter().position(|c| c.id == entry.competency);
        self.ratings.sort_by_key(place);
        if let Some(recommendation) = patch.recommendation {
            self.recommendation = recommendation;
        }
        if let Some(summary) = &patch.summary {
            self.summary.clone_from(summary);
        }
    }

    /// What must be filled in before the card can be submitted.
    pub fn missing_fields(&self, competencies: &[Competency]) -> Vec<FieldError> {
        let mut found = Vec::new();
        for competency in competencies {
            let field = format!("ratings.{}", competency.id);
            let (name, rating) = (&competency.name, self.rating(&competency.id));
            match rating {
                Some(Rating { not_assessed: true, .. }) => {}
                Some(Rating { rating: Some(_), evidence, .. }) if evidence.trim().is_empty() => {
                    let detail = format!("{name}: write down what was said or done that shows it");
                    let key = ErrorKey::EvidenceRequired { competency: name.clone() };
                    found.push(wrong(&format!("{field}.evidence"), detail).with_key(key));
                }
                Some(Rating { rating: Some(_), .. }) => {}
                _ => {
                    let detail = format!("{name}: rate it, or mark it as not assessed");
                    let key = ErrorKey::RatingRequired { competency: name.clone() };
                    found.push(wrong(&field, detail).with_key(key));
                }
            }
        }
        if self.recommendation.is_none() {
            let detail = "must be strong_no, no, yes or strong_yes";
            found.push(wrong("recommendation", detail).with_key(ErrorKey::RecommendationRequired));
        }
        found
    }

    /// Competencies that no card rates; `None` is a card that was not submitted.
    pub fn unassessed<'a, 'c>(
        competencies: &'a [Competency],
        cards: impl Iterator<Item = Option<&'c Card>> + Clone,
    ) -> Vec<&'a Competency> {
        let rates =
            |card: &Card, id: &str| card.rating(id).is_some_and(|entry| entry.rating.is_some());
        let is_unassessed = |competency: &&Competency| {
            !cards.clone().flatten().any(|card| rates(card, &competency.id))
        };
        competencies.iter().filter(is_unassessed).collect()
    }

    /// Describes missing ratings, which a decision must justify. The competencies are named only if
    /// the cards are `open` to the caller.
    pub fn gap<'c>(
        competencies: &[Competency],
        cards: impl Iterator<Item = Option<&'c Card>> + Clone,
        open: bool,
    ) -> Option<String> {
        if cards.clone().flatten().next().is_none() {
            return Some("no scorecard has been submitted yet".to_owned());
        }
        let unassessed = Card::unassessed(competencies, cards);
        let names: Vec<&str> =
            unassessed.iter().map(|competency| competency.name.as_str()).collect();
        let closed = "a competency has not been assessed yet (the scorecards show which, once \
             they are open to you)";
        match open {
            _ if names.is_empty() => None,
            true => Some(format!("no one has assessed {}", names.join(", "))),
            false => Some(closed.to_owned()),
        }
    }

    /// The rating of a competency.
    pub fn rating(&self, competency: &str) -> Option<&Rating> {
        self.ratings.iter().find(|entry| entry.competency == competency)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn competencies() -> Vec<Competency> {
        ["craft", "care"]
            .map(|id| Competency {
                id: id.to_owned(),
                name: id.to_uppercase(),
                about: String::new(),
                anchors: Vec::new(),
            })
            .to_vec()
    }

    fn patch(json: &str) -> CardPatch {
        serde_json::from_str(json).unwrap()
    }

    #[test]
    fn patch_keeps_omitted_fields_and_null_clears_them() {
        let (all, mut card) = (competencies(), Card::default());
        let steps = [
            (r#"{"ratings":[{"competency":"care","rating":4}],"recommendation":"yes"}"#, "4 yes"),
            (r#"{"ratings":[{"competency":"care","evidence":"“I rang”"}]}"#, "4 “I rang” yes"),
            (r#"{"ratings":[{"competency":"craft","not_assessed":true}]}"#, "n 4 “I rang” yes"),
            (r#"{"ratings":[{"competency":"craft","rating":2}]}"#, "2 4 “I rang” yes"),
            (r#"{"ratings":[{"competency":"care","rating":null}]}"#, "2 - “I rang” yes"),
            (r#"{"recommendation":null,"summary":"S"}"#, "2 - “I rang” S"),
        ];
        for (json, expected) in steps {
            card.take(&patch(json), &all);
            let mut summary: Vec<String> = Vec::new();
            for one in &card.ratings {
                let level = one.rating.map(|level| level.to_string());
                let none = if one.not_assessed { "n" } else { "-" };
                summary.push(level.unwrap_or_else(|| none.to_owned()));
                summary.push(one.evidence.clone());
            }
            summary.push(card.recommendation.map_or(String::new(), |_| "yes".to_owned()));
            summary.push(card.summary.clone());
            summary.retain(|part| !part.is_empty());
            assert_eq!(summary.join(" "), expected, "{json}");
        }
    }

    #[test]
    fn incomplete_card_lists_its_missing_fields() {
        let (all, mut card) = (competencies(), Card::default());
        let fields = |card: &Card| -> Vec<String> {
            card.missing_fields(&competencies()).into_iter().map(|one| one.field).collect()
        };
        assert_eq!(fields(&card), ["ratings.craft", "ratings.care", "recommendation"]);
        let json = r#"{"ratings":[{"competency":"craft","rating":3},
                       {"competency":"care","not_assessed":true}],"recommendation":"no"}"#;
        card.take(&patch(json), &all);
        assert_eq!(fields(&card), ["ratings.craft.evidence"]);
        card.take(&patch(r#"{"ratings":[{"competency":"craft","evidence":"E"}]}"#), &all);
        assert!(fields(&card).is_empty());
    }

    #[test]
    fn invalid_patch_reports_all_errors() {
        let invalid_fields = |json: &str| -> Vec<String> {
            let errors = patch(json).validate(&competencies()).err().unwrap_or_default();
            errors.into_iter().map(|one| one.field).collect()
        };
        let json = r#"{"ratings":[{"competency":"luck","rating":6},{"competency":"care"},
                       {"competency":"care","rating":1,"not_assessed":true}]}"#;
        let expected = [
            "ratings[0].competency",
            "ratings[0].rating",
            "ratings[2].competency",
            "ratings[2].not_assessed",
        ];
        assert_eq!(invalid_fields(json), expected);
        assert!(invalid_fields(r#"{"ratings":[{"competency":"care","rating":5}]}"#).is_empty());
    }
}
