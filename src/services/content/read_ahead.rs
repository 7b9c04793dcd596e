//! Background worker. Reads a practice's draft for its key points while the person pauses, so that
//! the check of the same text starts with those verdicts.
//!
//! **Invariant:** it delays no other work. It has the lowest priority, takes no turn at the models,
//! and stops after the current layer of a pass when they are needed or the draft changes.
//!
//! **Invariant:** a draft and its verdicts stay in this node's memory, and go to no LLM.

use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_feedback::PausedCheck;
use greenroom_inference::entailment::interruption;
use greenroom_inference::scheduler::CpuPriority;
use greenroom_room::hub::Draft;
use greenroom_store::{Fault, query};

use super::local_model::{self, ModelHealth};
use super::subject::{CheckSubject, QuestionText, checker_version};
use crate::app::{App, SharedApp};

/// How often an unread draft is looked at.
const POLL: Duration = Duration::from_millis(50);

/// How often old verdicts are dropped while there is none.
const IDLE: Duration = Duration::from_secs(10);

/// Runs until the node stops.
pub(super) async fn run(app: SharedApp) {
    // The app owns the hub, which owns the callback.
    let weak = Arc::downgrade(&app);
    app.hub.on_draft(Box::new(move |draft| {
        if let Some(app) = weak.upgrade() {
            app.content.drafts.set(draft, Instant::now());
        }
    }));

    let drafts = &app.content.drafts;
    while !app.is_stopping() {
        if let Some(draft) = drafts.next(Instant::now())
            && !app.content.is_busy()
        {
            // The check of the answer meets the same error, and reports it.
            let is_done = read(&app, &draft).await.unwrap_or(true);
            if is_done {
                drafts.forget_text(&draft);
            }
        }

        let pause = if drafts.has_unread() { POLL } else { IDLE };
        tokio::select! {
            () = drafts.added.notified() => {}
            () = tokio::time::sleep(pause) => {}
            () = app.stopping() => return,
        }
    }
}

/// Returns false if the draft should be tried again.
async fn read(app: &SharedApp, draft: &Arc<Draft>) -> Result<bool, Fault> {
    // Before the models, so that no verdict of an older model gets a newer one's fingerprint.
    let checker = checker_version(app);
    if checker.is_none() || local_model::health(app) != ModelHealth::Healthy {
        return Ok(true);
    }
    let Some(models) = local_model::in_memory(app) else {
        app.content.expect_answer();
        return Ok(false);
    };
    let Some(subject) = load(app, draft.clone()).await? else { return Ok(true) };

    let (app, draft) = (app.clone(), draft.clone());
    let work = move || {
        if subject.input.is_telling || !subject.has_task() {
            return Ok(true);
        }

        let drafts = &app.content.drafts;
        let fingerprint = subject.fingerprint(checker.as_deref(), None);
        let keep = |found: &PausedCheck| {
            drafts.keep(draft.person, fingerprint, found.clone());
            app.metrics.points_read_ahead.inc();
        };
        let (shared, read) = (app.clone(), draft.clone());
        let may_go_on = move || {
            local_model::yield_to_speech(&shared);
            shared.content.drafts.is_current(&read) && !shared.content.is_busy()
        };

        let mut found = drafts.found(draft.person, fingerprint).unwrap_or_default();
        let CheckSubject { engine, input, .. } = &subject;
        let read_points = || found.read_ahead(&models, engine, input, subject.setting(), &keep);
        interruption::run_while(may_go_on, read_points).map(|ended| ended.is_some())
    };
    let result = CpuPriority::Background.spawn(work).await.map_err(Fault::plain)?;
    result.map_err(|error| Fault::plain(error.to_string()))
}

/// `None` if the question has an answer by now, or is gone.
async fn load(app: &App, draft: Arc<Draft>) -> Result<Option<CheckSubject>, Fault> {
    let analyser = app.analyser.clone();
    let read = move |db: &query::Connection| {
        let Some(room) = query::interviews::room::load(db, draft.interview)? else {
            return Ok(None);
        };
        let Some(question) = room.question(draft.question).filter(|it| it.answer_id.is_none())
        else {
            return Ok(None);
        };

        let text = QuestionText {
            question_id: question.id,
            question: question.text.clone(),
            text: draft.text.clone(),
        };
        let answers = query::interviews::interview::answers(db, draft.interview)?;
        let engine = analyser.calibrations.in_force(db)?;
        CheckSubject::load(db, &analyser.rubrics, &room, &answers, engine, text).map(Some)
    };
    app.replica.read(read).await
}
