//! A report's strengths and risks, each linked to its evidence.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Conflict, Driver, Hint};
use greenroom_domain::interviews::content_check::{DRIVER, PointStatus};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{AnsweredItem, Evidence, Signal};

/// A strength or a risk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Finding {
    /// The signal or rule it is about.
    pub signal: String,
    /// The finding's text.
    pub text: String,
    /// The answer that shows it.
    pub answer_id: String,
    /// First code point of the evidence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past the last code point.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
}

/// Maximum findings per list. More would not be remembered.
pub(super) const FINDINGS_MAX: usize = 5;

/// Contributions below one point are not reported.
const POINTS_MIN: Milli = Milli::whole(1);

/// Evidence rules that support a strength, in order of preference.
const FOR: &[&str] = &[
    "quantified.change",
    "ownership.words",
    "causal.words",
    "trade_off.words",
    "structure.result",
    "structure.action",
    "ownership.first_person_action",
    "quantified.complete",
    "quantified.two_parts_more",
    "quantified.one_part_more",
    "quantified.number_and_unit",
    "specificity.figure",
    "specificity.name",
    "trade_off.alternative",
    "trade_off.choice",
    "causal.effect",
    "causal.reason",
    "relevance.focus_term",
];

/// Evidence rules that support a risk, in order of preference.
const AGAINST: &[&str] = &[
    "ownership.limited",
    "ownership.given_to_others",
    "ownership.negated_action",
    "ownership.passive_action",
    "quantified.implausible",
    "specificity.vague",
    "specificity.hedge",
    "filler_rate.sound",
];

/// The signals that earned most in any one answer, each with its best evidence. Signals that are
/// also risks are excluded.
pub(super) fn strengths(
    answers: &[AnsweredItem],
    drivers: &[Driver],
    risks: &[Finding],
) -> Vec<Finding> {
    let mut earned: Vec<(Milli, &str, &AnsweredItem)> = Vec::new();
    for driver in drivers {
        let name = driver.signal.as_str();
        if let Some(best) = answers.iter().max_by_key(|item| (points(item, name), rank(item))) {
            earned.push((points(best, name), name, best));
        }
    }
    earned.retain(|(points, name, _)| {
        *points >= POINTS_MIN && risks.iter().all(|risk| risk.signal != *name)
    });
    earned.sort_by(|a, b| b.0.cmp(&a.0).then_with(|| a.1.cmp(b.1)));
    let mut found = Vec::new();
    for (_, name, item) in earned {
        let Some(signal) = item.analysis.signals.get(name) else {
            continue;
        };
        // Signals without evidence are not reported.
        if let (Some(text), Some(words)) = (&signal.anchor, pick(signal, FOR)) {
            found.push(finding(name, text, item, Some(words)));
        }
    }
    found.truncate(FINDINGS_MAX);
    found
}

/// Risks in order: content objections and conflicts, the most frequent hints, then the costliest
/// signals.
pub(super) fn risks(answers: &[AnsweredItem], drivers: &[Driver]) -> Vec<Finding> {
    let mut found: Vec<Finding> = answers.iter().flat_map(objections).collect();
    for item in answers {
        found.extend(item.analysis.conflicts.iter().map(|one| conflict(&item.answer_id, one)));
    }
    for (_, item, hint) in advice(answers) {
        let signal = match hint.code.split('.').next().unwrap_or_default() {
            "answered" => "relevance",
            signal => signal,
        };
        let (from, to) = (hint.from, hint.to);
        found.push(Finding { from, to, ..finding(signal, &hint.text, item, None) });
    }
    let mut lost: Vec<&Driver> = drivers.iter().filter(|one| one.points <= -POINTS_MIN).collect();
    lost.sort_by(|a, b| a.points.cmp(&b.points).then_with(|| a.signal.cmp(&b.signal)));
    for driver in lost {
        let with = answers.iter().filter(|item| item.analysis.score.is_some());
        let worst = with.min_by_key(|item| (points(item, &driver.signal), item.seq));
        let signal = worst.and_then(|item| item.analysis.signals.get(&driver.signal));
        let (Some(item), Some(signal)) = (worst, signal) else { continue };
        // Skip signals at their best value, and the target values that earlier releases stored
        // here.
        let is_advice =
            |next: &&String| !next.starts_with("From ") && !next.starts_with("At most ");
        let Some(next) = signal.next.as_ref().filter(is_advice) else { continue };
        if found.iter().all(|known| known.signal != driver.signal) {
            found.push(finding(&driver.signal, next, item, pick(signal, AGAINST)));
        }
    }
    found.truncate(FINDINGS_MAX);
    found
}

/// An answer's red flags and contradicted points, worded cautiously because models make mistakes.
fn objections(item: &AnsweredItem) -> Vec<Finding> {
    let Some(content) = &item.analysis.content else { return Vec::new() };
    let objection =
        |text: String, from, to| Finding { from, to, ..finding(DRIVER, &text, item, None) };
    let flags = content.red_flags.iter().map(|flag| {
        let text =
            format!("Could an interviewer hear this as “{}”?", flag.text.trim_end_matches('.'));
        objection(text, Some(flag.from), Some(flag.to))
    });
    let wrong = content.points.iter().filter(|point| point.status == PointStatus::Contradicted);
    let wrong = wrong.map(|point| {
        objection(
            format!("Check this against the key point “{}”", point.text),
            point.from,
            point.to,
        )
    });
    flags.chain(wrong).collect()
}

/// The risk for a conflict in an answer.
pub(super) fn conflict(answer_id: &str, conflict: &Conflict) -> Finding {
    let source = if conflict.a.source == "cv" { "CV" } else { "earlier answer" };
    Finding {
        signal: "consistency".to_owned(),
        text: format!("Please reconcile this with your {source}."),
        answer_id: answer_id.to_owned(),
        from: Some(conflict.b.from),
        to: Some(conflict.b.to),
    }
}

/// Each distinct hint with its count and its first answer: the most frequent first, and wording
/// hints last.
pub(super) fn advice(answers: &[AnsweredItem]) -> Vec<(usize, &AnsweredItem, &Hint)> {
    let mut found: Vec<(usize, &AnsweredItem, &Hint)> = Vec::new();
    for item in answers.iter().filter(|item| item.analysis.score.is_some()) {
        for hint in &item.analysis.hints {
            match found.iter_mut().find(|(.., known)| known.text == hint.text) {
                Some((count, ..)) => *count += 1,
                None => found.push((1, item, hint)),
            }
        }
    }
    let is_wording = |hint: &Hint| hint.code.starts_with("wording.");
    found.sort_by_key(|(count, _, hint)| (is_wording(hint), std::cmp::Reverse(*count)));
    found
}

fn finding(signal: &str, text: &str, item: &AnsweredItem, words: Option<&Evidence>) -> Finding {
    Finding {
        signal: signal.to_owned(),
        text: text.to_owned(),
        answer_id: item.answer_id.clone(),
        from: words.map(|evidence| evidence.from),
        to: words.map(|evidence| evidence.to),
    }
}

fn pick<'a>(signal: &'a Signal, rules: &[&str]) -> Option<&'a Evidence> {
    rules.iter().find_map(|rule| signal.evidence.iter().find(|evidence| evidence.rule == *rule))
}

fn points(item: &AnsweredItem, name: &str) -> Milli {
    let driver = item.analysis.drivers.iter().find(|driver| driver.signal == name);
    driver.map_or(Milli::ZERO, |driver| driver.points)
}

/// Breaks ties in favour of earlier answers.
fn rank(item: &AnsweredItem) -> std::cmp::Reverse<u64> {
    std::cmp::Reverse(item.seq)
}
