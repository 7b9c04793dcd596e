//! The models of a content check, loaded from one folder.

use std::path::Path;
use std::sync::{Arc, Mutex};

use greenroom_domain::interviews::content_check::Content;
use greenroom_inference::embedding::{self, SentenceEncoder};
use greenroom_inference::entailment::{EntailmentModel, Inference, ModelError, SentenceFeatures};
use greenroom_insight::{AnswerInput, Engine, EntailmentVerdict, StopSignal};

use crate::clauses::Span;
use crate::heads::{HEAD_STATEMENT, Heads};
use crate::thresholds::{self, Thresholds};

/// The subfolder of the model that finds wrong facts and red flags.
const CONTRADICTION_FOLDER: &str = "contradiction";

/// The fingerprints of the two recommended models, for which the error of estimates is known.
const ESTIMATING_MODELS: [&str; 2] = [
    "8c8359258591a5aceafc610c5ca895cfb6ba45c7622b539bf1327d0fa6d3e2d5",
    "c99903237da5a13a941cedca0ef5adfca7defd808682309d5fe2dd2e62713645",
];

/// Estimates the result for a further statement about one text; `None` if it cannot.
pub(crate) type Estimator<'a> = Box<dyn Fn(&str) -> Result<Option<Inference>, ModelError> + 'a>;

/// A natural language inference model.
pub(crate) trait Entailment: Send + Sync {
    /// Tests each statement against a text with these sentences.
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError>;

    /// Tests one statement and keeps the text for others. `None`, at no cost, if the model has no
    /// estimates for this text.
    fn infer_with_estimator(
        &self,
        text: &str,
        sentences: &[Span],
        statement: &str,
    ) -> Result<Option<(Inference, Estimator<'_>)>, ModelError>;

    /// Tests pairs of a short passage and a statement.
    fn infer_pairs(&self, pairs: &[(&str, &str)]) -> Result<Vec<EntailmentVerdict>, ModelError>;

    /// The input of the [`Heads`] for each sentence.
    fn head_features(&self, sentences: &[&str]) -> Result<Vec<SentenceFeatures>, ModelError>;
}

/// A sentence encoder.
pub(crate) trait Encoder: Send + Sync {
    /// A unit vector for each text.
    fn encode(&self, texts: &[&str]) -> Result<Vec<Vec<f32>>, ModelError>;
}

/// An installed content model with its companions.
pub struct ContentModels {
    /// Finds the key points.
    pub(crate) reader: Box<dyn Entailment>,
    pub(crate) thresholds: &'static Thresholds,
    /// `None` unless they were trained on this reader.
    pub(crate) heads: Option<Heads>,
    /// Finds wrong facts and red flags, for a reader that has no contradiction label.
    pub(crate) contradiction: Option<Box<dyn Entailment>>,
    pub(crate) encoder: Option<Box<dyn Encoder>>,
    /// The vectors of the built-in questions, from their first use on.
    pub(crate) question_vectors: Mutex<Vec<Vec<f32>>>,
}

impl ContentModels {
    /// Loads the model in a folder, and the companions in its subfolders.
    pub fn open(folder: &Path) -> Result<ContentModels, ModelError> {
        ContentModels::open_with(folder, |path| SentenceEncoder::open(path).map(Arc::new))
    }

    /// The same for a caller that may have the encoder of that subfolder in memory.
    pub fn open_with(
        folder: &Path,
        encoder: impl FnOnce(&Path) -> Result<Arc<SentenceEncoder>, ModelError>,
    ) -> Result<ContentModels, ModelError> {
        let reader = EntailmentModel::open(folder)?;
        let is_large = !reader.has_contradiction_label();
        let thresholds = if is_large { &thresholds::LARGE } else { &thresholds::SMALL };
        let heads = Heads::for_model(&reader.fingerprint()?);
        let mut models = ContentModels::new(Box::new(reader), thresholds);
        models.heads = heads;
        let companion = |name| Some(folder.join(name)).filter(|path| path.exists());
        if let Some(path) = companion(CONTRADICTION_FOLDER) {
            models.contradiction = Some(Box::new(EntailmentModel::open(&path)?));
        }
        if let Some(path) = companion(embedding::FOLDER) {
            models.encoder = Some(Box::new(encoder(&path)?));
        }
        Ok(models)
    }

    pub(crate) fn new(reader: Box<dyn Entailment>, thresholds: &'static Thresholds) -> Self {
        ContentModels {
            reader,
            thresholds,
            heads: None,
            contradiction: None,
            encoder: None,
            question_vectors: Mutex::default(),
        }
    }

    /// Runs each model on a fixed text, to tell a broken model from a text that it cannot read.
    pub fn self_test(&self) -> Result<(), ModelError> {
        const TEXT: &str = "I did it.";
        self.reader.infer_pairs(&[(TEXT, TEXT)])?;
        self.for_warnings().infer_pairs(&[(TEXT, TEXT)])?;
        self.encoder.as_ref().map_or(Ok(()), |encoder| encoder.encode(&[TEXT]).map(drop))
    }

    /// The model that has the last word on wrong facts and red flags.
    pub(crate) fn for_warnings(&self) -> &dyn Entailment {
        &**self.contradiction.as_ref().unwrap_or(&self.reader)
    }

    /// Checks an answer in a live interview with one pass of the small model, so that all of a
    /// position's candidates are read alike, before and after an upgrade of the model.
    pub fn check_live(
        &self,
        engine: &Engine,
        input: &AnswerInput,
    ) -> Result<Option<Content>, ModelError> {
        let Some(task) = engine.content_task(input) else { return Ok(None) };
        let statements: Vec<&str> = task.statements().collect();
        let found = self.for_warnings().infer(&input.answer, task.sentences(), &statements)?;
        Ok(Some(task.conclude(&Vec::from_iter(found.iter().map(|one| one.verdict)))))
    }
}

impl Entailment for EntailmentModel {
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError> {
        Ok(self.test(text, sentences, statements, &StopSignal::default())?.unwrap_or_default())
    }

    fn infer_with_estimator(
        &self,
        text: &str,
        sentences: &[Span],
        statement: &str,
    ) -> Result<Option<(Inference, Estimator<'_>)>, ModelError> {
        if !ESTIMATING_MODELS.contains(&self.fingerprint()?.as_str()) {
            return Ok(None);
        }
        let Some((found, cache)) = self.test_and_cache(text, sentences, statement)? else {
            return Ok(None);
        };
        let estimate: Estimator<'_> = Box::new(move |other: &str| cache.estimate(other));
        Ok(Some((found, estimate)))
    }

    fn infer_pairs(&self, pairs: &[(&str, &str)]) -> Result<Vec<EntailmentVerdict>, ModelError> {
        self.test_pairs(pairs)
    }

    fn head_features(&self, sentences: &[&str]) -> Result<Vec<SentenceFeatures>, ModelError> {
        self.features(sentences, HEAD_STATEMENT)
    }
}

impl Encoder for Arc<SentenceEncoder> {
    fn encode(&self, texts: &[&str]) -> Result<Vec<Vec<f32>>, ModelError> {
        self.embed(texts)
    }
}
