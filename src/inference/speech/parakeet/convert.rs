//! Converts Parakeet from its publisher's files to one safetensors file, as a stream.
//!
//! The file holds `config.json` and `tokenizer.json` as bytes. Each tensor becomes a vector or a
//! matrix. Those of linear layers get 8 bits, with a scale per row in `NAME.scales`; the small
//! ones before the first Conformer layer keep their precision.

use std::io::{self, Cursor, Read};

use greenroom_domain::limit;
use pulp::bytemuck::cast_slice_mut;

use super::config::ParakeetConfig;
use super::vocabulary::PieceVocabulary;
use crate::tensor::safetensors::{NumberType, Safetensors, SafetensorsHeader, TensorLocation};
use crate::tensor::vector::quantise_int8;

/// The bytes of the converted file.
pub(crate) struct Int8Converter<R> {
    source: R,
    /// Converted bytes that were not read yet.
    pending: Cursor<Vec<u8>>,
    /// The remaining tensors of the source, last first.
    tensors: Vec<TensorLocation>,
}

/// This name is first in the file's index, and so identifies the format.
pub(super) const CONFIG: &str = "_parakeet.1.config";

pub(super) const TOKENIZER: &str = "_parakeet.1.tokenizer";

/// A tensor is converted in memory. The largest of the published model has 21 MB.
const TENSOR_BYTES_MAX: u64 = 64 << 20;

/// The published model has 723.
const TENSORS_MAX: usize = 4_096;

/// Whether the first bytes of a file are those of a converted model.
pub(crate) fn is_converted(head: &[u8]) -> bool {
    head.get(8..).is_some_and(|index| index.starts_with(format!("{{\"{CONFIG}\"").as_bytes()))
}

/// Reads [`CONFIG`] or [`TOKENIZER`].
pub(super) fn embedded(file: &Safetensors, name: &str) -> Result<Vec<u8>, String> {
    match file.header().shape(name) {
        Some(&[1, length]) if length as u64 <= limit::MODEL_JSON_BYTES_MAX => Ok(file
            .int8_rows(name, [1, length], 0..1)?
            .into_iter()
            .map(i8::cast_unsigned)
            .collect()),
        _ => Err(format!("it has no {name}")),
    }
}

impl<R: Read> Int8Converter<R> {
    /// Reads only the index of the weights.
    pub(crate) fn new(config: &[u8], tokenizer: &[u8], mut source: R) -> Result<Self, String> {
        PieceVocabulary::parse(tokenizer, ParakeetConfig::parse(config)?.vocab_size)?;
        let index = SafetensorsHeader::parse(&SafetensorsHeader::read_bytes(&mut source)?)?;
        let mut tensors = index.in_order(&[NumberType::F32, NumberType::F16, NumberType::I64])?;
        if tensors.len() > TENSORS_MAX {
            return Err(format!("it has more than {TENSORS_MAX} tensors"));
        }
        let mut header = SafetensorsHeader::default();
        header.push(CONFIG, NumberType::I8, &[1, config.len()]);
        header.push(TOKENIZER, NumberType::I8, &[1, tokenizer.len()]);
        for tensor @ TensorLocation { name, shape, kind, bytes } in &tensors {
            if !(1..=TENSOR_BYTES_MAX).contains(&(bytes.end - bytes.start)) {
                return Err(format!("{name} is empty or has over {} MiB", TENSOR_BYTES_MAX >> 20));
            }
            let mut flat = Vec::from_iter(shape.first().copied());
            flat.extend(shape.iter().skip(1).copied().reduce(|all, n| all * n));
            if is_quantised(tensor) {
                header.push(name, NumberType::I8, &flat);
                header.push(&format!("{name}.scales"), NumberType::F32, &flat[..1]);
            } else {
                header.push(name, *kind, &flat);
            }
        }
        let header = header.to_bytes().map_err(|error| error.to_string())?;
        tensors.reverse();
        let pending = Cursor::new([&header, config, tokenizer].concat());
        Ok(Int8Converter { source, pending, tensors })
    }

    fn convert(&mut self, tensor: &TensorLocation) -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; (tensor.bytes.end - tensor.bytes.start) as usize];
        self.source.read_exact(&mut bytes).map_err(|error| match error.kind() {
            io::ErrorKind::UnexpectedEof => {
                io::Error::other(format!("the weights end before {} is complete", tensor.name))
            }
            _ => error,
        })?;
        if !is_quantised(tensor) {
            return Ok(bytes);
        }
        let (mut out, mut scales) = (vec![0_u8; bytes.len() / tensor.kind as usize], Vec::new());
        let columns = out.len() / tensor.shape[0];
        let rows = bytes.chunks_exact(columns * tensor.kind as usize);
        for (row, out) in rows.zip(out.chunks_exact_mut(columns)) {
            let scale = quantise_int8(&tensor.kind.floats(row), cast_slice_mut(out));
            scales.extend(scale.to_le_bytes());
        }
        out.extend(scales);
        Ok(out)
    }
}

impl<R: Read> Read for Int8Converter<R> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        if self.pending.position() == self.pending.get_ref().len() as u64
            && let Some(tensor) = self.tensors.pop()
        {
            self.pending = Cursor::new(self.convert(&tensor)?);
        }
        self.pending.read(to)
    }
}

fn is_quantised(TensorLocation { name, shape, kind, .. }: &TensorLocation) -> bool {
    let is_linear = name.contains(".weight") && shape.get(1).is_some_and(|inputs| *inputs > 1);
    is_linear && *kind != NumberType::I64 && !name.contains(".subsampling.")
}
