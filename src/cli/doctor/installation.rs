//! The installation under examination: its settings and, if it responds, its node.

use std::path::{Path, PathBuf};
use std::time::Duration;

use greenroom_config::settings::{SettingSource, Settings};
use greenroom_store::data_dir::socket_path;
use serde_json::Value;
use tokio::net::UnixStream;
use tokio::time::timeout;

use super::finding::CheckResult;
use crate::client::NodeClient;
use crate::exit::CliError;

/// An installation on this machine.
pub(super) struct Installation {
    pub(super) settings: Settings,
    /// The file that the settings come from.
    pub(super) file: Option<PathBuf>,
    /// The node's process id.
    pub(super) pid: Option<i32>,
    pub(super) client: NodeClient,
}

/// The data reported by the running node. Missing parts are null.
pub(super) struct NodeDiagnostics {
    /// The node's own status.
    pub(super) report: Value,
    /// The cluster overview, usually from the leader.
    pub(super) overview: Value,
    /// The node's own list of backups.
    pub(super) backups: Value,
    pub(super) metrics: String,
}

/// A local node responds in milliseconds unless it is waiting for a leader.
const RESPONSE_TIMEOUT: Duration = Duration::from_millis(2_500);

impl Installation {
    /// The installation that these settings are for.
    pub(super) async fn of(settings: Settings, named: Option<&Path>) -> Installation {
        let in_file = settings.origins.values().find_map(|origin| match origin {
            SettingSource::File { path, .. } => Some(PathBuf::from(path)),
            _ => None,
        });
        let file = named.map(Path::to_owned).or(in_file);
        let socket = UnixStream::connect(socket_path(&settings.data_dir)).await;
        let pid = socket.ok().and_then(|socket| socket.peer_cred().ok()?.pid());
        let client = NodeClient::to_data_dir(&settings.data_dir);
        Installation { settings, file, pid, client }
    }

    /// The data directory.
    pub(super) fn data_dir(&self) -> &Path {
        &self.settings.data_dir
    }

    /// The folder for scheduled backups.
    pub(super) fn backup_dir(&self) -> PathBuf {
        let set = self.settings.backup_dir.clone();
        set.unwrap_or_else(|| self.data_dir().join("backups"))
    }

    /// Fetches the node's report, overview and metrics. The error says why it did not respond.
    pub(super) async fn ask(&self) -> Result<NodeDiagnostics, String> {
        let report = timeout(RESPONSE_TIMEOUT, self.client.get("/api/v1/admin/doctor")).await;
        let report =
            report.unwrap_or_else(|_| Err(CliError::unavailable("the node does not respond")));
        let report = report.map_err(|error| failed(&error, "").what)?;
        let backups = timeout(RESPONSE_TIMEOUT, self.client.get("/api/v1/admin/backups"));
        let (overview, backups, metrics) = tokio::join!(self.overview(), backups, self.metrics());
        let backups = backups.ok().and_then(Result::ok).unwrap_or_default();
        Ok(NodeDiagnostics { report, overview, backups, metrics })
    }

    /// The cluster overview, or this node's stale copy if there is no leader.
    async fn overview(&self) -> Value {
        for path in ["/api/v1/admin/overview", "/api/v1/admin/overview?stale=ok"] {
            if let Ok(Ok(overview)) = timeout(RESPONSE_TIMEOUT, self.client.get(path)).await {
                return overview;
            }
        }
        Value::Null
    }

    /// The external services as the leader sees them, if it responds.
    pub(super) async fn services(&self) -> Option<Value> {
        timeout(RESPONSE_TIMEOUT, self.client.get("/api/v1/admin/services")).await.ok()?.ok()
    }

    async fn metrics(&self) -> String {
        let mut page = Vec::new();
        let _ = timeout(RESPONSE_TIMEOUT, self.client.download("/metrics", &mut page)).await;
        String::from_utf8_lossy(&page).into_owned()
    }
}

impl NodeDiagnostics {
    /// The nodes of its cluster.
    pub(super) fn nodes(&self) -> &[Value] {
        list(&self.overview["cluster"]["nodes"])
    }

    /// The cluster warnings whose id matches `about`, or a pass with the text `well`.
    pub(super) fn warns(
        &self,
        well: impl Into<String>,
        about: impl Fn(&str) -> bool,
    ) -> CheckResult {
        if self.overview.is_null() {
            return CheckResult::skipped("the node returned no overview");
        }
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        let warnings = list(&self.overview["warnings"]).iter();
        let found: Vec<&Value> = warnings.filter(|one| about(&text(&one["id"]))).collect();
        if found.is_empty() {
            return CheckResult::ok(well);
        }

        let fix = |one: &Value| match one["command"].as_str() {
            Some(command) => format!("{} Run: {command}", text(&one["fix"])),
            None => text(&one["fix"]),
        };
        let what = numbered(found.iter().map(|one| text(&one["what"])).collect());
        let fix = numbered(found.iter().copied().map(fix).collect());
        if found.iter().any(|one| one["level"] == "fail") {
            CheckResult::fail(what, fix)
        } else {
            CheckResult::warn(what, fix)
        }
    }
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map(Vec::as_slice).unwrap_or_default()
}

/// Joins texts. Several are numbered, so that each fix can be matched to its warning.
fn numbered(texts: Vec<String>) -> String {
    if texts.len() == 1 {
        return texts.concat();
    }
    let texts = texts.into_iter().zip(1..).map(|(text, number)| format!("({number}) {text}"));
    texts.collect::<Vec<_>>().join(" ")
}

fn in_a_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Converts an error into a failure. The fix is its next step, or else `otherwise`.
pub(super) fn failed(error: &CliError, otherwise: &str) -> CheckResult {
    let text = error.to_string();
    let (what, fix) = text.split_once("\n  next:").unwrap_or((&text, otherwise));
    CheckResult::fail(in_a_line(what), in_a_line(fix))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::finding::CheckStatus;
    use super::*;

    #[test]
    fn every_warning_is_listed_and_the_worst_sets_the_status() {
        let overview = json!({"warnings": [
            {"id": "disk.full", "level": "fail", "what": "Full.", "fix": "Make room.",
             "command": null},
            {"id": "upgrade.waits", "level": "warn", "what": "Old.", "fix": "Finish.",
             "command": "greenroom upgrade finalize"},
        ]});
        let of = |overview| NodeDiagnostics {
            report: Value::Null,
            overview,
            backups: Value::Null,
            metrics: String::new(),
        };
        let node = of(overview);
        let all = node.warns("well", |_| true);
        assert_eq!(all.status, CheckStatus::Fail);
        assert_eq!(all.what, "(1) Full. (2) Old.");
        assert_eq!(all.fix.unwrap(), "(1) Make room. (2) Finish. Run: greenroom upgrade finalize");
        let one = node.warns("well", |id| id == "upgrade.waits");
        let fix = "Finish. Run: greenroom upgrade finalize";
        assert_eq!((one.status, one.fix.as_deref()), (CheckStatus::Warn, Some(fix)));
        assert_eq!(node.warns("well", |_| false), CheckResult::ok("well"));
        assert_eq!(of(Value::Null).warns("well", |_| true).status, CheckStatus::Skipped);
    }
}
