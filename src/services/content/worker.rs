//! Background worker. The leader checks pending answers with a model and stores the results.
//!
//! **Invariant:** an answer is saved and scored without a model first. A model that fails leaves
//! that result in place.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use greenroom_cluster::LeaderLocation;
use greenroom_domain::analysis::Analysis;
use greenroom_domain::coaching::CoachingCommand;
use greenroom_domain::command::{CommandOutcome, ContentCheck, Envelope};
use greenroom_domain::content_detail::ContentDetail;
use greenroom_domain::id::{AnswerId, PersonId};
use greenroom_domain::interview::InterviewKind;
use greenroom_domain::refusal::RefusalCode;
use greenroom_domain::schema_version::COACHING;
use greenroom_feedback::{Checked, ContentModels, check_reply, nearest_questions};
use greenroom_insight::{AnswerInput, Engine};
use greenroom_room::attempts::QuestionAttempts;
use greenroom_runtime::pool::Requester;
use greenroom_store::Fault;
use greenroom_store::query;
use greenroom_store::query::content_check::PendingCheck;

use super::{llm_judge, local_model};
use crate::app::{App, SharedApp};
use crate::content::{checker_since, llm};
use crate::jobs::report;

/// The pause when the queue is empty. A check takes seconds, so this adds little.
const POLL: Duration = Duration::from_millis(250);

/// The pause when this node has no model or does not lead, and after a failed write.
const IDLE: Duration = Duration::from_secs(2);

const MODEL_FAILED: &str = "the content model failed; run `greenroom model install content`";

/// Everything that checking one answer needs.
#[derive(Clone)]
struct ContentJob {
    input: AnswerInput,
    analysis: Analysis,
    /// The engine with the calibration that scored the answer.
    engine: Engine,
    kind: InterviewKind,
    /// For the reply to a follow-up question: the answer before it.
    follows: Option<String>,
    /// The revision of key points that were chosen after the answer.
    revision: Option<u32>,
}

/// Runs until the node stops. Sends each interview with a new result to `reports`.
pub async fn run(app: SharedApp, reports: report::ReportQueue) {
    // When each person in the queue was last served, so that one cannot hold up the others.
    let mut served: HashMap<PersonId, Instant> = HashMap::new();
    while !app.is_stopping() {
        local_model::unload_if_idle(&app);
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
            preload(&app).await;
            tokio::time::sleep(POLL).await;
            continue;
        };
        served.insert(next.person, Instant::now());
        let stored = check_and_store(&app, next).await;
        app.content.verdicts().clear();
        match stored {
            // If the channel is full, the next sweep finds the stale report.
            Ok(()) => drop(reports.try_send(next.interview)),
            Err(fault) => {
                tracing::warn!(%fault, answer = %next.answer, "a content check was not stored");
                tokio::time::sleep(IDLE).await;
            }
        }
    }
}

/// Loads the models before the first answer needs them. With an LLM they are only a fallback.
async fn preload(app: &SharedApp) {
    // The first search encodes the built-in questions, which the check for relevance needs too.
    let warm_up = |models: &ContentModels| nearest_questions(Some(models), "Why?");
    if app.content.take_expected()
        && llm(app).is_none()
        && let Err(error) = local_model::run(app, Requester::NODE, warm_up).await
    {
        tracing::error!(error, "{MODEL_FAILED}");
    }
}

async fn check_and_store(app: &SharedApp, next: PendingCheck) -> Result<(), Fault> {
    // Its owner may have deleted the answer, which also takes it off the queue.
    let Some(job) = load(app, next).await? else { return Ok(()) };
    let (analysis, detail) = match check(app, next.answer, &job).await {
        Some(Checked { content, detail }) => {
            (job.engine.calibration().rescore(&job.analysis, content), Some(detail))
        }
        None => (job.analysis, None),
    };
    let (answer, analysis) = (next.answer, Box::new(analysis));
    let command = if job.kind == InterviewKind::Practice && app.has_schema(COACHING).await? {
        CoachingCommand::StoreCheck { answer, analysis, detail, revision: job.revision }.into()
    } else {
        ContentCheck::Done { answer, analysis }.into()
    };
    match app.replica.propose_command(Envelope::own(app.replica.now(), command)).await {
        Ok(CommandOutcome::Refused { refusal }) if refusal.code == RefusalCode::NotFound => Ok(()),
        // After a conflict the answer is still queued, with the key points that were chosen since.
        Ok(CommandOutcome::Refused { refusal }) if refusal.code != RefusalCode::ConflictState => {
            Err(Fault::plain(refusal.to_string()))
        }
        Ok(_) => Ok(()),
        Err(unavailable) => Err(Fault::plain(unavailable.to_string())),
    }
}

/// Checks with the LLM in a practice, and falls back to the local model.
async fn check(app: &SharedApp, answer: AnswerId, job: &ContentJob) -> Option<Checked> {
    let unchecked = job.analysis.content.as_ref()?;
    // There is no task for an answer that is empty or not English.
    job.engine.content_task(&job.input)?;
    let without_detail = |content| Checked { content, detail: ContentDetail::default() };
    if let Some(llm_client) = llm(app).filter(|_| job.kind == InterviewKind::Practice) {
        match llm_judge::ask(llm_client, &job.input, unchecked).await {
            Ok(content) => return Some(without_detail(content)),
            Err(reason) => tracing::warn!(reason, "the LLM did not check an answer"),
        }
    }
    let (shared, ContentJob { engine, input, kind, follows, .. }) = (app.clone(), job.clone());
    let work = move |models: &ContentModels| {
        let progress = |point, verdict| {
            shared.content.verdicts().insert((answer, point), verdict);
            local_model::yield_to_speech(&shared);
        };
        local_model::yield_to_speech(&shared);
        match (kind, follows) {
            // Warnings are coaching. They must not take evidence from a candidate's answer.
            (InterviewKind::Live, _) => Ok(models.check_live(&engine, &input)?.map(without_detail)),
            (_, Some(first_answer)) => check_reply(models, &engine, &input, &first_answer),
            (_, None) => greenroom_feedback::check(models, &engine, &input, &progress),
        }
    };
    let checked = local_model::run(app, Requester::NODE, work).await;
    checked.inspect_err(|error| tracing::error!(error, "{MODEL_FAILED}")).ok()??
}

async fn load(app: &App, next: PendingCheck) -> Result<Option<ContentJob>, Fault> {
    let analyser = app.analyst.clone();
    let read = move |db: &query::Connection| {
        let Some(room) = query::room::load(db, next.interview)? else { return Ok(None) };
        // First, so that a choice of key points between the reads makes the result stale.
        let revision = query::coaching::check_revision(db, next.answer)?;
        let answers = query::interview::answers(db, next.interview)?;
        let Some(answer) = answers.iter().find(|item| item.id == next.answer).cloned() else {
            return Ok(None);
        };
        let point = QuestionAttempts::load(db, next.interview)?.point(answer.question_id);
        let first = point.and_then(|(of, _)| answers.iter().find(|item| item.question_id == of));
        let follows = first.map(|first| first.text.clone());
        let analysis = answer.analysis.ok_or_else(|| Fault::plain("the answer was erased"))?;
        let scored_with = analyser.calibrations.find(db, &analysis.calibration.version)?;
        let scored_with = scored_with.map_or_else(|| analyser.calibrations.in_force(db), Ok)?;
        let input = AnswerInput {
            question: Some(answer.question),
            asks: room.question(answer.question_id).and_then(|question| room.asks(question)),
            answer: answer.text,
            rubric: analyser.rubrics.find(db, &room, answer.question_id)?.rubric(),
            ..AnswerInput::default()
        };
        Ok(Some((input, analysis, scored_with, room.plan.kind, follows, revision)))
    };
    let found = app.replica.read(read).await?;
    Ok(found.map(|(input, analysis, engine, kind, follows, revision)| ContentJob {
        input,
        analysis,
        engine,
        kind,
        follows,
        revision,
    }))
}
