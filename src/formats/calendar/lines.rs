//! Decompresses and unfolds a feed one line at a time, so that a large one is never in memory.

use std::io::{self, BufRead, BufReader, Read};

use flate2::bufread::MultiGzDecoder;
use greenroom_domain::hiring::availability::{CalendarProblem, FEED_TEXT_BYTES_MAX, GZIP_MAGIC};

use crate::tables::encoding;

/// The start of a feed that shows its encoding and its line endings.
const HEAD_BYTES: u64 = 1_024;

/// Calls `each` with every content line of a feed, which may be gzip.
pub(super) fn read(file: &[u8], each: impl FnMut(&str)) -> Result<(), CalendarProblem> {
    let is_gzip = file.starts_with(&GZIP_MAGIC);
    let text: Box<dyn Read + '_> =
        if is_gzip { Box::new(MultiGzDecoder::new(file)) } else { Box::new(file) };
    let mut text = text.take(FEED_TEXT_BYTES_MAX as u64 + 1);
    let outcome = decode(&mut text, each);
    if text.limit() == 0 {
        return Err(CalendarProblem::TooLarge);
    }
    outcome.map_err(|_| CalendarProblem::NotACalendar)
}

fn decode(mut text: impl Read, each: impl FnMut(&str)) -> io::Result<()> {
    let mut bytes = Vec::new();
    text.by_ref().take(HEAD_BYTES).read_to_end(&mut bytes)?;
    if bytes.contains(&b'\n') && !bytes.contains(&0) {
        return unfold(BufReader::new(bytes.as_slice().chain(text)), each);
    }
    // UTF-16 and bare carriage returns come from files that were saved by hand, which are small.
    text.read_to_end(&mut bytes)?;
    let text = encoding::decode(&bytes).map_err(io::Error::other)?.text;
    unfold(text.replace('\r', if text.contains('\n') { "" } else { "\n" }).as_bytes(), each)
}

fn unfold(mut text: impl BufRead, mut each: impl FnMut(&str)) -> io::Result<()> {
    let mut line = Vec::new();
    loop {
        text.read_until(b'\n', &mut line)?;
        while matches!(line.last(), Some(b'\r' | b'\n')) {
            line.pop();
        }
        let next = text.fill_buf()?.first().copied();
        if matches!(next, Some(b' ' | b'\t')) {
            text.consume(1);
            continue;
        }
        each(String::from_utf8_lossy(&line).trim());
        line.clear();
        if next.is_none() {
            return Ok(());
        }
    }
}
