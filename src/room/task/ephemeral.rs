//! Ephemeral frames, which are relayed and never stored: partial text and WebRTC signalling.

use std::sync::Arc;

use greenroom_domain::id::{ConnectionId, PersonId, QuestionId};
use greenroom_domain::interview::{InterviewKind, InterviewState};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::room_rules::declined;
use greenroom_insight::{Engine, StopSignal};
use greenroom_store::{Fault, query};
use serde_json::value::RawValue;

use super::RoomLoop;
use crate::build_command::AnswerAnalyser;
use crate::connections::RosterEntry;
use crate::live_feedback::PartialFeedback;
use crate::protocol;
use crate::send_queue::FrameTopic;

impl RoomLoop {
    pub(super) fn partial(
        &mut self,
        from: ConnectionId,
        by: PersonId,
        on: Option<QuestionId>,
        text: &str,
    ) {
        match self.unheard(by) {
            Some(refusal) => self.roster.answer(from, protocol::refused(None, &refusal)),
            None => self.show(from, by, on, text, text),
        }
    }

    /// Why a person's partial text may not be shown now, if it may not.
    pub(super) fn unheard(&self, by: PersonId) -> Option<Refusal> {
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
        whole: &str,
    ) {
        // A frame can name any id, so accept only this room's questions.
        self.begun.extend(on.filter(|question| self.room.question(*question).is_some()));
        let frame: Arc<str> = protocol::partial(by, on, text).into();
        self.roster.whisper(FrameTopic::Partial(by), &frame, |id, _| id != from);
        if self.room.plan.kind == InterviewKind::Practice {
            let intensity = self.roster.get(from).map_or(0, |c| c.assist_intensity);
            // The new text includes the old one, so replace it.
            self.sketch = Some(self.coach.sketch(&self.room, (by, on), whole, intensity));
            self.look();
        }
    }

    /// Analyses the newest partial answer off the loop, one at a time.
    fn look(&mut self) {
        if self.looking.is_some() {
            return;
        }
        let Some(sketch) = self.sketch.take() else { return };
        let AnswerAnalyser { desk, calibrations, .. } = self.registry.analyst().clone();
        self.looking = Some(Box::pin(async move {
            let by = sketch.by;
            let engine = move |db: &query::Connection| calibrations.in_force(db);
            let look = move |engine: Engine, stop: &StopSignal| sketch.look(&engine.until(stop));
            desk.compute_from(Some(by), engine, look).await
        }));
    }

    /// Sends the meters and any hint to their person.
    pub(super) fn seen(&mut self, seen: Result<PartialFeedback, Fault>) {
        self.looking = None;
        match seen {
            Ok(seen) => {
                let own = |_, connection: &RosterEntry| connection.person == seen.by;
                let hint = self.coach.hint(&self.room, &seen);
                let meters: Arc<str> = seen.meters.as_str().into();
                self.roster.whisper(FrameTopic::Meters(seen.on), &meters, own);
                if let Some(hint) = hint {
                    self.registry.metrics().hints.inc();
                    self.roster.whisper(FrameTopic::Single, &hint.into(), own);
                }
            }
            Err(fault) => {
                let interview = self.room.plan.id;
                tracing::error!(%fault, %interview, "cannot analyse a partial answer");
            }
        }
        self.look();
    }

    /// Sets a person's assistance level, overriding what their connections had set.
    pub(super) fn assist(&mut self, person: PersonId, intensity: u8) {
        if self.room.plan.owner == person {
            self.coach.intensity = intensity;
        }
        self.roster.assist(person, intensity);
    }

    pub(super) fn signal(&self, from: ConnectionId, by: PersonId, to: PersonId, data: &RawValue) {
        if self.room.part(to).is_none() {
            let refusal = Refusal::not_found("member");
            self.roster.answer(from, protocol::refused(None, &refusal));
            return;
        }
        let frame = protocol::signal(by, data).into();
        self.roster.whisper(FrameTopic::Single, &frame, |_, c| c.person == to);
    }
}
