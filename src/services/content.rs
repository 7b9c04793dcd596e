//! Background checks of answers against their rubric, by the local model and the operator's LLM.

mod llm_judge;
pub mod local_model;
pub mod worker;

use greenroom_clients::llm::LlmClient;

use crate::app::App;

/// The LLM, if the operator lets it read answers.
pub fn llm(app: &App) -> Option<&LlmClient> {
    app.chat.as_ref().filter(|llm| llm.reads)
}
