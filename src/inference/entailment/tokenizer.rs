//! The Unigram (SentencePiece) tokenizer that a DeBERTa-v3 `tokenizer.json` describes.
//!
//! The `tokenizers` crate would add a regex engine, a thread pool and training code to the binary
//! for these hundred lines, and it panics on a damaged normalisation table.
//!
//! **Invariant:** text never becomes a control token: `[SEP]` in an answer is five characters.

use std::collections::HashMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde::Deserialize;
use serde_json::Value;

use super::charsmap::Charsmap;
use super::error::ModelError;

/// A vocabulary with the log probability of each piece.
#[derive(Debug)]
pub(crate) struct Tokenizer {
    charsmap: Charsmap,
    pieces: HashMap<Box<str>, (u32, f64)>,
    piece_bytes_max: usize,
    unknown: (u32, f64),
    /// The token that starts a sequence.
    pub(super) cls: u32,
    /// The token that ends the premise and the hypothesis.
    pub(super) sep: u32,
}

/// A token with the word that it is a part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct UnigramToken {
    pub(super) id: u32,
    /// One past the word's last code point in the text.
    pub(super) to: u32,
    /// Whether the token has a letter or digit.
    pub(super) is_word: bool,
}

#[derive(Deserialize)]
struct TokenizerJson {
    #[serde(default)]
    normalizer: Value,
    #[serde(default)]
    added_tokens: Vec<AddedToken>,
    model: Unigram,
}

#[derive(Deserialize)]
struct AddedToken {
    content: String,
}

#[derive(Deserialize)]
struct Unigram {
    unk_id: u32,
    vocab: Vec<(String, f64)>,
}

/// The file's name in a model's folder.
pub(crate) const FILE: &str = "tokenizer.json";

/// Marks the start of a word.
const WORD_START: char = '▁';

/// SentencePiece scores an unknown character this far below the rarest piece.
const UNKNOWN_PENALTY: f64 = 10.0;

/// SentencePiece trains pieces of at most 16 characters; longer ones are never looked up.
const PIECE_BYTES_MAX: usize = 128;

impl Tokenizer {
    /// Parses the file of a model with `vocab_size` embeddings.
    pub(crate) fn parse(bytes: &[u8], vocab_size: usize) -> Result<Tokenizer, ModelError> {
        let damaged = |why: String| ModelError::Damaged { file: FILE, why };
        let file: TokenizerJson = serde_json::from_slice(bytes)
            .map_err(|error| damaged(format!("it is not a Unigram tokenizer: {error}")))?;
        let Unigram { unk_id, vocab } = file.model;
        if vocab.len() > vocab_size || unk_id as usize >= vocab.len() {
            let count = vocab.len();
            return Err(damaged(format!("its {count} tokens do not match the model")));
        }
        let rarest = vocab.iter().map(|(_, score)| *score).fold(0.0, f64::min);
        let mut pieces: HashMap<Box<str>, (u32, f64)> =
            (0..).zip(vocab).map(|(id, (piece, score))| (piece.into(), (id, score))).collect();
        let mut control = |name: &str| {
            let id = pieces.remove(name).map(|(id, _)| id);
            id.ok_or_else(|| damaged(format!("it has no {name} token")))
        };
        let (cls, sep) = (control("[CLS]")?, control("[SEP]")?);
        for token in &file.added_tokens {
            pieces.remove(token.content.as_str());
        }
        let longest = pieces.keys().map(|piece| piece.len()).max().unwrap_or(0);
        Ok(Tokenizer {
            charsmap: charsmap(&file.normalizer)?,
            pieces,
            piece_bytes_max: longest.clamp(char::MAX_LEN_UTF8, PIECE_BYTES_MAX),
            unknown: (unk_id, rarest - UNKNOWN_PENALTY),
            cls,
            sep,
        })
    }

    /// The tokens of a text, without control tokens.
    pub(super) fn encode(&self, text: &str) -> Vec<UnigramToken> {
        let mut tokens = Vec::new();
        let mut from = 0;
        for word in text.split(char::is_whitespace) {
            let to = from + word.chars().count() as u32;
            for part in self.charsmap.normalise(word).split_whitespace() {
                let pieces = self.segment(&format!("{WORD_START}{part}"));
                let token = |(id, is_word)| UnigramToken { id, to, is_word };
                tokens.extend(pieces.into_iter().map(token));
            }
            from = to + 1;
        }
        tokens
    }

    /// The most probable split of one word (Viterbi). A run of unknown characters is one token.
    fn segment(&self, word: &str) -> Vec<(u32, bool)> {
        // For each byte offset: the best score of the prefix, and its last piece's start and id.
        let mut best: Vec<(f64, usize, u32)> = vec![(f64::NEG_INFINITY, 0, 0); word.len() + 1];
        best[0].0 = 0.0;
        for (start, first) in word.char_indices() {
            let last = word.len().min(start + self.piece_bytes_max);
            for end in (start + 1..=last).filter(|end| word.is_char_boundary(*end)) {
                let unknown = (end - start == first.len_utf8()).then_some(&self.unknown);
                let Some((id, score)) = self.pieces.get(&word[start..end]).or(unknown) else {
                    continue;
                };
                if best[start].0 + score > best[end].0 {
                    best[end] = (best[start].0 + score, start, *id);
                }
            }
        }
        let (mut pieces, mut end) = (Vec::new(), word.len());
        while end > 0 {
            let (_, start, id) = best[end];
            pieces.push((id, word[start..end].chars().any(char::is_alphanumeric)));
            end = start;
        }
        pieces.dedup_by(|a, b| a.0 == self.unknown.0 && b.0 == self.unknown.0);
        pieces.reverse();
        pieces
    }
}

/// The table of the `Precompiled` step. Steps that only change white space need no code here.
fn charsmap(normalizer: &Value) -> Result<Charsmap, ModelError> {
    let single = std::slice::from_ref(normalizer);
    let mut table = Charsmap::default();
    for step in normalizer["normalizers"].as_array().map_or(single, Vec::as_slice) {
        match step["type"].as_str() {
            None | Some("Strip") => {}
            Some("Replace") if step["content"] == " " => {}
            Some("Precompiled") => {
                let bytes = step["precompiled_charsmap"].as_str().map(|text| STANDARD.decode(text));
                let parsed = bytes.and_then(|bytes| Charsmap::parse(&bytes.ok()?));
                let why = "its normalisation table cannot be read".to_owned();
                table = parsed.ok_or(ModelError::Damaged { file: FILE, why })?;
            }
            Some(other) => {
                return Err(ModelError::Unsupported(format!(
                    "its tokenizer normalises by {other}"
                )));
            }
        }
    }
    Ok(table)
}
