//! The state that a tunnel needs to resume on a new leader without the client noticing.

use std::collections::VecDeque;

use greenroom_domain::limit;
use greenroom_room::protocol::tunnel_frames::{
    LeaderFrame, RehelloFrame, ReplayPolicy, SeatedFrame, frame, keeping,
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
    voice: Option<String>,
    greeted: bool,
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
            voice: None,
            greeted: false,
        }
    }

    /// Whether the tunnel can connect or resume. It cannot during audio streaming, because only the
    /// client has a copy of the audio that is not yet transcribed.
    pub(super) fn can_go_on(&self) -> bool {
        let known = self.hello.is_some() || (self.seated.is_some() && self.epoch.is_some());
        known && !self.overflowed && self.voice.is_none()
    }

    /// The first frames to send to a leader.
    pub(super) fn opening(&mut self) -> Vec<String> {
        self.greeted = false;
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
    pub(super) fn is_greeted(&self) -> bool {
        self.greeted
    }

    /// Records a client frame before it is sent.
    pub(super) fn note_sent(&mut self, text: &str) {
        match keeping(text) {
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
            ReplayPolicy::Voice(id) => self.voice = Some(id),
            ReplayPolicy::Nothing => {}
        }
    }

    /// Decides what to do with a frame from the leader.
    pub(super) fn judge(&mut self, passing: &LeaderFrame) -> FrameAction {
        match passing {
            LeaderFrame::Moved => FrameAction::Move,
            LeaderFrame::Seated(seated) => {
                self.seated = Some(*seated);
                FrameAction::Swallow
            }
            LeaderFrame::Welcome { seq, epoch, missed } => {
                self.greeted = true;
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
    pub(super) fn note_passed(&mut self, passing: &LeaderFrame) {
        if let LeaderFrame::Refused(id) | LeaderFrame::Hushed(id) = passing
            && self.voice.as_ref() == Some(id)
        {
            self.voice = None;
        }
        match passing {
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
    use greenroom_room::protocol::tunnel_frames::passing;
    use uuid::Uuid;

    use super::*;

    const SEATED: SeatedFrame =
        SeatedFrame { person_id: PersonId(Uuid::from_u128(1)), session_id: None, until: None };

    fn greeted(after: Option<u64>, seq: u64) -> ResumeState {
        let mut trail = ResumeState::new("hello".to_owned(), after);
        assert_eq!(trail.opening(), ["hello"]);
        assert!(!trail.can_go_on(), "the ticket is used up and nobody has said who has it");
        assert_eq!(trail.judge(&LeaderFrame::Seated(SEATED)), FrameAction::Swallow);
        assert_eq!(trail.judge(&welcome(seq, "one", false)), FrameAction::Pass);
        assert!(trail.can_go_on() && trail.is_greeted());
        trail
    }

    fn welcome(seq: u64, epoch: &str, missed: bool) -> LeaderFrame {
        LeaderFrame::Welcome { seq, epoch: epoch.to_owned(), missed }
    }

    fn say(id: &str) -> String {
        format!(r#"{{"type":"say","id":"{id}","text":"Word."}}"#)
    }

    #[test]
    fn the_next_leader_hears_what_was_not_answered_and_from_where() {
        let mut trail = greeted(Some(2), 9);
        let set = |n: u8| format!(r#"{{"type":"set","assist_intensity":{n}}}"#);
        let sent = [say("a"), set(1), say("b"), set(3), say("c")];
        for text in sent.iter().map(String::as_str).chain([r#"{"type":"partial","text":"I"}"#]) {
            trail.note_sent(text);
        }
        for text in [r#"{"type":"event","seq":3}"#, r#"{"type":"ack","id":"b","seq":3}"#] {
            trail.note_passed(&passing(text));
        }
        let rehello = frame(&RehelloFrame {
            person_id: SEATED.person_id,
            session_id: None,
            until: None,
            after: 3,
        });
        assert_eq!(trail.opening(), [rehello, set(3), say("a"), say("c")]);
        assert!(!trail.is_greeted(), "not yet by this one");
        assert_eq!(trail.judge(&welcome(12, "one", false)), FrameAction::Swallow);
        assert!(trail.is_greeted());
    }

    #[test]
    fn it_goes_on_after_what_the_client_asked_for() {
        for (after, seq, from) in [(Some(2), 9, 2), (None, 9, 9), (Some(0), 9, 0), (Some(12), 9, 9)]
        {
            assert_eq!(greeted(after, seq).cursor, from, "after {after:?} of {seq}");
        }
    }

    #[test]
    fn another_history_is_not_passed_off_as_the_same() {
        let mut trail = greeted(None, 9);
        trail.opening();
        assert_eq!(trail.judge(&welcome(9, "two", false)), FrameAction::Reset);
        assert_eq!(trail.judge(&welcome(1, "one", true)), FrameAction::Reset);
        assert_eq!(trail.judge(&LeaderFrame::Moved), FrameAction::Move);
    }

    #[test]
    fn whoever_speaks_comes_back_by_themselves() {
        let mut trail = greeted(None, 9);
        let listen = |id: &str| format!(r#"{{"type":"listen","id":"{id}","sample_rate":16000}}"#);
        trail.note_sent(&listen("a"));
        trail.note_passed(&passing(r#"{"type":"ack","id":"a","seq":null}"#));
        assert!(!trail.can_go_on(), "the sound since then would be lost");
        trail.note_sent(&listen("b"));
        trail.note_passed(&passing(r#"{"type":"hushed","id":"a","to_s":2.5}"#));
        assert!(!trail.can_go_on(), "the next one has begun");
        trail.note_passed(&passing(r#"{"type":"hushed","id":"b","to_s":1}"#));
        assert!(trail.can_go_on());
        trail.note_sent(&listen("c"));
        trail.note_passed(&passing(r#"{"type":"refused","id":"c","code":"room.closed"}"#));
        assert!(trail.can_go_on(), "nobody listens");
    }

    #[test]
    fn a_client_with_more_on_its_way_than_is_kept_comes_back_by_itself() {
        let mut trail = greeted(None, 9);
        for n in 0..limit::TUNNEL_KEPT_FRAMES_MAX {
            trail.note_sent(&say(&n.to_string()));
        }
        trail.note_passed(&LeaderFrame::Answer("0".to_owned()));
        trail.note_sent(&say("last"));
        assert!(trail.can_go_on());
        trail.note_sent(&say("one too many"));
        assert!(!trail.can_go_on());
        let long = "x".repeat(limit::TUNNEL_KEPT_BYTES_MAX);
        let mut trail = greeted(None, 9);
        trail.note_sent(&say(&"x".repeat(65)));
        assert_eq!(trail.waiting.len(), 0, "what has no good id is not answered under it");
        trail.note_sent(&format!(r#"{{"type":"note","id":"1","text":"{long}"}}"#));
        assert!(!trail.can_go_on());
    }
}
