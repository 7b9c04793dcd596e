//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use greenroom_runtime::pool::Requester;

use crate::scheduler::TranscriptionScheduler;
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
