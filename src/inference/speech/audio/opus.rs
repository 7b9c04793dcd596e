//! Decodes an Opus track according to its identification header (RFC 7845, section 5.1).

use opus_rs::multistream::{ChannelMappingTable, MultistreamDecoder};
use symphonia::core::packet::Packet;

use super::{AudioError, DecodedPacket, undecodable};

/// Opus counts samples at this rate, whatever was recorded.
const OPUS_RATE: u32 = 48_000;

/// The longest packet: 120 ms.
const PACKET_SAMPLES_MAX: usize = 5_760;

/// For Matroska files without a header. A stereo decoder reads mono packets too.
const STEREO_HEADER: &[u8] = b"OpusHead\x01\x02\0\0\0\0\0\0\0\0\0";

/// A decoder and the settings from its header.
pub(super) struct OpusStream {
    decoder: MultistreamDecoder,
    pub(super) channels: usize,
    /// Samples of encoder delay that are still to be dropped.
    pre_skip: usize,
    gain: f32,
}

impl OpusStream {
    /// `None` if the header is invalid.
    pub(super) fn new(header: Option<&[u8]>) -> Option<OpusStream> {
        let (fixed, table) = header.unwrap_or(STEREO_HEADER).split_first_chunk::<19>()?;
        // MP4 has version 0 of the header, which is big-endian.
        let number = if fixed[8] == 0 { u16::from_be_bytes } else { u16::from_le_bytes };
        let channels = fixed[9];
        let table = match (fixed[18], channels) {
            (_, 0) => return None,
            (0, 1 | 2) => ChannelMappingTable {
                channels,
                stream_count: 1,
                coupled_count: channels - 1,
                mapping: (0..channels).collect(),
            },
            (family @ (1 | 2 | 255), _) => ChannelMappingTable::parse(family, channels, table)?,
            _ => return None,
        };
        let gain_db = f32::from(number([fixed[16], fixed[17]]).cast_signed()) / 256.0;
        Some(OpusStream {
            decoder: MultistreamDecoder::new(OPUS_RATE.cast_signed(), table).ok()?,
            channels: channels.into(),
            pre_skip: number([fixed[10], fixed[11]]).into(),
            gain: 10_f32.powf(gain_db / 20.0),
        })
    }

    pub(super) fn decode(&mut self, packet: &Packet) -> Result<DecodedPacket, AudioError> {
        let channels = self.channels;
        let mut all = vec![0.0; PACKET_SAMPLES_MAX * channels];
        let decoded = self.decoder.decode(&packet.data, PACKET_SAMPLES_MAX, &mut all);
        let end = decoded.map_err(undecodable)?.saturating_sub(packet.trim_end.get() as usize);
        let start = self.pre_skip.min(end);
        self.pre_skip -= start;
        let kept = &all[start * channels..end * channels];
        let interleaved = kept.iter().map(|sample| sample * self.gain).collect();
        Ok(DecodedPacket { interleaved, channels, rate: OPUS_RATE })
    }
}
