//! Keeps an LLM's rewrite of an answer to what the person said.
//!
//! The check compares words. It stops new numbers, names, denials and claims in new words, but not
//! known words in a new relation, so the rewrite is shown as a model's text.

use std::collections::BTreeSet;

use greenroom_insight::coach::rephrasing_check::adds_number_or_name;

/// Words are compared by this many letters, so that "called" matches "calling".
const STEM_CHARS: usize = 4;

/// New words that a sentence may have. One is usually a synonym.
const NEW_WORDS_MAX: usize = 1;

/// Words that join an answer together and state nothing.
const GLUE: &str = "about after afterwards again also because been before being both could during \
    each example finally first from have here however into just made make meant more much myself \
    next once only other over result should since situation some such than that their them then \
    there these they this those through time until very were what when where which while will \
    with would approach step steps took outcome overall";

const DENIALS: [&str; 5] = ["not", "no", "never", "nobody", "without"];

/// The sentences of a rewrite that add nothing to its sources. Gaps in square brackets are for the
/// person to fill, and may say anything. `None` if less than half of the text is left.
pub fn without_added_facts(rewrite: &str, sources: &[&str]) -> Option<String> {
    let known: BTreeSet<String> = sources.iter().flat_map(|source| stems(source)).collect();
    let has_denial = sources.iter().any(|source| denies(source));
    let is_supported = |sentence: &&str| {
        let stated = without_gaps(sentence);
        stems(&stated).difference(&known).count() <= NEW_WORDS_MAX
            && !adds_number_or_name(&stated, sources)
            && (has_denial || !denies(&stated))
    };
    let kept: Vec<&str> = sentences(rewrite).into_iter().filter(is_supported).collect();
    let kept = kept.join(" ");
    (!kept.is_empty() && 2 * kept.len() >= rewrite.trim().len()).then_some(kept)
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

fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_alphanumeric()).map(str::to_lowercase)
}

fn stems(text: &str) -> BTreeSet<String> {
    let states = |word: &String| {
        word.chars().count() >= STEM_CHARS && !GLUE.split_whitespace().any(|glue| glue == word)
    };
    words(text).filter(states).map(|word| word.chars().take(STEM_CHARS).collect()).collect()
}

fn denies(text: &str) -> bool {
    text.contains("n't") || text.contains("n’t") || words(text).any(|w| DENIALS.contains(&&*w))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ANSWER: &str = "so a customer was angry about a late order and I listened and then I \
        called the warehouse and we found the parcel";
    const SOUND: &str = "A customer was angry because an order was late. First, I listened. Then \
        I called the warehouse, and we found the parcel. [What happened next? Add it.]";

    #[test]
    fn a_sentence_that_adds_a_fact_is_dropped() {
        assert_eq!(without_added_facts(SOUND, &[ANSWER]).as_deref(), Some(SOUND));
        for added in [
            "We found 3 parcels.",
            "I called the warehouse in Leeds.",
            "I refunded the delivery charge.",
            "The customer was not angry.",
            "[ I got a promotion and an award.",
        ] {
            let rewrite = format!(
                "First, I listened. Then I called the warehouse, and we found the parcel. {added}"
            );
            let kept = without_added_facts(&rewrite, &[ANSWER]).unwrap();
            assert!(kept.ends_with("found the parcel."), "{added}");
        }
    }

    #[test]
    fn a_rewrite_that_is_mostly_invented_is_refused() {
        let invented = "I listened. I led a regional team through a difficult merger.";
        for rewrite in [invented, "", " "] {
            assert_eq!(without_added_facts(rewrite, &[ANSWER]), None);
        }
    }
}
