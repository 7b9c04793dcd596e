//! A recording's bytes, which several demuxers read independently of each other.

use std::io::{self, Read, Seek, SeekFrom};
use std::os::unix::fs::FileExt;
use std::sync::Arc;

use symphonia::core::io::MediaSource;

/// Four bytes that replace those at an offset while the file is read.
pub(super) type BytePatch = (u64, [u8; 4]);

/// Where a compressed recording is read from.
#[derive(Clone)]
pub(crate) enum AudioSource {
    File(Arc<std::fs::File>),
    Memory(Arc<[u8]>),
}

/// A reader with its own position.
pub(super) struct SourceReader {
    source: AudioSource,
    patches: Vec<BytePatch>,
    position: u64,
    length: u64,
}

impl AudioSource {
    pub(super) fn length(&self) -> io::Result<u64> {
        match self {
            AudioSource::File(file) => Ok(file.metadata()?.len()),
            AudioSource::Memory(bytes) => Ok(bytes.len() as u64),
        }
    }

    pub(super) fn reader(&self, patches: Vec<BytePatch>) -> io::Result<SourceReader> {
        Ok(SourceReader { source: self.clone(), patches, position: 0, length: self.length()? })
    }

    /// Reads `count` bytes, or fewer at the end.
    pub(super) fn bytes_at(&self, position: u64, count: u64) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        SourceReader { position, ..self.reader(Vec::new())? }
            .take(count)
            .read_to_end(&mut bytes)?;
        Ok(bytes)
    }
}

impl Read for SourceReader {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let count = match &self.source {
            _ if self.position >= self.length => 0,
            AudioSource::File(file) => file.read_at(out, self.position)?,
            AudioSource::Memory(bytes) => (&bytes[self.position as usize..]).read(out)?,
        };
        let range = self.position..self.position + count as u64;
        for (start, bytes) in &self.patches {
            for (at, byte) in (*start..).zip(bytes).filter(|(at, _)| range.contains(at)) {
                out[(at - range.start) as usize] = *byte;
            }
        }
        self.position = range.end;
        Ok(count)
    }
}

impl Seek for SourceReader {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(offset) => Some(offset),
            SeekFrom::End(offset) => self.length.checked_add_signed(offset),
            SeekFrom::Current(offset) => self.position.checked_add_signed(offset),
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}

impl MediaSource for SourceReader {
    fn is_seekable(&self) -> bool {
        true
    }

    fn byte_len(&self) -> Option<u64> {
        Some(self.length)
    }
}
