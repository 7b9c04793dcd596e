//! The rooms in memory and what they share. The hub adds rooms; a room's loop removes its own.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use greenroom_cluster::Replica;
use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_runtime::telemetry::metrics::Metrics;
use tokio::sync::mpsc;

use super::build_command::AnswerAnalyser;
use super::task_messages::{RoomCommit, RoomInput};

/// The configurable settings of rooms.
#[derive(Clone, Copy, Debug)]
pub struct RoomSettings {
    /// Frames a second that one socket may send.
    pub frames_per_second: u32,
}

/// What the owner of a practice has typed or said so far. It has no `Debug`, so it cannot be logged.
#[derive(PartialEq, Eq)]
pub struct Draft {
    /// The owner.
    pub person: PersonId,
    /// The practice.
    pub interview: InterviewId,
    /// The question that it answers.
    pub question: QuestionId,
    /// The whole text, trimmed as the page would submit it.
    pub text: String,
}

/// Called for each change of a draft; it must not block.
pub type OnDraft = Box<dyn Fn(Draft) + Send + Sync>;

/// The channels to one room's loop.
#[derive(Clone)]
pub(super) struct RoomHandle {
    pub(super) inputs: mpsc::Sender<RoomInput>,
    pub(super) commits: mpsc::Sender<RoomCommit>,
}

pub(super) struct Registry {
    rules: RoomSettings,
    analyser: AnswerAnalyser,
    rooms: Mutex<HashMap<InterviewId, RoomHandle>>,
    pub(super) on_draft: OnceLock<OnDraft>,
}

impl Registry {
    pub(super) fn new(analyser: AnswerAnalyser, rules: RoomSettings) -> Registry {
        Registry { rules, analyser, rooms: Mutex::default(), on_draft: OnceLock::new() }
    }

    pub(super) fn rules(&self) -> RoomSettings {
        self.rules
    }

    pub(super) fn replica(&self) -> &Replica {
        &self.analyser.replica
    }

    pub(super) fn metrics(&self) -> &Metrics {
        &self.analyser.metrics
    }

    pub(super) fn analyser(&self) -> &AnswerAnalyser {
        &self.analyser
    }

    /// Unloads a room. Returns false if it still has queued input.
    pub(super) fn retire(&self, interview: InterviewId, mailbox: &mpsc::Sender<RoomInput>) -> bool {
        let mut rooms = self.lock_rooms();
        let ours = rooms.get(&interview).is_some_and(|handle| handle.inputs.same_channel(mailbox));
        if ours {
            if mailbox.capacity() < mailbox.max_capacity() {
                return false;
            }
            rooms.remove(&interview);
            self.metrics().rooms.set(rooms.len() as i64);
        }
        true
    }

    pub(super) fn lock_rooms(&self) -> MutexGuard<'_, HashMap<InterviewId, RoomHandle>> {
        self.rooms.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
