//! Tiny generated DeBERTa-v3 models, in the files that a publisher ships.

use std::path::Path;

use serde_json::{Map, Value, json};

/// A model's files by name.
pub(crate) type Files = Vec<(&'static str, Vec<u8>)>;

/// The marker model reports entailment for any text with this word,
pub(crate) const AGREES: &str = "zebra";

/// a contradiction for any text with this one, and neither otherwise.
pub(crate) const DISAGREES: &str = "yak";

const WIDTH: usize = 32;
const WIDE: usize = 48;
const LAYERS: usize = 3;
const BUCKETS: usize = 16;

/// Four control tokens, two markers, the start of a word, and the letters.
const VOCABULARY: usize = 33;

/// The marker model. Only the two markers have an embedding. Attention is uniform and copies
/// values, so it carries a marker from anywhere in a window to the first token.
pub(crate) fn marker() -> Files {
    let pattern = |marker: usize, at: usize| if at >> marker & 1 == 0 { 1.0 } else { -1.0 };
    files(false, |name, at| {
        let (row, column) = (at / WIDTH, at % WIDTH);
        let copies = ["value_proj.weight", "attention.output.dense.weight", "pooler.dense.weight"];
        match name {
            _ if name.ends_with("LayerNorm.weight") => 1.0,
            _ if copies.iter().any(|end| name.ends_with(end)) => f32::from(row == column),
            "deberta.embeddings.word_embeddings.weight" if matches!(row, 4 | 5) => {
                pattern(row - 4, column)
            }
            // The labels are neutral, entailment, contradiction.
            "classifier.weight" if row > 0 => pattern(row - 1, column),
            "classifier.bias" if at == 0 => 8.0,
            _ => 0.0,
        }
    })
}

/// A model with seeded random weights. Each is a multiple of 1/256, so exact in half precision.
pub(crate) fn random(half: bool) -> Files {
    let mut state = 1_u32;
    files(half, |name, _| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let noise = ((state >> 24) as f32 - 128.0) / 256.0;
        if name.ends_with("LayerNorm.weight") { 1.0 + noise } else { noise }
    })
}

/// Writes the files into a new folder and returns its path.
pub(crate) fn write(folder: &Path, files: &Files) -> String {
    std::fs::create_dir_all(folder).unwrap();
    for (name, bytes) in files {
        std::fs::write(folder.join(name), bytes).unwrap();
    }
    folder.to_str().unwrap().to_owned()
}

/// A safetensors file with these tensors, whose numbers come from `value(name, index)`.
pub(crate) fn safetensors(
    shapes: Vec<(String, Vec<usize>)>,
    half: bool,
    mut value: impl FnMut(&str, usize) -> f32,
) -> Vec<u8> {
    let (mut index, mut data) = (Map::new(), Vec::new());
    for (name, shape) in shapes {
        let start = data.len();
        for number in (0..shape.iter().product()).map(|at| value(&name, at)) {
            if half {
                data.extend(to_half(number).to_le_bytes())
            } else {
                data.extend(number.to_le_bytes())
            }
        }
        let dtype = if half { "F16" } else { "F32" };
        let entry = json!({"dtype": dtype, "shape": shape, "data_offsets": [start, data.len()]});
        index.insert(name, entry);
    }
    let index = Value::Object(index).to_string().into_bytes();
    [(index.len() as u64).to_le_bytes().to_vec(), index, data].concat()
}

fn files(half: bool, value: impl FnMut(&str, usize) -> f32) -> Files {
    let config = json!({
        "model_type": "deberta-v2", "hidden_size": WIDTH, "intermediate_size": WIDE,
        "num_attention_heads": 2, "num_hidden_layers": LAYERS, "vocab_size": VOCABULARY,
        "position_buckets": BUCKETS, "max_position_embeddings": 512, "layer_norm_eps": 1e-7,
        "relative_attention": true, "share_att_key": true, "position_biased_input": false,
        "norm_rel_ebd": "layer_norm", "pos_att_type": ["p2c", "c2p"],
        "id2label": {"0": "neutral", "1": "ENTAILMENT", "2": "contradiction"},
    });
    let control = ["[PAD]", "[CLS]", "[SEP]", "[UNK]"];
    let mut pieces = control.map(str::to_owned).to_vec();
    pieces.extend([AGREES, DISAGREES, ""].map(|word| format!("▁{word}")));
    pieces.extend(('a'..='z').map(String::from));
    let vocab: Vec<Value> = pieces.iter().map(|piece| json!([piece, -1.0])).collect();
    let tokenizer = json!({
        "added_tokens": control.map(|token| json!({"content": token})),
        "model": {"type": "Unigram", "unk_id": 3, "vocab": vocab},
    });
    vec![
        ("config.json", config.to_string().into_bytes()),
        ("tokenizer.json", tokenizer.to_string().into_bytes()),
        ("model.safetensors", safetensors(shapes(), half, value)),
    ]
}

fn shapes() -> Vec<(String, Vec<usize>)> {
    let mut layers = vec![
        ("deberta.embeddings.LayerNorm".to_owned(), vec![WIDTH]),
        ("deberta.encoder.LayerNorm".to_owned(), vec![WIDTH]),
        ("pooler.dense".to_owned(), vec![WIDTH, WIDTH]),
        ("classifier".to_owned(), vec![3, WIDTH]),
    ];
    for n in 0..LAYERS {
        let parts: [(&str, &[usize]); 8] = [
            ("attention.self.query_proj", &[WIDTH, WIDTH]),
            ("attention.self.key_proj", &[WIDTH, WIDTH]),
            ("attention.self.value_proj", &[WIDTH, WIDTH]),
            ("attention.output.dense", &[WIDTH, WIDTH]),
            ("attention.output.LayerNorm", &[WIDTH]),
            ("intermediate.dense", &[WIDE, WIDTH]),
            ("output.dense", &[WIDTH, WIDE]),
            ("output.LayerNorm", &[WIDTH]),
        ];
        let name = |part| format!("deberta.encoder.layer.{n}.{part}");
        layers.extend(parts.map(|(part, shape)| (name(part), shape.to_vec())));
    }
    let mut shapes = vec![
        ("deberta.embeddings.word_embeddings.weight".to_owned(), vec![VOCABULARY, WIDTH]),
        ("deberta.encoder.rel_embeddings.weight".to_owned(), vec![2 * BUCKETS, WIDTH]),
    ];
    for (name, shape) in layers {
        shapes.push((format!("{name}.bias"), vec![shape[0]]));
        shapes.push((format!("{name}.weight"), shape));
    }
    shapes
}

/// For numbers that half precision represents exactly.
fn to_half(number: f32) -> u16 {
    let sign = (number.to_bits() >> 16) as u16 & 0x8000;
    sign | ((number.abs() * 2.0_f32.powi(-112)).to_bits() >> 13) as u16
}
