//! Errors from loading a speech model file.

use thiserror::Error;

/// Why a model file cannot be loaded. Each message gives the cause and the next step.
#[derive(Debug, Error)]
pub enum ModelFileError {
    /// An I/O error.
    #[error("the model cannot be read: {0}")]
    Io(#[from] std::io::Error),
    /// The file is not a Whisper model.
    #[error(
        "this is {0}, not a Whisper model in whisper.cpp's format; use the single file whose name \
         begins with `ggml-`, for example `ggml-tiny.en.bin`"
    )]
    Foreign(&'static str),
    /// The file is truncated.
    #[error("the file ends before {0} is complete; download or copy it again")]
    Short(String),
    /// A tensor has an unsupported format.
    #[error(
        "`{tensor}` has an unsupported format (ggml type {kind}); use the same model as f16, \
         q8_0, q5_1, q5_0, q4_1 or q4_0"
    )]
    Kind {
        /// The tensor.
        tensor: String,
        /// Its ggml type id.
        kind: u32,
    },
    /// The contents are invalid.
    #[error("the file is damaged: {0}; download it again and compare its SHA-256")]
    Damaged(String),
}
