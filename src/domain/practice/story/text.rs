//! Divides a text into sentences, and picks cue words from one.

use super::CUE_BYTES_MAX;
use crate::text_validation::in_one_line;

/// Words of a cue. It is one stretch of its fact, because picked words lose their sense.
const CUE_WORDS_MAX: usize = 6;

/// Further words that a cue may take to finish its phrase, and the weight that each of them costs.
const EXTRA_WORDS_MAX: usize = 3;
const EXTRA_WORD_COST: usize = 2;

/// The weights of beginning and of ending where a phrase does.
const WHOLE_START: usize = 2;
const WHOLE_END: usize = 3;

/// Words that begin a phrase, so that a cue can end before one. "Of" and "to" more often go on.
const PHRASE_STARTS: &str = "about across after against and as at before but by during for from \
    in into on over since so than then through until using with within without \
    aber als am auf aus bei dann für im mit nach ohne um und vor \
    con durante en para pero por sin y après avant avec dans donc et mais par pendant pour sans sur";

/// Before one of these, "to" also begins a phrase.
const DETERMINERS: &str = "a an her his my our the their";

/// Words with which a cue neither begins nor ends, in English, German, Spanish and French.
const FUNCTION_WORDS: &str = "a about after also an and are as at be because been before but by \
    could did do each every for from had has have he her his i i'd i'm i've if in into is it its \
    just me my of on or our really she simply so some that the their them then there they this to \
    very was we were what when which who with would \
    aber als am auch auf aus bei bin da dann das dass dem den der des die ein eine einem einen \
    einer es für habe haben hat hatte ich im ist mein meine meinem meinen meiner mich mir mit nach \
    sich sie sind um und von war waren weil wir zu zum zur \
    al con de del el en era estaba la las le lo los mi mis para pero por que se su sus un una y yo \
    à au aux avec ce cette dans donc du elle et il j'ai j'étais je les ma mais mes mon nous par \
    pour qui sur une";

/// Words that begin a clause. A cue that reaches across one mixes two statements.
const CONJUNCTIONS: &str = "because when which while who bevor nachdem weil cuando mientras porque \
    lorsque parce quand";

/// Figures that are often written as words.
const NUMBERS: &str = "two three four five six seven eight nine ten twelve twenty half \
    zwei drei vier fünf zehn dos tres cuatro cinco diez deux trois quatre cinq dix";

/// Words that reverse what follows, so a cue never begins after one.
const NEGATIONS: &str = "no not never nobody none without kein keine keinen nicht nie ohne nunca \
    nadie sin ne pas jamais sans aucun";

/// Words whose full stop ends no sentence.
const ABBREVIATIONS: &str = "approx bzw ca dr dra inc ltd mme mr mrs ms nr prof sr sra st vs";

/// A few of a text's own words: the stretch that says the most, and has its figures if it can.
pub fn cue_words(text: &str) -> String {
    let line = in_one_line(text);
    let words: Vec<&str> = line.split(' ').collect();
    let plain: Vec<String> = words.iter().map(|word| plain(word)).collect();
    let weights: Vec<usize> = plain.iter().map(|word| weight(word)).collect();
    let awaits_unit = |at: usize| {
        let has_next = weights.get(at + 1).is_some_and(|next| *next > 0);
        is_figure(&plain[at]) && has_next && !ends_clause(words[at])
    };

    let mut best = (0, 0..words.len().min(CUE_WORDS_MAX));
    let mut is_negated = false;
    for from in 0..words.len() {
        let rest = &words[from..words.len().min(from + CUE_WORDS_MAX + EXTRA_WORDS_MAX)];
        let clause = rest.iter().position(|word| ends_clause(word)).map_or(rest.len(), |at| at + 1);
        let next_clause = plain[from..from + clause].iter().position(|it| is_in(CONJUNCTIONS, it));
        let clause = next_clause.unwrap_or(clause);
        let can_end =
            |at: &usize| weights[*at] > 0 && !is_negation(&plain[*at]) && !awaits_unit(*at);

        let is_start = from == 0 || weights[from - 1] == 0 || ends_clause(words[from - 1]);
        let start = if is_start { WHOLE_START } else { 0 };
        for last in (from..from + clause).filter(can_end) {
            let said: usize = weights[from..=last].iter().sum();
            let is_whole = ends_clause(words[last]) || begins_phrase(&plain[last + 1..]);
            let end = if is_whole { WHOLE_END } else { 0 };
            let extra = (last + 1 - from).saturating_sub(CUE_WORDS_MAX);
            let total = (said + start + end).saturating_sub(extra * EXTRA_WORD_COST);
            if weights[from] > 0 && !is_negated && total > best.0 {
                best = (total, from..last + 1);
            }
        }
        is_negated = !ends_clause(words[from]) && (is_negated || is_negation(&plain[from]));
    }

    let cue = if words.len() <= CUE_WORDS_MAX { line.clone() } else { words[best.1].join(" ") };
    let trimmed = cue.trim_end_matches(['.', ',', ';', ':']);
    let mut letters = if trimmed.is_empty() { cue.chars() } else { trimmed.chars() };
    let cue: String = letters.next().into_iter().flat_map(char::to_uppercase).collect();
    shortened(&(cue + letters.as_str()), CUE_BYTES_MAX)
}

/// The text, or as much of its start as fits with an ellipsis.
pub fn shortened(text: &str, bytes_max: usize) -> String {
    if text.len() <= bytes_max {
        return text.to_owned();
    }

    let start = &text[..text.floor_char_boundary(bytes_max - '…'.len_utf8())];
    format!("{}…", start.rsplit_once(' ').map_or(start, |(whole_words, _)| whole_words))
}

/// Every word of a text is in one of these.
pub(super) fn sentences(text: &str) -> Vec<String> {
    let mut sentences = Vec::new();
    for line in text.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        let goes_on = |word: &&str, next: &&str| {
            !ends_sentence(word) || next.starts_with(|c: char| c.is_lowercase())
        };
        sentences.extend(words.chunk_by(goes_on).map(|sentence| sentence.join(" ")));
    }
    sentences
}

fn ends_sentence(word: &str) -> bool {
    let word = word.trim_end_matches(['"', '”', '’', '»', ')']);
    let Some(stem) = word.strip_suffix('.') else { return word.ends_with(['!', '?']) };

    // An initial, "e.g.", or the number of an item in a list.
    let is_short = stem.chars().count() == 1 || stem.contains('.');
    !is_short && !is_in(ABBREVIATIONS, &stem.to_lowercase())
}

fn ends_clause(word: &str) -> bool {
    word.ends_with([',', ';', ':']) || ends_sentence(word)
}

/// Whether what comes before these words is a whole phrase.
fn begins_phrase(rest: &[String]) -> bool {
    match rest {
        [] => true,
        [first, second, ..] if first == "to" => is_in(DETERMINERS, second),
        [first, ..] => is_in(PHRASE_STARTS, first) || is_in(CONJUNCTIONS, first),
    }
}

fn plain(word: &str) -> String {
    word.trim_matches(|c: char| !c.is_alphanumeric()).to_lowercase().replace('’', "'")
}

fn weight(word: &str) -> usize {
    let is_empty = word.is_empty() || is_in(FUNCTION_WORDS, word) || is_in(CONJUNCTIONS, word);
    if is_figure(word) { 2 } else { usize::from(!is_empty) }
}

fn is_figure(word: &str) -> bool {
    word.contains(|c: char| c.is_ascii_digit()) || is_in(NUMBERS, word)
}

fn is_negation(word: &str) -> bool {
    is_in(NEGATIONS, word) || word.ends_with("n't") || word.starts_with("n'")
}

fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

#[cfg(test)]
mod tests {
    use super::super::{FACTS_MAX, Fact};
    use super::*;

    #[test]
    fn a_cue_is_a_short_stretch_of_its_fact() {
        for (fact, cue) in [
            (
                "I was on the front desk of a vet clinic, in my second year.",
                "Front desk of a vet clinic",
            ),
            ("Ich habe dann die Kunden am Vortag angerufen.", "Kunden am Vortag angerufen"),
            ("Repeat issues fell by 30% in three months.", "Repeat issues fell by 30%"),
            ("I stayed on the line while I reset her password.", "Stayed on the line"),
            ("Sourdough.", "Sourdough"),
            ("...", "..."),
        ] {
            assert_eq!(cue_words(fact), cue);
        }
        assert!(cue_words(&"é".repeat(500)).len() <= CUE_BYTES_MAX);
    }

    #[test]
    fn a_cue_ends_where_a_phrase_does() {
        for (fact, cue) in [
            (
                "I moved the weekly stock count to a quiet Tuesday morning.",
                "Moved the weekly stock count",
            ),
            (
                "We lost two large orders during the busy Christmas trading period.",
                "Lost two large orders",
            ),
            (
                "I did not want to lose our biggest client over one late invoice.",
                "Not want to lose our biggest client",
            ),
        ] {
            assert_eq!(cue_words(fact), cue);
        }
    }

    #[test]
    fn a_cue_does_not_reverse_its_fact() {
        let cue = cue_words("I did not want to lose our biggest client over one late invoice.");
        assert!(cue.starts_with("Not want"), "{cue}");
    }

    #[test]
    fn a_text_becomes_facts_without_losing_a_word() {
        let told = "I asked Dr. Lee, e.g. about cost. It fell by 3.5%!\n\nShe agreed";
        let expected = ["I asked Dr. Lee, e.g. about cost.", "It fell by 3.5%!", "She agreed"];
        assert_eq!(sentences(told), expected);

        let long = "We met again. ".repeat(100);
        let facts: Vec<_> = Fact::all_in(&long).into_iter().map(|fact| fact.text).collect();
        assert!(facts.len() <= FACTS_MAX);
        assert_eq!(facts.join(" "), long.trim());
    }
}
