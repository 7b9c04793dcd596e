//! Validates an LLM's wording of a follow-up or of advice before it replaces the built-in text.
//!
//! **Invariant:** an accepted rephrasing invents nothing checkable. Its quotes are whole words of
//! the answer, and its numbers and names occur in its sources. Doubtful cases are rejected, because
//! the built-in text is always available.

use std::collections::BTreeSet;

use greenroom_domain::limit;

/// The sources that a rephrasing is checked against.
#[derive(Clone, Copy, Debug)]
pub struct OriginalWording<'a> {
    /// The built-in text.
    pub text: &'a str,
    /// The answer that it is about.
    pub answer: &'a str,
    /// The question.
    pub question: &'a str,
}

/// Why a rephrasing is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordingFlaw {
    /// It is empty.
    Empty,
    /// It is much longer than the original.
    Long,
    /// It contains markup, an address or several lines.
    Markup,
    /// It turns a question into a statement, or the reverse.
    NoQuestion,
    /// It quotes text that is not in the answer.
    Quote,
    /// It has a number that is in no source.
    Number,
    /// It has a name that is in no source.
    Name,
    /// It judges the person rather than the answer.
    Judgement,
}

impl WordingFlaw {
    /// The stable code.
    pub fn code(self) -> &'static str {
        match self {
            WordingFlaw::Empty => "empty",
            WordingFlaw::Long => "long",
            WordingFlaw::Markup => "markup",
            WordingFlaw::NoQuestion => "no_question",
            WordingFlaw::Quote => "quote",
            WordingFlaw::Number => "number",
            WordingFlaw::Name => "name",
            WordingFlaw::Judgement => "judgement",
        }
    }
}

/// Number words. `one` is included although it is often a pronoun, since a rejection is cheap.
/// `once` and `second` are not, because they mostly refer to time.
const NUMBERS: &str = "\
    zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen \
    fifteen sixteen seventeen eighteen nineteen twenty thirty forty fifty sixty seventy eighty \
    ninety hundred hundreds thousand thousands million millions billion billions trillion \
    dozen dozens half halved quarter quarters third thirds fourth fifth sixth seventh eighth \
    ninth tenth twice thrice double doubled triple tripled quadruple quadrupled percent \
    percentage";

/// Words about a person's state of mind, honesty or prospects, which no answer justifies.
const JUDGEMENTS: &str = "anxious arrogant candidate confident confidence dishonest emotional fake \
    false hire hired honest honestly insecure invented lie lied lies lying nervous nervousness \
    personality reject rejected score scored scores stress stressed truth truthful untrue weak";

/// Those of them that advice also uses for an answer or a situation.
const FAIR_IN_ADVICE: &str = "confidence confident hire honest honestly stress";

/// Characters that indicate markup.
const MARKUP: &str = "<>{}[]`*_#|\\^~@";

/// A rephrasing may be longer by this many code points, about one clause.
const GROWTH_CHARS_MAX: usize = 120;

/// Checks whether a rephrasing may be shown.
pub fn check(original: &OriginalWording<'_>, wording: &str) -> Result<(), WordingFlaw> {
    let length = wording.chars().count();
    let most = (original.text.chars().count() + GROWTH_CHARS_MAX).min(limit::REPHRASED_CHARS_MAX);
    let sources = [original.text, original.answer, original.question];
    match () {
        () if wording.trim().is_empty() => Err(WordingFlaw::Empty),
        () if length > most => Err(WordingFlaw::Long),
        () if is_marked_up(wording) => Err(WordingFlaw::Markup),
        () if original.text.contains('?') != wording.contains('?') => Err(WordingFlaw::NoQuestion),
        () if !quotes_are_valid(wording, original.answer) => Err(WordingFlaw::Quote),
        () if !within(wording, &sources, numbers) => Err(WordingFlaw::Number),
        () if !names_are_known(wording, &sources) => Err(WordingFlaw::Name),
        () if !within(wording, &sources, judgements) => Err(WordingFlaw::Judgement),
        () => Ok(()),
    }
}

/// Whether advice is plain text that invents no quote, number or name, and judges no person.
pub fn is_supported_advice(text: &str, sources: &[&str]) -> bool {
    // "Give one example" claims nothing.
    let sources = [sources, &["one CV"]].concat();
    let quotable = sources.join("\n").to_lowercase();
    let is_kind = judgements(text).iter().all(|word| listed(FAIR_IN_ADVICE, word));
    !is_marked_up(text)
        && quotes_are_valid(&text.to_lowercase(), &quotable)
        && !adds_number_or_name(text, &sources)
        && (is_kind || within(text, &sources, judgements))
}

/// Whether a text has a number or a name that is in no source.
pub fn adds_number_or_name(text: &str, sources: &[&str]) -> bool {
    !within(text, sources, numbers) || !names_are_known(text, sources)
}

/// The code point range of a verbatim, whole-word quote in a text.
pub fn place_of(quote: &str, text: &str) -> Option<(usize, usize)> {
    let quote = quote.trim();
    if quote.is_empty() {
        return None;
    }
    let is_word = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    let (at, _) = text.match_indices(quote).find(|(at, _)| {
        let (before, after) = (&text[..*at], &text[at + quote.len()..]);
        let starts = !is_word(before.chars().next_back()) || !is_word(quote.chars().next());
        let ends = !is_word(after.chars().next()) || !is_word(quote.chars().next_back());
        starts && ends
    })?;
    let from = text[..at].chars().count();
    Some((from, from + quote.chars().count()))
}

/// Whether a text is free of markup, addresses and control characters.
pub fn is_plain(text: &str) -> bool {
    !is_marked_up(text)
}

fn is_marked_up(wording: &str) -> bool {
    let lower = wording.to_lowercase();
    let sign = |c: char| c.is_control() || MARKUP.contains(c) || is_invisible(c);
    wording.trim().contains(sign) || lower.contains("://") || lower.contains("www.")
}

/// Invisible and bidirectional control characters.
fn is_invisible(c: char) -> bool {
    matches!(c, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
        | '\u{feff}' | '\u{e0000}'..='\u{e007f}')
}

/// Whether everything that `find` extracts from the rephrasing is also in a source.
fn within(wording: &str, sources: &[&str], find: fn(&str) -> BTreeSet<String>) -> bool {
    let known: BTreeSet<String> = sources.iter().flat_map(|source| find(source)).collect();
    find(wording).is_subset(&known)
}

/// Whether all quotation marks are paired and each quote is whole words of the answer.
fn quotes_are_valid(wording: &str, answer: &str) -> bool {
    let mut rest = wording;
    let mut before = ' ';
    while let Some(c) = rest.chars().next() {
        let after = &rest[c.len_utf8()..];
        let single = matches!(c, '\'' | '‘' | '‚' | '‹');
        let opens = matches!(c, '"' | '“' | '”' | '„' | '«' | '»');
        if !opens && (!single || before.is_alphanumeric()) {
            (rest, before) = (after, c);
            continue;
        }
        let Some((quote, left)) = closed(after, single) else {
            // A possessive apostrophe follows a word. One before a word must be closed.
            return false;
        };
        let whole = quote.trim().trim_end_matches(['.', ',', ';', ':', '!', '?', '…']);
        if place_of(whole, answer).is_none() {
            return false;
        }
        (rest, before) = (left, '”');
    }
    true
}

/// Splits a text at its closing quotation mark.
fn closed(text: &str, single: bool) -> Option<(&str, &str)> {
    text.char_indices().find_map(|(at, c)| {
        let left = &text[at + c.len_utf8()..];
        let ends = if single {
            // Within a word it is an apostrophe.
            let inside = left.chars().next().is_some_and(char::is_alphanumeric);
            matches!(c, '\'' | '’' | '‘' | '›') && !inside
        } else {
            matches!(c, '"' | '”' | '“' | '»' | '«')
        };
        ends.then(|| (&text[..at], left))
    })
}

/// A text's words in lower case, each with whether punctuation precedes it. Symbols that belong to
/// a number stay with it.
fn words(text: &str) -> Vec<(String, bool)> {
    let mut words: Vec<(String, bool)> = Vec::new();
    let (mut word, mut stop) = (String::new(), true);
    let chars: Vec<char> = text.to_lowercase().chars().collect();
    for (at, &c) in chars.iter().enumerate() {
        let digit =
            |at: Option<usize>| at.and_then(|at| chars.get(at)).is_some_and(|c| c.is_numeric());
        let in_number = matches!(c, '.' | ',' | ':' | '/')
            && digit(at.checked_sub(1))
            && digit(at.checked_add(1));
        let of_number = matches!(c, '%' | '‰' | '$' | '€' | '£' | '+' | '−') || c == '&';
        if c.is_alphanumeric() || in_number || of_number || matches!(c, '\'' | '’') {
            // Drop thousands separators.
            word.extend((c != ',').then_some(if c == '’' { '\'' } else { c }));
            continue;
        }
        if !word.is_empty() {
            words.push((bare(&std::mem::take(&mut word)), stop));
            stop = false;
        }
        stop |= !c.is_whitespace() && !matches!(c, '-' | '‐' | '‑');
    }
    if !word.is_empty() {
        words.push((bare(&word), stop));
    }
    words
}

/// A word without surrounding apostrophes or a possessive ending.
fn bare(word: &str) -> String {
    let word = word.trim_matches('\'');
    word.strip_suffix("'s").unwrap_or(word).to_owned()
}

/// All numbers as written. A spelled-out number is one item, and a percentage keeps its sign.
fn numbers(text: &str) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut whole: Vec<String> = Vec::new();
    let words = words(text);
    for (at, (word, stop)) in words.iter().enumerate() {
        let is_number = is_number(word);
        let joins =
            word == "and" && words.get(at + 1).is_some_and(|(next, _)| is_number_word(next));
        if (*stop || !(is_number || joins)) && !whole.is_empty() {
            found.insert(std::mem::take(&mut whole).join(" "));
        }
        if is_number || (joins && !whole.is_empty() && !*stop) {
            whole.push(word.clone());
        }
    }
    if !whole.is_empty() {
        found.insert(whole.join(" "));
    }
    found
}

fn is_number(word: &str) -> bool {
    word.contains(char::is_numeric) || word.contains(['%', '‰']) || is_number_word(word)
}

fn is_number_word(word: &str) -> bool {
    let multiple =
        word.strip_suffix("fold").is_some_and(|of| !of.is_empty() && listed(NUMBERS, of));
    multiple || listed(NUMBERS, word)
}

fn listed(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}

fn judgements(text: &str) -> BTreeSet<String> {
    let words = words(text).into_iter().map(|(word, _)| word);
    words.filter(|word| listed(JUDGEMENTS, word)).collect()
}

/// Capitalised words that do not start a sentence.
fn names(text: &str) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let mut begins = true;
    for word in text.split_whitespace() {
        let bare = word.trim_matches(|c: char| !c.is_alphanumeric());
        let is_own = bare == "I" || bare.starts_with("I'") || bare.starts_with("I’");
        let has_capital = bare.contains(char::is_uppercase);
        let inner = bare.chars().skip(1).any(char::is_uppercase);
        if has_capital && (!begins || inner) && !is_own {
            names.insert(plain(bare));
        }
        let end = word.trim_end_matches(['”', '"', '’', '\'', ')']);
        begins = end.ends_with(['.', '!', '?', ':', '…']) || (begins && bare.is_empty());
    }
    names
}

/// Whether every name occurs in a source, ignoring case.
fn names_are_known(wording: &str, sources: &[&str]) -> bool {
    let known: BTreeSet<String> = sources
        .iter()
        .flat_map(|source| source.split_whitespace())
        .map(|word| plain(word.trim_matches(|c: char| !c.is_alphanumeric())))
        .collect();
    names(wording).is_subset(&known)
}

fn plain(word: &str) -> String {
    bare(&word.to_lowercase().replace('’', "'"))
}

#[cfg(test)]
mod tests;
