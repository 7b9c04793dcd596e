//! Tests of WAV decoding and resampling.

use super::*;

const KINDS: [(u16, SampleFormat); 5] = [
    (8, SampleFormat::Int),
    (16, SampleFormat::Int),
    (24, SampleFormat::Int),
    (32, SampleFormat::Int),
    (32, SampleFormat::Float),
];

fn tone(rate: u32, hertz: f64, seconds: f64) -> Vec<f32> {
    let moments = (0..(f64::from(rate) * seconds) as u32).map(|n| f64::from(n) / f64::from(rate));
    moments.map(|time| (0.5 * (std::f64::consts::TAU * hertz * time).sin()) as f32).collect()
}

/// A tone on all channels.
fn file(rate: u32, channels: u16, (bits, format): (u16, SampleFormat)) -> Vec<u8> {
    let spec =
        WavSpec { channels, sample_rate: rate, bits_per_sample: bits, sample_format: format };
    let mut file = Cursor::new(Vec::new());
    let mut writer = WavWriter::new(&mut file, spec).unwrap();
    for sample in tone(rate, 440.0, 0.5) {
        for _ in 0..channels {
            match format {
                SampleFormat::Float => writer.write_sample(sample).unwrap(),
                SampleFormat::Int => {
                    let full = f64::from(1_u32 << (bits - 1));
                    writer.write_sample((f64::from(sample) * full) as i32).unwrap();
                }
            }
        }
    }
    writer.finalize().unwrap();
    file.into_inner()
}

/// The maximum deviation from a 440 Hz tone, ignoring both ends.
fn distance(samples: &[f32]) -> f32 {
    let wanted = tone(RATE, 440.0, samples.len() as f64 / f64::from(RATE));
    let both = samples.iter().zip(&wanted).skip(200).take(samples.len().saturating_sub(400));
    both.map(|(is, wanted)| (is - wanted).abs()).fold(0.0, f32::max)
}

fn resampled(rate: u32, samples: &[f32], piece: usize) -> Vec<f32> {
    let (mut resampler, mut out) = (Resampler::new(rate).unwrap(), Vec::new());
    for piece in samples.chunks(piece) {
        resampler.push(piece, &mut out);
    }
    resampler.end(&mut out);
    out
}

#[test]
fn all_wav_sample_formats_are_decoded() {
    for kind in KINDS {
        for (channels, rate) in [(1, 16_000), (2, 48_000), (6, 11_025)] {
            let samples = wav(&file(rate, channels, kind)).unwrap();
            assert!(samples.len().abs_diff(8_000) <= 1, "{kind:?} {rate}: {}", samples.len());
            let distance = distance(&samples);
            assert!(distance < 0.05, "{kind:?} {channels} channels {rate}: {distance}");
        }
    }
}

#[test]
fn unfinalised_wav_is_decoded() {
    let whole = file(16_000, 1, KINDS[1]);
    let data = whole.windows(4).position(|bytes| bytes == b"data").unwrap();
    let wanted = wav(&whole).unwrap();
    for size in [0, 0x7fff_f000_u32, u32::MAX] {
        let mut open = whole.clone();
        open[data + 4..data + 8].copy_from_slice(&size.to_le_bytes());
        assert_eq!(wav(&open).unwrap(), wanted, "{size}");
    }
    assert_eq!(wav(&whole[..whole.len() - 1]).unwrap(), wanted[..wanted.len() - 1]);
    let mut long = whole;
    long[..4].copy_from_slice(b"RF64");
    long.splice(data..data, *b"LIST\x03\0\0\0abc\0");
    assert_eq!(wav(&long).unwrap(), wanted, "with a note of odd length");
}

#[test]
fn non_wav_input_is_rejected_with_its_format_name() {
    for (bytes, words) in [
        (&b"ID3\x04\0"[..], "an MP3 file"),
        (b"\xff\xfb\x90\x64", "an MP3 file"),
        (b"\xff\xf1\x50\x80", "an AAC file"),
        (b"OggS\0\x02", "an Ogg file"),
        (b"\x1a\x45\xdf\xa3\x9f", "a WebM"),
        (b"\0\0\0\x20ftypM4A ", "an MP4 file"),
        (b"RIFF\0\0\0\0AVI LIST", "an AVI file"),
        (b"Good morning.\r\n", "text"),
        (b"\x01\x02\x03", "an unknown file type"),
    ] {
        let error = wav(bytes).unwrap_err().to_string();
        assert!(error.contains(words) && error.contains("ffmpeg"), "{error}");
    }
}

#[test]
fn unreadable_wav_reports_the_reason() {
    let whole = file(16_000, 1, KINDS[1]);
    let changed = |at: usize, bytes: &[u8]| {
        let mut file = whole.clone();
        file[at..at + bytes.len()].copy_from_slice(bytes);
        wav(&file).unwrap_err()
    };
    assert_eq!(wav(b"").unwrap_err(), AudioError::Empty);
    assert_eq!(wav(&whole[..44]).unwrap_err(), AudioError::Empty);
    assert!(matches!(wav(&whole[..30]).unwrap_err(), AudioError::Damaged(_)));
    assert_eq!(changed(20, &[6, 0]), AudioError::Coding { format: 6, bits: 16 });
    assert!(matches!(changed(22, &[3, 0]), AudioError::Damaged(_) | AudioError::Coding { .. }));
    assert!(matches!(changed(22, &[0, 0]), AudioError::Damaged(_)), "no channels");
    assert_eq!(changed(24, &4_000_u32.to_le_bytes()), AudioError::Rate(4_000));
    let mut long = file(8_000, 1, KINDS[0]);
    long.resize(44 + 8_000 * 3_601, 128);
    long[40..44].copy_from_slice(&u32::MAX.to_le_bytes());
    assert_eq!(wav(&long).unwrap_err(), AudioError::Long(61));
}

#[test]
fn corrupt_wav_header_does_not_panic() {
    let whole = &file(16_000, 2, KINDS[2])[..200];
    for at in 0..80 {
        for value in [0, 1, 2, 0x7f, 0x80, 0xfe, 0xff] {
            let mut file = whole.to_vec();
            file[at] = value;
            drop(wav(&file));
            drop(wav(&file[..at]));
        }
    }
}

#[test]
fn wav_round_trips() {
    let samples = wav(&file(16_000, 1, KINDS[1])).unwrap();
    assert_eq!(wav(&to_wav(&samples)).unwrap(), samples);
    assert_eq!(wav(&to_wav(&[2.0, -2.0])).unwrap(), [32_767.0 / 32_768.0, -1.0]);
}

#[test]
fn resampling_is_independent_of_chunk_size_and_does_not_drift() {
    for rate in [8_000, 11_025, 16_000, 22_050, 44_100, 48_000, 192_000] {
        let samples = tone(rate, 440.0, 1.5);
        let whole = resampled(rate, &samples, samples.len());
        assert_eq!(whole.len(), 24_000, "{rate}");
        for piece in [1, 37, 16_384] {
            assert_eq!(resampled(rate, &samples, piece), whole, "{rate} in pieces of {piece}");
        }
        let (begin, end) = (distance(&whole[..8_000]), distance(&whole));
        assert!(end < 0.05 && end - begin < 0.001, "{rate}: {begin} becomes {end}");
    }
}

#[test]
fn resampling_removes_frequencies_above_nyquist() {
    for rate in [44_100, 48_000, 96_000] {
        let left = resampled(rate, &tone(rate, 9_000.0, 0.5), 4_096);
        let loudest = left[200..7_800].iter().fold(0.0_f32, |most, sample| most.max(sample.abs()));
        assert!(loudest < 0.001, "{rate}: {loudest}");
    }
}
