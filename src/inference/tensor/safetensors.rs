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

use super::vector::half;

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
    /// F16, or else F32.
    pub(crate) is_half: bool,
    pub(crate) bytes: Range<u64>,
}

#[derive(Debug, Deserialize, Serialize)]
struct TensorEntry {
    dtype: String,
    shape: Vec<usize>,
    data_offsets: [u64; 2],
}

/// The index takes about 100 bytes per tensor, and a large model has a few thousand tensors.
const HEADER_BYTES_MAX: u64 = 4 << 20;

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

    /// The index with its length, as a file begins.
    pub(crate) fn to_bytes(&self) -> io::Result<Vec<u8>> {
        let json = serde_json::to_vec(&self.tensors)?;
        Ok([&(json.len() as u64).to_le_bytes()[..], &json].concat())
    }

    /// Checks that a tensor exists with this shape and a supported type.
    pub(crate) fn require(&self, name: &str, shape: &[usize]) -> Result<(), String> {
        self.locate(name, shape).map(drop)
    }

    /// All tensors in the order of their data, which must follow each other without gaps.
    pub(crate) fn in_order(&self) -> Result<Vec<TensorLocation>, String> {
        let mut entries: Vec<_> = self.tensors.iter().collect();
        entries.sort_by_key(|(_, entry)| entry.data_offsets);
        let (mut stored, mut end) = (Vec::new(), self.data_start);
        for (name, entry) in entries {
            let (start, size) = self.locate(name, &entry.shape)?;
            if start != end {
                return Err(format!("{name} does not begin where the previous tensor ends"));
            }
            end = self.data_start.saturating_add(entry.data_offsets[1]);
            let (name, shape) = (name.clone(), entry.shape.clone());
            stored.push(TensorLocation { name, shape, is_half: size == 2, bytes: start..end });
        }
        Ok(stored)
    }

    /// The file offset of a tensor, and the bytes per number.
    fn locate(&self, name: &str, shape: &[usize]) -> Result<(u64, usize), String> {
        let entry = self.tensors.get(name).ok_or_else(|| format!("it has no tensor {name}"))?;
        if entry.shape != shape {
            return Err(format!("{name} has the shape {:?}, expected {shape:?}", entry.shape));
        }
        let size = match entry.dtype.as_str() {
            "F32" => 4,
            "F16" => 2,
            other => return Err(format!("{name} has the type {other}, expected F32 or F16")),
        };
        let [from, to] = entry.data_offsets;
        let bytes = shape.iter().try_fold(size as u64, |all, n| all.checked_mul(*n as u64));
        if bytes.is_none() || to.checked_sub(from) != bytes {
            return Err(format!("the size of {name} does not match its shape"));
        }
        Ok((self.data_start.saturating_add(from), size))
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
        let (start, size) = self.header.locate(name, shape)?;
        let Some((_, rest)) = shape.split_first().filter(|(count, _)| rows.end <= **count) else {
            return Err(format!("{name} has fewer than {} rows", rows.end));
        };
        let row_bytes = rest.iter().product::<usize>() * size;
        let mut bytes = vec![0; rows.len() * row_bytes];
        let read = self.file.read_exact_at(&mut bytes, start + (rows.start * row_bytes) as u64);
        read.map_err(|error| format!("{name} cannot be read: {error}"))?;
        Ok(match size {
            4 => bytes.as_chunks().0.iter().map(|bytes| f32::from_le_bytes(*bytes)).collect(),
            _ => bytes.as_chunks().0.iter().map(|bytes| half(*bytes)).collect(),
        })
    }
}
