//! Converts a Whisper model from its publisher's files (`config.json`, `tokenizer.json`,
//! `model.safetensors`) to the single-file ggml format, as a stream. The numbers are not changed.

use std::collections::BTreeMap;
use std::io::{self, Cursor, Read};

use serde::Deserialize;

use super::error::ModelFileError;
use super::ggml_file::FREQUENCIES;
use crate::speech::mel::mel_filters;
use crate::tensor::safetensors::{FLOATS, NumberType, SafetensorsHeader, TensorLocation};

/// The bytes of the ggml file.
pub(crate) struct GgmlConverter<R> {
    source: R,
    /// How far the source was read.
    position: u64,
    /// Headers that are returned before more of the source.
    pending: Cursor<Vec<u8>>,
    /// Where the current tensor ends in the source.
    tensor_end: u64,
    /// Each further tensor's ggml header and its place in the source, last first.
    tensors: Vec<(Vec<u8>, TensorLocation)>,
}

/// A Whisper model's `config.json`.
#[derive(Deserialize)]
pub(crate) struct WhisperConfig {
    vocab_size: u32,
    d_model: u32,
    num_mel_bins: u8,
    max_source_positions: u32,
    max_target_positions: u32,
    encoder_attention_heads: u32,
    decoder_attention_heads: u32,
    encoder_layers: u32,
    decoder_layers: u32,
}

#[derive(Deserialize)]
struct TokenizerFile {
    model: Vocabulary,
}

#[derive(Deserialize)]
struct Vocabulary {
    vocab: BTreeMap<String, u32>,
}

/// Parts of the publisher's tensor names with their names in ggml, replaced in this order.
const RENAMED: [(&str, &str); 17] = [
    ("model.", ""),
    ("layers.", "blocks."),
    ("self_attn_layer_norm", "attn_ln"),
    ("encoder_attn_layer_norm", "cross_attn_ln"),
    ("final_layer_norm", "mlp_ln"),
    ("self_attn", "attn"),
    ("encoder_attn", "cross_attn"),
    ("q_proj", "query"),
    ("k_proj", "key"),
    ("v_proj", "value"),
    ("out_proj", "out"),
    ("fc1", "mlp.0"),
    ("fc2", "mlp.2"),
    ("encoder.layer_norm", "encoder.ln_post"),
    ("decoder.layer_norm", "decoder.ln"),
    ("embed_positions.weight", "positional_embedding"),
    ("embed_tokens", "token_embedding"),
];

impl WhisperConfig {
    /// Refuses the configuration of any other kind of model.
    pub(crate) fn parse(bytes: &[u8]) -> Result<WhisperConfig, ModelFileError> {
        serde_json::from_slice(bytes).map_err(|_| ModelFileError::Foreign("another kind of model"))
    }

    fn sizes(&self) -> Vec<u8> {
        let (width, bands) = (self.d_model, u32::from(self.num_mel_bins));
        let encoder = [self.max_source_positions, width, self.encoder_attention_heads];
        let decoder = [self.max_target_positions, width, self.decoder_attention_heads];
        let mut sizes = vec![u32::from_le_bytes(*b"lmgg"), self.vocab_size];
        sizes.extend(encoder.into_iter().chain([self.encoder_layers]));
        sizes.extend(decoder.into_iter().chain([self.decoder_layers]));
        sizes.extend([bands, 0, bands, FREQUENCIES as u32]);
        sizes.into_iter().flat_map(u32::to_le_bytes).collect()
    }
}

impl<R: Read> GgmlConverter<R> {
    /// Reads only the index of the weights.
    pub(crate) fn new(
        config: &WhisperConfig,
        tokenizer: &[u8],
        mut source: R,
    ) -> Result<Self, ModelFileError> {
        let mut head = config.sizes();
        head.extend(
            mel_filters(config.num_mel_bins.into(), FREQUENCIES).flat_map(f32::to_le_bytes),
        );
        head.extend(vocabulary(tokenizer)?);
        let index = SafetensorsHeader::read_bytes(&mut source).map_err(ModelFileError::Damaged)?;
        let stored = SafetensorsHeader::parse(&index).and_then(|header| header.in_order(&FLOATS));
        let stored = stored.map_err(ModelFileError::Damaged)?;
        let tensors = stored.into_iter().rev().map(|tensor| (tensor_header(&tensor), tensor));
        let (position, pending) = (index.len() as u64, Cursor::new(head));
        Ok(GgmlConverter {
            source,
            position,
            pending,
            tensor_end: position,
            tensors: tensors.collect(),
        })
    }
}

impl<R: Read> Read for GgmlConverter<R> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        loop {
            let length = self.pending.read(to)?;
            if length > 0 || to.is_empty() {
                return Ok(length);
            }
            if self.position < self.tensor_end {
                let length = (&mut self.source).take(self.tensor_end - self.position).read(to)?;
                self.position += length as u64;
                return Ok(length);
            }
            let Some((header, tensor)) = self.tensors.pop() else { return Ok(0) };
            (self.pending, self.tensor_end) = (Cursor::new(header), tensor.bytes.end);
        }
    }
}

fn tensor_header(tensor: &TensorLocation) -> Vec<u8> {
    let rename = |name: String, (from, to): &(&str, &str)| name.replacen(from, to, 1);
    let name = RENAMED.iter().fold(tensor.name.clone(), rename);
    let kind = usize::from(tensor.kind == NumberType::F16);
    // ggml lists the innermost dimension first.
    let numbers = [tensor.shape.len(), name.len(), kind].into_iter();
    let numbers = numbers.chain(tensor.shape.iter().rev().copied());
    numbers.flat_map(|number| (number as u32).to_le_bytes()).chain(name.bytes()).collect()
}

/// The count of tokens, then each one's length and bytes.
fn vocabulary(tokenizer: &[u8]) -> Result<Vec<u8>, ModelFileError> {
    let damaged = |why: String| ModelFileError::Damaged(format!("tokenizer.json: {why}"));
    let file: TokenizerFile =
        serde_json::from_slice(tokenizer).map_err(|error| damaged(error.to_string()))?;
    let tokens: BTreeMap<u32, String> =
        file.model.vocab.into_iter().map(|(token, id)| (id, token)).collect();
    if !tokens.keys().copied().eq(0..tokens.len() as u32) {
        return Err(damaged("its token ids have gaps".to_owned()));
    }
    // GPT-2's byte alphabet: a printable byte maps to itself, and the others follow from U+0100.
    let unprintable: Vec<u8> = (0..=32).chain(127..=160).chain([173]).collect();
    let byte = |character: char| {
        u8::try_from(character).ok().or_else(|| unprintable.get(character as usize - 256).copied())
    };
    let mut out = (tokens.len() as u32).to_le_bytes().to_vec();
    for token in tokens.values() {
        let bytes: Option<Vec<u8>> = token.chars().map(byte).collect();
        let bytes = bytes.ok_or_else(|| damaged("it is not a byte-level vocabulary".to_owned()))?;
        out.extend((bytes.len() as u32).to_le_bytes().into_iter().chain(bytes));
    }
    Ok(out)
}
