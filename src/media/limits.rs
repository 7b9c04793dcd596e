//! Limits and timeouts of calls.

use std::time::Duration;

/// Participants in one call. Every browser decodes all the other cameras.
pub const SEATS: usize = 6;

/// Participants in all calls of a node. One thread forwards them, and this many in full calls keep
/// it busy.
pub const PARTICIPANTS_MAX: usize = 60;

/// The size of an SDP offer. A browser that lists all its codecs sends about 60 KiB.
pub const OFFER_BYTES_MAX: usize = 128 * 1_024;

/// The `a=ssrc` lines of an offer, each of which can allocate a stream. Browsers send up to 30.
pub(super) const OFFER_SSRC_LINES_MAX: usize = 64;

/// The RTP streams of one participant. A browser has five: three tracks and two for resends.
pub(super) const STREAMS_MAX: usize = 16;

/// The addresses that one participant sends from. A browser tries each of its own.
pub(super) const ADDRESSES_MAX: usize = 32;

/// The size of a packet, which is above the usual MTU.
pub(super) const PACKET_BYTES_MAX: usize = 2_000;

/// The size of a participant's data channel message.
pub(super) const MESSAGE_BYTES_MAX: usize = 1_024;

/// Unacknowledged data channel bytes for one participant: about a dozen rosters.
pub(super) const CHANNEL_BYTES_MAX: usize = 16 * 1_024;

/// What a packet counts as at least, so that byte rates also limit packet rates.
pub(super) const PACKET_COST_MIN: usize = 400;

/// Bytes per second accepted from one participant: all three tracks at their limits, and feedback.
pub(super) const INGRESS_RATE: u32 = 750_000;

/// Bytes per second forwarded from a microphone: twice the 50 packets that browsers send.
pub(super) const MICROPHONE_RATE: u32 = 40_000;

/// Bytes per second forwarded from a camera: twice what the web app sends.
pub(super) const CAMERA_RATE: u32 = 225_000;

/// Bytes per second forwarded from a shared screen: twice what the web app sends.
pub(super) const SCREEN_RATE: u32 = 375_000;

/// Keyframe requests per second from one viewer. Each makes a sender's video worse for everyone.
pub(super) const KEYFRAME_REQUEST_RATE: u32 = 1;

/// The minimum time between keyframe requests to one track.
pub(super) const KEYFRAME_INTERVAL: Duration = Duration::from_millis(500);

/// How often calls check their timeouts and send changed rosters.
pub(super) const TICK: Duration = Duration::from_millis(100);

/// The longest silence towards a participant, who reconnects after about two seconds of it.
pub(super) const HEARTBEAT: Duration = Duration::from_millis(400);

/// The time to connect after joining. The web app gives up sooner.
pub(super) const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// The silence after which a participant is shown as reconnecting.
pub(super) const SILENCE_SHOWN: Duration = Duration::from_secs(3);

/// The silence after which a participant loses their seat.
pub(super) const SILENCE_TIMEOUT: Duration = Duration::from_secs(10);

/// TCP connections that have not authenticated yet. A new one replaces the oldest of the address
/// that has most.
pub(super) const TCP_PENDING_MAX: usize = 128;

/// The time for a TCP connection to authenticate.
pub(super) const TCP_PENDING_TIMEOUT: Duration = Duration::from_secs(5);

/// Packets queued for one TCP connection. More are dropped, as on a congested UDP path.
pub(super) const TCP_QUEUE_PACKETS_MAX: usize = 128;

/// The kernel's send buffer per TCP connection. A larger one would hide seconds of delay.
pub(super) const TCP_SEND_BUFFER_BYTES: usize = 64 * 1_024;

/// The UDP socket buffers, which absorb keyframes and pauses of the thread. The kernel may grant
/// less.
pub(super) const UDP_BUFFER_BYTES: usize = 2 * 1_024 * 1_024;

/// The shortest sleep that a connection can ask for, so that none can keep the thread spinning.
pub(super) const POLL_INTERVAL_MIN: Duration = Duration::from_millis(1);

/// The call process's writable memory: several times what all participants' resend buffers take.
pub(super) const PROCESS_MEMORY_BYTES: u64 = 1 << 30;

/// How often the node checks that the call process responds.
pub(super) const PING_INTERVAL: Duration = Duration::from_secs(1);

/// The unanswered checks after which the call process is replaced. An overloaded one misses a few.
pub(super) const PINGS_MISSED_MAX: u32 = 6;

/// The pause before a new call process starts, so that a crash loop leaves the node its CPU.
pub(super) const RESTART_PAUSE: Duration = Duration::from_millis(100);

/// The longest such pause, after processes that failed before they responded.
pub(super) const RESTART_PAUSE_MAX: Duration = Duration::from_secs(2);

/// The UDP sockets on single addresses, beside the one on the wildcard address.
pub(super) const UDP_SOCKETS_MAX: usize = 32;

/// The addresses of the public name that are announced.
pub(super) const RESOLVED_MAX: usize = 4;

/// How long those addresses are used before the name is looked up again.
pub(super) const RESOLVED_LIFETIME: Duration = Duration::from_secs(60);

/// The time for that lookup, which a join waits for.
pub(super) const RESOLVE_TIMEOUT: Duration = Duration::from_secs(2);

/// How long TURN credentials are valid: longer than any interview.
pub(super) const TURN_SECONDS: i64 = 12 * 60 * 60;
