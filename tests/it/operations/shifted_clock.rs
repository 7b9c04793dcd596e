//! Runs nodes on another date, and gives them candidates who expire.

use std::process::Command;
use std::time::{Duration, SystemTime};

use greenroom_domain::time::{Day, Time};
use serde_json::json;
use tempfile::TempDir;

use crate::api::{Api, items, text};
use crate::node::Node;
use crate::org::fresh_email;

pub(super) const PAUSED: &str = "expiry.paused";
pub(crate) const CONFIRM: &str = "/api/v1/admin/clock/confirm";

const SOURCE: &str = r#"
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = syscall(SYS_clock_gettime, clock, time);
    const char *days = clock == CLOCK_REALTIME ? getenv("SHIFT_DAYS") : NULL;
    if (days) time->tv_sec += atol(days) * 86400;
    return result;
}
"#;

/// A preloaded library that moves a node's system clock.
pub(crate) struct ShiftedClock(TempDir);

impl ShiftedClock {
    pub(crate) fn build() -> ShiftedClock {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("shift.c"), SOURCE).unwrap();

        let mut compiler = Command::new("cc");
        compiler.current_dir(&folder).args(["-shared", "-fPIC", "-o", "shift.so", "shift.c"]);
        assert!(compiler.status().unwrap().success());
        ShiftedClock(folder)
    }

    /// Kills the node. It next starts with its clock this many days from the real one.
    pub(super) fn set(&self, node: &mut Node, days: i64) {
        self.set_with(node, days, &[]);
    }

    /// The same on a machine whose NTP service has just set the clock to that date.
    pub(super) fn set_by_ntp(&self, node: &mut Node, days: i64) {
        let path = self.0.path().join("synchronized");
        let now = SystemTime::now() + Duration::from_hours(24 * u64::try_from(days).unwrap());
        self.set_with(node, days, &[&format!("GREENROOM_TIME_SYNC_FILE={}", path.display())]);
        std::fs::File::create(path).unwrap().set_modified(now).unwrap();
    }

    /// The same with further environment variables.
    pub(crate) fn set_with(&self, node: &mut Node, days: i64, settings: &[&str]) {
        if node.is_running() {
            node.kill();
        }
        let library = format!("LD_PRELOAD={}", self.0.path().join("shift.so").display());
        let shift = format!("SHIFT_DAYS={days}");
        node.set_wrapper(&[&["env", library.as_str(), shift.as_str()], settings].concat());
    }
}

/// The date this many days from today.
pub(crate) fn date(days: i64) -> String {
    Day(Time(jiff::Timestamp::now().as_millisecond()).day().0 + days).to_string()
}

/// Closes a position that keeps its one candidate for this long, and returns their email address.
pub(super) async fn closed_position(admin: &Api, days: i64) -> String {
    let plan = json!({"title": "Porter", "retention_days": days});
    let position = admin.post("/api/v1/positions", plan).await.ok(201);
    let path = format!("/api/v1/positions/{}", text(&position["id"]));

    let email = fresh_email("porter");
    let list = json!({"candidates": [{"email": email, "name": "Pat"}]});
    admin.post(&format!("{path}/candidates"), list).await.ok(200);
    admin.post(&format!("{path}/close"), json!({})).await.ok(200);
    email
}

pub(super) async fn exists(admin: &Api, email: &str) -> bool {
    items(&admin.get("/api/v1/people").await.ok(200)).iter().any(|person| person["email"] == email)
}

/// Saves the retention rules, which deletes what is due before it responds.
pub(super) async fn sweep(admin: &Api) {
    admin.put("/api/v1/admin/retention", json!({"rules": []})).await.ok(200);
}
