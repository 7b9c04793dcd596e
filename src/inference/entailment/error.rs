//! Why an entailment model cannot be used.

/// A missing, unsupported or damaged model. Each message gives the cause and the next step.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ModelError {
    /// A file is not there or cannot be opened.
    #[error(
        "{path} cannot be read: {why}; a content model is a folder with config.json, \
         tokenizer.json and model.safetensors, and `greenroom model install content` downloads one"
    )]
    Missing {
        /// The file.
        path: String,
        /// What the operating system reports.
        why: String,
    },
    /// It is another kind of model.
    #[error(
        "this model is not supported: {0}; use a DeBERTa-v3 model for natural language inference, \
         such as the one that `greenroom model install content` downloads"
    )]
    Unsupported(String),
    /// A file is cut off or does not match the others.
    #[error("{file} is damaged: {why}; install the model again")]
    Damaged {
        /// The file's name in the model's folder.
        file: &'static str,
        /// What is wrong with it.
        why: String,
    },
    /// The caller no longer wants the result. See [`super::interruption`].
    #[error("the check was interrupted")]
    Interrupted,
}
