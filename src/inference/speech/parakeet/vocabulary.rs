//! Parakeet's tokens: pieces of words, of which a word's first begins with a space.

use std::collections::HashMap;

use serde::Deserialize;

pub(super) struct PieceVocabulary {
    /// Each token's text. That of a control token is empty.
    pieces: Vec<String>,
    ids: HashMap<String, usize>,
}

#[derive(Deserialize)]
struct PieceFile {
    model: PieceModel,
}

#[derive(Deserialize)]
struct PieceModel {
    vocab: HashMap<String, usize>,
}

/// The longest piece of the published model has 32 bytes.
const PIECE_BYTES_MAX: usize = 128;

impl PieceVocabulary {
    /// Reads the `tokenizer.json` of a model with this many tokens.
    pub(super) fn parse(bytes: &[u8], size: usize) -> Result<PieceVocabulary, String> {
        let file: PieceFile =
            serde_json::from_slice(bytes).map_err(|error| format!("tokenizer.json: {error}"))?;
        let mut pieces = vec![String::new(); size];
        for (piece, id) in &file.model.vocab {
            if *id >= size || piece.len() > PIECE_BYTES_MAX {
                return Err("tokenizer.json belongs to another model".to_owned());
            }
            if !(piece.starts_with('<') && piece.ends_with('>')) {
                pieces[*id] = piece.replace('▁', " ");
            }
        }
        Ok(PieceVocabulary { pieces, ids: file.model.vocab })
    }

    pub(super) fn pieces(&self) -> &[String] {
        &self.pieces
    }

    /// An English-only model has no tokens for languages.
    pub(super) fn is_multilingual(&self) -> bool {
        self.ids.contains_key("<|de|>")
    }

    /// The tokens of a short word, by byte-pair encoding. Unknown characters are left out.
    pub(super) fn encode(&self, word: &str) -> Vec<usize> {
        let mut parts = Vec::from_iter(['▁'].into_iter().chain(word.chars()).map(String::from));
        // Pieces are numbered in the order in which they were learned.
        while let Some((_, at)) = (1..parts.len())
            .filter_map(|at| Some((self.ids.get(&parts[at - 1..=at].concat())?, at)))
            .min()
        {
            let second = parts.remove(at);
            parts[at - 1].push_str(&second);
        }
        parts.iter().filter_map(|part| self.ids.get(part).copied()).collect()
    }
}
