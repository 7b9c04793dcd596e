//! Ephemeral frames, which are relayed and never stored: partial text and WebRTC signalling.

use std::sync::Arc;

use greenroom_domain::id::{ConnectionId, PersonId, QuestionId};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState};
use greenroom_domain::interviews::room_rules::declined;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_insight::{Engine, StopSignal};
use greenroom_store::{Fault, query};
use serde_json::value::RawValue;

use super::RoomLoop;
use crate::build_command::AnswerAnalyser;
use crate::connections::RosterEntry;
use crate::live_feedback::PartialFeedback;
use crate::protocol;
use crate::registry::Draft;
use crate::send_queue::FrameTopic;

impl RoomLoop {
    pub(super) fn partial(
        &mut self,
        from: ConnectionId,
        by: PersonId,
        on: Option<QuestionId>,
        text: &str,
    ) {
        match self.speech_refusal(by) {
            Some(refusal) => self.roster.send_reply(from, protocol::refused(None, &refusal)),
            None => {
                self.show(from, by, on, text, text);
                self.report_draft(by, on, text);
            }
        }
    }

    /// Only the page's own text is reported, also for speech, because the page submits the answer.
    fn report_draft(&self, person: PersonId, on: Option<QuestionId>, text: &str) {
        if self.room.plan.kind == InterviewKind::Practice
            && self.room.is_owner(person)
            && let Some(question) = on
            && let Some(callback) = self.registry.on_draft.get()
        {
            let interview = self.room.plan.id;
            callback(Draft { person, interview, question, text: text.trim().to_owned() });
        }
    }

    /// Why a person's partial text may not be shown now, if it may not.
    pub(super) fn speech_refusal(&self, by: PersonId) -> Option<Refusal> {
        match (may(by, AccessRequest::Room(RoomPermission::Say, &self.room)), self.room.state) {
            (Err(refusal), _) => Some(refusal),
            (_, InterviewState::Live) if self.declined.contains(&by) => Some(declined()),
            (_, InterviewState::Live) => None,
            (_, state) if state.is_over() => {
                Some(Refusal::new(RefusalCode::RoomClosed, "the interview is over"))
            }
            _ => Some(Refusal::conflict("the interview has not begun; its owner starts it")),
        }
    }

    /// Relays partial text to the others. In a practice, also analyses the whole answer so far.
    pub(super) fn show(
        &mut self,
        from: ConnectionId,
        by: PersonId,
        on: Option<QuestionId>,
        text: &str,
        full_text: &str,
    ) {
        // A frame can name any id, so accept only this room's questions.
        self.begun.extend(on.filter(|question| self.room.question(*question).is_some()));
        let frame: Arc<str> = protocol::partial(by, on, text).into();
        self.roster.send_ephemeral(FrameTopic::Partial(by), &frame, |id, _| id != from);
        if self.room.plan.kind == InterviewKind::Practice {
            let intensity = self.roster.get(from).map_or(0, |c| c.assist_intensity);
            // The new text includes the old one, so replace it.
            self.pending_feedback =
                Some(self.coach.request_for(&self.room, (by, on), full_text, intensity));
            self.analyse_partial();
        }
    }

    /// Analyses the newest partial answer off the loop, one at a time.
    fn analyse_partial(&mut self) {
        if self.running_feedback.is_some() {
            return;
        }
        let Some(request) = self.pending_feedback.take() else { return };
        let AnswerAnalyser { pool, calibrations, .. } = self.registry.analyser().clone();
        self.running_feedback = Some(Box::pin(async move {
            let by = request.by;
            let engine = move |db: &query::Connection| calibrations.in_force(db);
            let analyse = move |engine: Engine, stop: &StopSignal| {
                request.analyse_partial(&engine.until(stop))
            };
            pool.compute_from(Some(by), engine, analyse).await
        }));
    }

    /// Sends the meters and any hint to their person.
    pub(super) fn on_feedback(&mut self, feedback: Result<PartialFeedback, Fault>) {
        self.running_feedback = None;
        match feedback {
            Ok(feedback) => {
                let own = |_, connection: &RosterEntry| connection.person == feedback.by;
                let hint = self.coach.hint(&self.room, &feedback);
                let meters: Arc<str> = feedback.meters.as_str().into();
                self.roster.send_ephemeral(FrameTopic::Meters(feedback.on), &meters, own);
                if let Some(hint) = hint {
                    self.registry.metrics().hints.inc();
                    self.roster.send_ephemeral(FrameTopic::Single, &hint.into(), own);
                }
            }
            Err(fault) => {
                let interview = self.room.plan.id;
                tracing::error!(%fault, %interview, "cannot analyse a partial answer");
            }
        }
        self.analyse_partial();
    }

    /// Sets a person's assistance level, overriding what their connections had set.
    pub(super) fn assist(&mut self, person: PersonId, intensity: u8) {
        if self.room.plan.owner == person {
            self.coach.intensity = intensity;
        }
        self.roster.assist(person, intensity);
    }

    /// Tells the other interviewers to read the notebook again.
    pub(super) fn announce_notebook(&self, author: PersonId) {
        let notes = AccessRequest::Room(RoomPermission::Note, &self.room);
        self.roster.send_ephemeral(FrameTopic::Single, &r#"{"type":"notebook"}"#.into(), |_, c| {
            c.person != author && may(c.person, notes).is_ok()
        });
    }

    pub(super) fn signal(&self, from: ConnectionId, by: PersonId, to: PersonId, data: &RawValue) {
        if self.room.part(to).is_none() {
            let refusal = Refusal::not_found("member");
            self.roster.send_reply(from, protocol::refused(None, &refusal));
            return;
        }
        let frame = protocol::signal(by, data).into();
        self.roster.send_ephemeral(FrameTopic::Single, &frame, |_, c| c.person == to);
    }
}
