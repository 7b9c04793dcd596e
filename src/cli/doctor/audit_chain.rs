//! Audit log check (410): recomputes the hash chain.

use std::time::Duration;

use greenroom_domain::limit;
use greenroom_store::query::audit::{AuditChain, AuditEntry};
use serde::Deserialize;
use tokio::time::timeout;

use super::finding::{CheckResult, CheckResults};
use super::installation::{Installation, failed};

/// The time for reading the log, within that of the whole run.
const READ_TIMEOUT: Duration = Duration::from_secs(5);

/// Verifies the running node's audit log.
pub(super) async fn run_checks(installation: &Installation, results: &CheckResults) {
    let mut chain = AuditChain::default();
    let read = timeout(READ_TIMEOUT, verify(installation, &mut chain)).await;
    let rows = chain.rows;
    let result = match (chain.broken_at, read) {
        (Some(seq), _) => CheckResult::fail(
            format!(
                "row {seq} breaks the hash chain: it was changed, or earlier rows were removed"
            ),
            "compare `greenroom audit export` with an earlier export or backup",
        ),
        (None, Ok(Ok(()))) => CheckResult::ok(format!("{rows} rows, hash chain intact")),
        (None, Ok(Err(why))) => CheckResult::skipped(format!("the log cannot be read: {why}")),
        (None, Err(_)) => CheckResult::skipped(format!(
            "the first {rows} rows are intact; `greenroom audit verify` checks all"
        )),
    };
    results.note("410", result);
}

/// Feeds the log into the chain until it ends or breaks.
async fn verify(installation: &Installation, chain: &mut AuditChain) -> Result<(), String> {
    loop {
        // Rows are numbered from 1 without gaps.
        let (after, most) = (chain.rows, limit::AUDIT_PAGE_ITEMS_MAX);
        let page = installation
            .client
            .get(&format!("/api/v1/admin/audit?after={after}&limit={most}"))
            .await;
        let page = page.map_err(|error| failed(&error, "").what)?;
        let entries = Vec::<AuditEntry>::deserialize(&page["items"]).map_err(|e| e.to_string())?;
        for entry in &entries {
            if !chain.take(entry).map_err(|fault| fault.to_string())? {
                return Ok(());
            }
        }
        if entries.is_empty() {
            return Ok(());
        }
    }
}
