//! The forward pass of DeBERTa-v3 (He, Gao and Chen 2021): a transformer encoder whose attention
//! adds content-to-position and position-to-content terms, and a classifier on the first token.

use std::path::Path;

use sha2::{Digest, Sha256};

use super::config::DebertaConfig;
use super::error::ModelError;
use super::pass::{Pass, Sequence};
use super::weights::{self, DebertaWeights, EMBEDDINGS, Layer};
use crate::tensor::safetensors::Safetensors;
use crate::tensor::{transformer, vector};

/// A loaded network.
pub(super) struct DebertaEncoder {
    config: DebertaConfig,
    file: Safetensors,
    weights: DebertaWeights,
}

/// The result for one sequence.
pub(super) struct ClassifierOutput {
    /// One per label.
    pub(super) logits: Vec<f32>,
    /// The observers' attention to each position.
    pub(super) attention: Vec<f32>,
}

impl DebertaEncoder {
    pub(super) fn open(path: &Path, config: DebertaConfig) -> Result<DebertaEncoder, ModelError> {
        let file = Safetensors::open(path).map_err(damaged)?;
        let weights = DebertaWeights::load(&file, &config).map_err(damaged)?;
        Ok(DebertaEncoder { config, file, weights })
    }

    pub(super) fn config(&self) -> &DebertaConfig {
        &self.config
    }

    pub(super) fn layers(&self) -> &[Layer] {
        &self.weights.layers
    }

    /// The SHA-256 of the classifier's weights, which any further training changes.
    pub(super) fn fingerprint(&self) -> Result<String, ModelError> {
        let shape = [self.config.labels(), self.config.hidden_size];
        let weights = self.file.tensor("classifier.weight", &shape).map_err(damaged)?;
        let bytes = Vec::from_iter(weights.iter().flat_map(|weight| weight.to_le_bytes()));
        Ok(Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect())
    }

    /// Classifies sequences. They share the linear layers' matrix products, so the weights pass
    /// through the cache once per batch.
    pub(super) fn classify(&self, batch: &[Sequence]) -> Result<Vec<ClassifierOutput>, ModelError> {
        let mut pass = self.start(batch)?;
        for (n, layer) in self.layers().iter().enumerate() {
            pass.advance(n, layer, None)?;
        }
        self.conclude(&pass)
    }

    /// The same with each sequence's features: the mean state of the premise, then that of the
    /// hypothesis, after three quarters of the layers. The later ones keep little but what the
    /// classifier needs.
    pub(super) fn classify_with_features(
        &self,
        batch: &[Sequence],
    ) -> Result<Vec<(ClassifierOutput, Vec<f32>)>, ModelError> {
        let width = self.config.hidden_size;
        let mut pass = self.start(batch)?;
        let mut features = vec![Vec::new(); batch.len()];
        for (n, layer) in self.layers().iter().enumerate() {
            pass.advance(n, layer, None)?;
            if n + 1 == self.layers().len() * 3 / 4 {
                let parts = batch.iter().zip(pass.spans(width));
                features = parts.map(|(it, span)| it.means(&pass.hidden[span], width)).collect();
            }
        }
        Ok(self.conclude(&pass)?.into_iter().zip(features).collect())
    }

    /// A pass that computes every token, before its first layer.
    pub(super) fn start<'a>(&'a self, batch: &'a [Sequence]) -> Result<Pass<'a>, ModelError> {
        let ids = Vec::from_iter(batch.iter().flat_map(|sequence| &sequence.ids).copied());
        let positions = batch.iter().map(|sequence| (0..sequence.ids.len()).collect()).collect();
        Ok(Pass::new(&self.config, batch, positions, self.embed(&ids)?))
    }

    /// The results of a pass that has been through all layers.
    pub(super) fn conclude(&self, pass: &Pass<'_>) -> Result<Vec<ClassifierOutput>, ModelError> {
        let mut pooled = self.weights.pooler.apply(&pass.hidden);
        vector::gelu(&mut pooled);
        let logits = self.weights.classifier.apply(&pooled);
        if logits.iter().any(|logit| !logit.is_finite()) {
            return Err(damaged("its output is not a number".to_owned()));
        }

        let logits = logits.chunks_exact(self.config.labels()).map(<[f32]>::to_vec);
        let spans = transformer::spans(pass.batch.iter().map(|sequence| sequence.ids.len()), 1);
        let attention = spans.map(|span| pass.attention[span].to_vec());
        let output = |(logits, attention)| ClassifierOutput { logits, attention };
        Ok(logits.zip(attention).map(output).collect())
    }

    /// The input of the first layer for these tokens.
    pub(super) fn embed(&self, ids: &[u32]) -> Result<Vec<f32>, ModelError> {
        let shape = [self.config.vocab_size, self.config.hidden_size];
        let mut embedded = Vec::new();
        for id in ids {
            let row = *id as usize;
            embedded.extend(self.file.rows(EMBEDDINGS, &shape, row..row + 1).map_err(damaged)?);
        }
        Ok(self.weights.embedding_norm.apply(&embedded))
    }
}

impl Sequence {
    /// The mean of each part's rows, one after the other.
    fn means(&self, rows: &[f32], width: usize) -> Vec<f32> {
        let mut means = Vec::with_capacity(self.parts.len() * width);
        for part in &self.parts {
            let mut sum = vec![0.0; width];
            for at in part.clone() {
                vector::add(&mut sum, &rows[at * width..][..width]);
            }
            let count = part.len().max(1) as f32;
            means.extend(sum.iter().map(|number| number / count));
        }
        means
    }
}

fn damaged(why: String) -> ModelError {
    ModelError::Damaged { file: weights::FILE, why }
}
