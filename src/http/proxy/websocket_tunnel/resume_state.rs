//! The state that a tunnel needs to resume on a new leader without the client noticing.

use std::collections::VecDeque;

use greenroom_domain::limit;
use greenroom_room::protocol::tunnel_frames::{
    LeaderFrame, RehelloFrame, ReplayPolicy, SeatedFrame, frame, replay_policy,
};

/// The resume state of one tunnel.
pub(super) struct ResumeState {
    /// The client's `hello`, until it was sent.
    hello: Option<String>,
    after: Option<u64>,
    seated: Option<SeatedFrame>,
    epoch: Option<String>,
    /// The `seq` of the last forwarded event.
    cursor: u64,
    /// Unacknowledged client frames, in order.
    waiting: VecDeque<(String, String)>,
    waiting_bytes: usize,
    /// Whether `waiting` exceeded its limit and was discarded.
    overflowed: bool,
    setting: Option<String>,
    /// The id of the active `listen` frame, while the client streams audio.
    audio_stream: Option<String>,
    welcomed: bool,
}

/// What to do with a frame from the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FrameAction {
    /// Forward it to the client.
    Pass,
    /// Drop it, because it was meant for this node.
    Swallow,
    /// Reconnect, because the leader has changed.
    Move,
    /// Make the client reconnect, because its history differs from the leader's.
    Reset,
}

impl ResumeState {
    /// The state for a client with this `hello` frame that wants the events after `after`.
    pub(super) fn new(hello: String, after: Option<u64>) -> ResumeState {
        ResumeState {
            hello: Some(hello),
            after,
            seated: None,
            epoch: None,
            cursor: 0,
            waiting: VecDeque::new(),
            waiting_bytes: 0,
            overflowed: false,
            setting: None,
            audio_stream: None,
            welcomed: false,
        }
    }

    /// Whether the tunnel can connect or resume. It cannot during audio streaming, because only the
    /// client has a copy of the audio that is not yet transcribed.
    pub(super) fn can_resume(&self) -> bool {
        let known = self.hello.is_some() || (self.seated.is_some() && self.epoch.is_some());
        known && !self.overflowed && self.audio_stream.is_none()
    }

    /// The first frames to send to a leader.
    pub(super) fn opening(&mut self) -> Vec<String> {
        self.welcomed = false;
        if let Some(hello) = self.hello.take() {
            return vec![hello];
        }
        let Some(SeatedFrame { person_id, session_id, until }) = self.seated else {
            return Vec::new();
        };
        let rehello = RehelloFrame { person_id, session_id, until, after: self.cursor };
        let setting = self.setting.iter().cloned();
        let waiting = self.waiting.iter().map(|(_, text)| text.clone());
        std::iter::once(frame(&rehello)).chain(setting).chain(waiting).collect()
    }

    /// Whether the current leader has sent `welcome`.
    pub(super) fn is_welcomed(&self) -> bool {
        self.welcomed
    }

    /// Records a client frame before it is sent.
    pub(super) fn record_sent(&mut self, text: &str) {
        match replay_policy(text) {
            ReplayPolicy::Act(id) => {
                // Copy the text, or it would keep the socket's buffer alive.
                self.waiting.push_back((id, text.to_owned()));
                self.waiting_bytes += text.len();
                self.overflowed |= self.waiting.len() > limit::TUNNEL_KEPT_FRAMES_MAX
                    || self.waiting_bytes > limit::TUNNEL_KEPT_BYTES_MAX;
                if self.overflowed {
                    self.waiting.clear();
                    self.waiting_bytes = 0;
                }
            }
            ReplayPolicy::Setting => self.setting = Some(text.to_owned()),
            ReplayPolicy::Voice(id) => self.audio_stream = Some(id),
            ReplayPolicy::Nothing => {}
        }
    }

    /// Decides what to do with a frame from the leader.
    pub(super) fn action_for(&mut self, leader_frame: &LeaderFrame) -> FrameAction {
        match leader_frame {
            LeaderFrame::Moved => FrameAction::Move,
            LeaderFrame::Seated(seated) => {
                self.seated = Some(*seated);
                FrameAction::Swallow
            }
            LeaderFrame::Welcome { seq, epoch, missed } => {
                self.welcomed = true;
                match &self.epoch {
                    Some(known) if known == epoch && !missed => FrameAction::Swallow,
                    Some(_) => FrameAction::Reset,
                    None => {
                        self.epoch = Some(epoch.clone());
                        self.cursor = self.after.filter(|after| after <= seq).unwrap_or(*seq);
                        FrameAction::Pass
                    }
                }
            }
            LeaderFrame::Event(_)
            | LeaderFrame::Answer(_)
            | LeaderFrame::Refused(_)
            | LeaderFrame::Hushed(_)
            | LeaderFrame::Other => FrameAction::Pass,
        }
    }

    /// Records a frame that was forwarded to the client.
    pub(super) fn record_relayed(&mut self, leader_frame: &LeaderFrame) {
        if let LeaderFrame::Refused(id) | LeaderFrame::Hushed(id) = leader_frame
            && self.audio_stream.as_ref() == Some(id)
        {
            self.audio_stream = None;
        }
        match leader_frame {
            LeaderFrame::Event(seq) => self.cursor = *seq,
            LeaderFrame::Answer(id) | LeaderFrame::Refused(id) => {
                let at = self.waiting.iter().position(|(waiting, _)| waiting == id);
                if let Some((_, text)) = at.and_then(|at| self.waiting.remove(at)) {
                    self.waiting_bytes -= text.len();
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::id::PersonId;
    use greenroom_room::protocol::tunnel_frames::leader_frame_of;
    use uuid::Uuid;

    use super::*;

    const SEATED: SeatedFrame =
        SeatedFrame { person_id: PersonId(Uuid::from_u128(1)), session_id: None, until: None };

    fn welcomed_state(after: Option<u64>, seq: u64) -> ResumeState {
        let mut resume = ResumeState::new("hello".to_owned(), after);
        assert_eq!(resume.opening(), ["hello"]);
        assert!(!resume.can_resume(), "the ticket is used up and nobody has said who has it");
        assert_eq!(resume.action_for(&LeaderFrame::Seated(SEATED)), FrameAction::Swallow);
        assert_eq!(resume.action_for(&welcome(seq, "one", false)), FrameAction::Pass);
        assert!(resume.can_resume() && resume.is_welcomed());
        resume
    }

    fn welcome(seq: u64, epoch: &str, missed: bool) -> LeaderFrame {
        LeaderFrame::Welcome { seq, epoch: epoch.to_owned(), missed }
    }

    fn say(id: &str) -> String {
        format!(r#"{{"type":"say","id":"{id}","text":"Word."}}"#)
    }

    #[test]
    fn resume_sends_the_cursor_and_unacknowledged_frames_to_the_new_leader() {
        let mut resume = welcomed_state(Some(2), 9);
        let set = |n: u8| format!(r#"{{"type":"set","assist_intensity":{n}}}"#);
        let sent = [say("a"), set(1), say("b"), set(3), say("c")];
        for text in sent.iter().map(String::as_str).chain([r#"{"type":"partial","text":"I"}"#]) {
            resume.record_sent(text);
        }
        for text in [r#"{"type":"event","seq":3}"#, r#"{"type":"ack","id":"b","seq":3}"#] {
            resume.record_relayed(&leader_frame_of(text));
        }
        let rehello = frame(&RehelloFrame {
            person_id: SEATED.person_id,
            session_id: None,
            until: None,
            after: 3,
        });
        assert_eq!(resume.opening(), [rehello, set(3), say("a"), say("c")]);
        assert!(!resume.is_welcomed(), "not yet by this one");
        assert_eq!(resume.action_for(&welcome(12, "one", false)), FrameAction::Swallow);
        assert!(resume.is_welcomed());
    }

    #[test]
    fn cursor_starts_at_the_requested_seq_capped_at_the_latest() {
        for (after, seq, from) in [(Some(2), 9, 2), (None, 9, 9), (Some(0), 9, 0), (Some(12), 9, 9)]
        {
            assert_eq!(welcomed_state(after, seq).cursor, from, "after {after:?} of {seq}");
        }
    }

    #[test]
    fn changed_epoch_or_missed_events_reset_the_connection() {
        let mut resume = welcomed_state(None, 9);
        resume.opening();
        assert_eq!(resume.action_for(&welcome(9, "two", false)), FrameAction::Reset);
        assert_eq!(resume.action_for(&welcome(1, "one", true)), FrameAction::Reset);
        assert_eq!(resume.action_for(&LeaderFrame::Moved), FrameAction::Move);
    }

    #[test]
    fn tunnel_cannot_resume_while_an_audio_stream_is_open() {
        let mut resume = welcomed_state(None, 9);
        let listen = |id: &str| format!(r#"{{"type":"listen","id":"{id}","sample_rate":16000}}"#);
        resume.record_sent(&listen("a"));
        resume.record_relayed(&leader_frame_of(r#"{"type":"ack","id":"a","seq":null}"#));
        assert!(!resume.can_resume(), "the sound since then would be lost");
        resume.record_sent(&listen("b"));
        resume.record_relayed(&leader_frame_of(r#"{"type":"hushed","id":"a","to_s":2.5}"#));
        assert!(!resume.can_resume(), "the next one has begun");
        resume.record_relayed(&leader_frame_of(r#"{"type":"hushed","id":"b","to_s":1}"#));
        assert!(resume.can_resume());
        resume.record_sent(&listen("c"));
        resume.record_relayed(&leader_frame_of(
            r#"{"type":"refused","id":"c","code":"room.closed"}"#,
        ));
        assert!(resume.can_resume(), "nobody listens");
    }

    #[test]
    fn tunnel_cannot_resume_after_its_replay_buffer_overflows() {
        let mut resume = welcomed_state(None, 9);
        for n in 0..limit::TUNNEL_KEPT_FRAMES_MAX {
            resume.record_sent(&say(&n.to_string()));
        }
        resume.record_relayed(&LeaderFrame::Answer("0".to_owned()));
        resume.record_sent(&say("last"));
        assert!(resume.can_resume());
        resume.record_sent(&say("one too many"));
        assert!(!resume.can_resume());
        let long = "x".repeat(limit::TUNNEL_KEPT_BYTES_MAX);
        let mut resume = welcomed_state(None, 9);
        resume.record_sent(&say(&"x".repeat(65)));
        assert_eq!(resume.waiting.len(), 0, "what has no good id is not answered under it");
        resume.record_sent(&format!(r#"{{"type":"note","id":"1","text":"{long}"}}"#));
        assert!(!resume.can_resume());
    }
}
