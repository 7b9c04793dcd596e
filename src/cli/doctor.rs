//! `greenroom doctor`: checks this machine, its settings and its node, and reports each problem
//! with its impact and fix.
//!
//! All checks run concurrently and record their findings in one place. Slow ones are reported as
//! timed out.
//!
//! **Invariant:** checks change nothing. Only `--fix` does, and it reports each change.

mod checks;
mod finding;

mod installation;

mod audit_chain;
mod backups;
mod calls;
mod certificate;
mod cluster;
mod data;
mod external_services;
mod machine;
mod node;
mod public_url;
mod settings;

mod fix;
mod support_bundle;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};
use std::time::{Duration, Instant};

use checks::{DoctorCheck, GROUPS, ROWS};
use finding::{CheckResult, CheckResults, CheckStatus};
use greenroom_store::data_dir::{DataDir, DirectoryError, drill_marker};
use installation::{Installation, NodeDiagnostics, failed};
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::GlobalOptions;
use super::exit::CliError;
use super::output;

/// Options of `greenroom doctor`.
#[derive(clap::Args)]
#[command(after_help = "Checks are numbered: 1xx settings, 2xx data directory, 3xx machine, 4xx \
     node, 5xx public access, 6xx cluster, 7xx backups, 8xx mail, speech and other servers. The \
     exit code is 1 if a check fails.")]
pub struct DoctorArgs {
    /// Also show checks that passed or were skipped
    #[arg(long)]
    all: bool,
    /// Print `{"checks": [{"id", "title", "status", "what", "why", "fix"}]}` as JSON
    #[arg(long)]
    json: bool,
    /// Fix file permissions and create missing folders, then check again
    #[arg(long)]
    fix: bool,
    /// Write a support bundle (ZIP) without names, addresses, tokens or interview content
    #[arg(long, value_name = "FILE")]
    support: Option<PathBuf>,
}

/// The results of one run of all checks.
struct DoctorRun {
    findings: BTreeMap<&'static str, CheckResult>,
    installation: Option<Arc<Installation>>,
    node: Arc<OnceLock<NodeDiagnostics>>,
    took: Duration,
}

/// The overall timeout. A longer wait would look like a hang.
const CHECKS_TIMEOUT: Duration = Duration::from_secs(9);

const COLUMNS: usize = 100;

pub(super) async fn run(context: &GlobalOptions, args: DoctorArgs) -> Result<(), CliError> {
    if context.url.is_some() {
        let what = "`greenroom doctor` only checks the local machine";
        return Err(CliError::usage(what).next("remove --url and run it on the node's machine"));
    }
    // Another user would see false failures, and root would miss real ones.
    if let Ok(settings) = context.settings()
        && let Err(other @ DirectoryError::Others { .. }) = DataDir::check(&settings.data_dir)
    {
        return Err(other.into());
    }
    if context.settings().is_ok_and(|settings| drill_marker(&settings.data_dir).exists()) {
        greenroom_clients::isolation::isolate();
    }
    let mut seen = run_checks(context).await;
    if args.fix {
        let done = match &seen.installation {
            Some(installation) => fix::all(&seen.findings, installation.data_dir()),
            None => Vec::new(),
        };
        done.iter().for_each(|line| output::note(line));
        if done.is_empty() {
            output::note("There is nothing that can be fixed automatically.")
        } else {
            seen = run_checks(context).await
        }
    }
    let document = document(&seen.findings);
    if let Some(file) = &args.support {
        support_bundle::write(file, &document, seen.installation.as_deref(), seen.node.get())
            .map_err(|error| {
                CliError::refused(format!("{} cannot be written", file.display()))
                    .why(error.to_string())
            })?;
        output::note(&format!("Wrote {}. Review it before you send it.", file.display()));
    }
    if args.json {
        output::json(&document)?
    } else {
        output::text(&page(&seen.findings, seen.took, args.all))?
    }
    match count(&seen.findings, CheckStatus::Fail) {
        0 => Ok(()),
        1 => Err(CliError::refused("a check has failed")),
        failed => Err(CliError::refused(format!("{failed} checks have failed"))),
    }
}

async fn run_checks(context: &GlobalOptions) -> DoctorRun {
    let (began, results, node) =
        (Instant::now(), Arc::new(CheckResults::default()), Arc::default());
    let installation = match context.settings() {
        Ok(settings) => {
            let installation =
                Arc::new(Installation::of(settings, context.config.as_deref()).await);
            results.note("101", CheckResult::ok("all keys and values are valid"));
            all(&installation, &node, &results).await;
            Some(installation)
        }
        Err(error) => {
            let fix = "correct the setting, then run `greenroom config check`";
            results.note("101", failed(&error, fix));
            results.skip(ROWS.iter().map(|row| row.id), "the settings are not valid (101)");
            None
        }
    };
    for row in &ROWS {
        let seconds = CHECKS_TIMEOUT.as_secs();
        let what = format!("the check did not finish within {seconds} seconds");
        results.note(row.id, CheckResult::warn(what, "try again when this machine is less busy"));
    }
    DoctorRun { findings: results.snapshot(), installation, node, took: began.elapsed() }
}

/// Runs all checks concurrently until the timeout.
async fn all(
    installation: &Arc<Installation>,
    node: &Arc<OnceLock<NodeDiagnostics>>,
    results: &Arc<CheckResults>,
) {
    let mut work = JoinSet::new();
    let reading: [fn(&Installation, &CheckResults); 7] = [
        settings::run_checks,
        data::run_checks,
        machine::run_checks,
        node::crashes,
        public_url::named,
        backups::run_checks,
        external_services::model,
    ];
    for read in reading {
        let (installation, results) = (installation.clone(), results.clone());
        work.spawn_blocking(move || read(&installation, &results));
    }
    let (own, notes) = (installation.clone(), results.clone());
    work.spawn(async move { settings::opened(&own, &notes).await });
    let (own, notes) = (installation.clone(), results.clone());
    work.spawn(async move { external_services::run_checks(&own, &notes).await });
    let (own, notes, node) = (installation.clone(), results.clone(), node.clone());
    work.spawn(async move { ask(&own, &node, &notes).await });
    // Slow checks keep running until the process exits.
    let _ = timeout(CHECKS_TIMEOUT, async { while work.join_next().await.is_some() {} }).await;
}

/// Runs the checks that need a running node.
async fn ask(
    installation: &Installation,
    node: &OnceLock<NodeDiagnostics>,
    results: &CheckResults,
) {
    let node = match installation.ask().await {
        Ok(found) => node.get_or_init(|| found),
        Err(why) => {
            node::absent(installation, &why, results);
            return results.skip(
                ROWS.iter().filter(|row| row.needs_node).map(|row| row.id),
                "no node is responding",
            );
        }
    };
    node::run_checks(node, results);
    certificate::run_checks(&installation.settings, node, results);
    results.note("510", calls::port(&installation.settings, &node.report).await);
    backups::newest(installation, node, results);
    tokio::join!(
        public_url::run_checks(installation, node, results),
        cluster::run_checks(installation, node, results),
        audit_chain::run_checks(installation, results)
    );
}

fn count(findings: &BTreeMap<&'static str, CheckResult>, status: CheckStatus) -> usize {
    findings.values().filter(|finding| finding.status == status).count()
}

fn document(findings: &BTreeMap<&'static str, CheckResult>) -> Value {
    let rows = ROWS.iter().filter_map(|row| {
        let finding = findings.get(row.id)?;
        Some(json!({
            "id": row.id,
            "title": row.title,
            "status": finding.status.as_str(),
            "what": finding.what,
            "why": row.why,
            "fix": finding.fix,
        }))
    });
    json!({"checks": rows.collect::<Vec<_>>()})
}

/// Renders failures, warnings and a summary; with `all`, also every check by group.
fn page(findings: &BTreeMap<&'static str, CheckResult>, took: Duration, all: bool) -> String {
    let mut page = String::new();
    let mut add = |status: CheckStatus, row: &DoctorCheck| {
        if let Some(finding) = findings.get(row.id).filter(|finding| finding.status == status) {
            page += &entry(row, finding);
        }
    };
    for status in [CheckStatus::Fail, CheckStatus::Warn] {
        ROWS.iter().for_each(|row| add(status, row));
    }
    if all {
        for (digit, name) in GROUPS {
            page += &format!("\n{name}\n");
            for row in ROWS.iter().filter(|row| row.id.starts_with(digit)) {
                let Some(finding) = findings.get(row.id) else { continue };
                let line = format!("{} {}: {}", row.id, row.title, finding.what);
                let word = finding.status.as_str();
                page += &format!("  {word:<8}{}\n", output::shortened(&line, COLUMNS - 10));
            }
        }
    }
    let of = |status| count(findings, status);
    let (failed, warned) = (of(CheckStatus::Fail), of(CheckStatus::Warn));
    let (fine, skipped) = (of(CheckStatus::Ok), of(CheckStatus::Skipped));
    let more = if all { "" } else { "; --all shows them" };
    page + &format!(
        "{}{failed} failed, {warned} with warnings, {fine} passed, {skipped} skipped{more} ({:.1} \
         s)\n",
        if all || failed + warned > 0 { "\n" } else { "" },
        took.as_secs_f64()
    )
}

fn entry(row: &DoctorCheck, finding: &CheckResult) -> String {
    let word = if finding.status == CheckStatus::Fail { "FAIL" } else { "WARN" };
    let mut text = format!("{word} {}  {}: no\n", row.id, row.title);
    text += &output::wrap(&finding.what, "          ", COLUMNS);
    if let Some(fix) = &finding.fix {
        text += &output::wrap(&format!("fix: {fix}"), "          ", COLUMNS);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failures_are_listed_first_and_passes_only_counted() {
        let findings = BTreeMap::from([
            ("101", CheckResult::ok("well")),
            ("102", CheckResult::warn("slow", "be quick")),
            ("205", CheckResult::fail("full", "make room")),
            ("401", CheckResult::skipped("nobody is there")),
        ]);
        let short = page(&findings, Duration::from_millis(1_500), false);
        let (fail, warn) = (short.find("FAIL 205").unwrap(), short.find("WARN 102").unwrap());
        assert!(fail < warn && short.contains("fix: make room"), "{short}");
        assert!(short.contains("1 failed, 1 with warnings, 1 passed, 1 skipped"), "{short}");
        assert!(!short.contains("well"), "{short}");
        assert!(page(&findings, Duration::ZERO, true).contains("101 the settings are valid: well"));
        let checks = document(&findings);
        assert_eq!(checks["checks"][0]["status"], "ok");
        assert_eq!(checks["checks"][2]["fix"], "make room");
    }
}
