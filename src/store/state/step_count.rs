//! Measures the work of a command in a way that does not depend on the machine.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use super::{StateDb, guard};
use crate::Fault;

/// Empties the writer's page cache, and counts the steps of SQLite's virtual machine on that
/// connection from now on. Counting slows every write, so only tests call this.
pub fn start(state: &StateDb) -> Result<Arc<AtomicU64>, Fault> {
    let steps = Arc::new(AtomicU64::new(0));
    let counter = Arc::clone(&steps);
    let count = move || {
        counter.fetch_add(1, Ordering::Relaxed);
        false
    };
    let mut writer = guard(&state.writer);
    writer.execute_batch("PRAGMA shrink_memory")?;
    writer.progress_handler(1, Some(count))?;
    Ok(steps)
}
