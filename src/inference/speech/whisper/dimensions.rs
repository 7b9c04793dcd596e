//! Model dimensions, and the names and alignment heads of the published Whisper models.

/// The audio context: 30 seconds at 50 positions each.
pub(super) const AUDIO_LENGTH: usize = 1500;

/// Audio positions and timestamp tokens both have a resolution of 20 ms.
pub(super) const POSITIONS_PER_SECOND: usize = 50;

/// The text context, in tokens.
pub(super) const TEXT_LENGTH: usize = 448;

/// The dimensions of a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WhisperDimensions {
    /// Vocabulary size, including special tokens.
    pub(super) vocabulary: usize,
    /// Embedding size.
    pub(super) width: usize,
    /// Attention heads per layer.
    pub(super) heads: usize,
    /// Depth of the encoder.
    pub(super) encoder_layers: usize,
    /// Depth of the decoder.
    pub(super) decoder_layers: usize,
    /// Bands of the mel scale.
    pub(super) bands: usize,
}

/// A decoder attention head, as layer and index.
pub(super) type HeadIndex = (usize, usize);

/// A published model.
struct KnownModel {
    name: &'static str,
    encoder_layers: usize,
    decoder_layers: usize,
    width: usize,
    /// Alignment heads of the English-only variant. They attend to the word being generated.
    english: &'static [HeadIndex],
    /// Alignment heads of the multilingual variant.
    others: &'static [HeadIndex],
    /// Offset of these heads' attention from the speech, in positions, for the English-only and
    /// multilingual variants; negative is earlier. Measured on 100 to 400 words of TIMIT.
    alignment_offset: (isize, isize),
}

const fn known(name: &'static str, layers: (usize, usize), width: usize) -> KnownModel {
    let (encoder_layers, decoder_layers) = layers;
    KnownModel {
        name,
        encoder_layers,
        decoder_layers,
        width,
        english: &[],
        others: &[],
        alignment_offset: (0, 0),
    }
}

/// The heads are those that OpenAI published with the models (`alignment_heads` in their settings).
const KNOWN: [KnownModel; 6] = [
    KnownModel {
        english: &[(1, 0), (2, 0), (2, 5), (3, 0), (3, 1), (3, 2), (3, 3), (3, 4)],
        others: &[(2, 2), (3, 0), (3, 2), (3, 3), (3, 4), (3, 5)],
        alignment_offset: (4, 3),
        ..known("tiny", (4, 4), 384)
    },
    KnownModel {
        english: &[(3, 3), (4, 7), (5, 1), (5, 5), (5, 7)],
        others: &[(3, 1), (4, 2), (4, 3), (4, 7), (5, 1), (5, 2), (5, 4), (5, 6)],
        alignment_offset: (-5, -3),
        ..known("base", (6, 6), 512)
    },
    KnownModel {
        english: &[
            (6, 6),
            (7, 0),
            (7, 3),
            (7, 8),
            (8, 2),
            (8, 5),
            (8, 7),
            (9, 0),
            (9, 4),
            (9, 8),
            (9, 10),
            (10, 0),
            (10, 1),
            (10, 2),
            (10, 3),
            (10, 6),
            (10, 11),
            (11, 2),
            (11, 4),
        ],
        others: &[(5, 3), (5, 9), (8, 0), (8, 4), (8, 7), (8, 8), (9, 0), (9, 7), (9, 9), (10, 5)],
        alignment_offset: (-2, -2),
        ..known("small", (12, 12), 768)
    },
    KnownModel {
        english: &[
            (11, 4),
            (14, 1),
            (14, 12),
            (14, 14),
            (15, 4),
            (16, 0),
            (16, 4),
            (16, 9),
            (17, 12),
            (17, 14),
            (18, 7),
            (18, 10),
            (18, 15),
            (20, 0),
            (20, 3),
            (20, 9),
            (20, 14),
            (21, 12),
        ],
        others: &[(13, 15), (15, 4), (15, 15), (16, 1), (20, 0), (23, 4)],
        ..known("medium", (24, 24), 1024)
    },
    known("large", (32, 32), 1280),
    KnownModel {
        others: &[(2, 4), (2, 11), (3, 3), (3, 6), (3, 11), (3, 14)],
        ..known("large-v3-turbo", (32, 4), 1280)
    },
];

impl WhisperDimensions {
    /// Whether the model supports languages other than English.
    pub(super) fn is_multilingual(&self) -> bool {
        self.vocabulary > 51_864
    }

    /// The model's name.
    pub(super) fn name(&self) -> String {
        let name = self.known().map_or("unnamed", |known| known.name);
        let end = if self.is_multilingual() { "" } else { ".en" };
        format!("{name}{end}")
    }

    /// The alignment heads. If none are known, all heads in the decoder's upper half, most of which
    /// attend to the word being generated.
    pub(super) fn alignment_heads(&self) -> Vec<HeadIndex> {
        let known = self.known().map_or(&[][..], |known| {
            if self.is_multilingual() { known.others } else { known.english }
        });
        if !known.is_empty() {
            return known.to_vec();
        }
        let layers = self.decoder_layers / 2..self.decoder_layers;
        layers.flat_map(|layer| (0..self.heads).map(move |head| (layer, head))).collect()
    }

    /// Offset of the alignment heads' attention from the speech, in positions.
    pub(super) fn alignment_offset(&self) -> isize {
        let (english, others) = self.known().map_or((0, 0), |known| known.alignment_offset);
        if self.is_multilingual() { others } else { english }
    }

    fn known(&self) -> Option<&'static KnownModel> {
        KNOWN.iter().find(|known| {
            (known.encoder_layers, known.decoder_layers, known.width)
                == (self.encoder_layers, self.decoder_layers, self.width)
        })
    }
}
