//! The LLM that an admin set up in the browser.

use serde::{Deserialize, Serialize};

use crate::time::Time;

/// An LLM server, which coaches every practice answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LlmSettings {
    /// The base URL, without a trailing slash.
    pub url: String,
    /// The model's name.
    pub model: String,
    /// The API key, encrypted with a key of the cluster.
    pub sealed_key: Option<String>,
    /// Whether it also receives what the job asks for, and the CV.
    pub send_job: bool,
    /// When this URL was first saved. Practices that ended earlier are not sent unasked.
    pub since: Time,
}
