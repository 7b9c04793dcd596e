//! Retention rules, legal holds and deletion counts.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::id::{InterviewId, PersonId, PositionId, ReceiptId};
use crate::limit;
use crate::refusal::{FieldError, Refusal};
use crate::time::Time;

/// The earlier versions of one text that a legal hold keeps: hours of corrections while typing.
/// After that the text can only be added to.
pub const HELD_VERSIONS_MAX: u32 = 1_000;

/// The replacement for erased text.
pub const ERASED_TEXT: &str = "[erased]";

/// The number of deleted records, by kind.
pub type DeletionCounts = BTreeMap<String, u64>;

/// The kinds of data that have their own retention rule.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum RetentionKind {
    /// Ended practices, with all their data.
    Practice,
    /// Ended live interviews, with all their data.
    Live,
    /// CVs and job descriptions, counted from their last change.
    Cv,
}

impl RetentionKind {
    /// All kinds.
    pub const ALL: [RetentionKind; 3] =
        [RetentionKind::Practice, RetentionKind::Live, RetentionKind::Cv];

    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            RetentionKind::Practice => "practice",
            RetentionKind::Live => "live",
            RetentionKind::Cv => "cv",
        }
    }
}

/// The retention period of one kind of data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RetentionRule {
    /// The kind of data.
    pub kind: RetentionKind,
    /// Days since its end, or since it was last changed.
    pub days: u32,
}

/// What a legal hold covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HoldSubject {
    /// All of a person's data.
    Person(PersonId),
    /// One interview.
    Interview(InterviewId),
}

/// Refuses rules with a duplicate kind or a period out of range.
pub fn check(rules: &[RetentionRule]) -> Result<(), Refusal> {
    let (mut errors, mut seen) = (Vec::new(), BTreeSet::new());
    for (n, rule) in rules.iter().enumerate() {
        let mut note = |field: &str, detail: String, key: ErrorKey| {
            errors.push(FieldError::new(format!("rules[{n}].{field}"), detail).with_key(key));
        };
        if !(1..=limit::RETENTION_DAYS_MAX).contains(&rule.days) {
            let max = limit::RETENTION_DAYS_MAX;
            let key = ErrorKey::OutOfRange { min: 1, max: max as usize };
            note("days", format!("must be a whole number from 1 to {max}"), key);
        }
        if !seen.insert(rule.kind) {
            note("kind", "this kind is already in the list".to_owned(), ErrorKey::Duplicate);
        }
        if errors.len() > RetentionKind::ALL.len() {
            break;
        }
    }
    if errors.is_empty() { Ok(()) } else { Err(Refusal::fields(errors)) }
}

/// Data to delete because its retention period has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExpiredData {
    /// The receipt's id.
    pub receipt: ReceiptId,
    /// Ended interviews.
    pub interviews: Vec<InterviewId>,
    /// People whose CV and job description are deleted.
    pub contexts: Vec<PersonId>,
    /// Closed positions whose candidate data is deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub positions: Vec<PositionId>,
    /// Candidates whose details or files are deleted. Without a list, the command reads them all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub profiles: Option<Vec<PersonId>>,
}

/// One command of the series that deletes a large position's applications. What would need the
/// whole position was read beforehand.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExpiryBatch {
    /// The position.
    pub position: PositionId,
    /// The receipt, which the series shares.
    pub receipt: ReceiptId,
    /// The candidate.
    pub person: PersonId,
    /// The totals of a closed position that has none yet, as JSON.
    pub total: Option<String>,
    /// Everyone who was first decided on until this time leaves the fairness report.
    pub decided_until: Option<Time>,
    /// Whether it ends the series. If the position's period is over, it deletes all that is left.
    pub is_last: bool,
}

/// The refusal to erase a person under a legal hold.
pub fn under_hold() -> Refusal {
    Refusal::conflict(
        "a legal hold covers this person or one of their interviews, so they cannot be erased \
         until an admin releases it; nothing was changed",
    )
    .about("legal_hold")
    .with_key(ErrorKey::LegalHold)
}

/// The refusal for a change that would lose something which a legal hold covers.
pub fn held(what: &str, change: &str) -> Refusal {
    let detail = format!(
        "a legal hold covers this {what}, so it cannot be {change} until an admin releases the hold"
    );
    Refusal::conflict(detail).about("legal_hold").with_key(ErrorKey::LegalHold)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn retention_kinds_have_the_same_name_in_json_and_sql() {
        for kind in RetentionKind::ALL {
            assert_eq!(serde_json::to_value(kind).unwrap(), kind.as_str());
        }
    }

    #[test]
    fn invalid_retention_rules_are_reported_by_field() {
        let rule = |kind, days| RetentionRule { kind, days };
        assert_eq!(check(&[]), Ok(()));
        assert_eq!(
            check(&[rule(RetentionKind::Live, 1), rule(RetentionKind::Practice, 1)]),
            Ok(())
        );
        let fields = |rules: &[RetentionRule]| -> Vec<String> {
            let refusal = check(rules).unwrap_err();
            refusal.fields.into_iter().map(|field| field.field).collect()
        };
        assert_eq!(fields(&[rule(RetentionKind::Cv, 0)]), ["rules[0].days"]);
        assert_eq!(fields(&[rule(RetentionKind::Cv, u32::MAX)]), ["rules[0].days"]);
        assert_eq!(
            fields(&[rule(RetentionKind::Cv, 1), rule(RetentionKind::Cv, 2)]),
            ["rules[1].kind"]
        );
    }
}
