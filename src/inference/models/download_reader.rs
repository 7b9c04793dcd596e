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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chunks_are_read_in_order_and_a_failure_is_not_the_end_of_the_file() {
        let chunks = ["abc", "", "de"].map(|chunk| Ok(Bytes::from(chunk)));
        let mut chunks = chunks.into_iter().chain([Err(io::Error::other("gone"))]);
        let mut reader = ChunkReader::new(|| chunks.next().transpose());
        let mut read = Vec::new();
        assert!(reader.read_to_end(&mut read).is_err());
        assert_eq!(read, b"abcde");
        assert_eq!(reader.read(&mut [0; 4]).unwrap(), 0);
    }
}
