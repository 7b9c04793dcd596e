//! Why the outbox worker did not send a delivery.

use greenroom_clients::notifications::DeliveryError;

/// Why a delivery was not sent.
pub(super) enum Unsent {
    /// Sending failed.
    Error(DeliveryError),
    /// The appointment that it announces has passed.
    Missed,
    /// It is no longer needed, for this reason.
    Obsolete(&'static str),
}
