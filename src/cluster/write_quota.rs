//! Daily per-person quota on bytes added to the log, so that one person cannot fill the disk.
//!
//! Every node counts the entries that it appends, so a new leader knows most of the usage. The
//! counts are approximate and reset on restart.

use std::collections::HashMap;
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::accounts::person::Role;
use greenroom_domain::id::PersonId;
use greenroom_domain::limit;
use greenroom_domain::limit::http::ADDED_BY_SIGNING_IN_FACTOR;
use greenroom_store::disk_space;

const DAY: Duration = Duration::from_secs(24 * 60 * 60);

/// Today's bytes per person.
pub(super) struct WriteQuota {
    /// A candidate's daily quota.
    bytes_max: u64,
    today: Mutex<DailyUsage>,
}

struct DailyUsage {
    started_at: Instant,
    bytes: HashMap<PersonId, u64>,
}

impl WriteQuota {
    /// Sizes the quota by the disk that holds this folder.
    pub(super) fn new(folder: &Path) -> WriteQuota {
        let disk = disk_space::size_bytes(folder).unwrap_or(u64::MAX);
        let bytes_max = limit::ADDED_BYTES_A_DAY_MAX.min(disk / limit::ADDED_SHARE_OF_DISK);
        let today = DailyUsage { started_at: Instant::now(), bytes: HashMap::new() };
        WriteQuota { bytes_max, today: Mutex::new(today) }
    }

    /// Counts bytes added by a person.
    pub(super) fn add(&self, by: PersonId, bytes: u64) {
        let mut today = self.today.lock().unwrap_or_else(PoisonError::into_inner);
        if today.started_at.elapsed() >= DAY {
            *today = DailyUsage { started_at: Instant::now(), bytes: HashMap::new() };
        }
        *today.bytes.entry(by).or_default() += bytes;
    }

    /// Whether the smallest quota is used up, so that the person's role must be checked.
    pub(super) fn is_used_up(&self, by: PersonId) -> bool {
        self.check_limit(by, self.bytes_max).is_err()
    }

    /// Checks the quota for a role and returns the refusal text. Signing in has a larger quota.
    pub(super) fn check(&self, by: PersonId, role: Role, signs_in: bool) -> Result<(), String> {
        let max = match role {
            Role::Admin => return Ok(()),
            Role::Candidate | Role::Observer => self.bytes_max,
            Role::Manager | Role::Interviewer | Role::Service => {
                self.bytes_max * limit::ADDED_BY_STAFF_FACTOR
            }
        };
        let max = if signs_in { max * ADDED_BY_SIGNING_IN_FACTOR } else { max };
        self.check_limit(by, max).map_err(|wait| {
            format!(
                "you have reached the daily limit of {} MB per person; try again in {} hours. If \
                 the disk is small, an admin can delete old practices (retention)",
                max >> 20,
                wait.as_secs().div_ceil(60 * 60)
            )
        })
    }

    /// Fails with the time until the quota resets.
    fn check_limit(&self, by: PersonId, max: u64) -> Result<(), Duration> {
        let today = self.today.lock().unwrap_or_else(PoisonError::into_inner);
        let wait = DAY.saturating_sub(today.started_at.elapsed());
        let is_over = today.bytes.get(&by).is_some_and(|bytes| *bytes >= max);
        if is_over && !wait.is_zero() { Err(wait) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn daily_write_quota_is_per_person_and_depends_on_role() {
        let dir = tempfile::tempdir().unwrap();
        let write_quota = WriteQuota::new(dir.path());
        let [ada, sam] = [1, 2].map(|n| PersonId(uuid::Uuid::from_u128(n)));
        write_quota.add(ada, write_quota.bytes_max - 1);
        assert!(!write_quota.is_used_up(ada));
        write_quota.add(ada, 1);
        assert!(write_quota.is_used_up(ada) && !write_quota.is_used_up(sam));
        let check = |person, role| write_quota.check(person, role, false);
        assert!(check(ada, Role::Candidate).unwrap_err().contains("24 hours"));
        assert_eq!(check(ada, Role::Interviewer), Ok(()));
        assert_eq!(check(sam, Role::Candidate), Ok(()));
        assert_eq!(write_quota.check(ada, Role::Candidate, true), Ok(()), "they still get in");
        write_quota.add(ada, limit::ADDED_BY_STAFF_FACTOR * write_quota.bytes_max);
        assert!(check(ada, Role::Service).is_err());
        assert!(write_quota.check(ada, Role::Candidate, true).is_err(), "and not for ever");
        assert_eq!(check(ada, Role::Admin), Ok(()));
    }
}
