//! Background worker. The leader hands the stages of pending checks to the nodes, itself included,
//! and stores the results.
//!
//! **Invariant:** an answer is saved and scored without a model first. A model that fails leaves
//! that result in place, and the answer in the queue.
//!
//! **Invariant:** an answer stays in the replicated queue until its whole result is stored.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_cluster::LeaderLocation;
use greenroom_config::models::ModelKind;
use greenroom_feedback::{CheckStage, Checked, ContentModels, PausedCheck, nearest_questions};
use greenroom_runtime::pool::Requester;
use greenroom_store::Fault;
use greenroom_store::query::interviews::content_check::PendingCheck;
use tokio::sync::Semaphore;
use tokio::task::{self, JoinSet};

use super::job::ContentJob;
use super::local_model::{self, ModelHealth};
use super::schedule::{Checkpoint, Schedule, StageOutcome, Takes};
use super::{llm_coach, outage, peers, read_ahead};
use crate::app::{App, SharedApp};
use crate::content::llm;
use crate::content_state::drafts::Fingerprint;
use crate::jobs::report;

/// How often the queue is read. A new answer wakes an idle worker at once.
const POLL: Duration = Duration::from_millis(250);

/// The pause when this node has no model or does not lead, and after a failed write.
const IDLE: Duration = Duration::from_secs(2);

/// How long another node gets no work after it failed or declined, plus the time that this cost.
const PEER_BACKOFF: Duration = Duration::from_secs(10);

/// The stages that are running, one on each node at most.
#[derive(Default)]
struct Dispatcher {
    schedule: Schedule,
    tasks: JoinSet<Result<Reached, Fault>>,
    running: HashMap<task::Id, RunningStage>,
    /// The checks whose local result is with the LLM. They hold up no node.
    coached: HashMap<task::Id, PendingCheck>,
    llm_turns: LlmTurns,
    /// When each node that has failed gets work again.
    backoff: HashMap<u64, Instant>,
    /// Of this node's model.
    health: ModelHealth,
}

struct LlmTurns(Arc<Semaphore>);

impl Default for LlmTurns {
    fn default() -> LlmTurns {
        LlmTurns(Arc::new(Semaphore::new(llm_coach::TURNS)))
    }
}

/// How a task ended.
enum Reached {
    Stage(StageOutcome),
    /// A local result that goes to the LLM before it is stored.
    Coaching(Box<(ContentJob, Checked)>),
}

#[derive(Clone, Copy)]
struct RunningStage {
    check: PendingCheck,
    node: u64,
    can_pause: bool,
    started: Instant,
}

/// Runs until the node stops. Sends each interview with a new result to `reports`.
pub async fn run(app: SharedApp, reports: report::ReportQueue) {
    peers::listen(&app);
    outage::restore(&app);
    tokio::spawn(read_ahead::run(app.clone()));

    let mut dispatcher = Dispatcher::default();
    while !app.is_stopping() {
        local_model::unload_if_idle(&app);
        crate::llm::follow(&app).await;
        dispatcher.watch_model(&app).await;
        let pause = match pending(&app).await {
            Ok(queue) => {
                let pause = if queue.is_some() { POLL } else { IDLE };
                let is_idle = queue.as_ref().is_some_and(Vec::is_empty);
                if is_idle && app.content.take_expected() {
                    preload(&app, false).await;
                }
                dispatcher.start_stages(&app, queue.unwrap_or_default()).await;
                pause
            }
            Err(fault) => {
                tracing::error!(%fault, "pending content checks could not be read");
                IDLE
            }
        };
        if let Some(stored) = dispatcher.wait(&app, pause).await {
            // If the channel is full, the next sweep finds the stale report.
            let _ = reports.try_send(stored.interview);
        }
    }
}

/// The oldest pending answers; `None` if this node does not lead or cannot check.
async fn pending(app: &App) -> Result<Option<Vec<PendingCheck>>, Fault> {
    if app.replica.leader_location() != LeaderLocation::Here {
        return Ok(None);
    }
    super::queue(app).await
}

/// Loads the models before an answer needs them, or to see whether they work again.
async fn preload(app: &SharedApp, is_retry: bool) {
    let warm_up = move |models: &ContentModels| {
        if is_retry {
            return models.self_test();
        }
        // The first search encodes the built-in questions, which the check for relevance needs too.
        nearest_questions(Some(models), "Why?").map(drop)
    };
    if let Err(error) = local_model::run(app, Requester::NODE, warm_up).await {
        tracing::warn!(error, "the content model was not loaded");
    }
}

impl Dispatcher {
    /// Tries a broken model again when that is due. A follower with one gets no work to try it on.
    async fn watch_model(&mut self, app: &SharedApp) {
        if local_model::health(app) == ModelHealth::RetryDue {
            preload(app, true).await;
        }
        let before = std::mem::replace(&mut self.health, local_model::health(app));
        if before != ModelHealth::Healthy && self.health == ModelHealth::Healthy {
            self.schedule.forget_failures();
        }

        if let Err(fault) = outage::update(app).await {
            tracing::warn!(%fault, "the outage of the content model was not recorded");
        }
    }

    /// Gives each free node a stage. The leader is first, so that the others load their models only
    /// under load.
    async fn start_stages(&mut self, app: &SharedApp, mut queue: Vec<PendingCheck>) {
        queue.retain(|item| self.coached.values().all(|coached| coached.answer != item.answer));

        let is_broken = self.health != ModelHealth::Healthy;
        let (own_share, peer_share) = match (is_broken, llm(app).is_some()) {
            // An LLM is one server, which more callers would not make faster.
            (false, true) if local_model::stamp(app).is_none() => (Some(Takes::Any), None),
            (false, _) => (Some(Takes::Any), Some(Takes::Unfailed)),
            (true, false) => (None, Some(Takes::Any)),
            (true, true) => (Some(Takes::Any), Some(Takes::Failed)),
        };
        let is_shared = (is_broken || !queue.is_empty()) && peer_share.is_some();
        self.schedule.set_queue(queue);
        self.backoff.retain(|_, until| *until > Instant::now());

        let mut peers = if is_shared { app.replica.responsive_peers() } else { Vec::new() };
        if is_broken {
            let healthy = app.replica.models().healthy_peers(ModelKind::Content);
            peers.retain(|node| healthy.contains(node) && !self.backoff.contains_key(node));
        }
        app.content.set_stalled(is_broken && peers.is_empty());

        let peers = peers.into_iter().map(|node| (node, peer_share));
        for (node, share) in [(app.replica.node(), own_share)].into_iter().chain(peers) {
            let is_free = !self.backoff.contains_key(&node)
                && self.running.values().all(|stage| stage.node != node);
            if let Some(takes) = share.filter(|_| is_free)
                && let Some((check, checkpoint)) = self.schedule.start(takes)
            {
                let started = Instant::now();
                let stage = RunningStage { check, node, can_pause: is_shared, started };
                let task = self.tasks.spawn(run_stage(app.clone(), stage, checkpoint));
                self.running.insert(task.id(), stage);
            }
        }

        let mut waits = self.schedule.waits();
        waits.extend(self.coached.values().map(|check| (check.answer, None)));
        app.content.set_waits(waits, |answer| self.schedule.keeps_failing(answer));
    }

    /// Waits for a stage to end, or for `pause`. Returns the check if its result was stored.
    async fn wait(&mut self, app: &SharedApp, pause: Duration) -> Option<PendingCheck> {
        let is_idle = pause < IDLE && self.running.is_empty();
        let ended = tokio::select! {
            () = app.hub.answered(), if is_idle => return None,
            Some(ended) = self.tasks.join_next_with_id() => ended,
            () = tokio::time::sleep(pause) => return None,
        };
        let (id, result) =
            ended.unwrap_or_else(|panic| (panic.id(), Err(Fault::plain(panic.to_string()))));
        if let Some(check) = self.coached.remove(&id) {
            let Err(fault) = result else { return Some(check) };
            tracing::warn!(%fault, answer = %check.answer, "a content check will be retried");
            self.schedule.end(check.answer, StageOutcome::Failed, Duration::ZERO);
            self.backoff.insert(app.replica.node(), Instant::now() + IDLE);
            return None;
        }

        let RunningStage { check, node, started, .. } = self.running.remove(&id)?;
        let took = started.elapsed();
        let reached = result.unwrap_or_else(|fault| {
            tracing::warn!(%fault, node, answer = %check.answer, "a content check will be retried");
            let backoff = if node == app.replica.node() { IDLE } else { PEER_BACKOFF + took };
            self.backoff.insert(node, Instant::now() + backoff);
            Reached::Stage(StageOutcome::Failed)
        });
        let outcome = match reached {
            Reached::Stage(outcome) => outcome,
            Reached::Coaching(result) => {
                self.schedule.end(check.answer, StageOutcome::Stored, took);
                self.start_coaching(app, check, *result);
                return None;
            }
        };

        let is_stored = matches!(outcome, StageOutcome::Stored);
        self.schedule.end(check.answer, outcome, took);
        is_stored.then_some(check)
    }

    fn start_coaching(
        &mut self,
        app: &SharedApp,
        check: PendingCheck,
        (job, local): (ContentJob, Checked),
    ) {
        let coach = llm_coach::add_and_store(app.clone(), job, local, self.llm_turns.0.clone());
        let task = async { coach.await.map(|()| Reached::Stage(StageOutcome::Stored)) };
        self.coached.insert(self.tasks.spawn(task).id(), check);
    }
}

async fn run_stage(
    app: SharedApp,
    stage: RunningStage,
    checkpoint: Option<Checkpoint>,
) -> Result<Reached, Fault> {
    let PendingCheck { interview, answer, .. } = stage.check;
    // Its owner may have deleted the answer, which also takes it off the queue.
    let Some(job) = ContentJob::load(&app, interview, answer).await? else {
        return Ok(Reached::Stage(StageOutcome::Stored));
    };
    let fingerprint = job.fingerprint(&app);
    let paused = checkpoint.filter(|(of, _)| *of == fingerprint).map(|(_, paused)| paused);
    let paused = paused.or_else(|| verdicts_of_draft(&app, &job, fingerprint));
    let reached = if !job.has_task() {
        CheckStage::Done(None)
    } else if stage.node != app.replica.node() {
        peers::run_stage_on(&app, stage.node, &job, paused).await.map_err(Fault::plain)?
    } else if !has_local_model(&app)
        && let Some(checked) = llm_coach::alone(&app, &job).await
    {
        CheckStage::Done(Some(checked))
    } else {
        match run_here(&app, &job, paused).await? {
            CheckStage::Paused(paused) if !stage.can_pause => {
                // Another model may have been installed in between.
                run_here(&app, &job, (job.fingerprint(&app) == fingerprint).then_some(paused))
                    .await?
            }
            reached => reached,
        }
    };
    match reached {
        CheckStage::Paused(paused) => {
            for (point, verdict) in paused.verdicts().into_iter().enumerate() {
                app.content.add_verdict(answer, job.revision, point, verdict);
            }
            Ok(Reached::Stage(StageOutcome::Paused((fingerprint, paused))))
        }
        CheckStage::Done(Some(local)) if llm_coach::is_wanted(&app, &job, &local) => {
            Ok(Reached::Coaching(Box::new((job, local))))
        }
        CheckStage::Done(checked) => {
            job.store(&app, checked).await.map(|()| Reached::Stage(StageOutcome::Stored))
        }
    }
}

/// What was read ahead, if the answer's text was a draft.
fn verdicts_of_draft(app: &App, job: &ContentJob, fingerprint: Fingerprint) -> Option<PausedCheck> {
    let found = app.content.drafts.found(job.owner, fingerprint)?;
    app.metrics.points_reused.inc_by(found.verdicts().len() as u64);
    Some(found)
}

fn has_local_model(app: &App) -> bool {
    local_model::stamp(app).is_some() && local_model::health(app) == ModelHealth::Healthy
}

async fn run_here(
    app: &SharedApp,
    job: &ContentJob,
    paused: Option<PausedCheck>,
) -> Result<CheckStage, Fault> {
    match job.run_stage(app, paused).await.map_err(Fault::plain)? {
        Some(reached) => Ok(reached),
        // The LLM gave no result, and there is no model to wait for.
        None if llm(app).is_some() => Ok(CheckStage::Done(None)),
        None => Err(Fault::plain("the content model was removed")),
    }
}
