//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

use std::{fs::File, io};

use greenroom_domain::compat::Refusal;
use greenroom_runtime::pool::Requester;

use crate::scheduler::TranscriptionScheduler;
use crate::speech::Passage;
use crate::speech::decoder_process::{self, DecoderProcess};
use crate::speech::remote::SendTranscription;
use crate::speech::vad::{AudioProblem, SpeechSegmenter};

#[doc(hidden)]
impl TranscriptionScheduler {
    /// Now [`Self::with_http_client`].
    pub fn with_way_out(self, send: SendTranscription) -> TranscriptionScheduler {
        self.with_http_client(send)
    }

    /// Now [`Self::is_remote`].
    pub fn is_outside(&self) -> bool {
        self.is_remote()
    }

    /// Now [`Self::backlog_s`].
    pub fn behind_s(&self, requester: Requester) -> f64 {
        self.backlog_s(requester)
    }
}

#[doc(hidden)]
impl SpeechSegmenter {
    /// Now [`Self::problem`].
    pub fn trouble(&self) -> Option<AudioProblem> {
        self.problem()
    }

    /// Now [`Self::received_s`].
    pub fn heard_s(&self) -> f64 {
        self.received_s()
    }
}

#[doc(hidden)]
impl DecoderProcess {
    /// Now [`Self::from_bytes`].
    pub async fn start(file: &[u8]) -> Result<DecoderProcess, DecoderError> {
        Ok(Self::from_bytes(file).await?)
    }

    /// Now [`Self::from_file`].
    pub async fn start_on_file(file: File) -> Result<DecoderProcess, DecoderError> {
        Ok(Self::from_file(file).await?)
    }

    /// Now [`Self::read_passage`].
    pub async fn next_passage(&mut self) -> Result<Option<Passage>, DecoderError> {
        Ok(self.read_passage().await?)
    }
}

#[derive(Debug)]
pub enum DecoderError {
    Refused(Refusal),
    Process(io::Error),
}

impl From<decoder_process::DecoderError> for DecoderError {
    fn from(error: decoder_process::DecoderError) -> Self {
        match error {
            decoder_process::DecoderError::Refused(refusal) => Self::Refused(refusal.into()),
            decoder_process::DecoderError::Process(error) => Self::Process(error),
        }
    }
}

impl From<io::Error> for DecoderError {
    fn from(error: io::Error) -> Self {
        Self::Process(error)
    }
}
