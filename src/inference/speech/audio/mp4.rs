//! Lists the tracks of an MP4 or MOV file (ISO/IEC 14496-12).
//!
//! The demuxer ignores edit lists, which hold a track's start time, and refuses a file if it cannot
//! parse a video track. So we read the start times here, and show it one audio track at a time.

use std::io;

use super::source::{AudioSource, BytePatch};

/// The most boxes listed per parent. The movie header comes before any fragments.
const BOXES_MAX: usize = 1_024;

/// The fields that we need are within this many bytes of a box's start.
const FIELD_BYTES: usize = 48;

/// The body of a `trex` box: its version, the track's id and four defaults.
const TREX_BYTES: u64 = 24;

/// The tracks of a file.
pub(super) struct Mp4Layout {
    pub(super) tracks: Vec<Mp4Track>,
    /// The offset and fields of each `trex` box. Only fragmented files have them.
    fragment_defaults: Vec<(u64, Vec<u8>)>,
}

/// What a track's headers say.
pub(super) struct Mp4Track {
    pub(super) id: u32,
    pub(super) is_audio: bool,
    pub(super) codec: Vec<u8>,
    /// Seconds to add to the track's timestamps.
    pub(super) offset_s: f64,
    track_box: Mp4Box,
    sample_description: Mp4Box,
}

/// Byte offsets of a box. A missing box is empty.
#[derive(Clone, Copy, Default)]
struct Mp4Box {
    start: u64,
    body: u64,
    end: u64,
}

impl Mp4Layout {
    pub(super) fn read(source: &AudioSource) -> io::Result<Mp4Layout> {
        let file = Mp4Box { end: source.length()?, ..Mp4Box::default() };
        let movie = file.find(source, "moov")?;
        let timescale = field_after_dates(&movie.fields(source, "mvhd")?);
        let mut tracks = Vec::new();
        for track in movie.children(source, "trak")? {
            let (delay, skipped) = first_edit(&track.fields(source, "edts/elst")?);
            let track_timescale = field_after_dates(&track.fields(source, "mdia/mdhd")?);
            let description = "mdia/minf/stbl/stsd";
            tracks.push(Mp4Track {
                id: field_after_dates(&track.fields(source, "tkhd")?) as u32,
                is_audio: &track.fields(source, "mdia/hdlr")?[8..12] == b"soun",
                codec: track.fields(source, description)?[12..16].to_vec(),
                offset_s: delay as f64 / timescale.max(1) as f64
                    - skipped as f64 / track_timescale.max(1) as f64,
                track_box: track,
                sample_description: track.find(source, description)?,
            });
        }
        let mut fragment_defaults = Vec::new();
        for defaults in movie.find(source, "mvex")?.children(source, "trex")? {
            fragment_defaults.push((defaults.body, source.bytes_at(defaults.body, TREX_BYTES)?));
        }
        Ok(Mp4Layout { tracks, fragment_defaults })
    }

    /// Patches that put the `trex` boxes in the order of the tracks. The demuxer assumes that
    /// order, and would otherwise return the video of Chromium's files as their audio.
    fn sort_fragment_defaults(&self) -> Vec<BytePatch> {
        let mut patches = Vec::new();
        for (track, (offset, _)) in self.tracks.iter().zip(&self.fragment_defaults) {
            let mut all = self.fragment_defaults.iter().map(|(_, body)| body.as_chunks::<4>().0);
            if let Some(fields) = all.find(|it| it.get(1) == Some(&track.id.to_be_bytes())) {
                patches.extend((*offset..).step_by(4).zip(fields.iter().copied()));
            }
        }
        patches
    }

    /// Patches that hide all tracks except this one.
    pub(super) fn isolate(&self, id: u32) -> Vec<BytePatch> {
        let mut patches = self.sort_fragment_defaults();
        for track in self.tracks.iter().filter(|track| track.id != id) {
            if !self.fragment_defaults.is_empty() {
                // Fragments refer to the track, so it stays, with one unknown codec.
                let body = track.sample_description.body;
                patches.extend([(body + 4, 1_u32.to_be_bytes()), (body + 12, *b"free")]);
            } else {
                patches.push((track.track_box.start + 4, *b"free"));
            }
        }
        patches
    }
}

impl Mp4Box {
    fn children(self, source: &AudioSource, name: &str) -> io::Result<Vec<Mp4Box>> {
        let mut found = Vec::new();
        let mut start = self.body;
        for _ in 0..BOXES_MAX {
            let mut header = source.bytes_at(start, 16)?;
            header.resize(16, 0);
            let (header_size, size) = match big_endian(&header[..4]) {
                0 => (8, u64::MAX),
                1 => (16, big_endian(&header[8..])),
                size => (8, size),
            };
            let end = start.saturating_add(size).min(self.end);
            let body = start + header_size;
            if body > end {
                break;
            }
            if &header[4..8] == name.as_bytes() {
                found.push(Mp4Box { start, body, end });
            }
            start = end;
        }
        Ok(found)
    }

    fn find(self, source: &AudioSource, path: &str) -> io::Result<Mp4Box> {
        path.split('/').try_fold(self, |parent, name| {
            Ok(parent.children(source, name)?.pop().unwrap_or_default())
        })
    }

    /// The start of a descendant's body, padded with zeros.
    fn fields(self, source: &AudioSource, path: &str) -> io::Result<Vec<u8>> {
        let Mp4Box { body, end, .. } = self.find(source, path)?;
        let mut fields = source.bytes_at(body, (end - body).min(FIELD_BYTES as u64))?;
        fields.resize(FIELD_BYTES, 0);
        Ok(fields)
    }
}

/// The size of a time in a box, which depends on the box's version.
fn time_bytes(fields: &[u8]) -> usize {
    if fields[0] == 1 { 8 } else { 4 }
}

/// The timescale of a movie or media header, or the id in a track header.
fn field_after_dates(fields: &[u8]) -> u64 {
    big_endian(&fields[4 + 2 * time_bytes(fields)..][..4])
}

/// The delay before a track in the movie's timescale, and the media time at which it then starts.
fn first_edit(fields: &[u8]) -> (u64, u64) {
    let width = time_bytes(fields);
    let mut delay = 0_u64;
    for edit in fields[8..].chunks_exact(2 * width + 4) {
        let is_empty_edit = edit[width] == 0xff;
        if !is_empty_edit {
            return (delay, big_endian(&edit[width..2 * width]));
        }
        delay = delay.saturating_add(big_endian(&edit[..width]));
    }
    (delay, 0)
}

fn big_endian(bytes: &[u8]) -> u64 {
    bytes.iter().fold(0, |number, byte| (number << 8) | u64::from(*byte))
}
