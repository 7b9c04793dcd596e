//! Counts warning and error log lines, so that operators can alert on them.

use std::sync::atomic::{AtomicU64, Ordering};

use tracing::{Event, Level, Subscriber};
use tracing_subscriber::Layer;
use tracing_subscriber::layer::Context;

/// A tracing layer that counts log lines.
pub(super) struct LogLineCounter;

static ERRORS: AtomicU64 = AtomicU64::new(0);
static WARNINGS: AtomicU64 = AtomicU64::new(0);

/// The count for each level since the process started.
pub(super) fn lines() -> [(&'static str, u64); 2] {
    [("error", &ERRORS), ("warn", &WARNINGS)].map(|(name, n)| (name, n.load(Ordering::Relaxed)))
}

impl<S: Subscriber> Layer<S> for LogLineCounter {
    fn on_event(&self, event: &Event<'_>, _context: Context<'_, S>) {
        let counter = match *event.metadata().level() {
            Level::ERROR => &ERRORS,
            Level::WARN => &WARNINGS,
            _ => return,
        };
        counter.fetch_add(1, Ordering::Relaxed);
    }
}
