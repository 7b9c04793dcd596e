//! A model's `config.json`: its sizes and labels, and whether this code can run it.

use std::collections::BTreeMap;
use std::ops::Range;

use serde::Deserialize;
use serde_json::{Value, json};

use super::error::ModelError;

/// The sizes and labels of a DeBERTa-v3 sequence classifier.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct DebertaConfig {
    pub(crate) hidden_size: usize,
    pub(super) intermediate_size: usize,
    pub(super) num_attention_heads: usize,
    pub(super) num_hidden_layers: usize,
    pub(crate) vocab_size: usize,
    pub(super) position_buckets: usize,
    pub(super) max_position_embeddings: usize,
    pub(super) layer_norm_eps: f32,
    id2label: BTreeMap<usize, String>,
}

/// The file's name in a model's folder.
pub(crate) const FILE: &str = "config.json";

impl DebertaConfig {
    /// Parses the file and refuses every architecture that the encoder does not implement.
    pub(crate) fn parse(bytes: &[u8]) -> Result<DebertaConfig, ModelError> {
        let damaged =
            |error: serde_json::Error| ModelError::Damaged { file: FILE, why: error.to_string() };
        let file: Value = serde_json::from_slice(bytes).map_err(damaged)?;
        check_architecture(&file).map_err(ModelError::Unsupported)?;
        let config = DebertaConfig::deserialize(&file).map_err(damaged)?;
        config.check_sizes().map_err(ModelError::Unsupported)?;
        Ok(config)
    }

    /// How many logits the classifier returns.
    pub(crate) fn labels(&self) -> usize {
        self.id2label.len()
    }

    /// The index of a label's logit.
    pub(super) fn label(&self, name: &str) -> Option<usize> {
        let found = self.id2label.iter().find(|(_, label)| label.eq_ignore_ascii_case(name));
        found.map(|(index, _)| *index)
    }

    /// The middle layers, in which the model aligns the hypothesis with the premise.
    pub(super) fn aligning_layers(&self) -> Range<usize> {
        self.num_hidden_layers / 3..self.num_hidden_layers * 3 / 4 + 1
    }

    /// The upper bounds are those of DeBERTa-v3-large.
    fn check_sizes(&self) -> Result<(), String> {
        for (name, value, allowed) in [
            ("hidden_size", self.hidden_size, 1..=1024),
            ("intermediate_size", self.intermediate_size, 1..=4096),
            ("num_attention_heads", self.num_attention_heads, 1..=16),
            ("num_hidden_layers", self.num_hidden_layers, 1..=24),
            ("vocab_size", self.vocab_size, 4..=1 << 20),
            ("position_buckets", self.position_buckets, 4..=512),
            ("max_position_embeddings", self.max_position_embeddings, 512..=1024),
        ] {
            if !allowed.contains(&value) {
                let (least, most) = allowed.into_inner();
                return Err(format!("{name} is {value}, expected {least} to {most}"));
            }
        }
        if !self.hidden_size.is_multiple_of(self.num_attention_heads) {
            return Err("hidden_size is not a multiple of num_attention_heads".to_owned());
        }
        let numbered = self.id2label.keys().copied().eq(0..self.labels());
        if !numbered || self.labels() < 2 || self.label("entailment").is_none() {
            let labels: Vec<&str> = self.id2label.values().map(String::as_str).collect();
            let labels = labels.join(", ");
            return Err(format!(
                "its labels are {labels}, expected entailment and one or two more"
            ));
        }
        Ok(())
    }
}

fn check_architecture(file: &Value) -> Result<(), String> {
    // Each setting with the value that is implemented, and whether that is also the default.
    for (name, expected, is_default) in [
        ("model_type", json!("deberta-v2"), false),
        ("relative_attention", json!(true), false),
        ("share_att_key", json!(true), false),
        ("position_biased_input", json!(false), false),
        ("norm_rel_ebd", json!("layer_norm"), false),
        ("hidden_act", json!("gelu"), true),
        ("pooler_hidden_act", json!("gelu"), true),
        ("type_vocab_size", json!(0), true),
        ("conv_kernel_size", json!(0), true),
        ("max_relative_positions", json!(-1), true),
    ] {
        let found = &file[name];
        if *found != expected && !(is_default && found.is_null()) {
            return Err(format!("{name} is {found}, expected {expected}"));
        }
    }
    let terms = file["pos_att_type"].to_string();
    if !terms.contains("c2p") || !terms.contains("p2c") {
        return Err(format!("pos_att_type is {terms}, expected c2p and p2c"));
    }
    if !file["id2label"].is_object() {
        return Err("it has no labels, so it is not a classifier".to_owned());
    }
    Ok(())
}
