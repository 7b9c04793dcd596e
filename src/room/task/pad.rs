//! The code pad in a room's loop: proposes one edit at a time, and relays edits and cursors.

use std::sync::Arc;

use greenroom_cluster::Unavailable;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{ConnectionId, PersonId};
use greenroom_domain::interviews::pad::{PadCommand, PadEdit, may_edit};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_store::query::interviews::pad::StoredEdit;
use serde_json::json;
use tokio::time::Instant;

use super::{BoxedFuture, RoomLoop};
use crate::edit_queue::EditQueue;
use crate::protocol::{self, PadCursor};
use crate::send_queue::FrameTopic;

/// A larger edit is only announced, and clients fetch it. It would fill their send queues.
const RELAYED_BYTES_MAX: usize = 16 << 10;

/// The room's share of a pad. The text is only in the store.
pub(super) struct PadState {
    version: u64,
    queue: EditQueue<(PersonId, PadEdit)>,
    pub(super) proposal: Option<BoxedFuture<EditOutcome>>,
}

/// What became of a proposed edit.
pub(super) struct EditOutcome {
    from: ConnectionId,
    id: String,
    version: u64,
    result: Result<CommandOutcome, Unavailable>,
}

impl PadState {
    pub(super) fn new(version: u64) -> PadState {
        PadState { version, queue: EditQueue::new(), proposal: None }
    }

    /// When a held edit can be proposed.
    pub(super) fn due(&self) -> Option<Instant> {
        self.queue.due().filter(|_| self.proposal.is_none())
    }

    /// Whether every edit has been answered.
    pub(super) fn is_settled(&self) -> bool {
        self.proposal.is_none() && self.queue.waiting() == 0
    }
}

impl RoomLoop {
    pub(super) fn edit(&mut self, from: ConnectionId, by: PersonId, edit: PadEdit) {
        // After the end, a resend of an applied edit is still acknowledged.
        let refusal = if edit.base_version < self.pad.version {
            may(by, AccessRequest::Room(RoomPermission::Say, &self.room)).err()
        } else {
            may_edit(&self.room, Some(by)).err()
        };
        let is_full = self.pad.queue.waiting() >= limit::ACTS_WAITING_MAX;
        let detail = "this pad has too many pending edits; send it again in a moment";
        match refusal.or_else(|| is_full.then(|| Refusal::new(RefusalCode::RateLimited, detail))) {
            Some(refusal) => self.refuse_edit(from, &edit.id, &refusal),
            None => {
                self.pad.queue.push(from, (by, edit));
                self.propose_edit();
            }
        }
    }

    /// Proposes the next edit, unless one is in flight.
    pub(super) fn propose_edit(&mut self) {
        if self.pad.proposal.is_some() {
            return;
        }
        let Some((from, (by, edit))) = self.pad.queue.pop(Instant::now()) else { return };
        let replica = self.registry.replica().clone();
        let (id, version) = (edit.id.clone(), edit.base_version + 1);
        let command = PadCommand::Edit { interview: self.room.plan.id, edit }.into();
        let envelope = Envelope {
            by: Some(by),
            request_id: Some(from.to_string()),
            ..Envelope::own(replica.now(), command)
        };
        self.pad.proposal = Some(Box::pin(async move {
            EditOutcome { from, id, version, result: replica.propose_command(envelope).await }
        }));
    }

    pub(super) fn confirm_edit(&mut self, outcome: EditOutcome) {
        let EditOutcome { from, id, version, result } = outcome;
        self.pad.proposal = None;
        match &result {
            Ok(CommandOutcome::Refused { refusal })
                if refusal.code == RefusalCode::ConflictState =>
            {
                self.pad.queue.hold_for(from);
            }
            _ => self.pad.queue.release(from),
        }
        match result {
            Ok(CommandOutcome::Refused { refusal }) => self.refuse_edit(from, &id, &refusal),
            Ok(_) => {
                let ack = json!({"type": "ack", "id": id, "seq": null, "version": version});
                self.roster.send_reply(from, ack.to_string());
            }
            // Nothing was proposed, so the client can safely resend it.
            Err(later @ (Unavailable::Busy | Unavailable::Full)) => {
                let refusal = Refusal::new(RefusalCode::RateLimited, later.to_string());
                self.refuse_edit(from, &id, &refusal);
            }
            // The outcome is unknown. Disconnect, so that the client resends the same id.
            Err(unknown) => {
                let interview = self.room.plan.id;
                tracing::warn!(%unknown, %interview, "an edit was not confirmed");
                self.disconnect(from);
            }
        }
        self.propose_edit();
        if self.room.state.is_over() {
            self.close_if_over();
        }
    }

    /// Sends an applied edit to every connection.
    pub(super) fn relay_edit(&mut self, edit: &StoredEdit) {
        if edit.version <= self.pad.version {
            return;
        }
        self.pad.version = edit.version;
        let mut frame = json!(edit);
        frame["type"] = "pad_edit".into();
        let frame = Some(frame.to_string()).filter(|frame| frame.len() <= RELAYED_BYTES_MAX);
        let frame: Arc<str> = frame.unwrap_or_else(|| self.pad_version_frame()).into();
        self.roster.send_matching(&frame, |_, _| true);
    }

    /// Tells a connection that has just joined how far the pad is, so that it can catch up.
    pub(super) fn announce_pad(&self, to: ConnectionId) {
        if self.pad.version > 0 {
            self.roster.send_reply(to, self.pad_version_frame());
        }
    }

    /// Relays a selection. One that comes too late or from an observer is dropped.
    pub(super) fn cursor(&self, from: ConnectionId, by: PersonId, cursor: &PadCursor) {
        if may_edit(&self.room, Some(by)).is_err() {
            return;
        }
        let mut frame = json!(cursor);
        frame["type"] = "cursor".into();
        frame["by"] = json!(by);
        frame["connection_id"] = json!(from);
        let frame = frame.to_string().into();
        self.roster.send_ephemeral(FrameTopic::Cursor(from), &frame, |id, _| id != from);
    }

    fn pad_version_frame(&self) -> String {
        json!({"type": "pad_version", "version": self.pad.version}).to_string()
    }

    fn refuse_edit(&self, from: ConnectionId, id: &str, refusal: &Refusal) {
        self.registry.metrics().refusal(refusal.code);
        self.roster.send_reply(from, protocol::refused(Some(id), refusal));
    }
}
