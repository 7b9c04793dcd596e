//! Parser for whisper.cpp's single-file models: dimensions, mel filters, vocabulary, then tensors.
//!
//! **Invariant:** memory is allocated only for data that fits in the rest of the file.

use std::collections::HashMap;
use std::fs::File;
use std::io::{BufReader, Read};
use std::path::Path;

use super::dimensions::{AUDIO_LENGTH, TEXT_LENGTH, WhisperDimensions};
use super::error::ModelFileError;
use super::int8_weights::QuantisedMatrix;
use super::quantization::GgmlType;

/// Frequency bins of a 400-sample window.
pub(crate) const FREQUENCIES: usize = 201;

/// The widest model has 1280 columns.
const WIDTH_MAX: usize = 2048;

/// The widest model has 20 heads. Their attention is recorded for every token.
const HEADS_MAX: usize = 32;

/// The deepest model has 32 layers.
const LAYERS_MAX: usize = 64;

/// Models have 80 or 128 bands.
const BANDS_MAX: usize = 256;

/// The longest token has 128 characters.
const TOKEN_BYTES_MAX: usize = 1024;

/// Values converted per chunk.
const NUMBERS_AT_ONCE: usize = 64 * 1024;

/// The parsed contents of a model file.
pub(super) struct GgmlFile {
    pub(super) sizes: WhisperDimensions,
    /// The mel filter bank, one row per band.
    pub(super) filters: Vec<f32>,
    /// The bytes of each text token.
    pub(super) words: Vec<Box<[u8]>>,
    pub(super) tensors: Tensors,
}

/// Tensors by name.
pub(super) struct Tensors(HashMap<String, Tensor>);

enum Tensor {
    /// Biases and other small tensors, as floats.
    Plain(Vec<f32>),
    /// A quantised weight matrix.
    Matrix(QuantisedMatrix),
}

/// A reader that tracks the remaining bytes.
struct GgmlReader<R> {
    from: R,
    left: u64,
}

/// Reads a whole model.
pub(super) fn read(path: &Path) -> Result<GgmlFile, ModelFileError> {
    let mut rest = open(path)?;
    let sizes = rest.sizes()?;
    let filters = rest.filters(sizes.bands)?;
    let words = rest.words(sizes.vocabulary)?;
    let mut tensors = HashMap::new();
    while rest.left > 0 {
        let (name, tensor) = rest.tensor()?;
        if tensors.insert(name.clone(), tensor).is_some() {
            return Err(ModelFileError::Damaged(format!("it contains `{name}` twice")));
        }
    }
    Ok(GgmlFile { sizes, filters, words, tensors: Tensors(tensors) })
}

/// Reads only the header.
pub(super) fn read_sizes(path: &Path) -> Result<WhisperDimensions, ModelFileError> {
    open(path)?.sizes()
}

/// Parses the header from the first bytes of a download.
pub(super) fn sizes_in(head: &[u8]) -> Result<WhisperDimensions, ModelFileError> {
    GgmlReader { from: head, left: head.len() as u64 }.sizes()
}

fn open(path: &Path) -> Result<GgmlReader<BufReader<File>>, ModelFileError> {
    let file = File::open(path)?;
    let left = file.metadata()?.len();
    Ok(GgmlReader { from: BufReader::with_capacity(1 << 20, file), left })
}

impl Tensors {
    /// Removes and returns a matrix of this shape.
    pub(super) fn matrix(
        &mut self,
        name: &str,
        columns: usize,
        rows: usize,
    ) -> Result<QuantisedMatrix, ModelFileError> {
        match self.0.remove(name) {
            Some(Tensor::Matrix(matrix)) if (matrix.columns(), matrix.len()) == (columns, rows) => {
                Ok(matrix)
            }
            found => Err(tensor_error(name, found)),
        }
    }

    /// Removes and returns a float tensor of this size.
    pub(super) fn plain(&mut self, name: &str, count: usize) -> Result<Vec<f32>, ModelFileError> {
        match self.0.remove(name) {
            Some(Tensor::Plain(numbers)) if numbers.len() == count => Ok(numbers),
            found => Err(tensor_error(name, found)),
        }
    }
}

fn tensor_error(name: &str, found: Option<Tensor>) -> ModelFileError {
    match found {
        Some(_) => {
            ModelFileError::Damaged(format!("the size of `{name}` does not match the model"))
        }
        None => ModelFileError::Short(format!("`{name}`")),
    }
}

impl<R: Read> GgmlReader<R> {
    fn bytes(&mut self, count: usize, what: &str) -> Result<Vec<u8>, ModelFileError> {
        if count as u64 > self.left {
            return Err(ModelFileError::Short(what.to_owned()));
        }
        let mut bytes = vec![0; count];
        self.from.read_exact(&mut bytes)?;
        self.left -= count as u64;
        Ok(bytes)
    }

    fn numbers<const N: usize>(&mut self, what: &str) -> Result<[usize; N], ModelFileError> {
        let bytes = self.bytes(4 * N, what)?;
        let mut numbers = [0; N];
        for (number, bytes) in numbers.iter_mut().zip(bytes.as_chunks().0) {
            *number = u32::from_le_bytes(*bytes) as usize;
        }
        Ok(numbers)
    }

    fn sizes(&mut self) -> Result<WhisperDimensions, ModelFileError> {
        let head = self.bytes(self.left.min(16) as usize, "its header")?;
        if let Some(what) = foreign(&head) {
            return Err(ModelFileError::Foreign(what));
        }
        // The first four bytes are the magic number, followed by three dimensions.
        let first =
            |at: usize| u32::from_le_bytes([head[at], head[at + 1], head[at + 2], head[at + 3]]);
        let [vocabulary, audio, width] = [4, 8, 12].map(|at| first(at) as usize);
        let [heads, encoder_layers, text, text_width, text_heads, decoder_layers, bands, _] =
            self.numbers("its header")?;
        let is_whisper =
            (audio, text) == (AUDIO_LENGTH, TEXT_LENGTH) && (51_864..=51_866).contains(&vocabulary);
        if !is_whisper {
            return Err(ModelFileError::Foreign("another kind of ggml model"));
        }
        let is_valid = (width, heads) == (text_width, text_heads)
            && (1..=WIDTH_MAX).contains(&width)
            && (1..=HEADS_MAX).contains(&heads)
            && width.is_multiple_of(heads)
            && [encoder_layers, decoder_layers].iter().all(|n| (1..=LAYERS_MAX).contains(n))
            && (1..=BANDS_MAX).contains(&bands);
        if !is_valid {
            return Err(ModelFileError::Damaged("its dimensions are inconsistent".to_owned()));
        }
        Ok(WhisperDimensions { vocabulary, width, heads, encoder_layers, decoder_layers, bands })
    }

    fn filters(&mut self, bands: usize) -> Result<Vec<f32>, ModelFileError> {
        if self.numbers("the filters")? != [bands, FREQUENCIES] {
            return Err(ModelFileError::Damaged(
                "its mel filters have an unexpected size".to_owned(),
            ));
        }
        self.rows(GgmlType::F32, FREQUENCIES, bands, "the filters")
    }

    fn words(&mut self, most: usize) -> Result<Vec<Box<[u8]>>, ModelFileError> {
        let [count] = self.numbers("the vocabulary")?;
        if count > most {
            return Err(ModelFileError::Damaged(format!(
                "its vocabulary has too many tokens ({count})"
            )));
        }
        let mut words = Vec::with_capacity(count);
        for _ in 0..count {
            let [length] = self.numbers("the vocabulary")?;
            if length > TOKEN_BYTES_MAX {
                return Err(ModelFileError::Damaged(format!("a token has {length} bytes")));
            }
            words.push(self.bytes(length, "the vocabulary")?.into_boxed_slice());
        }
        Ok(words)
    }

    fn tensor(&mut self) -> Result<(String, Tensor), ModelFileError> {
        let [dimensions, name_length, kind] = self.numbers("a tensor")?;
        if !(1..=3).contains(&dimensions) || name_length > TOKEN_BYTES_MAX {
            return Err(ModelFileError::Damaged("a tensor's header is invalid".to_owned()));
        }
        let mut size = [1; 3];
        for size in &mut size[..dimensions] {
            [*size] = self.numbers("a tensor")?;
        }
        let name = String::from_utf8(self.bytes(name_length, "a tensor")?).map_err(|_| {
            ModelFileError::Damaged("a tensor's name is not valid UTF-8".to_owned())
        })?;
        let known = GgmlType::of(kind as u32);
        let kind = known.ok_or(ModelFileError::Kind { tensor: name.clone(), kind: kind as u32 })?;
        let [columns, rows, more] = size;
        let what = format!("`{name}`");
        let rows = rows.checked_mul(more).ok_or_else(|| ModelFileError::Short(what.clone()))?;
        if dimensions == 2 && name.ends_with(".weight") {
            let matrix = self.matrix(kind, columns, rows, &what)?;
            return Ok((name, Tensor::Matrix(matrix)));
        }
        Ok((name, Tensor::Plain(self.rows(kind, columns, rows, &what)?)))
    }

    /// Reads rows as floats.
    fn rows(
        &mut self,
        kind: GgmlType,
        columns: usize,
        rows: usize,
        what: &str,
    ) -> Result<Vec<f32>, ModelFileError> {
        let bytes = self.size(kind, columns, rows, what)?;
        let mut numbers = vec![0.0; rows * columns];
        kind.read(&self.bytes(bytes, what)?, &mut numbers);
        Ok(numbers)
    }

    /// Reads and quantises a matrix in chunks. Converting it whole would triple the memory.
    fn matrix(
        &mut self,
        kind: GgmlType,
        columns: usize,
        rows: usize,
        what: &str,
    ) -> Result<QuantisedMatrix, ModelFileError> {
        self.size(kind, columns, rows, what)?;
        let mut matrix = QuantisedMatrix::new(columns, rows);
        let at_once = (NUMBERS_AT_ONCE / columns).max(1);
        let mut numbers = vec![0.0; at_once.min(rows) * columns];
        while matrix.len() < rows {
            let count = at_once.min(rows - matrix.len());
            let numbers = &mut numbers[..count * columns];
            let size = self.size(kind, columns, count, what)?;
            kind.read(&self.bytes(size, what)?, numbers);
            matrix.push(numbers);
        }
        Ok(matrix)
    }

    /// The size of these rows in bytes. Fails if the rest of the file is shorter.
    fn size(
        &self,
        kind: GgmlType,
        columns: usize,
        rows: usize,
        what: &str,
    ) -> Result<usize, ModelFileError> {
        if columns == 0 || rows == 0 {
            return Err(ModelFileError::Damaged(format!("{what} is empty")));
        }
        let Some(row) = kind.bytes(columns) else {
            return Err(ModelFileError::Damaged(format!(
                "{what} has an invalid row length of {columns}"
            )));
        };
        let size = row.checked_mul(rows).filter(|size| *size as u64 <= self.left);
        size.ok_or_else(|| ModelFileError::Short(what.to_owned()))
    }
}

/// Identifies a file of another type by its first bytes.
fn foreign(head: &[u8]) -> Option<&'static str> {
    let known: [(&[u8], &str); 6] = [
        (b"GGUF", "a GGUF file"),
        (b"PK", "a zip archive or a PyTorch checkpoint"),
        (b"version https:", "a pointer file (Git LFS)"),
        (b"RIFF", "a recording"),
        (b"<", "a web page"),
        (b"{", "a JSON file"),
    ];
    let found = known.iter().find(|(mark, _)| head.trim_ascii_start().starts_with(mark));
    match found {
        Some((_, what)) => Some(what),
        None if head.is_empty() => Some("an empty file"),
        // An eight-byte header length, then the JSON header.
        None if head.get(8) == Some(&b'{') => Some("a safetensors file"),
        None if head.len() < 16 || !head.starts_with(b"lmgg") => Some("an unknown kind of file"),
        None => None,
    }
}
