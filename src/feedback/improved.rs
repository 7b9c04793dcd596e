//! Compares an LLM's rewrite of an answer with what the person said.
//!
//! The check compares words. It stops new numbers, names, denials and claims in new words, but not
//! known words in a new relation, so the rewrite is shown as a model's text.
//!
//! **Invariant:** nothing goes silently. Each sentence of the rewrite is in the text or listed as
//! rejected, and each of the person's is in the text or listed as left out.

use std::collections::BTreeSet;

use greenroom_domain::interviews::content_detail::AnswerSpan;
use greenroom_insight::coach::rephrasing_check::adds_number_or_name;

use crate::llm_advice::quotes::{passages, words};
use crate::wording::slice;

/// Words are compared by this many letters, so that "called" matches "calling".
const STEM_CHARS: usize = 4;

/// New words from which a sentence is a new claim, if they are also most of it. Fewer are usually
/// synonyms, and are marked.
const CLAIM_WORDS: usize = 3;

/// A sentence with fewer words of substance is a filler, which a rewrite should drop.
const SUBSTANCE_WORDS: usize = 2;

/// Words that join an answer together and state nothing.
const GLUE: &str = "about after afterwards again also because been before being both could during \
    each example finally first from have here however into just made make meant more much myself \
    next once only other over result should since situation some such than that their them then \
    there these they this those through time until very were what when where which while will \
    with would approach step steps took outcome overall yeah like really basically actually well";

const DENIALS: [&str; 5] = ["not", "no", "never", "nobody", "without"];

/// A rewrite, and how it differs from its sources.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckedRewrite {
    /// Gaps for the person to fill are in square brackets.
    pub text: String,
    /// The gaps, and the words of the text that the person did not use.
    pub new: Vec<AnswerSpan>,
    /// The person's sentences that the text lacks.
    pub left_out: Vec<String>,
    /// The rewrite's sentences that add a fact. The text has the person's own in their place.
    pub rejected: Vec<String>,
}

/// Checks a rewrite against its sources. `None` if more than half of it is rejected.
pub fn check_rewrite(rewrite: &str, sources: &[&str]) -> Option<CheckedRewrite> {
    let known: BTreeSet<String> = sources.iter().flat_map(|source| stems(source)).collect();
    let has_denial = sources.iter().any(|source| denies(source));
    let is_supported = |sentence: &&str| {
        let stated = without_gaps(sentence);
        let all = stems(&stated);
        let new = all.difference(&known).count();
        (new < CLAIM_WORDS || 2 * new <= all.len())
            && !adds_number_or_name(&stated, sources)
            && (has_denial || !denies(&stated))
    };

    let written = sentences(rewrite);
    let (kept, rejected): (Vec<&str>, Vec<&str>) = written.iter().copied().partition(is_supported);
    let kept = kept.join(" ");
    if kept.is_empty() || 2 * kept.len() < rewrite.trim().len() {
        return None;
    }

    let own = sources.iter().flat_map(|text| passages(text).into_iter().map(|it| slice(text, it)));
    let mut left_out = Vec::from_iter(own.map(|sentence| sentence.trim().to_owned()));
    left_out.retain(|sentence| is_missing(sentence, &kept));

    let mut parts = Vec::new();
    for sentence in written {
        if rejected.contains(&sentence) {
            parts.extend(take_nearest(&mut left_out, sentence));
        } else {
            parts.push(sentence.to_owned());
        }
    }

    let text = parts.join(" ");
    let rejected = rejected.into_iter().map(str::to_owned).collect();
    Some(CheckedRewrite { new: new_words(&text, &known), text, left_out, rejected })
}

/// Whether a text has at most half of a sentence's substance.
fn is_missing(sentence: &str, text: &str) -> bool {
    let (wanted, found) = (stems(sentence), stems(&without_gaps(text)));
    wanted.len() >= SUBSTANCE_WORDS && 2 * wanted.intersection(&found).count() <= wanted.len()
}

/// Takes the person's sentence that a rejected one was written from.
fn take_nearest(left_out: &mut Vec<String>, rejected: &str) -> Option<String> {
    let written = stems(rejected);
    let shared = |at: &usize| stems(&left_out[*at]).intersection(&written).count();
    let nearest = (0..left_out.len()).filter(|at| shared(at) > 0).max_by_key(shared)?;
    Some(left_out.remove(nearest))
}

/// The runs of new words and gaps. A short word between two new ones belongs to their run.
fn new_words(text: &str, known: &BTreeSet<String>) -> Vec<AnswerSpan> {
    let letters: Vec<char> = text.chars().collect();
    let gap_of = |at: u32| {
        let (before, after) = letters.split_at(at as usize);
        let from = before.iter().rposition(|c| matches!(c, '[' | ']'))?;
        let to = after.iter().position(|c| *c == ']').filter(|_| before[from] == '[')?;
        Some(AnswerSpan { from: from as u32, to: at + to as u32 + 1 })
    };

    let (mut runs, mut is_in_run) = (Vec::<AnswerSpan>::new(), false);
    for (word, (from, to)) in words(text) {
        let is_new = stem(&word).map(|stem| !known.contains(&stem));
        let span = gap_of(from).or((is_new == Some(true)).then_some(AnswerSpan { from, to }));
        match (span, runs.last_mut().filter(|_| is_in_run)) {
            (Some(span), Some(run)) => run.to = span.to,
            (Some(span), None) => runs.push(span),
            (None, _) => {}
        }
        is_in_run = span.is_some() || (is_in_run && is_new.is_none());
    }
    runs
}

/// Splits after each full stop, question or exclamation mark outside a gap or at its end.
fn sentences(text: &str) -> Vec<&str> {
    let (mut all, mut start, mut is_in_gap) = (Vec::new(), 0, false);
    for (at, c) in text.char_indices() {
        is_in_gap = c == '[' || is_in_gap && c != ']';
        let end = at + c.len_utf8();
        let is_stop = text[..end].trim_end_matches(']').ends_with(['.', '!', '?']);
        if is_stop && !is_in_gap && text[end..].starts_with(char::is_whitespace) {
            all.push(text[start..end].trim());
            start = end;
        }
    }
    all.extend(Some(text[start..].trim()).filter(|rest| !rest.is_empty()));
    all
}

/// A sentence without its gaps. A bracket that is never closed opens none.
fn without_gaps(sentence: &str) -> String {
    let mut parts = sentence.split('[');
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| part.split_once(']').map_or(part, |(_, after)| after));
    [first].into_iter().chain(rest).collect()
}

/// `None` for a word that states nothing.
fn stem(word: &str) -> Option<String> {
    let is_glue = GLUE.split_whitespace().any(|glue| glue == word);
    (word.chars().count() >= STEM_CHARS && !is_glue)
        .then(|| word.chars().take(STEM_CHARS).collect())
}

fn stems(text: &str) -> BTreeSet<String> {
    words(text).iter().filter_map(|(word, _)| stem(word)).collect()
}

fn denies(text: &str) -> bool {
    let has_word = words(text).iter().any(|(word, _)| DENIALS.contains(&word.as_str()));
    has_word || text.contains("n't") || text.contains("n’t")
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANSWER: &str = "Um, yeah. A customer was angry about a late order. I listened and then \
        I called the warehouse. We found the parcel. My manager thanked me.";
    const MIDDLE: &str = "First, I listened. Then I called the warehouse, and we found the parcel.";

    #[test]
    fn new_words_and_gaps_are_marked_and_a_lost_sentence_is_listed() {
        let rewrite = "A customer was upset and worried about a late order. I listened, called the \
            warehouse, and we located the parcel. [What did you learn? Add it.]";
        let checked = check_rewrite(rewrite, &[ANSWER]).unwrap();
        let new = Vec::from_iter(checked.new.iter().map(|it| slice(rewrite, (it.from, it.to))));

        assert_eq!(checked.text, rewrite);
        assert_eq!(new, ["upset and worried", "located", "[What did you learn? Add it.]"]);
        assert!(checked.left_out.contains(&"My manager thanked me.".to_owned()), "{checked:?}");
        assert!(!checked.left_out.iter().any(|it| it.contains("Um") || it.contains("warehouse")));
    }

    #[test]
    fn a_sentence_that_adds_a_fact_is_listed_and_the_persons_own_takes_its_place() {
        for added in [
            "A customer had 3 late orders.",
            "A customer in Leeds was angry.",
            "A customer demanded compensation loudly.",
            "The customer was not angry.",
            "[ A customer gave me a promotion and an award.",
        ] {
            let rewrite = if added.starts_with('[') {
                format!("{MIDDLE} {added}")
            } else {
                format!("{added} {MIDDLE}")
            };
            let checked = check_rewrite(&rewrite, &[ANSWER]).unwrap();

            assert_eq!(checked.rejected, [added]);
            assert!(checked.text.contains("A customer was angry about a late order."), "{added}");
            assert_eq!(checked.left_out, ["My manager thanked me."]);
        }
    }

    #[test]
    fn a_rewrite_that_is_mostly_invented_is_refused() {
        let invented = "I listened. I led a regional team through a difficult merger.";
        for rewrite in [invented, "", " "] {
            assert_eq!(check_rewrite(rewrite, &[ANSWER]), None);
        }
    }
}
