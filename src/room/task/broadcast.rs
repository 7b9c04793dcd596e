//! Applies committed events to the room and broadcasts them in order.

use std::sync::Arc;
use std::time::Duration;

use greenroom_domain::id::{ConnectionId, PersonId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room;
use greenroom_domain::limit;
use greenroom_domain::practice::RETRY;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_runtime::pool::Requester;
use greenroom_store::query::interviews::event::StoredEvent;
use greenroom_store::{Fault, query};
use tokio::time::Instant;

use super::{RoomLoop, speech};
use crate::disconnect::reconnect_delay_ms;
use crate::event_buffer::EventRing;
use crate::live_feedback::LiveCoach;
use crate::protocol::CloseReason;
use crate::send_queue::SendQueue;
use crate::task_messages::RoomCommit;
use crate::{event_replay, view};

impl RoomLoop {
    pub(super) async fn take(&mut self, commit: RoomCommit) {
        match commit {
            RoomCommit::Events(events) => self.take_events(&events).await,
            RoomCommit::Edit(edit) => self.relay_edit(&edit),
        }
    }

    /// Handles the queued commits. Those of a proposal are sent before its outcome.
    pub(super) async fn take_pending(&mut self) {
        while let Ok(commit) = self.commits.try_recv() {
            self.take(commit).await;
        }
    }

    async fn take_events(&mut self, events: &[Event]) {
        for event in events {
            if event.seq <= self.room.last_seq {
                continue;
            }
            if event.seq > self.room.last_seq + 1 {
                if let Err(fault) = self.fill_gap().await {
                    let interview = self.room.plan.id;
                    tracing::error!(%fault, %interview, "a room cannot reload its missed events");
                    self.roster.dismiss(CloseReason::LeaderChanged, || Some(1_000), |_| true);
                }
                break;
            }
            room::fold(&mut self.room, event);
            match StoredEvent::from_event(event) {
                Ok(stored) => self.broadcast(&stored),
                Err(fault) => tracing::error!(%fault, "an event cannot be written as JSON"),
            }
            match &event.what {
                EventKind::MemberAdded { .. } => self.reload_names().await,
                EventKind::Asked { because: Some(why), .. } if why.rule == RETRY => {
                    self.reload_coach().await;
                }
                EventKind::AnswerDeleted { .. } => self.reload_coach().await,
                _ => {}
            }
            self.follow(&event.what);
        }
        self.close_if_over();
    }

    /// Handles an erasure. A deleted room closes its connections; a changed one is reloaded, so
    /// that no erased data stays in memory.
    pub(super) fn erased(&mut self, now: Option<&room::Room>) {
        self.ring = EventRing::default();
        let Some(now) = now else {
            self.roster.dismiss(CloseReason::Removed, || None, |_| true);
            self.stale = true;
            return;
        };
        let (current, reloaded) = (&self.room, now);
        if current.members != reloaded.members || current.plan != reloaded.plan {
            self.roster.dismiss(
                CloseReason::LeaderChanged,
                || Some(reconnect_delay_ms()),
                |_| true,
            );
            self.stale = true;
        }
    }

    /// Continues a connection from `cursor`: from the ring buffer if possible, else from the store.
    pub(super) fn caught_up(&mut self, id: ConnectionId, cursor: u64) {
        let head = self.room.last_seq;
        let Some(connection) = self.roster.get_mut(id) else { return };
        connection.cursor = cursor;
        if let Some(frames) = self.ring.after(cursor, head) {
            for (seq, frame) in frames {
                if connection.outbox.event(frame).is_err() {
                    break;
                }
                connection.cursor = seq;
            }
        }
        if connection.cursor == head {
            connection.live = true;
            self.close_if_over();
        } else {
            let (cursor, outbox) = (connection.cursor, connection.outbox.clone());
            self.feed(id, cursor, outbox);
        }
    }

    fn feed(&self, id: ConnectionId, cursor: u64, outbox: SendQueue) {
        let (replica, interview) = (self.registry.replica().clone(), self.room.plan.id);
        let (upto, room) = (self.room.last_seq, self.mailbox.clone());
        let feed = event_replay::run(replica, interview, id, cursor, upto, outbox, room);
        tokio::spawn(Requester::current().during(feed));
    }

    /// Reloads the members' names, for those who join later.
    async fn reload_names(&mut self) {
        let room = self.room.clone();
        match self.registry.replica().read(move |db| view::names(db, &room)).await {
            Ok(names) => self.names = names,
            Err(fault) => {
                let interview = self.room.plan.id;
                tracing::error!(%fault, %interview, "the members' names could not be read");
            }
        }
    }

    /// Reloads the earlier answers, so that no hint quotes one that was deleted or is being retried.
    async fn reload_coach(&mut self) {
        let (room, interview) = (self.room.clone(), self.room.plan.id);
        match self.registry.replica().read(move |db| LiveCoach::read(db, &room)).await {
            Ok(coach) => self.coach = coach,
            Err(fault) => tracing::error!(%fault, %interview, "the answers could not be read"),
        }
    }

    /// Makes reconnecting clients read from the store, if this person owns the room.
    pub(super) fn forget_events_of(&mut self, owner: PersonId) {
        if self.room.is_owner(owner) {
            self.ring = EventRing::default();
        }
    }

    /// Reads what was missed from the store.
    async fn fill_gap(&mut self) -> Result<(), Fault> {
        let (interview, from) = (self.room.plan.id, self.room.last_seq);
        let read = move |db: &query::Connection| {
            let Some(room) = query::interviews::room::load(db, interview)? else {
                return Err(Fault::plain("the interview no longer exists"));
            };
            let names = view::names(db, &room)?;
            let mut events: Vec<StoredEvent> = Vec::new();
            // Bounded by the events that an interview can have.
            loop {
                let cursor = events.last().map_or(from, |event| event.seq);
                let page =
                    query::interviews::event::after(db, interview, cursor, limit::EVENTS_PAGE)?;
                if page.is_empty() {
                    return Ok((room, names, events));
                }
                events.extend(page);
            }
        };
        let (room, names, events) = self.registry.replica().read(read).await?;
        self.room = room;
        self.names = names;
        for event in &events {
            self.broadcast(event);
        }
        let members = self.room.members.clone();
        self.roster.dismiss(CloseReason::Removed, || None, |c| !members.contains_key(&c.person));
        Ok(())
    }

    fn broadcast(&mut self, event: &StoredEvent) {
        let started_at = std::time::Instant::now();
        let frame: Arc<str> = event.json("\"type\":\"event\",").into();
        if matches!(&*event.kind, "transcript.removed" | "transcript.attributed" | "answer.deleted")
        {
            // The buffer may have the lines as they were.
            self.ring = EventRing::default();
        }
        self.ring.push(event.seq, frame.clone());
        for id in self.roster.broadcast(event.seq, &frame) {
            if let Some(connection) = self.roster.get(id) {
                self.feed(id, connection.cursor, connection.outbox.clone());
            }
        }
        self.registry.metrics().fanout.observe(started_at.elapsed().as_secs_f64());
    }

    /// Applies an event's side effects to the connections.
    fn follow(&mut self, what: &EventKind) {
        if self.room.state.is_over() {
            let over = Refusal::new(
                RefusalCode::RoomClosed,
                "the interview is over; audio is no longer accepted",
            );
            self.roster.stop_audio_streams(&over, |_| true);
        }
        match what {
            EventKind::Said { question_id: Some(question), .. } => {
                self.begun.insert(*question);
            }
            EventKind::Answered { text, .. } if self.room.plan.kind == InterviewKind::Practice => {
                self.coach.add_answer(text);
            }
            EventKind::MemberRemoved { person_id } => {
                let person = *person_id;
                self.roster.dismiss(CloseReason::Removed, || None, |c| c.person == person);
                self.presence_changed();
            }
            EventKind::MemberAdded { person_id, .. } if self.declined.contains(person_id) => {
                self.roster.stop_audio_streams(&speech::other_participant_declined(), |_| true);
            }
            EventKind::Reset {} => {
                self.begun.clear();
                (self.deadline, self.waited) = (None, false);
                self.arm_idle_timer();
                let undone = Refusal::conflict("the start was undone; the interview has not begun");
                self.roster.stop_audio_streams(&undone, |_| true);
            }
            EventKind::Finished {} => {
                self.deadline = Some(Instant::now() + Duration::from_secs(limit::GOODBYE_SECONDS));
            }
            _ => {}
        }
    }
}
