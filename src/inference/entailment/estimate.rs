//! Estimates the result for a statement from the pass of another statement over the same text.
//!
//! Most tokens of a text come out nearly the same beside any statement, so their keys and values
//! are cached. An estimate computes only the statement and the words that it attends to.
//!
//! **Invariant:** an estimate depends only on the text and the two statements.

use std::ops::Range;
use std::slice;

use super::encoder::{ClassifierOutput, DebertaEncoder};
use super::pass::{KeysAndValues, Pass, Sequence};
use super::tokenizer::UnigramToken;
use super::{EntailmentModel, Inference, ModelError, WindowTest};

/// What a model kept of a text. The large one needs 160 KiB for each token.
pub struct TextCache<'a> {
    model: &'a EntailmentModel,
    text: Vec<UnigramToken>,
    sentences: Vec<(u32, u32)>,
    windows: Vec<WindowCache>,
}

/// The same for one window.
#[derive(Default)]
struct WindowCache {
    /// The window's tokens with the control token on either side.
    ids: Vec<u32>,
    /// The input of the first aligning layer, where the attended tokens start from.
    hidden: Vec<f32>,
    /// By layer and head. The last layers are left out: there the text's tokens carry the verdict
    /// on the first statement.
    layers: Vec<Vec<KeysAndValues>>,
}

/// In a shorter text an estimate saves too little.
const TOKENS_MIN: usize = 64;

/// About 500 words, which take 100 MiB.
const TOKENS_MAX: usize = 640;

/// The percentage of a text's tokens that an estimate computes.
const COMPUTED_SHARE: usize = 25;

/// The share of a token's attention that also counts for its neighbours, to keep phrases whole.
const NEIGHBOUR_SHARE: f32 = 0.5;

impl EntailmentModel {
    /// The result of [`EntailmentModel::test`] for one statement, with a cache for further ones.
    /// `None`, without a pass, if the text is too short or too long for a cache, or the statement
    /// cannot be checked.
    pub fn test_and_cache(
        &self,
        text: &str,
        sentences: &[(u32, u32)],
        statement: &str,
    ) -> Result<Option<(Inference, TextCache<'_>)>, ModelError> {
        let text = self.tokenizer.encode(text);
        let statement = self.tokenizer.encode(statement);
        let tests = self.window_tests(0, &text, sentences, &statement);
        let tokens: usize = tests.iter().map(|test| test.window.len()).sum();
        if !(TOKENS_MIN..=TOKENS_MAX).contains(&tokens) {
            return Ok(None);
        }

        let mut found = Inference::default();
        let mut windows = Vec::new();
        for test in tests {
            let sequence = self.sequence(test.window, test.statement);
            let (outputs, cache) = WindowCache::fill(&self.encoder, &sequence)?;
            outputs.iter().for_each(|it| found.merge(self.inference(it, test.window, sentences)));
            windows.push(cache);
        }
        Ok(Some((found, TextCache { model: self, text, sentences: sentences.to_vec(), windows })))
    }
}

impl TextCache<'_> {
    /// `None` if the statement cannot be checked, or its length divides the text differently.
    pub fn estimate(&self, statement: &str) -> Result<Option<Inference>, ModelError> {
        let model = self.model;
        let statement = model.tokenizer.encode(statement);
        let tests = model.window_tests(0, &self.text, &self.sentences, &statement);
        let sequence = |test: &WindowTest<'_>| model.sequence(test.window, test.statement);
        let sequences = Vec::from_iter(tests.iter().map(sequence));
        if !sequences.iter().map(premise_ids).eq(self.windows.iter().map(|it| &it.ids[..])) {
            return Ok(None);
        }

        let mut found = Inference::default();
        for ((test, sequence), cache) in tests.iter().zip(&sequences).zip(&self.windows) {
            for output in cache.estimate(&model.encoder, sequence)? {
                found.merge(model.inference(&output, test.window, &self.sentences));
            }
        }
        Ok(Some(found))
    }
}

impl WindowCache {
    /// Runs a full pass.
    fn fill(
        encoder: &DebertaEncoder,
        sequence: &Sequence,
    ) -> Result<(Vec<ClassifierOutput>, WindowCache), ModelError> {
        let config = encoder.config();
        let mut cache = WindowCache { ids: premise_ids(sequence).to_vec(), ..Default::default() };
        let mut pass = encoder.start(slice::from_ref(sequence))?;
        for (n, layer) in encoder.layers().iter().enumerate() {
            if n == config.aligning_layers().start {
                cache.hidden.clone_from(&pass.hidden);
            }
            let computed = pass.advance(n, layer, None)?;
            if n < config.num_hidden_layers * 5 / 6 {
                cache.layers.push(computed);
            }
        }
        Ok((encoder.conclude(&pass)?, cache))
    }

    fn estimate(
        &self,
        encoder: &DebertaEncoder,
        sequence: &Sequence,
    ) -> Result<Vec<ClassifierOutput>, ModelError> {
        let config = encoder.config();
        let batch = slice::from_ref(sequence);
        let aligning = config.aligning_layers();
        let advance = |pass: &mut Pass<'_>, layers: Range<usize>| -> Result<(), ModelError> {
            for n in layers {
                pass.advance(n, &encoder.layers()[n], self.layers.get(n).map(Vec::as_slice))?;
            }
            Ok(())
        };

        // The statement goes ahead by itself, to show which tokens it attends to.
        let statement = self.ids.len()..sequence.ids.len();
        let embedded = encoder.embed(&sequence.ids[statement.clone()])?;
        let mut ahead = Pass::new(config, batch, vec![statement.clone().collect()], embedded);
        advance(&mut ahead, 0..aligning.start)?;
        let statement_rows = ahead.hidden.clone();
        advance(&mut ahead, aligning.clone())?;

        // It then repeats the aligning layers together with them.
        let width = config.hidden_size;
        let mut positions = most_attended(&ahead.attention[..self.ids.len()]);
        let rows = positions.iter().flat_map(|at| &self.hidden[at * width..][..width]);
        let hidden = rows.chain(&statement_rows).copied().collect();
        positions.extend(statement);
        let mut pass = Pass::new(config, batch, vec![positions], hidden);
        advance(&mut pass, aligning.start..config.num_hidden_layers)?;
        encoder.conclude(&pass)
    }
}

/// Everything before the hypothesis.
fn premise_ids(sequence: &Sequence) -> &[u32] {
    &sequence.ids[..sequence.parts[1].start]
}

/// The positions to compute, in ascending order. The control tokens at both ends are among them.
fn most_attended(attention: &[f32]) -> Vec<usize> {
    let last = attention.len() - 1;
    let of = |at: usize| if (1..last).contains(&at) { attention[at] } else { 0.0 };
    let score = |at: usize| of(at) + NEIGHBOUR_SHARE * (of(at - 1) + of(at + 1));

    let mut positions = Vec::from_iter(1..last);
    positions.sort_by(|a, b| score(*b).total_cmp(&score(*a)));
    positions.truncate(attention.len() * COMPUTED_SHARE / 100);
    positions.extend([0, last]);
    positions.sort_unstable();
    positions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_attended_token_is_computed_with_its_neighbours_and_the_control_tokens() {
        let attention = [9.0, 0.0, 1.0, 0.0, 0.0, 0.0, 0.0, 4.0, 0.0, 0.0, 0.0, 9.0];
        assert_eq!(most_attended(&attention), [0, 6, 7, 8, 11]);
    }
}
