//! Bounds of work on people's text. What a bound cuts off is told with the result.

/// Steps of one call of the engine: looks at a word, and at pairs of statements. The longest CV
/// with forty of the longest answers takes fewer.
pub const STEPS_MAX: u64 = 200_000_000;

/// Earlier answers and the CV are compared up to this many: more than an interview day holds.
pub const SOURCES_MAX: usize = 100;

/// Sentences of one text that are compared; a CV of ten pages has fewer.
pub const SENTENCES_COMPARED_MAX: usize = 400;

/// Words of a CV that are read for the career: ten full pages.
pub const CAREER_WORDS_MAX: usize = 5_000;

/// A list of more conflicts than this is a fault of one side, not news.
pub const CONFLICTS_MAX: usize = 20;

/// A ledger with more entries is not read by anybody.
pub const LEDGER_ENTRIES_MAX: usize = 100;

/// Periods of one text: a long CV has some dozens.
pub const PERIODS_MAX: usize = 200;

/// Skills that are found in one text: a CV names dozens.
pub const SKILLS_FOUND_MAX: usize = 1_000;

/// Requirements that are read: a longer list is no description of a job.
pub const REQUIREMENTS_MAX: usize = 60;

/// Texts whose statements are kept for the next answer: the earlier answers of a dozen people who
/// answer at once. There are two generations of them.
pub const KEPT_TEXTS_MAX: usize = 512;

/// How long those texts may be together: what is kept of a text is up to some times as long.
pub const KEPT_BYTES_MAX: usize = 4 << 20;

/// Cores that work on texts leave free: whoever only reads or signs in must not wait for them.
pub const CORES_SPARED: usize = 1;

/// Answers that two calibrations are compared over: a year of a busy organisation.
pub const DRIFT_ANSWERS_MAX: usize = 5_000;

/// How long those answers may be together, in bytes: twice as many as usual ones have, which is
/// some seconds of work.
pub const DRIFT_BYTES_MAX: usize = 16 << 20;

/// Answers of one look into the state on the way: with all that was said of them, a few megabytes.
pub const DRIFT_PAGE: usize = 20;

/// Stages that somebody tells of their career, and skills: a long life has some dozens of each.
pub const OWN_STAGES_MAX: usize = 100;
/// See [`OWN_STAGES_MAX`].
pub const OWN_SKILLS_MAX: usize = 200;

/// Points of one question that are checked, and its follow-up questions. The content model reads
/// the answer once per point, and a person takes in far fewer.
pub const CONTENT_POINTS_MAX: usize = 20;

/// Red flags of one question. Each costs the content model as much as a point.
pub const RED_FLAGS_MAX: usize = 8;

/// An example answer: about 650 words, or five minutes of speech.
pub const EXAMPLE_BYTES_MAX: usize = 4_000;

/// A model's `config.json` or `tokenizer.json`. A multilingual tokenizer has about 16 MB.
pub const MODEL_JSON_BYTES_MAX: u64 = 32 << 20;

/// How long an answer waits for a model. An older one keeps its result, so that installing a model
/// does not change earlier scores.
pub const CONTENT_PENDING_MS: i64 = 60 * 60 * 1_000;

/// The pending answers from which the next one is chosen: enough to give each person a turn.
pub const CONTENT_QUEUE_LOOKAHEAD: usize = 200;
