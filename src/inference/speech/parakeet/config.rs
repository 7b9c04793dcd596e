//! The sizes of a Parakeet model, from its `config.json`.
//!
//! **Invariant:** a parsed configuration has only sizes that the layers can use.

use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct ParakeetConfig {
    /// The last token is the blank.
    pub(super) vocab_size: usize,
    blank_token_id: usize,
    pub(super) decoder_hidden_size: usize,
    pub(super) num_decoder_layers: usize,
    /// The numbers of frames that a token may last.
    pub(super) durations: Vec<u8>,
    hidden_act: String,
    #[serde(rename = "encoder_config")]
    pub(super) encoder: ConformerConfig,
}

#[derive(Deserialize)]
pub(super) struct ConformerConfig {
    pub(super) hidden_size: usize,
    pub(super) intermediate_size: usize,
    pub(super) num_attention_heads: usize,
    pub(super) num_hidden_layers: usize,
    pub(super) num_mel_bins: usize,
    pub(super) conv_kernel_size: usize,
    pub(super) subsampling_conv_channels: usize,
    subsampling_factor: usize,
    subsampling_conv_stride: usize,
    hidden_act: String,
    attention_bias: bool,
    convolution_bias: bool,
    scale_input: bool,
}

/// Spectrogram frames per encoder frame.
pub(super) const SUBSAMPLING: usize = 8;

/// Whether a `config.json` is that of a Parakeet model with a token-and-duration transducer.
pub(crate) fn is_config(bytes: &[u8]) -> bool {
    serde_json::from_slice::<serde_json::Value>(bytes)
        .is_ok_and(|config| config["model_type"] == "parakeet_tdt")
}

impl ParakeetConfig {
    pub(super) fn parse(bytes: &[u8]) -> Result<ParakeetConfig, String> {
        let config: ParakeetConfig =
            serde_json::from_slice(bytes).map_err(|error| format!("config.json: {error}"))?;
        match config.checks().into_iter().find(|(_, holds)| !holds) {
            Some((name, _)) => Err(format!("config.json has an unsupported `{name}`")),
            None => Ok(config),
        }
    }

    /// The limits are at least twice the sizes of the published model.
    fn checks(&self) -> [(&'static str, bool); 18] {
        let encoder = &self.encoder;
        let size = |n: usize, step, most| (1..=most).contains(&n) && n.is_multiple_of(step);
        [
            ("vocab_size", size(self.vocab_size, 1, 1 << 16)),
            ("blank_token_id", self.vocab_size.checked_sub(1) == Some(self.blank_token_id)),
            ("decoder_hidden_size", size(self.decoder_hidden_size, 4, 2_048)),
            ("num_decoder_layers", size(self.num_decoder_layers, 1, 4)),
            ("durations", size(self.durations.len(), 1, 16)),
            ("hidden_act", self.hidden_act == "relu" && encoder.hidden_act == "silu"),
            ("num_attention_heads", size(encoder.num_attention_heads, 1, 32)),
            ("hidden_size", size(encoder.hidden_size, encoder.num_attention_heads, 2_048)),
            ("intermediate_size", size(encoder.intermediate_size, 4, 8_192)),
            ("num_hidden_layers", size(encoder.num_hidden_layers, 1, 64)),
            ("num_mel_bins", size(encoder.num_mel_bins, SUBSAMPLING, 256)),
            ("conv_kernel_size", size(encoder.conv_kernel_size.wrapping_add(1), 2, 32)),
            ("subsampling_conv_channels", size(encoder.subsampling_conv_channels, 4, 512)),
            ("subsampling_factor", encoder.subsampling_factor == SUBSAMPLING),
            ("subsampling_conv_stride", encoder.subsampling_conv_stride == 2),
            ("attention_bias", !encoder.attention_bias),
            ("convolution_bias", !encoder.convolution_bias),
            ("scale_input", !encoder.scale_input),
        ]
    }
}
