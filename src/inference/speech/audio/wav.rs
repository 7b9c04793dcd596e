//! WAV container parser. Locates the samples, and identifies files of other types.
//!
//! Browsers and programs that write to a pipe cannot seek back to fill in the length, so the header
//! is rebuilt from the bytes received.

use std::io::Cursor;

use super::AudioError;

/// Integer samples.
const PCM: u16 = 1;

/// Float samples.
const FLOAT: u16 = 3;

/// The actual format is in the header's extension.
const EXTENSIBLE: u16 = 0xfffe;

/// Signatures of other file types that users may send: offset, bytes and description.
const FOREIGN: [(usize, &[u8], &str); 12] = [
    (0, b"ID3", "an MP3 file"),
    (0, b"OggS", "an Ogg file"),
    (0, b"\x1a\x45\xdf\xa3", "a WebM or Matroska file"),
    (4, b"ftyp", "an MP4 file"),
    (0, b"fLaC", "a FLAC file"),
    (0, b"FORM", "an AIFF file"),
    (0, b"caff", "a Core Audio file"),
    (0, b"#!AMR", "an AMR file"),
    (0, b"\x30\x26\xb2\x75", "a Windows Media file"),
    (0, b"RIFF", "an AVI file or another RIFF file"),
    (0, b"%PDF", "a PDF document"),
    (0, b"PK\x03\x04", "a ZIP archive"),
];

/// Bytes examined to decide whether a file is text.
const TEXT_BYTES: usize = 256;

/// Returns a minimal header with the correct length, and the sample data.
pub(super) fn split(bytes: &[u8]) -> Result<(Cursor<Vec<u8>>, &[u8]), AudioError> {
    if bytes.is_empty() {
        return Err(AudioError::Empty);
    }
    let is_riff = bytes.starts_with(b"RIFF") || bytes.starts_with(b"RF64");
    if !is_riff || bytes.get(8..12) != Some(b"WAVE") {
        return Err(AudioError::Foreign(kind(bytes)));
    }
    let mut rest = &bytes[12..];
    let mut format = None;
    while let Some(([a, b, c, d, size @ ..], after)) = rest.split_first_chunk::<8>() {
        let size = u32::from_le_bytes(*size) as usize;
        let body = &after[..size.min(after.len())];
        match &[*a, *b, *c, *d] {
            b"fmt " => format = Some(body),
            b"data" => {
                let format = format.ok_or(AudioError::Damaged("its format chunk is missing"))?;
                return with_header(format, if size == 0 { after } else { body });
            }
            _ => {}
        }
        // Chunks of odd length are followed by a padding byte.
        rest = after.get(size.saturating_add(size % 2)..).unwrap_or_default();
    }
    Err(AudioError::Damaged("it ends before the audio data begins"))
}

/// Builds the header for these samples.
fn with_header<'a>(
    format: &[u8],
    data: &'a [u8],
) -> Result<(Cursor<Vec<u8>>, &'a [u8]), AudioError> {
    let number = |at: usize| {
        let bytes = format.get(at..at + 2).and_then(|bytes| bytes.try_into().ok());
        bytes.map(u16::from_le_bytes).ok_or(AudioError::Damaged("its format chunk is truncated"))
    };
    let (named, channels, step, bits) = (number(0)?, number(2)?, number(12)?, number(14)?);
    let rate = u32::from(number(4)?) | u32::from(number(6)?) << 16;
    let width = step.checked_div(channels).unwrap_or(0).saturating_mul(8);
    // Extensible samples are left-aligned in their containers, whatever the valid bit count.
    let (coding, bits) = match named {
        EXTENSIBLE => (number(24)?, width),
        _ => (named, bits),
    };
    if !matches!((coding, bits), (PCM, 8 | 16 | 24 | 32) | (FLOAT, 32)) {
        return Err(AudioError::Coding { format: coding, bits });
    }
    // Some programs store 24-bit samples in 32 bits.
    if channels == 0 || step % channels != 0 || bits != width && (bits, width) != (24, 32) {
        return Err(AudioError::Damaged("its sample size does not match its header"));
    }
    let data = &data[..data.len() - data.len() % usize::from(step)];
    let length = u32::try_from(data.len()).map_err(|_| AudioError::Damaged("it is too large"))?;
    let mut head = b"RIFF\0\0\0\0WAVEfmt \x10\0\0\0".to_vec();
    head.extend([coding, channels].map(u16::to_le_bytes).concat());
    head.extend([rate, rate.saturating_mul(step.into())].map(u32::to_le_bytes).concat());
    head.extend([step, bits].map(u16::to_le_bytes).concat());
    head.extend(b"data");
    head.extend(length.to_le_bytes());
    Ok((Cursor::new(head), data))
}

/// Describes a file that is not a WAV file.
pub(super) fn kind(bytes: &[u8]) -> &'static str {
    let known = FOREIGN
        .iter()
        .find(|(at, begin, _)| bytes.get(*at..).is_some_and(|bytes| bytes.starts_with(begin)));
    let first = &bytes[..bytes.len().min(TEXT_BYTES)];
    let is_text = first.iter().all(|byte| !byte.is_ascii_control() || byte.is_ascii_whitespace());
    match (known, bytes) {
        (Some((_, _, words)), _) => words,
        // Both start with eleven sync bits. The layer bits distinguish them.
        (None, [0xff, second, ..]) if second & 0xe0 == 0xe0 => {
            if second & 0x06 == 0 {
                "an AAC file"
            } else {
                "an MP3 file"
            }
        }
        _ if is_text => "text",
        _ => "an unknown file type",
    }
}
