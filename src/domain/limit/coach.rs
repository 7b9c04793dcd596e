//! Limits of the practice coach and the LLM client.

/// The longest LLM timeout: below the timeout of a whole request.
pub const CHAT_SECONDS_MAX: u64 = 25;

/// A request that tests an LLM: coaching may take four timeouts.
pub const CHAT_TEST_SECONDS: u64 = 4 * CHAT_SECONDS_MAX + 10;

/// An LLM response: a thousand times the expected size.
pub const CHAT_BYTES_MAX: u64 = 1 << 20;

/// A model's name, which is shown beside its output.
pub const CHAT_MODEL_BYTES_MAX: usize = 128;

/// Quotes in a model's output that are verified.
pub const CHAT_QUOTES_MAX: usize = 8;

/// CV text sent to the model: about three pages, which a small model can still read.
pub const CHAT_CV_CHARS_MAX: usize = 12_000;

/// The output token limit: twice a long example.
pub const CHAT_TOKENS_MAX: u32 = 700;

/// Recent practices considered when choosing the next question; older ones say little about today.
pub const PRACTICES_REMEMBERED_MAX: usize = 4;

/// Earlier answers of a practice that a text is compared with while it is typed. Each is reread for
/// every frame, and a practice seldom has more.
pub const HINT_EARLIER_MAX: usize = 8;

/// Code points of a rephrased text: a quote and two sentences about it.
pub const REPHRASED_CHARS_MAX: usize = 400;

/// Phrases of each kind kept from an LLM review; users do not read more.
pub const READING_PHRASES_MAX: usize = 3;

/// Consecutive LLM failures that open the circuit breaker. One may be chance, and each can cost a
/// user a full timeout.
pub const CHAT_FAILURES_MAX: u32 = 3;

/// How long the breaker stays open: about the time that a model takes to restart.
pub const CHAT_REST_SECONDS: u64 = 30;
