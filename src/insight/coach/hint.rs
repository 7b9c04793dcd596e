//! Chooses which live hint, if any, to show now.

pub(crate) mod rules;

use greenroom_domain::interviews::analysis::{Conflict, QuestionType};
use rules::{HintContext, RULES};
use serde::Serialize;

use crate::{AnswerInput, Engine};

/// An answer that is still being typed or spoken.
#[derive(Clone, Copy, Debug, Default)]
pub struct PartialAnswer<'a> {
    /// The question.
    pub question: Option<&'a str>,
    /// The kind of question, if known.
    pub asks: Option<QuestionType>,
    /// The answer so far.
    pub text: &'a str,
    /// The speaker's earlier answers of this practice, oldest first.
    pub earlier: &'a [String],
}

/// A hint already shown for this question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShownHint {
    /// The rule's id.
    pub rule: &'static str,
    /// When, in milliseconds of the caller's clock.
    pub at_ms: u64,
}

/// How much a hint matters to the answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HintSeverity {
    /// A matter of polish.
    Low,
    /// A part of a good answer is missing.
    Medium,
    /// The answer misses the point or contradicts an earlier one.
    High,
}

/// A hint with the rule that produced it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveHint {
    /// Stable code of the advice, shared with the matching hint after an answer.
    pub code: &'static str,
    /// The rule's id.
    pub rule: &'static str,
    /// The advice.
    pub text: String,
    /// How much it matters.
    pub severity: HintSeverity,
    /// Among applicable hints, the lowest number wins.
    pub priority: u8,
    /// The code point range that it refers to, end exclusive.
    pub place: Option<(u32, u32)>,
}

/// Minimum time between hints, by intensity. Low intensity leaves time to think, and high intensity
/// still leaves time to read.
const PAUSES_MS: [u64; 3] = [20_000, 12_000, 6_000];

/// Maximum hints per rule and question. A third would only nag.
const REPEATS_MAX: usize = 2;

/// The minimum time between two hints at this intensity, 1 to 3.
pub fn pause_ms(intensity: u8) -> u64 {
    PAUSES_MS[usize::from(intensity.clamp(1, 3)) - 1]
}

/// The hint that is due now, if any. `shown` lists the earlier hints for this question.
pub fn next_hint(
    engine: &Engine,
    partial: &PartialAnswer<'_>,
    shown: &[ShownHint],
    intensity: u8,
    now_ms: u64,
) -> Option<LiveHint> {
    let engine = &engine.call();
    let since = |at_ms: u64| now_ms.saturating_sub(at_ms);
    let pause = pause_ms(intensity);
    if shown.iter().any(|hint| since(hint.at_ms) < pause) {
        return None;
    }
    let level = usize::from(intensity.clamp(1, 3)) - 1;
    let rests = |rule: &str, cooldown_s: u64| {
        let mut before = shown.iter().filter(|hint| hint.rule == rule);
        before.clone().count() >= REPEATS_MAX
            || before.any(|hint| since(hint.at_ms) < cooldown_s * 1_000)
    };
    let eligible: Vec<_> = RULES
        .iter()
        .filter(|rule| rule.words[level].is_some() && !rests(rule.id, rule.cooldown_s))
        .collect();
    // Skip the expensive analysis in the common case that no rule is eligible.
    if eligible.is_empty() {
        return None;
    }
    let view = HintContext::new(engine, partial);
    let triggered = eligible.into_iter().filter_map(|rule| {
        let words_min = rule.words[level]?;
        let found = if view.words() < words_min { None } else { (rule.finds)(&view) };
        found.map(|found| (rule, found))
    });
    let (rule, found) = triggered.min_by_key(|(rule, _)| rule.priority)?;
    Some(LiveHint {
        code: rule.code,
        rule: rule.id,
        text: found.text,
        severity: rule.severity,
        priority: rule.priority,
        place: found.place,
    })
}

/// Contradictions with the earlier answers.
pub(super) fn conflicts(engine: &Engine, partial: &PartialAnswer<'_>) -> Vec<Conflict> {
    if partial.earlier.is_empty() {
        return Vec::new();
    }
    let mut found = engine.conflicts(&AnswerInput {
        answer: partial.text.to_owned(),
        earlier: Some(partial.earlier.to_vec()),
        ..AnswerInput::default()
    });
    found.retain(|conflict| !crate::consistency::scope::differs(engine.lexicon(), conflict));
    found
}

#[cfg(test)]
mod tests;
