//! One answer's check: reading its input, running a stage on this node, and storing the result.

use greenroom_domain::command::{CommandOutcome, ContentCheck, Envelope};
use greenroom_domain::id::{AnswerId, InterviewId, PersonId};
use greenroom_domain::interviews::analysis::Analysis;
use greenroom_domain::interviews::content_check::Content;
use greenroom_domain::interviews::content_detail::ContentDetail;
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::practice::coaching::CoachingCommand;
use greenroom_domain::refusal::RefusalCode;
use greenroom_domain::schema_version::FINDINGS;
use greenroom_domain::time::Time;
use greenroom_feedback::{CheckStage, Checked, ContentModels, PausedCheck, Verdict, check_stage};
use greenroom_inference::entailment::ModelError;
use greenroom_runtime::pool::Requester;
use greenroom_store::{Fault, query};

use super::subject::{CheckSubject, QuestionText, checker_version};
use super::{answer_attempts, local_model};
use crate::app::{App, SharedApp};
use crate::content_state::drafts::Fingerprint;

/// Everything that checking one answer needs.
#[derive(Clone)]
pub(super) struct ContentJob {
    pub(super) interview: InterviewId,
    pub(super) answer: AnswerId,
    pub(super) answered_at: Time,
    /// The revision of key points that were chosen after the answer.
    pub(super) revision: Option<u32>,
    pub(super) owner: PersonId,
    pub(super) subject: CheckSubject,
    pub(super) analysis: Analysis,
    pub(super) kind: InterviewKind,
}

impl ContentJob {
    /// `None` if the answer is not in this node's state.
    pub(super) async fn load(
        app: &App,
        interview: InterviewId,
        id: AnswerId,
    ) -> Result<Option<ContentJob>, Fault> {
        let analyser = app.analyser.clone();
        let read = move |db: &query::Connection| {
            let Some(room) = query::interviews::room::load(db, interview)? else { return Ok(None) };
            // First, so that a choice of key points between the reads makes the result stale.
            let revision = query::practice::coaching::check_revision(db, id)?;
            let answers = query::interviews::interview::answers(db, interview)?;
            let Some(answer) = answers.iter().find(|item| item.id == id).cloned() else {
                return Ok(None);
            };
            let analysis = answer.analysis.ok_or_else(|| Fault::plain("the answer was erased"))?;
            let engine = analyser.calibrations.find(db, &analysis.calibration.version)?;
            let engine = engine.map_or_else(|| analyser.calibrations.in_force(db), Ok)?;
            let text = QuestionText {
                question_id: answer.question_id,
                question: answer.question,
                text: answer.text,
            };
            let subject = CheckSubject::load(db, &analyser.rubrics, &room, &answers, engine, text)?;
            let (owner, kind) = (room.plan.owner, room.plan.kind);
            Ok(Some(ContentJob {
                interview,
                answer: id,
                answered_at: answer.at,
                revision,
                owner,
                subject,
                analysis,
                kind,
            }))
        };
        app.replica.read(read).await
    }

    pub(super) fn fingerprint(&self, app: &App) -> Fingerprint {
        self.subject.fingerprint(checker_version(app).as_deref(), self.revision)
    }

    /// False for an answer that is empty or not English.
    pub(super) fn has_task(&self) -> bool {
        self.analysis.content.is_some() && self.subject.has_task()
    }

    /// Runs the next stage with this node's model; `None` if it has none.
    pub(super) async fn run_stage(
        &self,
        app: &SharedApp,
        paused: Option<PausedCheck>,
    ) -> Result<Option<CheckStage>, String> {
        let (shared, job) = (app.clone(), self.clone());
        let work = move |models: &ContentModels| -> Result<CheckStage, ModelError> {
            let progress = |point: usize, verdict: Verdict| {
                shared.content.add_verdict(job.answer, job.revision, point, verdict);
                local_model::yield_to_speech(&shared);
            };
            local_model::yield_to_speech(&shared);
            let check = || -> Result<CheckStage, ModelError> {
                let CheckSubject { engine, input, .. } = &job.subject;
                // Warnings are coaching. They must not take evidence from a candidate's answer.
                if job.kind == InterviewKind::Live {
                    let content = models.check_live(engine, input)?;
                    return Ok(CheckStage::Done(content.map(without_detail)));
                }
                if input.is_telling {
                    let checked = models.check_telling(engine, input, &progress)?;
                    return Ok(CheckStage::Done(checked));
                }
                check_stage(models, engine, input, job.subject.setting(), paused.clone(), &progress)
            };

            let twice = || check().or_else(|_| check());
            let Some(result) = answer_attempts::run(&shared, job.answer, twice) else {
                tracing::error!(answer = %job.answer, "an answer's check keeps killing the node");
                return Ok(CheckStage::Done(None));
            };

            // An answer that fails twice with a model that works would fail for ever.
            result.or_else(|error| {
                models.self_test()?;
                tracing::error!(%error, answer = %job.answer, "an answer cannot be checked");
                Ok(CheckStage::Done(None))
            })
        };
        let stage = local_model::run(app, Requester::NODE, work).await?;
        if matches!(stage, Some(CheckStage::Done(Some(_)))) {
            app.metrics.content_checks.inc();
        }
        Ok(stage)
    }

    /// Takes the answer off the queue. Without a result it keeps its analysis.
    pub(super) async fn store(self, app: &App, checked: Option<Checked>) -> Result<(), Fault> {
        let (analysis, detail) = match checked {
            Some(Checked { content, mut detail }) => {
                // A node of the last release would store the check without them.
                if !app.has_schema(FINDINGS).await? {
                    detail = detail.without_findings();
                }
                (self.subject.engine.calibration().rescore(&self.analysis, content), Some(detail))
            }
            None => (self.analysis, None),
        };
        let (answer, analysis) = (self.answer, Box::new(analysis));
        let command = if self.kind == InterviewKind::Practice {
            CoachingCommand::StoreCheck { answer, analysis, detail, revision: self.revision }.into()
        } else {
            ContentCheck::Done { answer, analysis }.into()
        };
        match app.replica.propose_command(Envelope::own(app.replica.now(), command)).await {
            Ok(CommandOutcome::Refused { refusal }) => match refusal.code {
                // The answer was deleted or has a result, or it is queued with other key points.
                RefusalCode::NotFound | RefusalCode::ConflictState => Ok(()),
                _ => Err(Fault::plain(refusal.to_string())),
            },
            Ok(_) => Ok(()),
            Err(unavailable) => Err(Fault::plain(unavailable.to_string())),
        }
    }
}

fn without_detail(content: Content) -> Checked {
    Checked { content, detail: ContentDetail::default() }
}
