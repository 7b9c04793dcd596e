//! The content model: a natural language inference model that checks an answer against a rubric.
//!
//! The answer is the premise and each statement of the rubric a hypothesis. `insight` chooses the
//! statements and turns the verdicts into a result. This module runs DeBERTa-v3 on the CPU,
//! from the files that its publisher ships.
//!
//! **Invariant:** every token of an answer is read. A long answer is read in overlapping windows.

mod error;

mod attention;
mod charsmap;
pub(crate) mod config;
mod encoder;
mod estimate;
pub mod interruption;
mod pass;
pub(crate) mod tokenizer;
pub(crate) mod weights;
mod windows;

use std::fs::File;
use std::path::Path;

use config::DebertaConfig;
use encoder::{ClassifierOutput, DebertaEncoder};
pub use error::ModelError;
pub use estimate::TextCache;
use greenroom_config::models::read_json;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::Content;
use greenroom_insight::{AnswerInput, Engine, EntailmentVerdict, StopSignal};
use pass::Sequence;
use tokenizer::{Tokenizer, UnigramToken};

use crate::tensor::transformer::{BATCH_TOKENS_MAX, batches};
use crate::tensor::vector;

/// A loaded model. Several threads can use one at the same time. Each call uses all cores, at the
/// priority of the calling thread.
pub struct EntailmentModel {
    tokenizer: Tokenizer,
    encoder: DebertaEncoder,
}

/// What the model found for one statement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inference {
    /// The verdict, which quotes the most attended sentence.
    pub verdict: EntailmentVerdict,
    /// The sentences that the verdict may rest on, the most attended first.
    pub attended: Vec<(u32, u32)>,
}

/// What the model makes of one sentence, as the input of a trained head.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SentenceFeatures {
    /// The log-odds that it entails the statement.
    pub entailed: Milli,
    /// The mean state of an inner layer over the sentence, then that over the statement.
    pub values: Vec<f32>,
}

/// One window of a text with one statement.
struct WindowTest<'a> {
    /// The index of the result that it contributes to.
    result: usize,
    window: &'a [UnigramToken],
    statement: &'a [UnigramToken],
}

/// The longest sequence that models are trained on.
const SEQUENCE_TOKENS_MAX: usize = 512;

/// `[CLS]` and two `[SEP]`.
const CONTROL_TOKENS: usize = 3;

/// A longer statement is not checked: the model was trained on single sentences.
const STATEMENT_TOKENS_MAX: usize = 256;

impl EntailmentModel {
    /// Loads a folder with `config.json`, `tokenizer.json` and `model.safetensors`.
    pub fn open(folder: &Path) -> Result<EntailmentModel, ModelError> {
        let config = read(&folder.join(config::FILE))?;
        let config = DebertaConfig::parse(&config)?;
        let tokenizer = Tokenizer::parse(&read(&folder.join(tokenizer::FILE))?, config.vocab_size)?;
        let weights = folder.join(weights::FILE);
        File::open(&weights).map_err(|error| missing(&weights, &error))?;
        Ok(EntailmentModel { tokenizer, encoder: DebertaEncoder::open(&weights, config)? })
    }

    /// Checks an answer against its rubric. `None` if there is nothing to check
    /// (no rubric, no words, not English) or if it was told to stop. Pass the result to
    /// [`greenroom_insight::Calibration::rescore`].
    pub fn check(
        &self,
        engine: &Engine,
        input: &AnswerInput,
        stop: &StopSignal,
    ) -> Result<Option<Content>, ModelError> {
        let Some(task) = engine.content_task(input) else { return Ok(None) };
        let statements: Vec<&str> = task.statements().collect();
        let found = self.test(&input.answer, task.sentences(), &statements, stop)?;
        let verdicts = |found: Vec<Inference>| found.iter().map(|one| one.verdict).collect();
        Ok(found.map(verdicts).map(|verdicts: Vec<_>| task.conclude(&verdicts)))
    }

    /// Tests each statement against a text with these sentences. `None` if it was told to stop.
    pub fn test(
        &self,
        text: &str,
        sentences: &[(u32, u32)],
        statements: &[&str],
        stop: &StopSignal,
    ) -> Result<Option<Vec<Inference>>, ModelError> {
        let text = self.tokenizer.encode(text);
        let statements: Vec<Vec<UnigramToken>> =
            statements.iter().map(|statement| self.tokenizer.encode(statement)).collect();
        let tests: Vec<WindowTest<'_>> = (0..statements.len())
            .flat_map(|n| self.window_tests(n, &text, sentences, &statements[n]))
            .collect();
        let mut found = vec![Inference::default(); statements.len()];
        for batch in batches(&tests, WindowTest::tokens) {
            if stop.is_cancelled() {
                return Ok(None);
            }
            self.run(batch, sentences, &mut found)?;
        }
        Ok(Some(found))
    }

    /// Tests pairs of a premise and a statement in shared batches, without quotes. A pair with an
    /// empty text or too long a statement gets the lowest log-odds.
    pub fn test_pairs(&self, pairs: &[(&str, &str)]) -> Result<Vec<EntailmentVerdict>, ModelError> {
        let encode = |text| self.tokenizer.encode(text);
        let pairs: Vec<_> = pairs.iter().map(|pair| (encode(pair.0), encode(pair.1))).collect();
        let tests: Vec<WindowTest<'_>> = pairs
            .iter()
            .enumerate()
            .flat_map(|(n, (premise, statement))| self.window_tests(n, premise, &[], statement))
            .collect();
        let verdict =
            EntailmentVerdict { entailed: -Milli::MOST, contradicted: -Milli::MOST, quote: None };
        let mut found = vec![Inference { verdict, attended: Vec::new() }; pairs.len()];
        for batch in batches(&tests, WindowTest::tokens) {
            self.run(batch, &[], &mut found)?;
        }
        Ok(found.iter().map(|one| one.verdict).collect())
    }

    /// Reads each sentence by itself beside a statement, in shared batches. What does not fit one
    /// sequence is cut off.
    pub fn features(
        &self,
        sentences: &[&str],
        statement: &str,
    ) -> Result<Vec<SentenceFeatures>, ModelError> {
        let mut statement = self.tokenizer.encode(statement);
        statement.truncate(STATEMENT_TOKENS_MAX);
        let sequence = |sentence: &&str| {
            let mut sentence = self.tokenizer.encode(sentence);
            sentence.truncate(SEQUENCE_TOKENS_MAX - CONTROL_TOKENS - statement.len());
            self.sequence(&sentence, &statement)
        };
        let sequences: Vec<Sequence> = sentences.iter().map(sequence).collect();

        let mut found = Vec::new();
        for batch in batches(&sequences, |sequence: &Sequence| sequence.ids.len()) {
            for (output, values) in self.encoder.classify_with_features(batch)? {
                let entailed = self.inference(&output, &[], &[]).verdict.entailed;
                found.push(SentenceFeatures { entailed, values });
            }
        }
        Ok(found)
    }

    /// Identifies the trained weights, without reading the whole file.
    pub fn fingerprint(&self) -> Result<String, ModelError> {
        self.encoder.fingerprint()
    }

    /// Whether the model tells a contradiction from a statement that is only not entailed.
    pub fn has_contradiction_label(&self) -> bool {
        self.encoder.config().label("contradiction").is_some()
    }

    /// The raw logits for one pair of short texts, in the order of the labels in `config.json`.
    pub fn logits(&self, premise: &str, hypothesis: &str) -> Result<Vec<f32>, ModelError> {
        let [premise, hypothesis] = [premise, hypothesis].map(|text| self.tokenizer.encode(text));
        if premise.len() + hypothesis.len() > 2 * BATCH_TOKENS_MAX {
            let most = 2 * BATCH_TOKENS_MAX;
            return Err(ModelError::Unsupported(format!("it reads at most {most} tokens at once")));
        }
        let outputs = self.encoder.classify(&[self.sequence(&premise, &hypothesis)])?;
        Ok(outputs.into_iter().flat_map(|output| output.logits).collect())
    }

    /// The tests that read a whole text for one statement; none if it is empty or too long.
    fn window_tests<'a>(
        &self,
        result: usize,
        text: &'a [UnigramToken],
        sentences: &[(u32, u32)],
        statement: &'a [UnigramToken],
    ) -> Vec<WindowTest<'a>> {
        if !(1..=STATEMENT_TOKENS_MAX).contains(&statement.len()) {
            return Vec::new();
        }
        // The thresholds for models with a contradiction label were fitted on the shorter windows.
        let tokens_max = if self.has_contradiction_label() {
            windows::WINDOW_TOKENS
        } else {
            SEQUENCE_TOKENS_MAX - CONTROL_TOKENS - statement.len()
        };
        let windows = windows::split(text, sentences, tokens_max);
        windows.into_iter().map(|window| WindowTest { result, window, statement }).collect()
    }

    /// Runs one forward pass, and keeps the deciding window for each result.
    fn run(
        &self,
        batch: &[WindowTest<'_>],
        sentences: &[(u32, u32)],
        found: &mut [Inference],
    ) -> Result<(), ModelError> {
        let sequences: Vec<Sequence> =
            batch.iter().map(|test| self.sequence(test.window, test.statement)).collect();
        for (test, output) in batch.iter().zip(self.encoder.classify(&sequences)?) {
            found[test.result].merge(self.inference(&output, test.window, sentences));
        }
        Ok(())
    }

    fn sequence(&self, premise: &[UnigramToken], hypothesis: &[UnigramToken]) -> Sequence {
        let Tokenizer { cls, sep, .. } = self.tokenizer;
        let mut ids = vec![cls];
        ids.extend(premise.iter().map(|token| token.id).chain([sep]));
        let parts = [1..ids.len() - 1, ids.len()..ids.len() + hypothesis.len()];
        let words = (ids.len()..).zip(hypothesis).filter(|(_, token)| token.is_word);
        let observers = words.map(|(at, _)| at).collect();
        ids.extend(hypothesis.iter().map(|token| token.id).chain([sep]));
        Sequence { ids, parts, observers }
    }

    fn inference(
        &self,
        output: &ClassifierOutput,
        window: &[UnigramToken],
        sentences: &[(u32, u32)],
    ) -> Inference {
        let log_odds = |label| {
            // A model with the labels entailment and not_entailment reports no contradiction.
            let Some(at) = self.encoder.config().label(label) else { return -Milli::MOST };
            let mut others = output.logits.clone();
            let own = others.remove(at);
            Milli(((own - vector::log_sum(&others)).clamp(-1e3, 1e3) * 1e3).round() as i64)
        };
        let [entailed, contradicted] = ["entailment", "contradiction"].map(log_odds);
        let attended = windows::by_attention(window, &output.attention[1..], sentences);
        let quote = attended.first().copied();
        Inference { verdict: EntailmentVerdict { entailed, contradicted, quote }, attended }
    }
}

impl Inference {
    /// Takes the result for another window if that is the deciding one.
    fn merge(&mut self, other: Inference) {
        if windows::stronger(self.verdict, other.verdict) != self.verdict {
            *self = other;
        }
    }
}

impl WindowTest<'_> {
    fn tokens(&self) -> usize {
        self.window.len() + self.statement.len() + CONTROL_TOKENS
    }
}

/// Reads one of a model's JSON files.
pub(crate) fn read(path: &Path) -> Result<Vec<u8>, ModelError> {
    File::open(path).and_then(read_json).map_err(|error| missing(path, &error))
}

pub(crate) fn missing(path: &Path, error: &std::io::Error) -> ModelError {
    ModelError::Missing { path: path.display().to_string(), why: error.to_string() }
}
