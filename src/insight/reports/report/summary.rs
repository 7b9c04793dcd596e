//! A report's short summary: the overall impression, what the score covers, and the next step.

use greenroom_domain::fixed_point::Milli;

use super::AnsweredItem;
use super::findings::advice;

/// Scores at least one grade apart differ reliably.
const GRADE: Milli = Milli::whole(25);

/// The smallest difference from the baseline that is mentioned.
const NOTABLE: Milli = Milli::whole(10);

/// Longer questions are shortened.
const QUESTION_CHARS_MAX: usize = 90;

/// The last sentence when there is a conflict and no advice. Shared reports remove it from stored
/// summaries by exact match, so its text must not change.
pub(super) const CONFLICT: &str = "Something in it does not fit what was said elsewhere.";

/// The summary.
pub(super) fn of(
    answers: &[AnsweredItem],
    score: Option<Milli>,
    baseline: Option<Milli>,
) -> String {
    let (Some(score), Some(baseline)) = (score, baseline) else {
        let mut hints = answers.iter().flat_map(|item| &item.analysis.hints);
        if hints.any(|hint| hint.code == "content.not_english") {
            return "There is no score, because feedback is for answers in English.".to_owned();
        }
        return "There was too little text to assess. Next time, answer in a few whole sentences."
            .to_owned();
    };
    let by = |item: &&AnsweredItem| item.analysis.score;
    let scored = || answers.iter().filter(|item| item.analysis.score.is_some());
    let best = scored().rev().max_by_key(by);
    let worst = scored().min_by_key(by);
    let differ = best.and_then(|item| by(&item)).zip(worst.and_then(|item| by(&item)));
    let how = match (best, differ) {
        (Some(best), Some((high, low))) if high - low >= GRADE => {
            format!("The answer to “{}” was the strongest.", shortened(&best.question))
        }
        _ if score - baseline >= NOTABLE => {
            "These answers are stronger than most answers to similar questions.".to_owned()
        }
        _ if baseline - score >= NOTABLE => {
            "These answers are weaker than most answers to similar questions.".to_owned()
        }
        _ => "These answers are about average for similar questions.".to_owned(),
    };
    format!("{how} {} {}", scope(answers), next(answers)).trim_end().to_owned()
}

/// What the score covers. Without this, finding no fault would read as praise for the content.
fn scope(answers: &[AnsweredItem]) -> String {
    let contents = answers.iter().filter_map(|item| item.analysis.content.as_ref());
    match contents.filter(|content| content.score.is_some()).count() {
        0 => "The score covers structure and wording only: content not checked.".to_owned(),
        all if all == answers.len() => {
            "The score covers structure, wording and content.".to_owned()
        }
        some => format!(
            "The score covers structure and wording, and content in {some} of {} answers.",
            answers.len()
        ),
    }
}

/// The advice that most answers need.
fn next(answers: &[AnsweredItem]) -> String {
    match advice(answers).first() {
        Some((1, _, hint)) => format!("What would help most: {}", hint.text),
        Some((count, _, hint)) => {
            format!("What would help most, in {count} answers: {}", hint.text)
        }
        None if answers.iter().any(|item| !item.analysis.conflicts.is_empty()) => {
            CONFLICT.to_owned()
        }
        None => String::new(),
    }
}

/// Removes the advice from a stored summary, if it is this hint.
pub(super) fn remove_advice(summary: &mut String, hint: &str) {
    if let Some(at) = summary.find(" What would help most").filter(|_| summary.ends_with(hint)) {
        summary.truncate(at);
    }
}

pub(super) fn shortened(question: &str) -> String {
    let Some((cut, _)) = question.char_indices().nth(QUESTION_CHARS_MAX) else {
        return question.to_owned();
    };
    let whole = question[..cut].rsplit_once(char::is_whitespace).map_or(&question[..cut], |w| w.0);
    format!("{whole}…")
}
