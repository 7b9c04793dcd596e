//! Detects corruption in the journal's write-ahead log before SQLite opens it.
//!
//! SQLite discards the log from the first frame with a bad checksum. That is right after a torn
//! write, which was never acknowledged, but loses data after a flipped bit. The two can be told
//! apart, because each transaction is durable before the next begins: a torn write affects only
//! one. If two transactions end at or after the bad frame, durable data was corrupted.

use std::fs::File;
use std::io::{BufReader, ErrorKind, Read};
use std::path::{Path, PathBuf};

use super::rows::damage;
use crate::Fault;

/// A running checksum, or the two salts that all frames of one log share.
type WordPair = (u32, u32);

const HEADER: usize = 32;
const FRAME_HEADER: usize = 24;
const MAGIC: u32 = 0x377f_0682;

/// SQLite's largest page size.
const PAGE_BYTES_MAX: usize = 65_536;

/// Refuses a log in which durable transactions are corrupt.
pub(super) fn check(database: &Path) -> Result<(), Fault> {
    let mut name = database.as_os_str().to_owned();
    name.push("-wal");
    let path = PathBuf::from(name);
    let file = match File::open(&path) {
        Ok(file) => file,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(Fault::new(format!("cannot read {}", path.display()), error)),
    };
    match first_lost_frame(BufReader::with_capacity(1 << 20, file)) {
        Ok(None) => Ok(()),
        Ok(Some(frame)) => Err(damage(&format!(
            "frame {frame} of {} is corrupt, and the acknowledged transactions after it cannot be \
             read",
            path.display()
        ))),
        Err(error) => Err(Fault::new(format!("cannot read {}", path.display()), error)),
    }
}

/// The number of the corrupt frame, if committed transactions follow it.
fn first_lost_frame(mut log: impl Read) -> std::io::Result<Option<usize>> {
    let mut header = [0; HEADER];
    if !try_fill(&mut log, &mut header)? {
        return Ok(None);
    }
    let big_endian = match word(&header, 0) {
        MAGIC => false,
        magic if magic == MAGIC + 1 => true,
        _ => return Ok(None),
    };
    let page = word(&header, 8) as usize;
    let salts = (word(&header, 16), word(&header, 20));
    let mut before: WordPair = checksum((0, 0), &header[..24], big_endian);
    if before != (word(&header, 24), word(&header, 28))
        || !(512..=PAGE_BYTES_MAX).contains(&page)
        || !page.is_power_of_two()
    {
        // A power cut while the log was restarting; the previous log was already checkpointed.
        return Ok(None);
    }
    let mut frame = vec![0; FRAME_HEADER + page];
    let (mut broken, mut commits) = (None, 0);
    for number in 1.. {
        if !try_fill(&mut log, &mut frame)? {
            break;
        }
        let ours = (word(&frame, 8), word(&frame, 12)) == salts;
        let stored = (word(&frame, 16), word(&frame, 20));
        let expected =
            checksum(checksum(before, &frame[..8], big_endian), &frame[FRAME_HEADER..], big_endian);
        let is_valid = ours && stored == expected;
        if !is_valid && broken.is_none() {
            broken = Some(number);
        }
        // The first corrupt frame may still be marked as a commit.
        let counts = is_valid || (ours && broken == Some(number));
        if broken.is_some() && counts && word(&frame, 4) != 0 {
            commits += 1;
        }
        // Each frame stores the running checksum, so frames after a corrupt one can be checked.
        before = stored;
    }
    Ok(broken.filter(|_| commits >= 2))
}

/// SQLite's checksum of a write-ahead log.
fn checksum((mut a, mut b): WordPair, bytes: &[u8], big_endian: bool) -> WordPair {
    let number = |at: usize| {
        let four = [bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]];
        if big_endian { u32::from_be_bytes(four) } else { u32::from_le_bytes(four) }
    };
    for at in (0..bytes.len()).step_by(8) {
        a = a.wrapping_add(number(at)).wrapping_add(b);
        b = b.wrapping_add(number(at + 4)).wrapping_add(a);
    }
    (a, b)
}

fn word(bytes: &[u8], at: usize) -> u32 {
    u32::from_be_bytes([bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]])
}

/// Reads until the buffer is full; `false` at the end of the file.
fn try_fill(from: &mut impl Read, buffer: &mut [u8]) -> std::io::Result<bool> {
    match from.read_exact(buffer) {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
        Err(error) => Err(error),
    }
}
