//! Follow-up questions (probes) that ask for what an answer left out.

use greenroom_domain::interviews::analysis::{Analysis, QuestionType};

use super::interviewer::{Exchange, Response};
use crate::scoring::hints::ONE_OCCASION;

/// A follow-up question.
pub(super) struct Probe {
    pub(super) rule: &'static str,
    pub(super) text: String,
    pub(super) because: String,
}

/// The rule of a request for the nearest experience.
pub const DECLINED: &str = "probe.declined";

/// A probe for the most important thing that the answer clearly lacks.
pub(super) fn find(question: &str, answer: &str, analysis: &Analysis) -> Option<Probe> {
    let exchange = Exchange::new(question, answer, analysis);
    let is_declined = analysis.hints.iter().any(|hint| hint.code == "answered.declined");
    if is_declined || exchange.response() == Response::NonAnswer {
        let text = exchange.nearest().next()?;
        return probe(DECLINED, text.to_owned(), "The question was left open.");
    }
    for_missing_part(question, &exchange, analysis).filter(|probe| !exchange.has_told(&probe.text))
}

fn for_missing_part(question: &str, exchange: &Exchange, analysis: &Analysis) -> Option<Probe> {
    let find_hint = |code: &str| analysis.hints.iter().find(|hint| hint.code == code);
    let words = super::hint::rules::words_of(question);
    let weighs = words.iter().any(|word| super::hint::rules::WEIGHING.contains(&word.as_str()));
    let considered = analysis.signals.get("trade_off").and_then(|signal| signal.value);
    if weighs && considered.is_some_and(|value| value < super::hint::rules::CONSIDERED) {
        let text = "What else could you have done, and why did you decide against it?";
        let because = "The question asks for a weighed decision, and the answer seems to name no \
            alternative.";
        return probe("probe.trade_off", text.to_owned(), because);
    }
    if analysis.asks != Some(QuestionType::Story) {
        return None;
    }
    if analysis.hints.iter().any(|hint| hint.text == ONE_OCCASION) {
        let because = "The answer tells how such things go, and no one time.";
        return probe("probe.occasion", ONE_OCCASION.to_owned(), because);
    }
    if find_hint("ownership.own_part").is_some() {
        let text = "Which part of this did you do yourself?";
        let because = "The answer tells what happened, and hardly what you did.";
        return probe("probe.own_part", text.to_owned(), because);
    }
    find_hint("structure.result").filter(|_| !exchange.may_have_outcome())?;
    let text = "What came of it in the end, and how do you know?".to_owned();
    probe("probe.result", text, "The answer tells what was done, and hardly what came of it.")
}

fn probe(rule: &'static str, text: String, because: &str) -> Option<Probe> {
    Some(Probe { rule, text, because: because.to_owned() })
}
