//! Background worker. The leader checks pending answers with a model and stores the results.
//!
//! **Invariant:** an answer is saved and scored without a model first. A model that fails leaves
//! that result in place.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use greenroom_cluster::LeaderLocation;
use greenroom_domain::analysis::Analysis;
use greenroom_domain::command::{Command, CommandOutcome, ContentCheck, Envelope};
use greenroom_domain::content_check::Content;
use greenroom_domain::id::PersonId;
use greenroom_domain::interview::InterviewKind;
use greenroom_insight::{AnswerInput, Engine};
use greenroom_store::Fault;
use greenroom_store::query;
use greenroom_store::query::content_check::PendingCheck;

use super::llm_judge;
use super::local_model::{self, LocalModel};
use crate::app::{App, SharedApp};
use crate::content::{checker_since, llm};
use crate::jobs::report;

/// The pause when the queue is empty. A check takes about a second, so this adds little.
const POLL: Duration = Duration::from_millis(250);

/// The pause when this node has no model or does not lead, and after a failed write.
const IDLE: Duration = Duration::from_secs(2);

/// The model takes several hundred megabytes, and is unloaded after this long without an answer.
const UNLOAD_AFTER: Duration = Duration::from_secs(10 * 60);

/// Everything that checking one answer needs.
struct ContentJob {
    input: AnswerInput,
    analysis: Analysis,
    /// The engine with the calibration that scored the answer.
    engine: Engine,
    kind: InterviewKind,
}

/// Runs until the node stops. Sends each interview with a new result to `reports`.
pub async fn run(app: SharedApp, reports: report::ReportQueue) {
    let (mut model, mut last_used) = (LocalModel::default(), Instant::now());
    // When each person in the queue was last served, so that one cannot hold up the others.
    let mut served: HashMap<PersonId, Instant> = HashMap::new();
    while !app.is_stopping() {
        if last_used.elapsed() > UNLOAD_AFTER {
            model.unload();
        }
        let has_model = local_model::installed(&app).is_some();
        let is_leader = app.replica.leader_location() == LeaderLocation::Here;
        let Some(since) = checker_since(&app).filter(|_| is_leader) else {
            tokio::time::sleep(IDLE).await;
            continue;
        };
        let now = app.replica.now();
        let read = move |db: &query::Connection| {
            query::content_check::pending_since(db, now, since, !has_model)
        };
        let queue = app.replica.read(read).await.unwrap_or_else(|fault| {
            tracing::error!(%fault, "pending content checks could not be read");
            Vec::new()
        });
        served.retain(|person, _| queue.iter().any(|item| item.person == *person));
        let Some(next) = queue.into_iter().min_by_key(|item| served.get(&item.person).copied())
        else {
            tokio::time::sleep(POLL).await;
            continue;
        };
        last_used = Instant::now();
        served.insert(next.person, last_used);
        match check_and_store(&app, &mut model, next).await {
            // If the channel is full, the next sweep finds the stale report.
            Ok(()) => drop(reports.try_send(next.interview)),
            Err(fault) => {
                tracing::warn!(%fault, answer = %next.answer, "a content check was not stored");
                tokio::time::sleep(IDLE).await;
            }
        }
    }
}

async fn check_and_store(
    app: &App,
    model: &mut LocalModel,
    next: PendingCheck,
) -> Result<(), Fault> {
    let job = load(app, next).await?.ok_or_else(|| Fault::plain("the answer was deleted"))?;
    let analysis = match check(app, model, &job).await {
        Some(content) => job.engine.calibration().rescore(&job.analysis, content),
        None => job.analysis,
    };
    let step = ContentCheck::Done { answer: next.answer, analysis: Box::new(analysis) };
    let envelope = Envelope::own(app.replica.now(), Command::CheckContent(Box::new(step)));
    match app.replica.propose_command(envelope).await {
        Ok(CommandOutcome::Refused { refusal }) => Err(Fault::plain(refusal.to_string())),
        Ok(_) => Ok(()),
        Err(unavailable) => Err(Fault::plain(unavailable.to_string())),
    }
}

/// Checks with the LLM in a practice, and falls back to the local model.
async fn check(app: &App, model: &mut LocalModel, job: &ContentJob) -> Option<Content> {
    let unchecked = job.analysis.content.as_ref()?;
    // There is no task for an answer that is empty or not English.
    job.engine.content_task(&job.input)?;
    if let Some(llm_client) = llm(app).filter(|_| job.kind == InterviewKind::Practice) {
        match llm_judge::ask(llm_client, &job.input, unchecked).await {
            Ok(content) => return Some(content),
            Err(reason) => tracing::warn!(reason, "the LLM did not check an answer"),
        }
    }
    model.check(app, job.engine.clone(), job.input.clone(), job.kind).await.unwrap_or_else(
        |error| {
            tracing::error!(
                error,
                "the content model failed; run `greenroom model install content`"
            );
            None
        },
    )
}

async fn load(app: &App, next: PendingCheck) -> Result<Option<ContentJob>, Fault> {
    let analyser = app.analyst.clone();
    let read = move |db: &query::Connection| {
        let Some(room) = query::room::load(db, next.interview)? else { return Ok(None) };
        let mut answers = query::interview::answers(db, next.interview)?.into_iter();
        let Some(answer) = answers.find(|item| item.id == next.answer) else { return Ok(None) };
        let Some(analysis) = answer.analysis else { return Ok(None) };
        let scored_with = analyser.calibrations.find(db, &analysis.calibration.version)?;
        let scored_with = scored_with.map_or_else(|| analyser.calibrations.in_force(db), Ok)?;
        let input = AnswerInput {
            question: Some(answer.question),
            asks: room.question(answer.question_id).and_then(|question| room.asks(question)),
            answer: answer.text,
            rubric: analyser.rubrics.find(db, &room, answer.question_id)?.rubric(),
            ..AnswerInput::default()
        };
        Ok(Some((input, analysis, scored_with, room.plan.kind)))
    };
    let found = app.replica.read(read).await?;
    Ok(found.map(|(input, analysis, engine, kind)| ContentJob { input, analysis, engine, kind }))
}
