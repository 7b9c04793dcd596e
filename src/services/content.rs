//! Background checks of answers against their rubric, by the local model and the operator's LLM.

mod answer_attempts;
mod job;
mod llm_coach;
pub mod llm_judge;
pub mod llm_trial;
pub mod local_model;
mod outage;
mod peers;
mod read_ahead;
mod schedule;
mod subject;
pub mod worker;

use greenroom_domain::limit;
use greenroom_domain::time::Time;
use greenroom_store::query::interviews::content_check::PendingCheck;
use greenroom_store::{Fault, query};

use crate::app::App;
use crate::llm::Llm;

/// The LLM, if it may read every answer.
pub fn llm(app: &App) -> Option<Llm<'_>> {
    crate::llm::current(app).filter(|llm| llm.reads)
}

/// Since when practice answers can be checked here; `None` without a model or an LLM.
pub fn checker_since(app: &App) -> Option<Time> {
    let model = local_model::stamp(app).map(|model| model.at);
    let since = model.into_iter().chain(llm(app).map(|_| crate::llm::since(app))).min()?;
    Some(app.content.outage().map_or(since, |outage| outage.checker_since.min(since)))
}

/// The time by which old answers leave the queue. It pauses while the model is broken.
pub fn queue_time(app: &App) -> Time {
    let now = app.replica.now();
    if llm(app).is_some() && local_model::stamp(app).is_none() {
        // All answers from before the LLM count as old, because their authors were not told of it.
        return now.max(Time(crate::llm::since(app).0 + limit::CONTENT_PENDING_MS));
    }
    app.content.outage().map_or(now, |outage| outage.began_at.min(now))
}

/// How many answers wait because no node can load the model, up to the queue's lookahead.
pub async fn answers_waiting(app: &App) -> Result<usize, Fault> {
    if !app.content.is_stalled() {
        return Ok(0);
    }
    Ok(queue(app).await?.map_or(0, |queue| queue.len()))
}

/// The oldest pending answers; `None` without a model or an LLM.
async fn queue(app: &App) -> Result<Option<Vec<PendingCheck>>, Fault> {
    let Some(since) = checker_since(app) else { return Ok(None) };
    let now = queue_time(app);
    let practice_only = local_model::stamp(app).is_none();
    let read = move |db: &query::Connection| {
        query::interviews::content_check::pending_since(db, now, since, practice_only)
    };
    app.replica.read(read).await.map(Some)
}
