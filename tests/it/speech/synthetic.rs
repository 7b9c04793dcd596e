//! A synthetic speech model in whisper.cpp's format. It transcribes any audio as one fixed
//! sentence.
//!
//! Each token of the sentence has its own pattern, and the decoder's only layer maps each pattern
//! to the next. All other weights are zero.

/// The fixed sentence. No word repeats, because each one determines the next.
pub(crate) const SAYS: &str = "I led a team of five people and we cut our costs by forty percent.";

/// The length of a pattern.
const WIDTH: usize = 32;

/// The width of the feed-forward layer.
const WIDE: usize = 4 * WIDTH;

/// An English model's vocabulary size, and its tokens for the start of the transcript and the first
/// timestamp. The end-of-text token comes just before them, and all text tokens before that.
const ENGLISH: (usize, &[usize]) = (51_864, &[50_257, 50_363]);

/// The same for a multilingual model, with two tokens in between: German, and the transcribe task.
const GERMAN: (usize, &[usize]) = (51_865, &[50_258, 50_261, 50_359, 50_364]);

/// The vocabulary offset of the sentence's words.
const WORDS: usize = 1000;

/// The model's file.
pub(crate) fn model() -> Vec<u8> {
    file(ENGLISH)
}

/// The file of a multilingual model that always detects German.
pub(crate) fn german() -> Vec<u8> {
    file(GERMAN)
}

fn file((vocabulary, begin): (usize, &[usize])) -> Vec<u8> {
    let words: Vec<String> = SAYS.split(' ').map(|word| format!(" {word}")).collect();
    let end = begin[0] - 1;
    let mut chain = begin.to_vec();
    chain.extend(WORDS..WORDS + words.len());
    chain.push(end);
    assert!(chain.len() < WIDTH, "each token needs a pattern of its own");

    let mut file = b"lmgg".to_vec();
    let width = WIDTH as u32;
    for size in [vocabulary as u32, 1500, width, 2, 1, 448, width, 2, 1, 80, 7, 80, 201] {
        file.extend(size.to_le_bytes());
    }
    file.resize(file.len() + 80 * 201 * 4, 0);
    file.extend((end as u32).to_le_bytes());
    for token in 0..end {
        let word = token.checked_sub(WORDS).and_then(|n| words.get(n)).map_or("", String::as_str);
        file.extend((word.len() as u32).to_le_bytes());
        file.extend(word.as_bytes());
    }
    encoder(&mut file);
    decoder(&mut file, vocabulary, &chain);
    file
}

/// The encoder, which ignores its input.
fn encoder(file: &mut Vec<u8>) {
    tensor(file, "encoder.positional_embedding", &[WIDTH, 1500], |_| 0.0);
    tensor(file, "encoder.conv1.weight", &[3, 80, WIDTH], |_| 0.0);
    tensor(file, "encoder.conv1.bias", &[1, WIDTH], |_| 0.0);
    tensor(file, "encoder.conv2.weight", &[3, WIDTH, WIDTH], |_| 0.0);
    tensor(file, "encoder.conv2.bias", &[1, WIDTH], |_| 0.0);
    attention(file, "encoder.blocks.0.attn");
    feed(file, "encoder.blocks.0", |_| 0.0, 0.0, |_| 0.0);
    norm(file, "encoder.ln_post");
}

/// The decoder.
fn decoder(file: &mut Vec<u8>, vocabulary: usize, chain: &[usize]) {
    tensor(file, "decoder.positional_embedding", &[WIDTH, 448], |_| 0.0);
    embedding(file, vocabulary, chain);
    attention(file, "decoder.blocks.0.attn");
    attention(file, "decoder.blocks.0.cross_attn");
    // Row n of the first matrix matches only token n's pattern, and column n of the second matrix
    // is the next pattern.
    let find = |at: usize| match at / WIDTH {
        n if n < chain.len() => pattern(n, at % WIDTH),
        _ => 0.0,
    };
    let follow = |at: usize| match at % WIDE {
        n if n + 1 < chain.len() => pattern(n + 1, at / WIDE),
        _ => 0.0,
    };
    feed(file, "decoder.blocks.0", find, -24.0, follow);
    norm(file, "decoder.ln");
}

/// Element `at` of the n-th pattern: 1 or -1. The patterns are the rows of a Hadamard matrix
/// without the first, so they are orthogonal and each sums to zero.
fn pattern(n: usize, at: usize) -> f32 {
    if ((n + 1) & at).count_ones().is_multiple_of(2) { 1.0 } else { -1.0 }
}

/// The token embeddings, quantised to 8 bits (q8_0) to keep the file small.
fn embedding(file: &mut Vec<u8>, vocabulary: usize, chain: &[usize]) {
    head(file, "decoder.token_embedding.weight", &[WIDTH, vocabulary], 8);
    for token in 0..vocabulary {
        // Each block begins with its scale: 1, in half precision.
        file.extend([0x00, 0x3c]);
        match chain.iter().position(|known| *known == token) {
            Some(n) => file.extend((0..WIDTH).map(|at| (pattern(n, at) as i8).cast_unsigned())),
            None => file.extend([0; WIDTH]),
        }
    }
}

fn attention(file: &mut Vec<u8>, name: &str) {
    for part in ["query", "key", "value", "out"] {
        tensor(file, &format!("{name}.{part}.weight"), &[WIDTH, WIDTH], |_| 0.0);
        if part != "key" {
            tensor(file, &format!("{name}.{part}.bias"), &[WIDTH], |_| 0.0);
        }
    }
    norm(file, &format!("{name}_ln"));
}

fn feed(
    file: &mut Vec<u8>,
    block: &str,
    wide: impl Fn(usize) -> f32,
    wide_bias: f32,
    narrow: impl Fn(usize) -> f32,
) {
    norm(file, &format!("{block}.mlp_ln"));
    tensor(file, &format!("{block}.mlp.0.weight"), &[WIDTH, WIDE], wide);
    tensor(file, &format!("{block}.mlp.0.bias"), &[WIDE], |_| wide_bias);
    tensor(file, &format!("{block}.mlp.2.weight"), &[WIDE, WIDTH], narrow);
    tensor(file, &format!("{block}.mlp.2.bias"), &[WIDTH], |_| 0.0);
}

fn norm(file: &mut Vec<u8>, name: &str) {
    tensor(file, &format!("{name}.weight"), &[WIDTH], |_| 1.0);
    tensor(file, &format!("{name}.bias"), &[WIDTH], |_| 0.0);
}

/// An unquantised tensor.
fn tensor(file: &mut Vec<u8>, name: &str, size: &[usize], number: impl Fn(usize) -> f32) {
    head(file, name, size, 0);
    for at in 0..size.iter().product() {
        file.extend(number(at).to_le_bytes());
    }
}

fn head(file: &mut Vec<u8>, name: &str, size: &[usize], kind: u32) {
    for number in [size.len() as u32, name.len() as u32, kind] {
        file.extend(number.to_le_bytes());
    }
    for size in size {
        file.extend((*size as u32).to_le_bytes());
    }
    file.extend(name.as_bytes());
}
