//! Closing a connection: the `bye` frame and the reconnect delay.

use greenroom_cluster::fresh;

use super::protocol::{self, CloseReason};
use super::send_queue::OutgoingFrame;

/// A `bye` frame with its close code.
pub fn close_frame(why: CloseReason, retry_after_ms: Option<u64>) -> OutgoingFrame {
    OutgoingFrame::Close(Some(protocol::bye(why, retry_after_ms).into()), why.close_code())
}

/// The reconnect delay after a leader change: an election takes about a second, and jitter spreads
/// the reconnects.
pub fn reconnect_delay_ms() -> u64 {
    500 + jitter_ms(1_000)
}

/// A random delay of up to `up_to` milliseconds.
pub(super) fn jitter_ms(up_to: u64) -> u64 {
    // Use the random bits of a new id; this is not security-sensitive.
    let id = fresh();
    let [.., high, low] = *id.as_bytes();
    u64::from(u16::from_be_bytes([high, low])) * up_to / u64::from(u16::MAX)
}
