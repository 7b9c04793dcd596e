//! Follow-up questions (probes) that ask for what an answer left out, quoting the speaker.
//!
//! **Invariant:** a quote consists of whole words of the answer, verbatim.

use greenroom_domain::analysis::{Analysis, Hint, QuestionType};

use crate::scoring::hints::ONE_OCCASION;
use crate::text::cut;

/// A follow-up question.
pub(super) struct Probe {
    pub(super) rule: &'static str,
    pub(super) text: String,
    pub(super) because: String,
}

/// Maximum code points in a quote. Longer ones are cut at a word boundary.
const QUOTE_CHARS_MAX: usize = 100;

/// A probe for the most important thing that the answer clearly lacks.
pub(super) fn find(question: &str, answer: &str, analysis: &Analysis) -> Option<Probe> {
    let find_hint = |code: &str| analysis.hints.iter().find(|hint| hint.code == code);
    if find_hint("answered.declined").is_some() {
        let text = match analysis.asks {
            Some(QuestionType::Story) | None => {
                "What is the closest thing to it that you have done?"
            }
            Some(QuestionType::Knowledge | QuestionType::Design) => {
                "What do you know that comes near it, and how would you find out the rest?"
            }
            _ => "What would you say to it in one sentence?",
        };
        return probe("probe.declined", text.to_owned(), "The question was left open.");
    }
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
    let hint = find_hint("structure.result")?;
    let text = match quote(answer, hint) {
        Some(quote) => format!("You said “{quote}”. What came of it, and how do you know?"),
        None => "What came of it in the end, and how do you know?".to_owned(),
    };
    probe("probe.result", text, "The answer tells what was done, and hardly what came of it.")
}

/// The text that a hint refers to, shortened at a word boundary.
fn quote(answer: &str, hint: &Hint) -> Option<String> {
    let words = cut(answer, (hint.from?, hint.to?));
    let words = words.trim().trim_end_matches(['.', ',', ';', ':', '!', '?']);
    if words.chars().count() <= QUOTE_CHARS_MAX {
        return Some(words.to_owned()).filter(|words| !words.is_empty());
    }
    let cut: String = words.chars().take(QUOTE_CHARS_MAX).collect();
    let (whole, _) = cut.rsplit_once(char::is_whitespace)?;
    Some(format!("{}…", whole.trim_end()))
}

fn probe(rule: &'static str, text: String, because: &str) -> Option<Probe> {
    Some(Probe { rule, text, because: because.to_owned() })
}
