//! Limits of the code pad, the chat and the interviewers' notebooks.

/// The text of a pad: about 2,000 lines, ten times a long interview solution.
pub const PAD_BYTES_MAX: usize = 64 << 10;

/// The ranges that one edit replaces. Indenting a selection takes one per line.
pub const PAD_CHANGES_MAX: usize = 1_000;

/// The edits of one interview. An hour of typing makes about 4,000.
pub const PAD_EDITS_MAX: u64 = 50_000;

/// The total size of an interview's edits. An hour of typing makes about 200 kB.
pub const PAD_HISTORY_BYTES_MAX: u64 = 8 << 20;

/// The edits that one command of an erasure replays, unless a single pad has more: well under a
/// second, in which no other write is applied.
pub const PAD_EDITS_MASKED_MAX: u64 = 20_000;

/// One member's drafts in an interview. A change of question while they type makes one.
pub const PAD_DRAFTS_MAX: usize = 50;

/// A draft that arrives this soon after the end holds the keystrokes that were under way.
pub const PAD_DRAFT_GRACE_MS: i64 = 5_000;

/// How long after the end a member who lost their connection can still send a draft.
pub const PAD_DRAFT_LATE_HOURS: i64 = 24;

/// The name of a programming language.
pub const LANGUAGE_BYTES_MAX: usize = 32;

/// The output that is stored for one run: two screens.
pub const RUN_OUTPUT_BYTES_MAX: usize = 8 << 10;

/// The runs of one interview: one every ten seconds for more than an hour.
pub const RUNS_MAX: usize = 500;

/// A question's starter code, example tests or solution in one language.
pub const CODE_TEMPLATE_BYTES_MAX: usize = 16 << 10;

/// The languages of one question.
pub const CODE_LANGUAGES_MAX: usize = 10;

/// One chat message, which may be a piece of code.
pub const CHAT_MESSAGE_BYTES_MAX: usize = 8 << 10;

/// An interviewer's notes on one question: about five pages.
pub const NOTEBOOK_BYTES_MAX: usize = 16 << 10;

/// The key points that can be ticked for one question. Kits have three to six.
pub const TICKS_MAX: usize = 100;
