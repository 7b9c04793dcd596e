//! The released paths of `greenroom::room`.

pub use self::{
    analysis_pool as desk, build_command as answer, disconnect as member, frame_rate_limit as gate,
    send_queue as outbox, speech_channel as voice,
};
pub mod analysis_pool {
    pub use greenroom_room::analysis_pool::{AnalysisPool, AnalysisPool as Desk};
}
pub mod attempts {
    pub use greenroom_room::attempts::{POINT, QuestionAttempts, RETRY};
}
pub mod build_command {
    pub use greenroom_room::build_command::{AnswerAnalyser as Analyst, AnswerAnalyser};
    pub use greenroom_room::compat::{
        Draft, PrepareError, PrepareError as Unfit, room_command, simple,
    };
}
pub mod calibrations {
    pub use greenroom_room::calibrations::{CalibrationChange, Calibrations, effective_mode};
}
pub mod disconnect {
    pub use greenroom_room::disconnect::{
        close_frame as closing, reconnect_delay_ms as come_back_ms,
    };
}
pub mod frame_rate_limit {
    pub use greenroom_room::compat::{FrameDecision, FrameDecision as Received};
    pub use greenroom_room::frame_rate_limit::{
        FrameLimiter, FrameLimiter as Gate, PersonFrameRate, PersonFrameRate as SharedRate,
    };
}
pub mod hub {
    pub use greenroom_room::hub::{
        Disconnect, Disconnect as Parting, Hub, OnFinished, RoomConnection, RoomConnection as Seat,
        RoomSettings, RoomSettings as Rules,
    };
}
pub mod protocol {
    pub use crate::compat::refusals::{check_duration, check_words, hello, refused};
    pub use greenroom_room::compat::BadFrame;
    pub use greenroom_room::compat::{ClientFrame, ClientRequest, ClientRequest as Wish, read};
    pub use greenroom_room::protocol::{
        CloseReason as Bye, CloseReason, HeardFrame as Heard, HeardFrame, HelloFrame as Hello,
        HelloFrame, ListenRequest as Listen, ListenRequest, SUBPROTOCOL, WelcomeFrame as Welcome,
        WelcomeFrame, ack, bye, close, heard, hearing, hint, hushed, partial, pong, signal,
        welcome,
    };

    pub use self::tunnel_frames as peer;
    pub mod tunnel_frames {
        pub use crate::compat::refusals::opening;
        pub use greenroom_room::protocol::tunnel_frames::{
            LeaderFrame, LeaderFrame as Passing, RehelloFrame as Rehello, RehelloFrame,
            ReplayPolicy as Keeping, ReplayPolicy, SeatedFrame as Seated, SeatedFrame,
            TunnelOpening as Opening, TunnelOpening, frame, leader_frame_of as passing,
            replay_policy as keeping,
        };
    }
}
pub mod rubrics {
    pub use greenroom_room::rubrics::Rubrics;
}
pub mod send_queue {
    pub use greenroom_room::compat::{FrameTopic, FrameTopic as Subject};
    pub use greenroom_room::send_queue::{
        EnqueueError, EnqueueError as NotTaken, OutgoingFrame as Outgoing, OutgoingFrame,
        SendQueue as Outbox, SendQueue, SendQueueReader, SendQueueReader as WayOut, outbox,
    };
}
pub mod speech_channel {
    pub use greenroom_room::speech_channel::{
        InterimText, InterimText as Murmur, SpeakingPermit as Floor, SpeakingPermit, SpeechHandle,
        SpeechHandle as Voice,
    };
}
pub mod view {
    pub use greenroom_room::view::{
        InterviewView, MemberNames, MemberNames as Names, MemberView, QuestionView, interview,
        names,
    };
}
