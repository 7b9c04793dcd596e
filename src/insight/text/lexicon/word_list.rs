//! Compile-time word and phrase lists for individual rules.

/// A space-separated list of lower-case words.
///
/// Most lookups miss. A bit filter over first letter, last letter and length rejects nearly all of
/// them without scanning the list.
#[derive(Clone, Copy, Debug)]
pub(crate) struct WordList {
    words: &'static str,
    marks: [u64; MARKS / 64],
}

/// Filter size in bits. It gives few false positives even for a long list.
const MARKS: usize = 2_048;

impl WordList {
    /// Builds a list at compile time.
    pub(crate) const fn of(words: &'static str) -> WordList {
        let bytes = words.as_bytes();
        let mut marks = [0; MARKS / 64];
        let (mut start, mut at) = (0, 0);
        while at <= bytes.len() {
            if at == bytes.len() || bytes[at] == b' ' {
                if at > start {
                    let mark = mark(bytes[start], bytes[at - 1], at - start);
                    marks[mark / 64] |= 1 << (mark % 64);
                }
                start = at + 1;
            }
            at += 1;
        }
        WordList { words, marks }
    }

    /// Whether the list contains a word.
    pub(crate) fn has(&self, word: &str) -> bool {
        let (Some(first), Some(last)) = (word.bytes().next(), word.bytes().next_back()) else {
            return false;
        };
        let mark = mark(first, last, word.len());
        self.marks[mark / 64] & (1 << (mark % 64)) != 0 && self.words().any(|one| one == word)
    }

    /// The words, in order.
    pub(crate) fn words(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.words.split_ascii_whitespace()
    }
}

/// A list of phrases.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PhraseList {
    /// The first word of each phrase.
    first: WordList,
    all: &'static [&'static str],
}

impl PhraseList {
    /// Takes the phrases' first words, and the phrases.
    pub(crate) const fn of(first: &'static str, all: &'static [&'static str]) -> PhraseList {
        PhraseList { first: WordList::of(first), all }
    }

    /// The length in words of the longest phrase that starts here, or 0.
    pub(crate) fn begin<'a>(&self, mut word: impl FnMut(usize) -> &'a str) -> usize {
        if !self.first.has(word(0)) {
            return 0;
        }
        let fits =
            |phrase: &&&str| phrase.split(' ').enumerate().all(|(at, wanted)| word(at) == wanted);
        let lengths = self.all.iter().filter(fits).map(|phrase| phrase.split(' ').count());
        lengths.max().unwrap_or(0)
    }
}

const fn mark(first: u8, last: u8, length: usize) -> usize {
    (first as usize * 211 + last as usize * 31 + length * 401) % MARKS
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn word_list_matches_only_its_words() {
        const LIST: WordList = WordList::of(" on  off again ");
        for word in ["on", "off", "again"] {
            assert!(LIST.has(word), "{word}");
        }
        for word in ["", " ", "o", "onn", "oof", "on off", "agaon", "a"] {
            assert!(!LIST.has(word), "{word}");
        }
    }

    #[test]
    fn the_longest_phrase_counts() {
        const PHRASES: PhraseList =
            PhraseList::of("stuff or", &["stuff", "stuff like that", "or so"]);
        let begin = |text: &str| {
            let words: Vec<&str> = text.split(' ').collect();
            PHRASES.begin(|at| words.get(at).copied().unwrap_or_default())
        };
        let found = ["stuff like that too", "stuff like this", "or", "so or so"].map(begin);
        assert_eq!(found, [3, 1, 0, 0]);
    }
}
