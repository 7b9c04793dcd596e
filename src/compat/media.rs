//! The released paths of `greenroom::media`.

pub use greenroom_media::negotiation::answer_for_fuzzing;
pub use greenroom_media::{CallSeat, JoinError, JoinRequest, MediaOptions, MediaServer};
pub mod limits {
    pub use greenroom_media::limits::{OFFER_BYTES_MAX, PARTICIPANTS_MAX, SEATS};
}
pub mod messages {
    pub use greenroom_media::messages::{Identity, JoinError, LeaveReason, Sending};
}
