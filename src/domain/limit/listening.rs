//! Bounds of what people say aloud in rooms.

/// One frame of sound: a third of a second at what microphones give, a second at what is read.
pub const SOUND_BYTES_MAX: usize = 32_768;

/// Sound of one connection that waits to be read, in milliseconds; at most 4 MB. Beyond it no more
/// is taken off the socket, and the client keeps it. Two passages have room in it.
pub const SOUND_WAITING_MS: u32 = 60_000;

/// How many times as fast as it was said sound may come: after a lost connection it has to catch
/// up, and nobody's voice is to cost more than that of four people.
pub const SOUND_SPEED_MAX: u32 = 4;

/// Sound that may come at once, in milliseconds: what a page keeps through a change of leader and
/// more.
pub const SOUND_BURST_MS: u64 = 120_000;

/// For so many milliseconds a frame of sound counts at least: a small one costs as much to carry.
pub const SOUND_FRAME_MS: u32 = 5;

/// New sound after which the passage that is being spoken is looked at again, in milliseconds:
/// words are to be seen within two seconds.
pub const SOUND_LOOK_MS: u64 = 1_000;

/// Silence that is acknowledged in one, in milliseconds, so that a page need not keep it.
pub const SILENCE_ACKNOWLEDGED_MS: u64 = 5_000;

/// Events before the newest in which what was heard of a listening before is looked for: minutes of
/// a panel that talks without a pause.
pub const SPOKEN_LOOK_BACK: u64 = 1_000;

/// Characters before a passage that its reader is told, so that names stay spelled alike.
pub const SPOKEN_BEFORE_CHARS: usize = 200;

/// How long an answer waits for words that are still being read; after it the speaker is told.
pub const ANSWER_WAITS_SECONDS: u64 = 60;

/// Acts of one connection that wait behind such an answer.
pub const ACTS_BEHIND_SPEECH_MAX: usize = 16;

/// Passages, acts and ends of one connection that wait for the passage before them. A minute of
/// speech has some forty passages. Beyond it no more is taken off the socket, as with sound.
pub const SPEECH_JOBS_MAX: usize = 256;

/// Between the first two tries at a reader or a log that has no place; each later pause is twice as
/// long as the one before.
pub const SPEECH_RETRY_MS: u64 = 500;

/// The longest of these pauses: so much later somebody hears that it goes on.
pub const SPEECH_RETRY_MS_MAX: u64 = 8_000;

/// How long is tried: a reader on another machine is back by then, if it was started anew.
/// Meanwhile nothing else is taken from the speaker, so after it they are told, and can type.
pub const SPEECH_RETRY_SECONDS: u64 = 60;

/// Stored transcript that is read to assemble one answer, with its word timings and corrections: a
/// thousand times the longest answer, however short its passages are.
pub const SAID_BYTES_MAX: usize = 1_024 * super::ANSWER_BYTES_MAX;
