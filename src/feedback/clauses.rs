//! Splits long sentences into passages and clauses, so that each key point has its own short quote.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::wording;

/// A range of code points in the answer.
pub(crate) type Span = (u32, u32);

/// Words from which a sentence is split.
const LONG_WORDS: usize = 20;

/// Words of a passage. Speech has few full stops.
const PASSAGE_WORDS_MAX: usize = 40;

/// A longer sentence is speech without full stops, and is read and quoted only in passages.
pub(crate) const SENTENCE_WORDS_MAX: usize = 60;

/// Words that a passage may begin with.
const OPENERS: [&str; 7] = ["and", "so", "but", "then", "because", "um", "uh"];

/// Words of a clause. Fewer are an item of a list, or an opening such as "After that,".
const CLAUSE_WORDS_MIN: usize = 4;

/// Words that begin a clause even without a comma, which speech lacks.
const JOINERS: [&str; 4] = ["but", "then", "while", "whereas"];

/// What follows one of these may be denied or only imagined, so it is not read by itself.
const DENIALS: [&str; 8] = ["not", "no", "never", "instead", "rather", "without", "if", "should"];

/// Words are compared by this many letters, so that "called" matches "calling".
const STEM_CHARS: usize = 4;

/// Words that say nothing about which point a clause makes.
const COMMON: &str = "the and that this with was were would had have has for from they them their \
    what when which who how you your are can did does about into than then there some any";

/// Sentences, with those joined again that no space divides, as in "B.Tech" or "Node.js".
pub(crate) fn rejoined(sentences: &[Span]) -> Vec<Span> {
    let runs = sentences.chunk_by(|one, next| one.1 == next.0);
    runs.map(|run| (run[0].0, run[run.len() - 1].1)).collect()
}

/// These sentences in their order, with long ones cut into parts of similar length.
pub(crate) fn passages(answer: &str, sentences: &[Span]) -> Vec<Span> {
    let (chars, mut found) = (answer.chars().collect::<Vec<_>>(), Vec::new());
    for sentence in sentences {
        let words = words(&chars, *sentence);
        let mut rest = &words[..];
        while rest.len() > PASSAGE_WORDS_MAX {
            let even = rest.len() / rest.len().div_ceil(PASSAGE_WORDS_MAX);
            let opens = |at: usize| OPENERS.contains(&rest[at].2.trim_end_matches(','));
            let cut = (even / 2..=PASSAGE_WORDS_MAX.min(even * 3 / 2)).min_by_key(|&at| {
                let has_comma = rest[at - 1].2.ends_with([',', ';', ':', '—']);
                (opens(at - 1), !opens(at), !has_comma, at.abs_diff(even))
            });
            let (part, after) = rest.split_at(cut.unwrap_or(even));
            found.push((part[0].0, part[part.len() - 1].1));
            rest = after;
        }
        found.extend(rest.first().map(|word| (word.0, sentence.1)));
    }
    found
}

/// The sentence of a passage, so that a highlight does not stop in mid-phrase. A passage of speech
/// without full stops stays as it is.
pub(crate) fn whole_sentence(answer: &str, sentences: &[Span], passage: Span) -> Span {
    let around = sentences.iter().find(|it| it.0 <= passage.0 && passage.1 <= it.1);
    let is_sentence =
        |it: &Span| wording::slice(answer, *it).split_whitespace().count() <= SENTENCE_WORDS_MAX;
    around.copied().filter(is_sentence).unwrap_or(passage)
}

/// The clauses of a sentence; none if it is short or has only one. Those that share more words with
/// a key point's wordings come first.
pub(crate) fn ranked(answer: &str, sentence: Span, wordings: &[&str]) -> Vec<Span> {
    let wanted: BTreeSet<String> = wordings.iter().flat_map(|text| stems(text)).collect();
    let mut all = split(&answer.chars().collect::<Vec<_>>(), sentence);
    all.retain(|clause| *clause != sentence);
    all.sort_by_cached_key(|span| {
        std::cmp::Reverse(stems(&wording::slice(answer, *span)).intersection(&wanted).count())
    });
    all
}

pub(crate) fn stems(text: &str) -> BTreeSet<String> {
    static SKIPPED: LazyLock<BTreeSet<&str>> = LazyLock::new(|| COMMON.split(' ').collect());
    let words = text.split(|c: char| !c.is_alphanumeric()).map(str::to_lowercase);
    let states = |word: &String| word.len() > 2 && !SKIPPED.contains(word.as_str());
    words.filter(states).map(|word| word.chars().take(STEM_CHARS).collect()).collect()
}

/// The words of a sentence in lower case, each with its start and end.
fn words(chars: &[char], (from, to): Span) -> Vec<(u32, u32, String)> {
    let sentence = chars.get(from as usize..to as usize).unwrap_or_default();
    let (mut words, mut at) = (Vec::new(), from);
    for word in sentence.split(|c| c.is_whitespace()) {
        let end = at + word.len() as u32;
        words.extend((end > at).then(|| (at, end, word.iter().collect::<String>().to_lowercase())));
        at = end + 1;
    }
    words
}

/// The clauses of a long sentence, or a short one whole.
fn split(chars: &[char], (from, to): Span) -> Vec<Span> {
    let words = words(chars, (from, to));
    let (mut found, mut first) = (Vec::new(), 0);
    for next in (1..words.len()).filter(|_| words.len() >= LONG_WORDS) {
        let (last, following) = (words[next - 1].2.as_str(), words[next].2.as_str());
        if DENIALS.contains(&last) || last.ends_with("n't") || last.ends_with("n’t") {
            break;
        }
        let starts_anew = following == "and" && words.get(next + 1).is_some_and(|one| one.2 == "i");
        let is_break = last.ends_with([',', ';', ':', '—'])
            || last != "and" && JOINERS.contains(&following)
            || starts_anew;
        if is_break && (next - first).min(words.len() - next) >= CLAUSE_WORDS_MIN {
            found.push((words[first].0, words[next - 1].1));
            first = next;
        }
    }
    found.push((words.get(first).map_or(from, |word| word.0), to));
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn clauses(sentence: &str, wording: &str) -> Vec<String> {
        let spans = ranked(sentence, (0, sentence.chars().count() as u32), &[wording]);
        spans.into_iter().map(|span| wording::slice(sentence, span)).collect()
    }

    #[test]
    fn a_long_sentence_is_split_with_the_likeliest_clause_first() {
        let sentence = "Naturally, I let him finish, apologised for the stress, checked the \
            booking at the café and I emailed him the same day.";
        let expected = [
            "apologised for the stress,",
            "Naturally, I let him finish,",
            "checked the booking at the café",
            "and I emailed him the same day.",
        ];
        assert_eq!(clauses(sentence, "I apologised."), expected);
    }

    #[test]
    fn what_is_denied_stays_with_its_denial() {
        let sentence = "I didn't let him finish, apologise for the stress, check the booking with \
            the front desk or email him the same day.";
        assert_eq!(clauses(sentence, "I apologised."), [""; 0]);
    }

    #[test]
    fn speech_without_full_stops_is_cut_before_a_joining_word_and_loses_nothing() {
        for count in 1..40 {
            let speech = vec!["and then I went to the café"; count].join(" ");
            let spans = passages(&speech, &[(0, speech.chars().count() as u32)]);
            let parts = Vec::from_iter(spans.into_iter().map(|span| wording::slice(&speech, span)));
            assert_eq!(parts.join(" "), speech);
            for part in parts {
                assert!(part.starts_with("and ") && part.split(' ').count() <= PASSAGE_WORDS_MAX);
            }
        }
    }

    #[test]
    fn a_passage_is_shown_as_its_sentence_unless_that_is_endless() {
        for (words, is_whole) in [(50, true), (90, false)] {
            let text = vec!["word"; words].join(" ");
            let sentences = [(0, text.len() as u32)];
            let shown = whole_sentence(&text, &sentences, passages(&text, &sentences)[0]);
            assert_eq!(shown == sentences[0], is_whole);
        }
    }

    #[test]
    fn a_full_stop_within_a_word_ends_no_sentence() {
        assert_eq!(rejoined(&[(0, 5), (6, 10), (10, 20)]), [(0, 5), (6, 20)]);
    }
}
