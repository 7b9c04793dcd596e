//! Reader for safetensors files: an 8-byte length, a JSON index of tensors, then their data.
//!
//! **Invariant:** every tensor of an open file is inside the file, and nothing is allocated for a
//! tensor before its shape and its size agree.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{self, Read};
use std::ops::Range;
use std::os::unix::fs::FileExt;
use std::path::Path;

use serde::{Deserialize, Serialize};

use super::vector::{half, vectorised};

/// The index of a safetensors file.
#[derive(Debug, Default)]
pub(crate) struct SafetensorsHeader {
    tensors: BTreeMap<String, TensorEntry>,
    /// Where the data begins in the file.
    data_start: u64,
}

/// An open safetensors file. Tensors are read on demand.
#[derive(Debug)]
pub(crate) struct Safetensors {
    file: File,
    header: SafetensorsHeader,
}

/// A tensor's location in the file.
#[derive(Debug)]
pub(crate) struct TensorLocation {
    pub(crate) name: String,
    pub(crate) shape: Vec<usize>,
    pub(crate) kind: NumberType,
    pub(crate) bytes: Range<u64>,
}

/// The type of a tensor's numbers. The discriminant is their size in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NumberType {
    I8 = 1,
    F16 = 2,
    F32 = 4,
    I64 = 8,
}

pub(crate) const FLOATS: [NumberType; 2] = [NumberType::F32, NumberType::F16];

#[derive(Debug, Deserialize, Serialize)]
struct TensorEntry {
    dtype: String,
    shape: Vec<usize>,
    data_offsets: [u64; 2],
}

/// The index takes about 100 bytes per tensor, and a large model has a few thousand tensors.
const HEADER_BYTES_MAX: u64 = 4 << 20;

impl NumberType {
    fn name(self) -> &'static str {
        match self {
            NumberType::I8 => "I8",
            NumberType::F16 => "F16",
            NumberType::F32 => "F32",
            NumberType::I64 => "I64",
        }
    }

    /// Decodes numbers of one of the [`FLOATS`].
    pub(crate) fn floats(self, bytes: &[u8]) -> Vec<f32> {
        match self {
            NumberType::F16 => {
                let mut floats = vec![0.0; bytes.len() / 2];
                vectorised(
                    #[inline(always)]
                    || {
                        for (float, bytes) in floats.iter_mut().zip(bytes.as_chunks().0) {
                            *float = half(*bytes);
                        }
                    },
                );
                floats
            }
            _ => bytes.as_chunks().0.iter().map(|bytes| f32::from_le_bytes(*bytes)).collect(),
        }
    }
}

impl SafetensorsHeader {
    /// Reads the bytes of the index, with its length, from the start of a file or download.
    pub(crate) fn read_bytes(source: &mut impl Read) -> Result<Vec<u8>, String> {
        let short = |error: io::Error| format!("its header cannot be read: {error}");
        let mut length = [0; 8];
        source.read_exact(&mut length).map_err(short)?;
        if u64::from_le_bytes(length) > HEADER_BYTES_MAX {
            return Err("it is not a safetensors file".to_owned());
        }
        let mut bytes = length.to_vec();
        bytes.resize(8 + u64::from_le_bytes(length) as usize, 0);
        source.read_exact(&mut bytes[8..]).map_err(short)?;
        Ok(bytes)
    }

    /// Parses what [`SafetensorsHeader::read_bytes`] returned.
    pub(crate) fn parse(bytes: &[u8]) -> Result<SafetensorsHeader, String> {
        let json = bytes.get(8..).unwrap_or_default();
        let invalid = |error| format!("its header is not a safetensors index: {error}");
        let mut entries: BTreeMap<String, serde_json::Value> =
            serde_json::from_slice(json).map_err(invalid)?;
        entries.remove("__metadata__");
        let mut tensors = BTreeMap::new();
        for (name, entry) in entries {
            tensors.insert(name, serde_json::from_value(entry).map_err(invalid)?);
        }
        Ok(SafetensorsHeader { tensors, data_start: bytes.len() as u64 })
    }

    /// The size that the whole file must have at least.
    pub(crate) fn file_bytes(&self) -> u64 {
        self.data_start.saturating_add(self.data_bytes())
    }

    /// The size of the data after the index.
    pub(crate) fn data_bytes(&self) -> u64 {
        self.tensors.values().map(|entry| entry.data_offsets[1]).max().unwrap_or(0)
    }

    /// Adds the tensors of another file, whose data will follow this one's.
    pub(crate) fn append(&mut self, other: SafetensorsHeader) -> Result<(), String> {
        let shift = self.data_bytes();
        for (name, mut entry) in other.tensors {
            if self.tensors.contains_key(&name) {
                return Err(format!("{name} is also in another shard"));
            }
            entry.data_offsets = entry.data_offsets.map(|offset| offset.saturating_add(shift));
            self.tensors.insert(name, entry);
        }
        Ok(())
    }

    /// Adds a tensor whose data follows that of the others.
    pub(crate) fn push(&mut self, name: &str, kind: NumberType, shape: &[usize]) {
        let from = self.data_bytes();
        let bytes = shape.iter().fold(kind as u64, |all, n| all.saturating_mul(*n as u64));
        let (dtype, shape) = (kind.name().to_owned(), shape.to_vec());
        let data_offsets = [from, from.saturating_add(bytes)];
        self.tensors.insert(name.to_owned(), TensorEntry { dtype, shape, data_offsets });
    }

    /// A tensor's shape, if it exists.
    pub(crate) fn shape(&self, name: &str) -> Option<&[usize]> {
        self.tensors.get(name).map(|entry| &entry.shape[..])
    }

    /// The index with its length, as a file begins.
    pub(crate) fn to_bytes(&self) -> io::Result<Vec<u8>> {
        let json = serde_json::to_vec(&self.tensors)?;
        Ok([&(json.len() as u64).to_le_bytes()[..], &json].concat())
    }

    /// Checks that a tensor exists with this shape and a supported type.
    pub(crate) fn require(&self, name: &str, shape: &[usize]) -> Result<(), String> {
        self.locate(name, shape, &FLOATS).map(drop)
    }

    /// All tensors in the order of their data, which must follow each other without gaps.
    pub(crate) fn in_order(&self, kinds: &[NumberType]) -> Result<Vec<TensorLocation>, String> {
        let mut entries: Vec<_> = self.tensors.iter().collect();
        entries.sort_by_key(|(_, entry)| entry.data_offsets);
        let (mut stored, mut end) = (Vec::new(), self.data_start);
        for (name, entry) in entries {
            let (start, kind) = self.locate(name, &entry.shape, kinds)?;
            if start != end {
                return Err(format!("{name} does not begin where the previous tensor ends"));
            }
            end = self.data_start.saturating_add(entry.data_offsets[1]);
            let (name, shape) = (name.clone(), entry.shape.clone());
            stored.push(TensorLocation { name, shape, kind, bytes: start..end });
        }
        Ok(stored)
    }

    /// The file offset of a tensor, and which of these types it has.
    fn locate(
        &self,
        name: &str,
        shape: &[usize],
        kinds: &[NumberType],
    ) -> Result<(u64, NumberType), String> {
        let entry = self.tensors.get(name).ok_or_else(|| format!("it has no tensor {name}"))?;
        if entry.shape != shape {
            return Err(format!("{name} has the shape {:?}, expected {shape:?}", entry.shape));
        }
        let Some(kind) = kinds.iter().copied().find(|kind| kind.name() == entry.dtype) else {
            let expected = Vec::from_iter(kinds.iter().map(|kind| kind.name())).join(" or ");
            return Err(format!("{name} has the type {}, expected {expected}", entry.dtype));
        };
        let [from, to] = entry.data_offsets;
        let bytes = shape.iter().try_fold(kind as u64, |all, n| all.checked_mul(*n as u64));
        if bytes.is_none() || to.checked_sub(from) != bytes {
            return Err(format!("the size of {name} does not match its shape"));
        }
        Ok((self.data_start.saturating_add(from), kind))
    }
}

impl Safetensors {
    /// Opens a file and checks that it is complete.
    pub(crate) fn open(path: &Path) -> Result<Safetensors, String> {
        let mut file = File::open(path).map_err(|error| error.to_string())?;
        let header = SafetensorsHeader::parse(&SafetensorsHeader::read_bytes(&mut file)?)?;
        let bytes = file.metadata().map_err(|error| error.to_string())?.len();
        if bytes < header.file_bytes() {
            return Err(format!("it is cut off after {bytes} of {} bytes", header.file_bytes()));
        }
        Ok(Safetensors { file, header })
    }

    /// The index.
    pub(crate) fn header(&self) -> &SafetensorsHeader {
        &self.header
    }

    /// A whole tensor.
    pub(crate) fn tensor(&self, name: &str, shape: &[usize]) -> Result<Vec<f32>, String> {
        self.rows(name, shape, 0..shape.first().copied().unwrap_or(0))
    }

    /// Some rows of a tensor, along its first dimension.
    pub(crate) fn rows(
        &self,
        name: &str,
        shape: &[usize],
        rows: Range<usize>,
    ) -> Result<Vec<f32>, String> {
        self.read(name, shape, rows, &FLOATS).map(|(bytes, kind)| kind.floats(&bytes))
    }

    /// Some rows of an 8-bit matrix.
    pub(crate) fn int8_rows(
        &self,
        name: &str,
        shape: [usize; 2],
        rows: Range<usize>,
    ) -> Result<Vec<i8>, String> {
        let (bytes, _) = self.read(name, &shape, rows, &[NumberType::I8])?;
        Ok(bytes.into_iter().map(u8::cast_signed).collect())
    }

    fn read(
        &self,
        name: &str,
        shape: &[usize],
        rows: Range<usize>,
        kinds: &[NumberType],
    ) -> Result<(Vec<u8>, NumberType), String> {
        let (start, kind) = self.header.locate(name, shape, kinds)?;
        let Some((_, rest)) = shape.split_first().filter(|(count, _)| rows.end <= **count) else {
            return Err(format!("{name} has fewer than {} rows", rows.end));
        };
        let row_bytes = rest.iter().product::<usize>() * kind as usize;
        let mut bytes = vec![0; rows.len() * row_bytes];
        let read = self.file.read_exact_at(&mut bytes, start + (rows.start * row_bytes) as u64);
        read.map_err(|error| format!("{name} cannot be read: {error}"))?;
        Ok((bytes, kind))
    }
}
