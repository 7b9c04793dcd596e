//! Limits of positions, appointments, scorecards and notifications.

/// Rounds of a position; real processes have a handful.
pub const ROUNDS_MAX: usize = 12;

/// People who interview in one round, or decide on one position: larger panels are rare.
pub const INTERVIEWERS_MAX: usize = 20;

/// The shortest interview worth scheduling.
pub const INTERVIEW_MINUTES_MIN: u32 = 5;
/// The longest interview: an assessment day.
pub const INTERVIEW_MINUTES_MAX: u32 = 12 * 60;

/// A meeting link: some providers include a token of several hundred characters.
pub const PLACE_BYTES_MAX: usize = 2_000;

/// A text of a scorecard: evidence with whole quotes, a summary, a note.
pub const CARD_TEXT_BYTES_MAX: usize = 8_192;

/// Amendments to one scorecard; more would call for another interview.
pub const AMENDMENTS_MAX: usize = 20;

/// Decisions on one interview; earlier ones are kept.
pub const DECISIONS_MAX: usize = 50;

/// The reason given for early access, declining to rate, or a decision.
pub const REASON_BYTES_MAX: usize = 4_000;

/// A candidate's objection to a passage, or their note on adjustments.
pub const CONTEST_BYTES_MAX: usize = 4_000;
/// Passages that one candidate disputes.
pub const CONTESTS_MAX: usize = 100;

/// Probes of one question; interviewers read them while the candidate talks.
pub const PROBES_MAX: usize = 8;
/// Minutes of one question.
pub const QUESTION_MINUTES_MAX: u32 = 120;

/// Open and closed positions of an organisation.
pub const POSITIONS_MAX: usize = 10_000;
/// Positions that one person opened: a fifth of all, so that one account cannot block the others.
pub const POSITIONS_PER_PERSON_MAX: usize = 2_000;
/// Candidates of a position; larger pools are screened before interviews.
pub const CANDIDATES_MAX: usize = 5_000;
/// Candidates in one upload: a whole position, so that no export has to be split.
pub const CANDIDATES_PER_UPLOAD_MAX: usize = CANDIDATES_MAX;
/// Attempts at one upload while concurrent requests create some of its accounts. Each attempt
/// after the first follows another request's success, so a few are enough.
pub const UPLOAD_ATTEMPTS_MAX: usize = 8;

/// The default page size for tasks: more than a person completes in a year.
pub const TASKS_PAGE: usize = 1_000;

/// Interviews in a calendar feed, about 300 bytes each: several a day for a year ahead. Calendar
/// programs cannot page, and some refuse files above 1 MB.
pub const FEED_EVENTS_MAX: usize = 2_000;

/// Kit drafts of an organisation.
pub const KIT_DRAFTS_MAX: usize = 200;
/// Drafts that one person saved last: a quarter of all, so that others can still write theirs.
pub const KIT_DRAFTS_PER_PERSON_MAX: usize = 50;
/// Kits that one person created: a fifth of all, so that others can still add theirs.
pub const KITS_PER_PERSON_MAX: usize = 200;
/// A kit, also as a file or draft: far more than one interview needs. Built-in kits have 7 KiB.
pub const KIT_BYTES_MAX: usize = 256 << 10;
/// The total size of the kits that one person last edited: 600 typical ones. Everyone who practises
/// loads the list of kits, so one account must not be able to bloat it.
pub const KITS_OF_PERSON_BYTES_MAX: usize = 4 << 20;

/// Completed emails and webhook calls in the delivery log. `mail::OUTBOX` limits the waiting ones.
pub const DELIVERIES_MAX: usize = 10_000;

/// The fewest candidates whose totals may be kept after their data is deleted; a smaller total
/// could identify a person.
pub const TOTAL_OF_MIN: usize = 10;

/// The smallest demographic group that is shown; a smaller one could identify individuals.
pub const GROUP_MIN: usize = 5;

/// The newest interviews included in agreement statistics: several years of a busy organisation.
pub const RATED_INTERVIEWS_MAX: usize = 20_000;

/// How often the outbox looks for due retries. A commit wakes it sooner.
pub const DELIVERY_LOOK_SECONDS: u64 = 2;
/// Deliveries sent in sequence to one webhook or the mail server per poll. The rest wait for a
/// later poll, which sees fresher state.
pub const DELIVERIES_A_LOOK: usize = 32;
/// Retry delays, which cover a restart, a short fault, an outage, a night and a day. After the last
/// one the notification would be stale.
pub const DELIVERY_WAITS_SECONDS: [i64; 6] = [30, 120, 600, 3_600, 21_600, 86_400];
/// The stored length of a delivery error: servers may respond with whole pages.
pub const DELIVERY_ERROR_CHARS_MAX: usize = 300;
/// The timeout for a webhook's response: the specification recommends 15 to 30 seconds.
pub const WEBHOOK_SECONDS: u64 = 15;
/// The shortest webhook secret that the specification allows: 192 bits.
pub const WEBHOOK_SECRET_BYTES_MIN: usize = 24;
/// The timeout for sending one email: some mail servers delay a sender for half a minute.
pub const LETTER_SECONDS: u64 = 60;
/// The timeout for SMTP `QUIT`, after the server has accepted the email.
pub const LETTER_GOODBYE_SECONDS: u64 = 2;
