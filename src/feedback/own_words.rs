//! Opens a follow-up question with a short quote, as an attentive interviewer does.
//!
//! **Invariant:** a quote is whole words of the answer, verbatim but for white space.

use greenroom_domain::analysis::{Analysis, StarPart};
use greenroom_domain::content_check::PointStatus;

use crate::wording;

/// Words of a quote. It is spoken aloud, and unpunctuated speech has very long sentences.
const WORDS_MIN: usize = 4;
const WORDS_MAX: usize = 14;

/// Words that can be left out at the start of a quote.
const OPENERS: [&str; 9] = ["and", "but", "so", "then", "well", "um", "uh", "er", "okay"];

/// Words that open a clause which says nothing by itself. The quote begins after it.
const DEPENDENT: [&str; 7] = ["as", "when", "while", "after", "before", "since", "although"];

/// Words that begin a new clause, where a long sentence can be cut.
const JOINERS: [&str; 8] = ["and", "but", "so", "because", "which", "when", "then", "while"];

/// The follow-up question for a key point, after the person's own words if the answer has any that
/// can be quoted.
pub fn in_own_words(answer: &str, analysis: &Analysis, point: usize, question: &str) -> String {
    let points = analysis.content.iter().flat_map(|content| content.points.iter().enumerate());
    let confirmed = points
        .filter(|(_, one)| one.status == PointStatus::Covered && one.answer_id.is_none())
        .filter_map(|(at, one)| Some((at, one.from.zip(one.to)?)));
    // Key points follow the course of a story, so the one before leads on best.
    let nearest = confirmed.min_by_key(|(at, _)| (*at > point, at.abs_diff(point)));
    let sentences = analysis.sentences.iter();
    let actions = sentences.clone().rev().filter(|one| one.star == StarPart::Action);
    let others = actions.chain(sentences).map(|one| (one.from, one.to));
    let mut spans = nearest.map(|(_, span)| span).into_iter().chain(others);
    match spans.find_map(|span| clause(&wording::slice(answer, span))) {
        Some(quote) => format!("You said “{quote}”. {question}"),
        None => question.to_owned(),
    }
}

/// A sentence, or its longest beginning that is short enough and ends with a clause.
fn clause(sentence: &str) -> Option<String> {
    let is_one_of = |list: &[&str], word: &str| {
        list.contains(&word.trim_end_matches(',').to_lowercase().as_str())
    };
    let is_dependent =
        sentence.split_whitespace().next().is_some_and(|first| is_one_of(&DEPENDENT, first));
    let main =
        sentence.split_once(", ").filter(|_| is_dependent).map_or(sentence, |(_, main)| main);
    let words = main.split_whitespace().skip_while(|word| is_one_of(&OPENERS, word));
    let words: Vec<&str> = words.collect();
    if words.len() < WORDS_MIN || sentence.contains(['?', '"', '“', '”']) {
        return None;
    }
    let ends_clause = |count: &usize| match words.get(*count) {
        Some(next) => {
            let last = words[count - 1];
            (last.ends_with([',', ';']) || is_one_of(&JOINERS, next)) && !is_one_of(&JOINERS, last)
        }
        None => true,
    };
    Some(match (WORDS_MIN..=WORDS_MAX.min(words.len())).rev().find(ends_clause) {
        Some(count) => wording::without_stop(&words[..count].join(" ")).to_owned(),
        None => format!("{}…", wording::without_stop(&words[..WORDS_MAX].join(" "))),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quote_is_short_and_ends_with_a_clause() {
        let spoken = "um so I called the warehouse myself and they told me that the parcel had \
            gone to the wrong shop so I drove there";
        for (sentence, expected) in [
            ("Then I called the warehouse.", Some("I called the warehouse")),
            (spoken, Some("I called the warehouse myself")),
            ("When I read the ad, I knew that it suited me.", Some("I knew that it suited me")),
            ("So yes.", None),
            ("What would you have done?", None),
        ] {
            assert_eq!(clause(sentence).as_deref(), expected);
        }
        assert_eq!(clause(&"word ".repeat(62)), Some(format!("{}…", ["word"; 14].join(" "))));
    }
}
