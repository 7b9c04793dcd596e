//! Background checks of answers against their rubric, by the local model and the operator's LLM.

mod job;
mod llm_judge;
pub mod local_model;
mod peers;
mod schedule;
pub mod worker;

use greenroom_clients::llm::LlmClient;
use greenroom_domain::time::Time;

use crate::app::App;

/// The LLM, if the operator lets it read answers.
pub fn llm(app: &App) -> Option<&LlmClient> {
    app.chat.as_ref().filter(|llm| llm.reads)
}

/// Since when practice answers can be checked here; `None` without a model or an LLM. The LLM is a
/// setting, so it came no later than the node's start.
pub fn checker_since(app: &App) -> Option<Time> {
    let model = local_model::installed(app).map(|model| model.at);
    model.into_iter().chain(llm(app).map(|_| app.started_at)).min()
}
