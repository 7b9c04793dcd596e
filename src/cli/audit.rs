//! `greenroom audit`: exports and verifies the hash-chained audit log.

use std::fs::File;
use std::io::{BufRead, BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};

use greenroom_domain::limit;
use greenroom_store::query::audit::{AuditChain, AuditEntry, WITHHELD};
use serde::Deserialize;
use serde_json::{Value, json};

use super::GlobalOptions;
use super::client::NodeClient;
use super::exit::CliError;
use super::output;

/// Subcommands of `greenroom audit`.
#[derive(clap::Subcommand)]
pub enum AuditCommand {
    /// Export the audit log in order, as one JSON object per line with its hash
    Export {
        /// Output file, which must not exist [default: stdout]
        file: Option<PathBuf>,
    },
    /// Recompute the hash chain and report the first row that breaks it
    Verify {
        /// Exported file to verify without a node [default: the running node's log]
        file: Option<PathBuf>,
        /// Print `{rows, head, broken_at}` as JSON
        #[arg(long)]
        json: bool,
    },
}

/// The line length limit, far above any real row (an action, some ids and a hash).
const LINE_BYTES_MAX: usize = 64 << 10;

pub(super) async fn run(context: &GlobalOptions, command: AuditCommand) -> Result<(), CliError> {
    match command {
        AuditCommand::Export { file } => export(context, file.as_deref()).await,
        AuditCommand::Verify { file: Some(file), json } => report_verdict(&of_file(&file)?, json),
        AuditCommand::Verify { file: None, json } => {
            let mut chain = AuditChain::default();
            each(context, |_, entry| Ok(chain.take(entry)?)).await?;
            report_verdict(&chain, json)
        }
    }
}

async fn export(context: &GlobalOptions, file: Option<&Path>) -> Result<(), CliError> {
    let mut to: Box<dyn Write> = match file {
        None => Box::new(std::io::stdout()),
        Some(path) => Box::new(File::create_new(path).map_err(|error| {
            CliError::refused(format!("cannot write {}", path.display())).why(error.to_string())
        })?),
    };
    let mut to = BufWriter::new(&mut to);
    let mut rows = 0;
    each(context, |row, _| {
        serde_json::to_writer(&mut to, row).map_err(std::io::Error::from)?;
        to.write_all(b"\n")?;
        rows += 1;
        Ok(true)
    })
    .await?;
    to.flush().map_err(|error| CliError::output(&error))?;
    if let Some(path) = file {
        output::note(&format!("wrote {rows} rows to {}", path.display()));
    }
    Ok(())
}

/// An error while processing one row.
enum AuditRowError {
    Write(std::io::Error),
    Fault(greenroom_store::Fault),
}

impl From<std::io::Error> for AuditRowError {
    fn from(error: std::io::Error) -> AuditRowError {
        AuditRowError::Write(error)
    }
}

impl From<greenroom_store::Fault> for AuditRowError {
    fn from(fault: greenroom_store::Fault) -> AuditRowError {
        AuditRowError::Fault(fault)
    }
}

impl From<AuditRowError> for CliError {
    fn from(row_error: AuditRowError) -> CliError {
        match row_error {
            AuditRowError::Write(error) => CliError::output(&error),
            AuditRowError::Fault(fault) => fault.into(),
        }
    }
}

/// Passes the node's rows to `take` in order, raw and parsed, until it returns false.
async fn each(
    context: &GlobalOptions,
    mut take: impl FnMut(&Value, &AuditEntry) -> Result<bool, AuditRowError>,
) -> Result<(), CliError> {
    let no_log = |error: serde_json::Error| {
        CliError::fault("the node returned an invalid audit log").why(error.to_string())
    };
    let settings = context.settings()?;
    let client: NodeClient = context.client(&settings)?;
    let mut after = 0;
    loop {
        let most = limit::AUDIT_PAGE_ITEMS_MAX;
        let mut page =
            client.get(&format!("/api/v1/admin/audit?after={after}&limit={most}")).await?;
        let rows: Vec<Value> = serde_json::from_value(page["items"].take()).map_err(no_log)?;
        if rows.is_empty() {
            return Ok(());
        }
        for row in &rows {
            let entry = AuditEntry::deserialize(row).map_err(no_log)?;
            // Guard against an endless loop.
            if entry.seq <= after {
                return Err(CliError::fault("the node returned the same rows twice"));
            }
            if entry.action == WITHHELD {
                let why = "it is about a position that you apply for, or a scorecard is still due";
                let refused = format!("entry {} is withheld from your account", entry.seq);
                return Err(CliError::refused(refused).why(format!("{why}; run this on a node")));
            }
            after = entry.seq;
            if !take(row, &entry)? {
                return Ok(());
            }
        }
    }
}

fn of_file(path: &Path) -> Result<AuditChain, CliError> {
    let refused = |line: usize, why: String| {
        CliError::refused(format!("line {line} of {} is not an audit log row", path.display()))
            .why(why)
    };
    let file = File::open(path).map_err(|error| {
        CliError::refused(format!("cannot read {}", path.display())).why(error.to_string())
    })?;
    let (mut chain, mut input) = (AuditChain::default(), BufReader::new(file));
    for line in 1.. {
        let mut text = String::new();
        let mut bounded = std::io::Read::take(&mut input, LINE_BYTES_MAX as u64);
        let read =
            bounded.read_line(&mut text).map_err(|error| refused(line, error.to_string()))?;
        if read == 0 {
            break;
        }
        let entry: AuditEntry =
            serde_json::from_str(&text).map_err(|error| refused(line, error.to_string()))?;
        if !chain.take(&entry)? {
            break;
        }
    }
    Ok(chain)
}

fn report_verdict(chain: &AuditChain, json: bool) -> Result<(), CliError> {
    if json {
        let (rows, head, broken_at) = (chain.rows, &chain.head, chain.broken_at);
        output::json(&json!({"rows": rows, "head": head, "broken_at": broken_at}))?;
    }
    match chain.broken_at {
        Some(seq) => Err(CliError::refused(format!("row {seq} breaks the hash chain"))
            .why("it was modified, or earlier rows were removed")
            .next("compare it with an earlier export or backup")),
        None if json => Ok(()),
        None => {
            output::text(&format!("{} rows, hash chain intact\nhead {}\n", chain.rows, chain.head))
        }
    }
}
