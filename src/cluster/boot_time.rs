//! When the machine booted, according to its clock. That time changes only if the clock is set, so
//! a node that starts again without a reboot can tell a step of the clock from a shutdown.

use greenroom_domain::limit::CLOCK_STEP_MS;
use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::crash_recovery::boot_id;
use greenroom_store::data_dir::DataDir;

use super::clock::uptime;

/// One boot of the machine.
#[derive(Clone, Debug)]
pub(super) struct BootTime {
    id: String,
    at: Time,
}

impl BootTime {
    /// `None` on a system that reports no boot id or uptime.
    pub(super) fn current(now: Time) -> Option<BootTime> {
        Some(BootTime { id: boot_id()?, at: now.plus_ms(-uptime()?) })
    }

    /// A missing or unreadable file counts as a reboot.
    pub(super) fn load(directory: &DataDir) -> Option<BootTime> {
        let text = std::fs::read_to_string(directory.boot_time()).ok()?;
        let (id, at) = text.trim().split_once(' ')?;
        Some(BootTime { id: id.to_owned(), at: Time::parse(at)? })
    }

    pub(super) fn store(&self, directory: &DataDir) -> Result<(), Fault> {
        directory.write_secret(&directory.boot_time(), &format!("{} {}\n", self.id, self.at))
    }

    /// How many milliseconds the clock was set forward since `earlier`. `None` after a reboot.
    pub(super) fn step_since(&self, earlier: &BootTime) -> Option<i64> {
        (self.id == earlier.id).then(|| self.at.0 - earlier.at.0)
    }

    pub(super) fn is_same_as(&self, other: &BootTime) -> bool {
        self.step_since(other).is_some_and(|step| step.abs() <= CLOCK_STEP_MS)
    }
}
