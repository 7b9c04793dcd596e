//! Bounds of what is shown to whoever looks after a node, and of when it warns.

/// Between two rows of the history: a day of them is a chart with a point for each pixel.
pub const MINUTE_MS: i64 = 60 * 1_000;

/// How long the history reaches back: what changed since yesterday at this time is the first
/// question. That is 1,440 rows of some 250 bytes.
pub const HISTORY_MS: i64 = 24 * 60 * MINUTE_MS;

/// Routes that the overview lists: more than there are, so that a failing route is never left out.
pub const ROUTES_SHOWN_MAX: usize = 1_000;

/// Days before the end of a certificate from which it is a warning: a request for the next one may
/// take a week.
pub const CERTIFICATE_WARNING_DAYS: i64 = 14;

/// A node that the leader has not heard for so long is told as silent: a restart is over by then.
pub const NODE_SILENT_MS: u64 = 15_000;

/// Seconds of speech that wait to be read from which it is a warning: people see their words half a
/// minute late, and no longer believe that they are heard.
pub const SPEECH_WAITING_SECONDS: u64 = 30;

/// Percent of the open files that a node may have from which it is a warning: an hour in which
/// everybody comes adds a fifth.
pub const OPEN_FILES_PERCENT: u64 = 80;

/// A verified backup that is older than so many times the hours between two is late: one that
/// failed is tried again within the hour.
pub const BACKUP_LATE_FACTOR: i64 = 2;

/// Spans of requests that wait for the collector of traces, some 400 bytes each: what a busy node
/// answers in a second or two.
pub const SPANS_WAITING_MAX: usize = 4_096;

/// Spans in one message, some 700 bytes each: collectors take 4 MiB or more.
pub const SPANS_IN_ONE_MAX: usize = 2_048;

/// How long a span waits for others that can go along.
pub const SPANS_SECONDS: u64 = 1;
