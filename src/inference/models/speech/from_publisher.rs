//! Installs a Parakeet or Whisper model from the files that its publisher ships.

use std::io::{self, Read};
use std::path::Path;

use greenroom_config::models::{ModelOrigin, WEIGHTS, read_json};
use sha2::{Digest, Sha256};

use super::{InstalledSpeechModel, ModelInstallError, install_checked};
use crate::speech::parakeet::{self, Int8Converter};
use crate::speech::whisper::ModelFileError;
use crate::speech::whisper::convert::{GgmlConverter, WhisperConfig};

/// Passes a file through and hashes it.
struct HashingReader<'a, R> {
    source: R,
    hash: &'a mut Sha256,
}

/// Converts the model while it is read. `open` returns one of the publisher's files by name. The
/// checksums of `origin` are those of these files; the installed file has another.
pub fn install_published<R: Read>(
    folder: &Path,
    origin: &ModelOrigin,
    mut open: impl FnMut(&'static str) -> io::Result<R>,
) -> Result<InstalledSpeechModel, ModelInstallError> {
    let mut json = |name| {
        let bytes = open(name).and_then(read_json).map_err(ModelInstallError::BrokeOff)?;
        verify(origin, name, &Sha256::digest(&bytes)).map(|()| bytes)
    };
    let config = json("config.json")?;
    let whisper =
        (!parakeet::is_config(&config)).then(|| WhisperConfig::parse(&config)).transpose()?;
    let tokenizer = json("tokenizer.json")?;
    let mut hash = Sha256::new();
    let source = open(WEIGHTS).map_err(ModelInstallError::BrokeOff)?;
    let source = HashingReader { source, hash: &mut hash };
    let converted: Box<dyn Read> = match whisper {
        Some(config) => Box::new(GgmlConverter::new(&config, &tokenizer, source)?),
        None => Box::new(
            Int8Converter::new(&config, &tokenizer, source).map_err(ModelFileError::Damaged)?,
        ),
    };
    let received = super::stage(folder, converted, None)?;
    verify(origin, WEIGHTS, &hash.finalize())?;
    install_checked(folder, received, &origin.from)
}

fn verify(origin: &ModelOrigin, file: &str, digest: &[u8]) -> Result<(), ModelInstallError> {
    let found: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    super::verify(origin.sha256_of(file), &found)
}

impl<R: Read> Read for HashingReader<'_, R> {
    fn read(&mut self, to: &mut [u8]) -> io::Result<usize> {
        let length = self.source.read(to)?;
        self.hash.update(&to[..length]);
        Ok(length)
    }
}
