//! A section's title in the interviewer's own words.

use std::cmp::Reverse;

use crate::{Line, turns, words};

const TITLE_CHARS_MAX: usize = 120;
/// A question with fewer stems, such as "Why is that?", does not name its subject.
const SUBJECT_STEMS: usize = 2;
/// Requests that end without a question mark.
const REQUESTS: &str = "tell me|tell us|me through|us through|describe|give me|talk to me|\
    erzählen sie|beschreiben sie|schildern sie|parlez-|racontez|décrivez|hábleme|cuénteme|describa";

/// The sentence that opens these lines: the first question that names its subject, or else the
/// first turn from its fullest sentence on. `None` if no interviewer spoke.
pub fn interviewer_words(lines: &[Line]) -> Option<String> {
    let turns = turns::group(lines);
    let mut prompts = turns.iter().map(|turn| &turn.prompt).filter(|prompt| !prompt.is_empty());
    let stems = |text: &str| words::stems(text).count();
    let prompt = prompts.clone().find(|prompt| stems(prompt) > 0).or(prompts.next())?;
    let sentences = words::sentences(prompt);
    let question = sentences.iter().find(|text| asks(text) && stems(text) >= SUBJECT_STEMS);
    let fullest = (0..sentences.len()).min_by_key(|&n| Reverse(stems(sentences[n])))?;
    Some(shorten(question.copied().unwrap_or(&sentences[fullest..].join(" "))))
}

pub(crate) fn asks(sentence: &str) -> bool {
    let lower = sentence.to_lowercase();
    sentence.contains(['?', '？', '؟'])
        || REQUESTS.split('|').any(|request| lower.contains(request))
}

fn shorten(sentence: &str) -> String {
    let Some((end, _)) = sentence.char_indices().nth(TITLE_CHARS_MAX) else {
        return sentence.to_owned();
    };
    let end = sentence[..end].rfind(' ').filter(|&space| space > end / 2).unwrap_or(end);
    format!("{}…", sentence[..end].trim_end_matches([',', '.']))
}
