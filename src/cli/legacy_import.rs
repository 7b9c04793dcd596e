//! `greenroom import`: imports the JSON stores of the legacy system.
//!
//! Each store is one JSON object, streamed row by row so that its size does not matter. The first
//! pass tells people from socket ids, and the second sends the rows to the node (see
//! `domain::operations::legacy_import`). Unreadable rows are skipped. An invalid file stops the
//! import before anything is written.
//!
//! **Invariant:** repeating an import resumes it, because imported rows are skipped.

mod identities;
mod json_repair;
mod json_stream;
mod people_table;
mod send;
mod summary;

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use identities::OwnerSurvey;
use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use json_stream::{ScannedEntry, StoreScanner};
use send::{ImportRecord, ImportSender};
use serde_json::Value;
use summary::ImportTally;

use super::GlobalOptions;
use super::exit::CliError;
use super::output;

/// Options of `greenroom import`.
#[derive(clap::Args)]
pub struct ImportArgs {
    /// User context store: CVs, job descriptions and settings
    #[arg(long, value_name = "FILE")]
    user_context: PathBuf,
    /// Session analytics store: finished interviews
    #[arg(long, value_name = "FILE")]
    session_analytics: PathBuf,
    /// Feedback store: what users thought of their scores
    #[arg(long, value_name = "FILE")]
    feedback: Option<PathBuf>,
    /// Table that supplies the missing addresses: user id, email address, name
    #[arg(long, value_name = "FILE")]
    people: Option<PathBuf>,
    /// External issuer that uses the same user ids, so that its tokens sign people in; `none` to
    /// disable [default: for ids that are UUIDs, the issuer in the node's settings]
    #[arg(long, value_name = "URL")]
    issuer: Option<String>,
    /// Import the readable part of a truncated store
    #[arg(long)]
    incomplete: bool,
    /// Skip rows without an owner; a later run without this option imports them
    #[arg(long)]
    owned_only: bool,
    /// Report what would be imported, without writing anything
    #[arg(long)]
    dry_run: bool,
    /// Print `{taken, skipped, quarantined, reasons}` as JSON
    #[arg(long)]
    json: bool,
}

/// The kind of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum LegacyStore {
    Context,
    Session,
    Feedback,
}

impl LegacyStore {
    const fn as_str(self) -> &'static str {
        match self {
            LegacyStore::Context => "context",
            LegacyStore::Session => "session",
            LegacyStore::Feedback => "feedback",
        }
    }
}

impl ImportArgs {
    /// The stores in import order: feedback refers to sessions.
    fn stores(&self) -> Vec<(LegacyStore, &Path)> {
        let mut stores = vec![
            (LegacyStore::Context, self.user_context.as_path()),
            (LegacyStore::Session, self.session_analytics.as_path()),
        ];
        stores.extend(self.feedback.as_deref().map(|path| (LegacyStore::Feedback, path)));
        stores
    }
}

pub(super) async fn run(context: &GlobalOptions, args: ImportArgs) -> Result<(), CliError> {
    let settings = context.settings()?;
    let client = context.client(&settings)?;
    // Check the connection and permissions before reading large files.
    client.get("/api/v1/admin/imports?limit=1").await?;
    let addresses = match &args.people {
        Some(path) => people_table::read(path).await?,
        None => HashMap::new(),
    };
    let stores = args.stores();
    let bar = bar(stores.iter().map(|(_, path)| size(path)).sum());
    let mut survey = OwnerSurvey::default();
    for (kind, path) in &stores {
        let mut rows = StoreScanner::open(path, args.incomplete)?;
        while let Some(row) = rows.row()? {
            survey.observe(*kind, &row);
            bar.set_position(survey.bytes + rows.read());
        }
        survey.bytes += rows.read();
    }
    bar.set_message("importing");
    let mut sender = ImportSender::new(client, &args, addresses);
    let mut before = 0;
    for (kind, path) in &stores {
        let mut rows = StoreScanner::open(path, args.incomplete)?;
        while let Some(row) = rows.row()? {
            let place = format!("{}:{}", path.display(), row.line);
            match outgoing(*kind, row, &survey) {
                Ok(rows) => {
                    for row in rows {
                        if args.owned_only && row.user_id.is_none() {
                            sender.tally.skip("it has no owner", &place)
                        } else {
                            sender.add(row, &place).await?
                        }
                    }
                }
                Err((name, why)) => sender.tally.skip(&why, &format!("{place} {name}")),
            }
            bar.set_position(before + rows.read());
        }
        before += rows.read();
    }
    let tally = sender.finish().await?;
    bar.finish_and_clear();
    report(&tally, &args)
}

/// The records to send for one row, or its name and the reason for skipping it.
fn outgoing(
    kind: LegacyStore,
    row: ScannedEntry,
    survey: &OwnerSurvey,
) -> Result<Vec<ImportRecord>, (String, String)> {
    let ScannedEntry { name, value, .. } = row;
    let name = name.map_err(|why| (String::new(), why))?;
    let record = value.and_then(|bytes| json_stream::parse(&bytes));
    let record: Value = record.map_err(|why| (name.clone(), why))?;
    let one =
        |name: String, user_id, hint, record| ImportRecord { kind, name, user_id, hint, record };
    Ok(match kind {
        LegacyStore::Context => {
            let owner = survey.is_person(&name, &record).then(|| name.clone());
            vec![one(name, owner, None, record)]
        }
        LegacyStore::Session => {
            let owner = identities::owner(&record).map_err(|why| (name.clone(), why))?;
            let hint = survey.hint(&name).filter(|_| owner.is_none());
            vec![one(name, owner, hint, record)]
        }
        LegacyStore::Feedback => {
            let Value::Array(items) = record else {
                return Err((name, "it is not a list of feedback entries".to_owned()));
            };
            if identities::is_anonymous(&name) {
                return Err((name, "the feedback has no author".to_owned()));
            }
            let named = |item: Value| {
                let id = format!("{name}/{}/{}", item["session_id"], item["created_at"]);
                one(id, Some(name.clone()), None, item)
            };
            items.into_iter().map(named).collect()
        }
    })
}

fn size(path: &Path) -> u64 {
    std::fs::metadata(path).map_or(0, |file| file.len())
}

/// A progress bar over the bytes of each pass. It is shown only on a terminal.
fn bar(bytes: u64) -> ProgressBar {
    let bar = ProgressBar::with_draw_target(Some(bytes), ProgressDrawTarget::stderr());
    let style = ProgressStyle::with_template("{msg} [{bar:24}] {percent}%  {elapsed}");
    bar.set_style(style.expect("invariant: the template is valid").progress_chars("=> "));
    bar.set_message("scanning");
    bar
}

fn report(tally: &ImportTally, args: &ImportArgs) -> Result<(), CliError> {
    if args.json {
        return output::json(&tally.view(args.dry_run));
    }
    output::text(&tally.table())?;
    if tally.quarantined > 0 && !args.dry_run {
        output::note(
            "Rows without an owner are quarantined until an admin assigns them under \
             System status.",
        );
    }
    if tally.people() > 0 {
        output::note(match args.people {
            None => {
                "The stores contain no names or email addresses. People who do not use your own \
                 sign-in provider need an address to sign in: run this again with `--people \
                 FILE`, a table of ids, addresses and names."
            }
            Some(_) => {
                "People who do not use your own sign-in provider need a link: `greenroom person \
                 reset-link ADDRESS`."
            }
        });
    }
    if args.dry_run {
        output::note("Nothing was written.");
    }
    Ok(())
}
