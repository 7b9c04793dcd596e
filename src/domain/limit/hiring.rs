//! Bounds of positions, appointments and scorecards.

/// Rounds of a position: more than a handful tires everybody.
pub const ROUNDS_MAX: usize = 12;

/// People who interview in one round, or decide on one position: larger panels are rare.
pub const INTERVIEWERS_MAX: usize = 20;

/// The shortest interview that somebody would put into a calendar.
pub const INTERVIEW_MINUTES_MIN: u32 = 5;
/// The longest: a day with tasks.
pub const INTERVIEW_MINUTES_MAX: u32 = 12 * 60;

/// The link of a meeting: some providers put a token of several hundred characters into it.
pub const PLACE_BYTES_MAX: usize = 2_000;

/// A text of a scorecard: evidence with whole quotes, a summary, a note.
pub const CARD_TEXT_BYTES_MAX: usize = 8_192;

/// Changes of mind about one card: more would be another interview.
pub const AMENDMENTS_MAX: usize = 20;

/// Decisions on one interview, each beside those before.
pub const DECISIONS_MAX: usize = 50;

/// Why somebody looks early, declines to rate, or decides.
pub const REASON_BYTES_MAX: usize = 4_000;

/// What a candidate says of one passage, or of what they need.
pub const CONTEST_BYTES_MAX: usize = 4_000;
/// Passages that one candidate contests.
pub const CONTESTS_MAX: usize = 100;

/// Follow-ups of one question: they are read while somebody talks.
pub const PROBES_MAX: usize = 8;
/// Minutes of one question.
pub const QUESTION_MINUTES_MAX: u32 = 120;

/// Open and closed positions of an organisation.
pub const POSITIONS_MAX: usize = 10_000;
/// Positions that one person opened: a fifth of all, so that one account cannot block the others.
pub const POSITIONS_PER_PERSON_MAX: usize = 2_000;
/// Candidates of a position: beyond, people are chosen before they are interviewed.
pub const CANDIDATES_MAX: usize = 5_000;
/// Candidates in one upload: each is an account, and so a write.
pub const CANDIDATES_PER_UPLOAD_MAX: usize = 500;
/// Attempts at one upload while concurrent requests create some of its accounts. Each attempt
/// after the first follows another request's success, so a few are enough.
pub const UPLOAD_ATTEMPTS_MAX: usize = 8;

/// Tasks of one page if the caller sets no limit: more than a person works off in a year.
pub const TASKS_PAGE: usize = 1_000;

/// Interviews in a calendar feed, about 300 bytes each: several a day for a year ahead. Calendar
/// programs cannot page, and some refuse files above 1 MB.
pub const FEED_EVENTS_MAX: usize = 2_000;

/// Kits that are being written.
pub const KIT_DRAFTS_MAX: usize = 200;
/// Drafts that one person saved last: a quarter of all, so that others can still write theirs.
pub const KIT_DRAFTS_PER_PERSON_MAX: usize = 50;
/// Kits that one person created: a fifth of all, so that others can still add theirs.
pub const KITS_PER_PERSON_MAX: usize = 200;
/// A kit, also as a file or a draft: far more than anybody asks in one interview. Ours have 7 KiB.
pub const KIT_BYTES_MAX: usize = 256 << 10;
/// Kits that one person wrote last, together: 600 of the usual size. Everybody who practises reads
/// the list of all, and nobody is to make it endless for them.
pub const KITS_OF_PERSON_BYTES_MAX: usize = 4 << 20;

/// Letters and calls of webhooks that wait; those that are over go first.
pub const DELIVERIES_MAX: usize = 10_000;

/// Candidates of whom a total may remain when their data go: below, it could be one person's.
pub const TOTAL_OF_MIN: usize = 10;

/// Candidates of a group that is shown: a smaller one could be single people.
pub const GROUP_MIN: usize = 5;

/// Interviews that one look at agreement reads: some years of a busy organisation. The newest
/// count.
pub const RATED_INTERVIEWS_MAX: usize = 20_000;

/// Between two looks for what is to be told outside: who schedules an interview sees it go out.
pub const DELIVERY_LOOK_SECONDS: u64 = 2;
/// What one look hands to a webhook or to the mail server, one after the other. The rest comes with
/// a later look, which knows better what is still to be told.
pub const DELIVERIES_A_LOOK: usize = 32;
/// Waits after each try that failed: a restart, a short fault, an outage, a night, a day. After the
/// last one nobody would understand any more what it is about.
pub const DELIVERY_WAITS_SECONDS: [i64; 6] = [30, 120, 600, 3_600, 21_600, 86_400];
/// What is kept of the reason why something was not delivered: servers answer with whole pages.
pub const DELIVERY_ERROR_CHARS_MAX: usize = 300;
/// How long a webhook may take to say that it has heard: the specification asks for 15 to 30.
pub const WEBHOOK_SECONDS: u64 = 15;
/// The shortest secret of a webhook, as its specification has it: 192 bits.
pub const WEBHOOK_SECRET_BYTES_MIN: usize = 24;
/// How long a mail server may take with a letter: some look at whoever sends for half a minute.
pub const LETTER_SECONDS: u64 = 60;
/// How long it may take to say goodbye, when it has the letter.
pub const LETTER_GOODBYE_SECONDS: u64 = 2;
