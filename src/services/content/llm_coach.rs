//! Has the LLM coach an answer: after the local check, or alone where no local model runs.
//!
//! **Invariant:** the local model never waits for the LLM, and whatever goes wrong with the LLM, the
//! local result is stored.
//!
//! **Invariant:** an answer from before the LLM was set up goes to it only at its author's request.

use std::sync::Arc;
use std::time::Duration;

use greenroom_clients::llm::LlmClient;
use greenroom_domain::interviews::content_check::{Content, PointStatus};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_feedback::{Checked, CoachMaterial, CoachReply, can_coach};
use greenroom_store::Fault;
use tokio::sync::Semaphore;

use super::job::ContentJob;
use super::{llm, llm_judge, local_model};
use crate::app::{App, SharedApp};
use crate::llm::Llm;

/// Answers that the LLM coaches at once: half of `pools::CHATS`, so that people can still ask it.
pub(super) const TURNS: usize = 2;

/// How long a local result waits for a turn. A class that outruns the LLM gets the local coach.
const TURN_WAIT: Duration = Duration::from_secs(10);

/// A request may take this many times `chat.timeout`, because its reply is several times longer
/// than those that the setting is for,
pub(super) const TIMEOUTS_AFTER_LOCAL: u32 = 2;

/// and this many where the person has no other feedback to wait for.
pub(super) const TIMEOUTS_ALONE: u32 = 4;

/// Whether a local result goes to the LLM before it is stored. The reply to a follow-up and a
/// telling do not: they get no advice of their own.
pub(super) fn is_wanted(app: &App, job: &ContentJob, local: &Checked) -> bool {
    let is_answer = job.kind == InterviewKind::Practice && job.subject.follows.is_none();
    is_answer && !job.subject.input.is_telling && llm_for(app, job).is_some() && can_coach(local)
}

/// The LLM, unless the answer is older. Without a local model, such an answer is queued only on
/// request ([`super::queue_time`]).
fn llm_for<'a>(app: &'a App, job: &ContentJob) -> Option<Llm<'a>> {
    let is_known = job.answered_at >= crate::llm::since(app) || local_model::stamp(app).is_none();
    llm(app).filter(|_| is_known)
}

/// Stores a local result, with the LLM's coaching if that comes in time.
pub(super) async fn add_and_store(
    app: SharedApp,
    job: ContentJob,
    local: Checked,
    turns: Arc<Semaphore>,
) -> Result<(), Fault> {
    let turn = tokio::time::timeout(TURN_WAIT, turns.acquire_owned()).await;
    if turn.is_err()
        && let Some(client) = llm(&app)
    {
        record(&client, &job, Err("busy"));
    }

    let mut checked = local;
    if let Some(client) = llm_for(&app, &job).filter(|_| turn.is_ok()) {
        let points = checked.content.points.iter().enumerate();
        let open = points.filter(|(_, point)| point.status != PointStatus::Covered);
        let material = material(&job, &checked.content).with_open_points(open.map(|(at, _)| at));
        if let Some((material, reply)) =
            ask(&app, &client, &job, material, TIMEOUTS_AFTER_LOCAL).await
        {
            checked = reply.join(&material, &client.model, checked);
            record(&client, &job, advice_in(&checked));
        }
    }
    drop(turn);

    job.store(&app, Some(checked)).await
}

/// The LLM's own result for a practice answer; `None` if it gives none. The person ticks the facts
/// of a telling instead, because an LLM may accept a changed figure.
pub(super) async fn alone(app: &App, job: &ContentJob) -> Option<Checked> {
    let client = llm_for(app, job)
        .filter(|_| job.kind == InterviewKind::Practice && !job.subject.input.is_telling)?;
    let unchecked = job.analysis.content.as_ref()?;

    let (material, reply) =
        ask(app, &client, job, material(job, unchecked), TIMEOUTS_ALONE).await?;
    let checked = reply.alone(&material, &client.model, unchecked);
    record(&client, job, advice_in(&checked));
    Some(checked)
}

/// Whether the praise or the step has passed the checks.
fn advice_in(checked: &Checked) -> Result<(), &'static str> {
    let coaching = checked.detail.coaching.as_deref();
    let has_advice = coaching.is_some_and(|it| it.praise.is_some() || it.step.is_some());
    if has_advice { Ok(()) } else { Err("misquoted") }
}

/// Counts an answer for the Integrations page. The reply to a follow-up gets no advice anyway.
fn record(client: &LlmClient, job: &ContentJob, outcome: Result<(), &'static str>) {
    if job.subject.follows.is_some() {
        return;
    }
    if let Err(reason) = outcome {
        tracing::warn!(reason, "the LLM did not coach an answer");
    }
    client.outcomes.record(outcome);
}

fn material(job: &ContentJob, content: &Content) -> CoachMaterial {
    let question = job.subject.input.question.as_deref().unwrap_or_default();
    let points = content.points.iter().map(|point| point.text.as_str());
    CoachMaterial::new(question, points, &job.subject.input.answer)
        .with_reference(job.subject.input.rubric.reference.clone())
}

/// The reply, with all that was sent.
async fn ask(
    app: &App,
    client: &LlmClient,
    job: &ContentJob,
    mut material: CoachMaterial,
    timeouts: u32,
) -> Option<(CoachMaterial, CoachReply)> {
    // Only advice needs the job, and the reply to a follow-up gets none.
    if job.subject.follows.is_none() {
        let added =
            llm_judge::with_job(app, client, material, job.owner, job.subject.brief.as_ref()).await;
        material = added.inspect_err(|fault| tracing::error!(%fault, "cannot read a CV")).ok()?;
    }

    let reply = llm_judge::ask(client, &material, timeouts).await;
    let reply = reply.inspect_err(|reason| record(client, job, Err(*reason)));
    Some((material, reply.ok()?))
}
