//! Splits a job ad or a CV into list items and sentences.

mod wrapping;

use std::ops::Range;

use wrapping::Margin;
use wrapping::UNFINISHED;

use crate::text::{Document, Punctuation};

/// A text with its list items and sentences.
pub(crate) struct Lines<'a> {
    pub(crate) document: &'a Document,
    pub(crate) all: Vec<Line>,
    chars: Vec<char>,
}

/// A list item, a heading or a sentence.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    /// Its tokens, without the number of a numbered item. Never empty.
    pub(crate) tokens: Range<usize>,
    /// Whether it is part of an item that has a bullet or a number.
    pub(crate) is_bullet: bool,
    /// Whether it begins its paragraph or item.
    pub(crate) is_first: bool,
    /// Whether it ends its paragraph or item.
    pub(crate) is_last: bool,
    /// The words of its whole paragraph or item.
    pub(crate) paragraph_words: usize,
}

/// Bullets that also separate items within one line.
const BULLETS: &str = "•·▪◦●○■□‣⁃∙►▶➢➤✓✔✅☑\u{f0b7}\u{f0a7}";

/// What follows the full stop within the name of a degree.
const DEGREE_ENDINGS: [&str; 7] = ["tech", "sc", "eng", "ed", "com", "phil", "pharm"];

/// Words of a paragraph in which two spaces separate the items of a list that lost its rows.
const FLATTENED_WORDS_MIN: usize = 60;

impl<'a> Lines<'a> {
    pub(crate) fn read(document: &'a Document) -> Lines<'a> {
        let mut lines = Lines { document, all: Vec::new(), chars: document.text.chars().collect() };
        let (count, margin) = (document.tokens.len(), Margin::of(&document.text));
        let (mut start, mut row_start) = (0, 0);
        for at in 0..count {
            let next = at + 1;
            if next == count || lines.ends_paragraph(&margin, start, &(row_start..next)) {
                lines.push_paragraph(start..next);
                start = next;
            }
            if start == next || lines.gap(next).contains(&'\n') {
                row_start = next;
            }
        }
        lines
    }

    /// The characters between a token and the one before it, or the end of the text.
    pub(crate) fn gap(&self, token: usize) -> &[char] {
        let tokens = &self.document.tokens;
        let from = token.checked_sub(1).map_or(0, |before| tokens[before].to as usize);
        &self.chars[from..tokens.get(token).map_or(self.chars.len(), |one| one.from as usize)]
    }

    /// The signs right after a token, up to the next white space.
    pub(crate) fn signs_after(&self, token: usize) -> &[char] {
        self.gap(token + 1).split(|c| c.is_whitespace()).next().unwrap_or_default()
    }

    /// The code points of some tokens, with the signs that belong to them: "C++", ".NET", "$5".
    pub(crate) fn span(&self, tokens: &Range<usize>) -> (u32, u32) {
        let (from, to) = self.document.span(tokens.clone());
        let (before, inner) = (self.gap(tokens.start), &self.chars[from as usize..to as usize]);
        let first_bracket = inner.iter().find(|c| matches!(c, '(' | ')'));
        let leads = matches!(before, [.., '$' | '€' | '£'] | [.., ' ', '.'])
            || before.last() == Some(&'(') && first_bracket == Some(&')');
        let is_open = inner.contains(&'(');
        let trails = |c: &&char| "+#%".contains(**c) || is_open && **c == ')';
        let trailing = self.signs_after(tokens.end - 1).iter().take_while(trails).count();
        (from - u32::from(leads), to + trailing as u32)
    }

    /// The text of some tokens, on one line.
    pub(crate) fn text(&self, tokens: &Range<usize>) -> String {
        let (from, to) = self.span(tokens);
        let text: String = self.chars[from as usize..to as usize].iter().collect();
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Some tokens in lower case, ready to be searched for phrases.
    pub(crate) fn words(&self, tokens: &Range<usize>) -> Words {
        let words: Vec<&str> = tokens.clone().map(|at| self.document.fold_at(at)).collect();
        Words(format!(" {} ", words.join(" ")))
    }

    /// Whether the first and the last of some tokens begin with a capital, as in a heading.
    pub(crate) fn is_title_case(&self, tokens: &Range<usize>) -> bool {
        let is_capital =
            |at: usize| self.chars[self.document.tokens[at].from as usize].is_uppercase();
        is_capital(tokens.start) && is_capital(tokens.end - 1)
    }

    /// The line that has this code point.
    pub(crate) fn at(&self, point: u32) -> Option<&Line> {
        let ends_before = |line: &Line| self.document.tokens[line.tokens.end - 1].to <= point;
        self.all.get(self.all.partition_point(ends_before))
    }

    fn ends_paragraph(&self, margin: &Margin, start: usize, row: &Range<usize>) -> bool {
        let gap = self.gap(row.end);
        let breaks = gap.iter().filter(|c| matches!(c, '\n' | '\u{2028}' | '\u{2029}')).count();
        let is_wrapped = breaks == 1 && margin.wraps(self, start, row);
        breaks > 0 && !is_wrapped || gap.iter().any(|c| BULLETS.contains(*c))
    }

    /// Whether a token is the number of a list item.
    fn is_numbered(&self, token: usize) -> bool {
        match (self.document.fold_at(token), self.gap(token + 1)) {
            ("o", [' ' | '\t', ..]) => true,
            (number, ['.' | ')', ' ' | '\t', ..]) => number.len() <= 2,
            _ => false,
        }
    }

    fn has_bullet(&self, token: usize) -> bool {
        let before = self.gap(token).rsplit(|c| *c == '\n').next().unwrap_or_default();
        // Two or three asterisks in a row are emphasis.
        before.iter().any(|c| BULLETS.contains(*c) || "-–—".contains(*c))
            || before.split(|c| *c != '*').any(|run| run.len() == 1)
    }

    fn begins_flattened_item(&self, token: usize) -> bool {
        self.gap(token).starts_with(&[' ', ' '])
            && self.is_title_case(&(token..token + 1))
            && !UNFINISHED.has(self.document.fold_at(token - 1))
    }

    fn push_paragraph(&mut self, mut paragraph: Range<usize>) {
        let is_numbered = paragraph.len() > 1 && self.is_numbered(paragraph.start);
        let is_bullet = is_numbered || self.has_bullet(paragraph.start);
        let is_long = paragraph.len() >= FLATTENED_WORDS_MIN;
        paragraph.start += usize::from(is_numbered);
        let mut start = paragraph.start;
        for next in paragraph.start + 1..=paragraph.end {
            let is_last = next == paragraph.end;
            if is_last || self.ends_sentence(next) || is_long && self.begins_flattened_item(next) {
                let is_first = start == paragraph.start;
                let (tokens, paragraph_words) = (start..next, paragraph.len());
                self.all.push(Line { tokens, is_bullet, is_first, is_last, paragraph_words });
                start = next;
            }
        }
    }

    /// "B.S. in biology", "Ph.D.", "B.Tech. Computer Science" and "C# and .NET" go on.
    fn ends_sentence(&self, next: usize) -> bool {
        let (last, following) = (&self.document.tokens[next - 1], &self.document.tokens[next]);
        let (before, after) = (self.document.fold_at(next - 1), self.document.fold_at(next));
        let is_in_degree = self.gap(next) == ['.'] && matches!(after, "d" | "phil")
            || DEGREE_ENDINGS.contains(&before)
                && self.gap(next - 1) == ['.']
                && next > 1
                && self.document.fold_at(next - 2).len() == 1
            || before == "ph";
        last.after >= Punctuation::Stop
            && !is_in_degree
            && self.signs_after(next - 1).iter().any(|c| ".!?".contains(*c))
            && (last.to - last.from > 1 || last.number)
            && !self.chars[following.from as usize].is_lowercase()
    }
}

/// Lower-case words with one space before and after each.
pub(crate) struct Words(String);

impl Words {
    /// The words of a text that has not been tokenised.
    pub(crate) fn of(text: &str) -> Words {
        let text = text.to_lowercase().replace('’', "'");
        let words = text.split(|c: char| !c.is_alphanumeric() && c != '\'');
        let words = words.map(|word| word.trim_matches('\'')).filter(|word| !word.is_empty());
        Words(format!(" {} ", words.collect::<Vec<_>>().join(" ")))
    }

    /// Whether one of the phrases is in here. Bars separate them, and `*` at the end of one stands
    /// for any ending.
    pub(crate) fn has(&self, phrases: &str) -> bool {
        // Most phrases are ruled out by their first two bytes, which is far cheaper than a search.
        let mut openings = [0_u32; 32];
        for run in self.0.as_bytes().windows(3).filter(|run| run[0] == b' ') {
            openings[usize::from(run[1] % 32)] |= 1_u32 << (run[2] % 32);
        }
        let may_occur = |phrase: &&str| match *phrase.as_bytes() {
            [first, second, ..] if second != b'*' => {
                (openings[usize::from(first % 32)] >> (second % 32)) & 1 == 1
            }
            _ => true,
        };
        phrases.split('|').filter(may_occur).any(|phrase| self.find(phrase).is_some())
    }

    /// Whether the words begin with one of the phrases.
    pub(crate) fn starts_with(&self, phrases: &str) -> bool {
        let first = self.0.as_bytes().get(1);
        let may_open = |phrase: &&str| phrase.as_bytes().first() == first;
        phrases.split('|').filter(may_open).any(|phrase| self.find(phrase) == Some(1))
    }

    /// The single words.
    pub(crate) fn each(&self) -> impl Iterator<Item = &str> {
        self.0.split_whitespace()
    }

    fn find(&self, phrase: &str) -> Option<usize> {
        let stem = phrase.trim_end_matches('*');
        let is_whole = |at: &usize| {
            self.0[..*at].ends_with(' ')
                && (stem.len() < phrase.len() || self.0[at + stem.len()..].starts_with(' '))
        };
        self.0.match_indices(stem).map(|(at, _)| at).find(is_whole)
    }
}
