//! Lets an installer, which blocks, read a download that arrives in chunks.

use std::io::{self, Read};

use bytes::{Buf, Bytes};

/// Reads the chunks that a function returns, until it returns `None`.
pub struct ChunkReader<F> {
    next: F,
    chunk: Bytes,
}

impl<F: FnMut() -> io::Result<Option<Bytes>>> ChunkReader<F> {
    /// Takes the function that returns the next chunk.
    pub fn new(next: F) -> ChunkReader<F> {
        ChunkReader { next, chunk: Bytes::new() }
    }
}

impl<F: FnMut() -> io::Result<Option<Bytes>>> Read for ChunkReader<F> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        while self.chunk.is_empty() {
            let Some(chunk) = (self.next)()? else { return Ok(0) };
            self.chunk = chunk;
        }
        let length = to.len().min(self.chunk.len());
        self.chunk.copy_to_slice(&mut to[..length]);
        Ok(length)
    }
}
