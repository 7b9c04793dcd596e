//! Decodes MP3, M4A, MP4, FLAC, Ogg, Matroska and WAV files, one packet at a time.

use std::io::{self, Cursor, Seek};
use std::sync::Arc;

use symphonia::core::codecs::audio::well_known as codec;
use symphonia::core::codecs::audio::{AudioCodecId, AudioDecoder, AudioDecoderOptions};
use symphonia::core::errors::Error;
use symphonia::core::formats::probe::Hint;
use symphonia::core::formats::{FormatOptions, FormatReader, TrackType};
use symphonia::core::io::{MediaSource, MediaSourceStream};
use symphonia::core::meta::MetadataOptions;
use symphonia::core::packet::Packet;

use super::{AudioError, RATE, Resampler};

/// Packets that may fail to decode: about a second. Each is replaced by silence.
const DAMAGED_PACKETS_MAX: u32 = 40;

/// Codecs that the supported containers can hold and that are not decoded.
const OTHER_CODECS: [(AudioCodecId, &str); 10] = [
    (codec::CODEC_ID_ADPCM_IMA_WAV, "ADPCM"),
    (codec::CODEC_ID_ADPCM_MS, "ADPCM"),
    (codec::CODEC_ID_OPUS, "Opus"),
    (codec::CODEC_ID_SPEEX, "Speex"),
    (codec::CODEC_ID_AC3, "AC-3"),
    (codec::CODEC_ID_EAC3, "E-AC-3"),
    (codec::CODEC_ID_DCA, "DTS"),
    (codec::CODEC_ID_MP1, "MP1"),
    (codec::CODEC_ID_MP2, "MP2"),
    // Only the low-complexity profile is decoded.
    (codec::CODEC_ID_AAC, "HE-AAC or surround AAC"),
];

/// Names of codecs as containers spell them, for those that the demuxer does not know.
const SIGNATURES: [(&[u8], &str); 9] = [
    (b"Speex   ", "Speex"),
    (b"OpusHead", "Opus"),
    (b"samr", "AMR"),
    (b"sawb", "AMR-WB"),
    (b"ulaw", "G.711"),
    (b"alaw", "G.711"),
    (b"sowt", "PCM"),
    (b"ipcm", "PCM"),
    (b"lpcm", "PCM"),
];

/// Where a compressed recording is read from.
pub(crate) enum AudioSource {
    File(std::fs::File),
    Memory(Arc<[u8]>),
}

/// Decodes a file's audio track to mono at `RATE`.
pub(crate) struct CompressedAudio {
    format: Box<dyn FormatReader>,
    track: u32,
    decoder: Box<dyn AudioDecoder>,
    /// The current sample rate with its resampler.
    resampler: Option<(u32, Resampler)>,
    /// The last packet as mono.
    mono: Vec<f32>,
    damaged: u32,
    /// The length according to the container.
    pub(crate) seconds: f64,
}

impl AudioSource {
    fn open(&self, head: &[u8]) -> Result<Box<dyn FormatReader>, AudioError> {
        let source: Box<dyn MediaSource> = match self {
            AudioSource::File(file) => {
                let mut file = file.try_clone().map_err(unread)?;
                file.rewind().map_err(unread)?;
                Box::new(file)
            }
            AudioSource::Memory(bytes) => Box::new(Cursor::new(bytes.clone())),
        };
        let stream = MediaSourceStream::new(source, Default::default());
        let (format, metadata) = (FormatOptions::default(), MetadataOptions::default());
        let probed = symphonia::default::get_probe().probe(&Hint::new(), stream, format, metadata);
        probed.map_err(|_| AudioError::Container(super::wav::kind(head)))
    }
}

impl CompressedAudio {
    /// Opens a recording that starts with the bytes `head`.
    pub(crate) fn open(source: &AudioSource, head: &[u8]) -> Result<CompressedAudio, AudioError> {
        let mut format = source.open(head)?;
        let has = |signature: &[u8]| head.windows(signature.len()).any(|at| at == signature);
        let signed = || SIGNATURES.iter().find(|(signature, _)| has(signature)).map(|it| it.1);
        let missing = || signed().map_or(AudioError::NoTrack, AudioError::Codec);
        let track = format.default_track(TrackType::Audio).ok_or_else(missing)?;
        let parameters = track.codec_params.as_ref().and_then(|all| all.audio());
        let parameters = parameters.ok_or_else(missing)?;
        let decoder = symphonia::default::get_codecs()
            .make_audio_decoder(parameters, &AudioDecoderOptions::default())
            .map_err(|_| {
                let named = OTHER_CODECS.iter().find(|(id, _)| *id == parameters.codec);
                AudioError::Codec(
                    named.map(|it| it.1).or_else(signed).unwrap_or("an unknown codec"),
                )
            })?;
        let (track, base) = (track.id, track.time_base);
        // Headers often lack the length or estimate it, and a pass without decoding is fast.
        let mut ticks = 0.0;
        while let Some(packet) = next_packet(format.as_mut(), track)? {
            ticks += packet.dur.get() as f64;
        }
        let tick = base.map_or(0.0, |it| f64::from(it.numer.get()) / f64::from(it.denom.get()));
        let (format, seconds) = (source.open(head)?, ticks * tick);
        let mono = Vec::new();
        Ok(CompressedAudio { format, track, decoder, resampler: None, mono, damaged: 0, seconds })
    }

    /// Appends the next samples to `out`. Returns `false` after the last ones.
    pub(crate) fn read(&mut self, out: &mut Vec<f32>) -> Result<bool, AudioError> {
        let Some(packet) = next_packet(self.format.as_mut(), self.track)? else {
            self.flush(out);
            return Ok(false);
        };
        let mut rate = self.resampler.as_ref().map_or(RATE, |(rate, _)| *rate);
        match self.decoder.decode(&packet) {
            Ok(decoded) => {
                let (mut all, channels) = (Vec::<f32>::new(), decoded.num_planes().max(1));
                decoded.copy_to_vec_interleaved(&mut all);
                rate = decoded.spec().rate();
                let mean = |moment: &[f32]| moment.iter().sum::<f32>() / channels as f32;
                let finite = |mean: f32| if mean.is_finite() { mean.clamp(-1.0, 1.0) } else { 0.0 };
                self.mono = all.chunks_exact(channels).map(mean).map(finite).collect();
            }
            Err(_) if self.damaged < DAMAGED_PACKETS_MAX => {
                self.damaged += 1;
                self.mono.fill(0.0);
            }
            Err(error) => return Err(unread(error)),
        }
        if self.resampler.as_ref().is_none_or(|(before, _)| *before != rate) {
            self.flush(out);
            self.resampler = Some((rate, Resampler::new(rate)?));
        }
        if let Some((_, resampler)) = &mut self.resampler {
            resampler.push(&self.mono, out);
        }
        Ok(true)
    }

    fn flush(&mut self, out: &mut Vec<f32>) {
        if let Some((_, mut resampler)) = self.resampler.take() {
            let mut last = Vec::new();
            resampler.end(&mut last);
            out.extend(last);
        }
    }
}

/// The track's next packet. A recording that was cut off ends there.
fn next_packet(format: &mut dyn FormatReader, track: u32) -> Result<Option<Packet>, AudioError> {
    loop {
        match format.next_packet() {
            Ok(Some(packet)) if packet.track_id != track => {}
            Ok(packet) => return Ok(packet),
            Err(Error::IoError(error)) if error.kind() == io::ErrorKind::UnexpectedEof => {
                return Ok(None);
            }
            Err(Error::ResetRequired) => return Err(unread("it has several streams in a row")),
            Err(error) => return Err(unread(error)),
        }
    }
}

fn unread(cause: impl ToString) -> AudioError {
    AudioError::Undecodable(cause.to_string())
}
