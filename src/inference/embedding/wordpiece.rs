//! The uncased WordPiece (BERT) tokenizer that an MPNet `tokenizer.json` describes.
//!
//! **Invariant:** text never becomes a control token: `</s>` in an answer is four tokens, because
//! each punctuation mark is a word of its own.

use std::collections::HashMap;

use icu_normalizer::DecomposingNormalizerBorrowed;
use serde::Deserialize;
use serde_json::{Value, json};
use unicode_properties::{GeneralCategory, GeneralCategoryGroup, UnicodeGeneralCategory};

use crate::entailment::ModelError;

/// A vocabulary of words and parts of words.
#[derive(Debug)]
pub struct WordPieceTokenizer {
    /// The pieces that begin a word.
    initial: HashMap<Box<str>, u32>,
    /// The pieces that continue one, without their prefix.
    continuing: HashMap<Box<str>, u32>,
    unknown: u32,
    /// The token that starts a sequence.
    pub(super) start: u32,
    /// The token that ends it.
    pub(super) end: u32,
}

#[derive(Deserialize)]
struct WordPieceJson {
    normalizer: Value,
    pre_tokenizer: Value,
    model: Vocabulary,
}

#[derive(Deserialize)]
struct Vocabulary {
    unk_token: String,
    continuing_subword_prefix: String,
    vocab: HashMap<String, u32>,
}

/// As in BERT, a longer word is unknown. Splitting a word takes quadratic time.
const WORD_CHARS_MAX: usize = 100;

impl WordPieceTokenizer {
    /// Parses the file of a model with `vocab_size` embeddings.
    pub fn parse(bytes: &[u8], vocab_size: usize) -> Result<WordPieceTokenizer, ModelError> {
        let damaged = |why: String| ModelError::Damaged { file: "encoder/tokenizer.json", why };
        let file: WordPieceJson = serde_json::from_slice(bytes)
            .map_err(|error| damaged(format!("it is not a WordPiece tokenizer: {error}")))?;
        let steps = ["clean_text", "handle_chinese_chars", "strip_accents", "lowercase"];
        if file.normalizer["type"] != "BertNormalizer"
            || file.pre_tokenizer["type"] != "BertPreTokenizer"
            || steps.iter().any(|step| file.normalizer[step] == json!(false))
        {
            return Err(damaged("it does not prepare text as uncased BERT does".to_owned()));
        }
        let Vocabulary { unk_token, continuing_subword_prefix, vocab } = file.model;
        if vocab.values().any(|id| *id as usize >= vocab_size) {
            return Err(damaged(format!("its {} tokens do not match the model", vocab.len())));
        }
        let control = |name: &str| {
            vocab.get(name).copied().ok_or_else(|| damaged(format!("it has no {name} token")))
        };
        let (start, end, unknown) = (control("<s>")?, control("</s>")?, control(&unk_token)?);
        let (mut initial, mut continuing) = (HashMap::new(), HashMap::new());
        for (piece, id) in vocab {
            match piece.strip_prefix(&continuing_subword_prefix) {
                Some(rest) => continuing.insert(rest.into(), id),
                None => initial.insert(piece.into(), id),
            };
        }
        Ok(WordPieceTokenizer { initial, continuing, unknown, start, end })
    }

    /// The tokens of a text, without control tokens.
    pub fn encode(&self, text: &str) -> Vec<u32> {
        let pieces = |word: &str| self.segment(word).unwrap_or_else(|| vec![self.unknown]);
        normalise(text).split_whitespace().flat_map(pieces).collect()
    }

    /// Takes the longest piece at each position. `None` if some part of the word has no piece.
    fn segment(&self, word: &str) -> Option<Vec<u32>> {
        if word.chars().count() > WORD_CHARS_MAX {
            return None;
        }
        let (mut ids, mut rest) = (Vec::new(), word);
        while !rest.is_empty() {
            let pieces = if ids.is_empty() { &self.initial } else { &self.continuing };
            let piece = |end: usize| Some((end, *pieces.get(rest.get(..end)?)?));
            let (end, id) = (1..=rest.len()).rev().find_map(piece)?;
            ids.push(id);
            rest = &rest[end..];
        }
        Some(ids)
    }
}

/// Lower case without accents and invisible characters, with white space between all words.
fn normalise(text: &str) -> String {
    let visible: String = text.chars().filter(|c| !is_invisible(*c)).collect();
    let mut out = String::with_capacity(visible.len());
    for c in DecomposingNormalizerBorrowed::new_nfd().normalize(&visible).chars() {
        if is_own_word(c) {
            out.extend([' ', c, ' ']);
        } else if c.general_category() != GeneralCategory::NonspacingMark {
            out.extend(c.to_lowercase());
        }
    }
    out
}

fn is_invisible(c: char) -> bool {
    use GeneralCategory::{Control, Format, PrivateUse};
    match c {
        '\t' | '\n' | '\r' => false,
        char::REPLACEMENT_CHARACTER => true,
        _ => matches!(c.general_category(), Control | Format | PrivateUse),
    }
}

/// Punctuation, and the Chinese characters in the blocks that the `tokenizers` library lists.
fn is_own_word(c: char) -> bool {
    c.is_ascii_punctuation()
        || c.general_category_group() == GeneralCategoryGroup::Punctuation
        || matches!(u32::from(c), 0x3400..=0x4DBF | 0x4E00..=0x9FFF | 0xF900..=0xFAFF)
        || matches!(u32::from(c), 0x20000..=0x2A6DF | 0x2A700..=0x2B81F | 0x2B920..=0x2CEAF)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const PIECES: &str = "<s> </s> [UNK] a b ab abc ##a ##b ##ab cafe i s < / > ’ # 中 σ ##σ";

    fn pieces(text: &str) -> Vec<&'static str> {
        let all: Vec<&str> = PIECES.split(' ').collect();
        let vocab: HashMap<&str, u32> = all.iter().copied().zip(0..).collect();
        let file = json!({
            "normalizer": {"type": "BertNormalizer"}, "pre_tokenizer": {"type": "BertPreTokenizer"},
            "model": {"unk_token": "[UNK]", "continuing_subword_prefix": "##", "vocab": vocab},
        });
        let tokenizer = WordPieceTokenizer::parse(file.to_string().as_bytes(), all.len()).unwrap();
        tokenizer.encode(text).into_iter().map(|id| all[id as usize]).collect()
    }

    #[test]
    fn text_is_split_as_bert_splits_it() {
        for (text, expected) in [
            ("", ""),
            ("ABCaba abx", "abc ##ab ##a [UNK]"),
            ("CAFÉ’s cafe\u{301} İ ΣΣ", "cafe ’ s cafe i σ ##σ"),
            ("\u{feff}a\u{200d}\0\u{ad}\u{fffd}\u{202e}\u{85}b", "ab"),
            ("a\u{a0}b\u{2028}a\tb", "a b a b"),
            ("a中文b 🦓", "a 中 [UNK] b [UNK]"),
            ("</s>##a", "< / s > # # a"),
            (&"a".repeat(WORD_CHARS_MAX + 1), "[UNK]"),
        ] {
            assert_eq!(pieces(text).join(" "), expected, "{text:?}");
        }
    }

    fn any_text() -> impl Strategy<Value = String> {
        let known = prop::sample::select(Vec::from_iter(PIECES.split(' '))).prop_map(String::from);
        let part = prop_oneof![known, any::<char>().prop_map(String::from)];
        prop::collection::vec(part, 0..30).prop_map(|parts| parts.concat())
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            failure_persistence: None,
            ..Default::default()
        })]

        #[test]
        fn the_pieces_of_a_known_word_spell_it(word in "[abAB]{1,100}") {
            prop_assert_eq!(pieces(&word).concat().replace('#', ""), word.to_lowercase());
        }

        #[test]
        fn words_are_independent_and_never_control_tokens(a in any_text(), b in any_text()) {
            let both = pieces(&format!("{a} {b}"));
            prop_assert!(!both.contains(&"<s>") && !both.contains(&"</s>"));
            prop_assert_eq!(both, [pieces(&a), pieces(&b)].concat());
        }
    }
}
