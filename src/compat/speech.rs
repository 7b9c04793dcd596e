//! The released paths of `greenroom::speech`.

pub use crate::compat::refusals::refusal;
pub use greenroom_inference::speech::{
    GAP_TEXT, PASSAGE_SECONDS_MAX, Passage, RATE, TranscribedWord, TranscribedWord as Word,
    Transcription as Heard, Transcription, TranscriptionOptions, TranscriptionOptions as Wish,
};

pub use self::{
    audio as sound, install as models, remote as outside, scheduler as desk, vad as ear,
    whisper as model,
};
pub mod audio {
    pub use greenroom_inference::speech::audio::{
        AudioError, AudioError as BadSound, RATE_MAX, RATE_MIN, RECORDING_SECONDS_MAX,
        is_compressed, to_wav, wav,
    };
}
pub mod decoder_process {
    pub use greenroom_inference::compat::DecoderError;
    pub use greenroom_inference::speech::decoder_process::{DecoderProcess, run_child};
}
pub mod diarization {
    pub use greenroom_inference::speech::diarization::{VoiceAnalyser, VoiceStatistics, assign};
}
pub mod install {
    pub use greenroom_inference::models::speech::{
        FOLDER, InstalledModelError, InstalledModelError as Unusable,
        InstalledSpeechModel as Installed, InstalledSpeechModel, current, folder, install,
        install_published,
    };
    pub use greenroom_inference::models::{ModelInstallError, ModelInstallError as NotInstalled};
}
pub mod recording {
    pub use greenroom_inference::speech::recording::{COMPRESSED_SECONDS_MAX, Recording};
}
pub mod remote {
    pub use greenroom_inference::speech::remote::{
        RemoteSpeechError as Failure, RemoteSpeechError, RemoteTranscriber as Outside,
        RemoteTranscriber, SendTranscription as Ask, SendTranscription,
        TranscriptionRequest as Request, TranscriptionRequest, TranscriptionResponse as Answer,
        TranscriptionResponse,
    };
}
pub mod scheduler {
    pub use greenroom_inference::scheduler::{
        SpeechMetrics as Figures, SpeechMetrics, TranscriberState as State, TranscriberState,
        TranscriptionError, TranscriptionError as Unread, TranscriptionScheduler as Desk,
        TranscriptionScheduler,
    };
}
pub mod sentences {
    pub use greenroom_inference::speech::sentences::{Sentence, split};
}
pub mod terms {
    pub use greenroom_inference::speech::terms::prompt;
}
pub mod transcript_file {
    pub use greenroom_formats::transcript_file::{
        TranscriptFileError, TranscriptLine, UNKNOWN_SPEAKER, one_line, parse,
    };
}
pub mod vad {
    pub use greenroom_inference::speech::vad::{
        AudioProblem, AudioProblem as Trouble, SpeechSegmenter as Ear, SpeechSegmenter, passages,
    };
}
pub mod whisper {
    pub use greenroom_inference::speech::whisper::{
        ModelFileError, ModelFileError as Unreadable, WhisperInfo as About, WhisperInfo,
        WhisperModel as Model, WhisperModel, inspect as look,
    };
}
