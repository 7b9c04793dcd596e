//! Reads weights that are split over several safetensors files as one such file.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{self, Cursor, ErrorKind, Read, Take};

use serde::Deserialize;

use crate::tensor::safetensors::SafetensorsHeader;

/// The file that lists the shards.
pub const SHARD_INDEX: &str = "model.safetensors.index.json";

/// A supported model has a few shards. This allows 64 MiB each at the size limit.
const SHARDS_MAX: usize = 64;

/// The contents of [`SHARD_INDEX`].
#[derive(Deserialize)]
pub struct ShardIndex {
    #[serde(default)]
    metadata: serde_json::Value,
    /// The file of each tensor.
    weight_map: BTreeMap<String, String>,
}

/// One header for all tensors, then the data of each shard.
pub struct MergedShards<F, R> {
    header: Cursor<Vec<u8>>,
    current: Option<Take<R>>,
    remaining: VecDeque<Shard>,
    open: F,
    bytes: u64,
}

struct Shard {
    name: String,
    header: Vec<u8>,
    data_bytes: u64,
}

impl ShardIndex {
    /// Refuses an index that names a file outside the model's folder.
    pub fn parse(json: &[u8]) -> io::Result<ShardIndex> {
        let index: ShardIndex = serde_json::from_slice(json)?;
        let is_plain = |name: &str| {
            name.ends_with(".safetensors")
                && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.".contains(c))
        };
        match index.weight_map.values().find(|name| !is_plain(name)) {
            Some(name) => Err(io::Error::other(format!("{name:?} is not the name of a shard"))),
            None => Ok(index),
        }
    }

    /// The size of all tensors, if the index states it.
    pub fn declared_bytes(&self) -> Option<u64> {
        self.metadata["total_size"].as_u64()
    }

    /// Reads only the header of each shard. A shard is opened again when its data is needed.
    pub fn merge<F, R>(self, mut open: F) -> io::Result<MergedShards<F, R>>
    where
        F: FnMut(&str) -> io::Result<R>,
        R: Read,
    {
        let names: BTreeSet<String> = self.weight_map.into_values().collect();
        if !(1..=SHARDS_MAX).contains(&names.len()) {
            let why = format!("it lists {} shards, expected 1 to {SHARDS_MAX}", names.len());
            return Err(io::Error::other(why));
        }
        let mut merged = SafetensorsHeader::default();
        let mut remaining = VecDeque::new();
        for name in names {
            let damaged = |why: String| io::Error::other(format!("{name}: {why}"));
            let header = SafetensorsHeader::read_bytes(&mut open(&name)?).map_err(damaged)?;
            let parsed = SafetensorsHeader::parse(&header).map_err(damaged)?;
            let data_bytes = parsed.data_bytes();
            merged.append(parsed).map_err(damaged)?;
            remaining.push_back(Shard { name, header, data_bytes });
        }
        let header = merged.to_bytes()?;
        let bytes = merged.data_bytes().saturating_add(header.len() as u64);
        Ok(MergedShards { header: Cursor::new(header), current: None, remaining, open, bytes })
    }
}

impl<F, R> MergedShards<F, R> {
    /// The size of the merged file.
    pub fn file_bytes(&self) -> u64 {
        self.bytes
    }
}

impl<F: FnMut(&str) -> io::Result<R>, R: Read> Read for MergedShards<F, R> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        let length = self.header.read(to)?;
        if length > 0 || to.is_empty() {
            return Ok(length);
        }
        loop {
            if let Some(current) = self.current.as_mut().filter(|data| data.limit() > 0) {
                return match current.read(to)? {
                    0 => Err(io::Error::new(ErrorKind::UnexpectedEof, "a shard is incomplete")),
                    length => Ok(length),
                };
            }
            self.current = None;
            let Some(shard) = self.remaining.pop_front() else { return Ok(0) };
            let mut file = (self.open)(&shard.name)?;
            if SafetensorsHeader::read_bytes(&mut file).map_err(io::Error::other)? != shard.header {
                return Err(io::Error::other(format!("{} has changed", shard.name)));
            }
            self.current = Some(file.take(shard.data_bytes));
        }
    }
}
