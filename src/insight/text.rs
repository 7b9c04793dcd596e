//! The tokenizer. Splits a text into words and sentences, with positions in code points.
//!
//! **Invariant:** every token ends where a run of letters and digits ends, so evidence never cuts a
//! word.
//!
//! **Invariant:** the work is proportional to the length of the text.

pub(crate) mod cache;
pub(crate) mod dates;
pub(crate) mod inverted_index;
pub(crate) mod language_detection;
pub(crate) mod lexicon;
mod metered_tokens;
mod repetition;
mod sentences;
mod spelling;
mod unpunctuated_speech;

use std::collections::HashSet;
use std::ops::Range;

use greenroom_domain::interviews::analysis::TimedWord;
use lexicon::{Lexicon, PhraseList, WordClass, stem_hash};
use metered_tokens::MeteredTokens;
use spelling::{belongs, fold_into, is_abbreviation, is_drawn_out_sound};

/// The strongest punctuation between a token and the next. Variants go from weakest to strongest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Punctuation {
    /// Only white space.
    #[default]
    Space,
    /// A hyphen or slash without space: one compound.
    Joint,
    /// A symbol such as a quote or bracket.
    Sign,
    /// A comma.
    Comma,
    /// A dash, semicolon or colon.
    Break,
    /// The end of a sentence.
    Stop,
    /// The end of a line.
    Line,
    /// The end of a question.
    Question,
}

/// A word or number.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Token {
    /// First code point.
    pub(crate) from: u32,
    /// One past the last code point.
    pub(crate) to: u32,
    /// One past the last code point, including punctuation that closes a sentence.
    pub(crate) closed: u32,
    /// Byte range of its lower-case form in [`Document::folded`].
    pub(crate) fold: (u32, u32),
    /// The word's classes.
    pub(crate) bits: WordClass,
    /// The hash of its stem.
    pub(crate) stem: u32,
    /// Starts with a digit.
    pub(crate) number: bool,
    /// Starts with a capital letter, and is not part of an all-capitals phrase.
    pub(crate) capital: bool,
    /// Preceded by a currency sign.
    pub(crate) money: bool,
    /// Preceded by an apostrophe, as the year '19 is.
    pub(crate) cut: bool,
    /// Followed by a per cent sign.
    pub(crate) percent: bool,
    /// Part of a repetition of earlier text.
    pub(crate) repeated: bool,
    /// The punctuation after it.
    pub(crate) after: Punctuation,
}

/// A tokenised text.
#[derive(Debug)]
pub(crate) struct Document {
    /// The original text, for layout analysis.
    pub(crate) text: Box<str>,
    /// The lower-case forms of all tokens, concatenated.
    pub(crate) folded: String,
    /// Words and numbers in reading order.
    pub(crate) tokens: MeteredTokens,
    /// Sentences as ranges of tokens; they cover all tokens.
    pub(crate) sentences: Vec<Range<usize>>,
    /// First tokens of the sentences that paraphrase earlier ones, in order.
    pub(crate) restated: Vec<usize>,
    /// Whether the text was spoken: it has word times or fillers.
    pub(crate) spoken: bool,
    /// Whether the previous token was in all capitals.
    shouted: bool,
}

/// The substring for a range of code points.
pub(crate) fn cut(text: &str, (from, to): (u32, u32)) -> String {
    text.chars().skip(from as usize).take(to.saturating_sub(from) as usize).collect()
}

impl Document {
    /// Tokenises a text.
    pub(crate) fn read(lexicon: &Lexicon, text: &str) -> Document {
        Document::spoken(lexicon, text, &[])
    }

    /// Tokenises a text, using word times if there are any.
    pub(crate) fn spoken(lexicon: &Lexicon, text: &str, words: &[TimedWord]) -> Document {
        let mut document = Document {
            text: text.into(),
            folded: String::with_capacity(text.len()),
            tokens: MeteredTokens::for_text(text, lexicon.effort()),
            sentences: Vec::new(),
            restated: Vec::new(),
            spoken: !words.is_empty(),
            shouted: false,
        };
        document.tokenise(lexicon, text);
        document.spoken |= document.tokens.iter().any(|token| token.bits.any(WordClass::FILLER));
        unpunctuated_speech::mark(&mut document, words);
        document.mark_repeated_runs();
        document.sentences = sentences::split(&document);
        document.mark_repeated_sentences();
        repetition::mark_restated(&mut document);
        document
    }

    /// A token's lower-case form.
    pub(crate) fn fold(&self, token: &Token) -> &str {
        &self.folded[token.fold.0 as usize..token.fold.1 as usize]
    }

    /// The lower-case form of the token at this index; empty if out of range.
    pub(crate) fn fold_at(&self, index: usize) -> &str {
        self.tokens.get(index).map_or("", |token| self.fold(token))
    }

    /// The classes of the token at this index; none if out of range.
    pub(crate) fn bits_at(&self, index: usize) -> WordClass {
        self.tokens.get(index).map_or(WordClass::default(), |token| token.bits)
    }

    /// Code points from the first to the last token of a range.
    pub(crate) fn span(&self, range: Range<usize>) -> (u32, u32) {
        (self.tokens[range.start].from, self.tokens[range.end - 1].to)
    }

    /// The sentence that contains a token.
    pub(crate) fn sentence_at(&self, token: usize) -> Range<usize> {
        let at = self.sentences.partition_point(|sentence| sentence.end <= token);
        self.sentences.get(at).cloned().unwrap_or_default()
    }

    /// Splits the sentences at punctuation, without creating clauses of under four words.
    pub(crate) fn clauses(&self) -> Vec<Range<usize>> {
        const WORDS_MIN: usize = 4;
        let mut found = Vec::new();
        for sentence in &self.sentences {
            let mut start = sentence.start;
            for at in sentence.clone() {
                let left = sentence.end - at - 1;
                let marked = self.tokens[at].after >= Punctuation::Comma;
                if left == 0 || marked && at + 1 - start >= WORDS_MIN && left >= WORDS_MIN {
                    found.push(start..at + 1);
                    start = at + 1;
                }
            }
        }
        found
    }

    /// Finds these phrases. A match never crosses a comma or a sentence boundary.
    pub(crate) fn find(&self, phrases: PhraseList) -> impl Iterator<Item = Range<usize>> {
        let begin = move |range: &Range<usize>, at: usize| {
            let mut open = true;
            let length = phrases.begin(|next| {
                let at = at + next;
                open &=
                    at < range.end && (next == 0 || self.tokens[at - 1].after < Punctuation::Comma);
                if open { self.fold_at(at) } else { "" }
            });
            (length > 0).then_some(at..at + length)
        };
        self.sentences
            .iter()
            .flat_map(move |range| range.clone().filter_map(move |at| begin(range, at)))
    }

    /// Whether a sentence is a verbatim repeat that deserves a hint. Paraphrases also count once
    /// but are not flagged, since they may be new. Short ones such as "He said no" may recur
    /// legitimately.
    pub(crate) fn is_verbatim_repeat(&self, range: &Range<usize>) -> bool {
        const WORDS_MIN: usize = 5;
        range.len() >= WORDS_MIN
            && self.is_repeat(range)
            && self.restated.binary_search(&range.start).is_err()
    }

    /// Whether most of the range repeats earlier text.
    pub(crate) fn is_repeat(&self, range: &Range<usize>) -> bool {
        let repeated = self.tokens[range.clone()].iter().filter(|token| token.repeated).count();
        repeated * 5 >= range.len() * 4
    }

    /// The sentences that are not repetitions.
    pub(crate) fn fresh_sentences(&self) -> impl Iterator<Item = &Range<usize>> {
        self.sentences.iter().filter(|range| !self.is_repeat(range))
    }

    fn tokenise(&mut self, lexicon: &Lexicon, text: &str) {
        let mut chars = text.char_indices().zip(0u32..).peekable();
        let mut previous = ' ';
        while let Some(&((byte, c), point)) = chars.peek() {
            // A transcript's mark of a doubtful word is no punctuation.
            if c == '[' && previous == 'a' && text[byte..].starts_with(crate::DOUBT_MARK) {
                chars.nth(2);
                continue;
            }
            if !c.is_alphanumeric() {
                self.note_mark(c, previous, &text[byte + c.len_utf8()..], point);
                previous = c;
                chars.next();
                continue;
            }
            let (mut end, mut to) = (byte, point);
            while let Some(&((at, inner), place)) = chars.peek() {
                if !belongs(inner, &text[at..], c.is_ascii_digit()) {
                    break;
                }
                end = at + inner.len_utf8();
                to = place + 1;
                chars.next();
            }
            self.push_token(lexicon, &text[byte..end], (point, to), previous);
            previous = 'a';
        }
    }

    fn push_token(&mut self, lexicon: &Lexicon, word: &str, span: (u32, u32), before: char) {
        let start = self.folded.len();
        fold_into(word, &mut self.folded);
        let folded = &self.folded[start..];
        let known = lexicon.word(folded);
        let first = word.chars().next().unwrap_or(' ');
        let shouted = word.len() > 1 && !word.chars().any(char::is_lowercase);
        let shouting = shouted && self.shouted;
        // These are not fillers: "the ER", "5 mm".
        let number =
            self.tokens.last().is_some_and(|last| last.number && last.after < Punctuation::Comma);
        let bits = match known {
            _ if (shouted && !shouting || number) && is_drawn_out_sound(folded) => match known {
                Some(known) if known.bits.any(WordClass::UNIT) => WordClass::UNIT,
                _ => WordClass::default(),
            },
            Some(known) => known.bits,
            None if is_drawn_out_sound(folded) => WordClass::FILLER,
            None => WordClass::default(),
        };
        let stem = known.map_or_else(|| stem_hash(folded), |known| known.base);
        self.shouted = shouted;
        self.tokens.push(Token {
            from: span.0,
            to: span.1,
            closed: span.1,
            fold: (start as u32, self.folded.len() as u32),
            bits,
            stem,
            number: first.is_ascii_digit(),
            capital: first.is_uppercase() && !shouting,
            money: "$€£¥₹".contains(before),
            cut: "'’‘`´".contains(before),
            percent: false,
            repeated: false,
            after: Punctuation::Space,
        });
    }

    /// Records the mark `c` on the token before it.
    fn note_mark(&mut self, c: char, previous: char, rest: &str, point: u32) {
        let abbreviation =
            self.tokens.last().is_some_and(|token| is_abbreviation(self.fold(token)));
        let Some(token) = self.tokens.last_mut() else {
            return;
        };
        let next = rest.chars().next();
        let mark = match c {
            '\n' | '\r' | '\u{2028}' | '\u{2029}' => Punctuation::Line,
            '?' | '？' => Punctuation::Question,
            '!' | '…' | '。' | '！' => Punctuation::Stop,
            '.' if previous == '.' => Punctuation::Stop,
            '.' if next.is_some_and(|n| n.is_lowercase() || n.is_ascii_digit()) => {
                Punctuation::Joint
            }
            '.' if abbreviation => Punctuation::Sign,
            '.' => Punctuation::Stop,
            ',' | '，' => Punctuation::Comma,
            ';' | ':' | '—' | '–' | '→' => Punctuation::Break,
            '-' | '/' | '\'' | '’'
                if !previous.is_whitespace() && next.is_some_and(char::is_alphanumeric) =>
            {
                Punctuation::Joint
            }
            '-' if previous.is_whitespace() || previous == '-' => Punctuation::Break,
            '%' => {
                token.percent |= token.number && token.after == Punctuation::Space;
                return;
            }
            _ if c.is_whitespace() => return,
            _ => Punctuation::Sign,
        };
        token.after = token.after.max(mark);
        if mark != Punctuation::Line
            && (mark >= Punctuation::Stop || token.after == Punctuation::Space)
        {
            token.closed = point + 1;
        }
    }

    /// Marks every run of eight words that occurred earlier.
    fn mark_repeated_runs(&mut self) {
        const RUN: usize = 8;
        let mut seen = HashSet::with_capacity(self.tokens.len());
        for at in 0..(self.tokens.len() + 1).saturating_sub(RUN) {
            if !seen.insert(self.hash(at..at + RUN)) {
                for token in &mut self.tokens[at..at + RUN] {
                    token.repeated = true;
                }
            }
        }
    }

    /// Marks every sentence that occurred earlier.
    fn mark_repeated_sentences(&mut self) {
        let mut seen = HashSet::new();
        for index in 0..self.sentences.len() {
            let range = self.sentences[index].clone();
            if !seen.insert(self.hash(range.clone())) {
                for token in &mut self.tokens[range] {
                    token.repeated = true;
                }
            }
        }
    }

    fn hash(&self, range: Range<usize>) -> u64 {
        self.tokens[range].iter().fold(0xcbf2_9ce4_8422_2325, |hash, token| {
            (hash ^ u64::from(token.stem)).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(23)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> Vec<String> {
        let document = Document::read(&Lexicon::new(), text);
        document.tokens.iter().map(|token| document.fold(token).to_owned()).collect()
    }

    #[test]
    fn words_keep_apostrophes_and_numbers_keep_their_points() {
        assert_eq!(words("I don’t pay $1,200.50."), ["i", "don't", "pay", "1,200.50"]);
        let sounds = Document::read(&Lexicon::new(), "uhhhmm errr mmm hummer era");
        let filler = |token: &Token| token.bits.any(WordClass::FILLER);
        assert_eq!(sounds.tokens.iter().filter(|token| filler(token)).count(), 3);
        assert_eq!(words("trade-off: 40ms"), ["trade", "off", "40ms"]);
    }

    #[test]
    fn the_mark_of_a_doubtful_word_does_not_end_a_sentence() {
        let document = Document::read(&Lexicon::new(), "I can[?] fix it[?]. It was late.");
        assert_eq!(document.sentences, [0..4, 4..7]);
        assert!(document.tokens.iter().all(|token| token.after != Punctuation::Question));
    }

    #[test]
    fn offsets_are_code_points() {
        let text = "😀 café 3 naïve";
        let document = Document::read(&Lexicon::new(), text);
        let points: Vec<char> = text.chars().collect();
        for token in &document.tokens {
            let slice: String = points[token.from as usize..token.to as usize].iter().collect();
            assert_eq!(slice.to_lowercase(), document.fold(token));
        }
    }

    #[test]
    fn a_repeated_sentence_is_marked_from_the_second_time_on() {
        let document =
            Document::read(&Lexicon::new(), "I fixed the build. It was late. I fixed the build.");
        let marked: Vec<bool> = document.sentences.iter().map(|s| document.is_repeat(s)).collect();
        assert_eq!(marked, [false, false, true]);
    }
}
