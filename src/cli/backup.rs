//! `greenroom backup`: creates a single-file backup from a running node, and verifies or restores
//! it offline.

use std::fs::File;
use std::io::BufWriter;
use std::path::{Path, PathBuf};

use greenroom_cluster::reinitialize::{self, RecoverableData};
use greenroom_domain::id::PersonId;
use greenroom_inference::models::content;
use greenroom_inference::models::speech as speech_install;
use greenroom_store::Fault;
use greenroom_store::backup::{self, BackupError, BackupManifest, Verification};
use greenroom_store::data_dir::DataDir;
use serde_json::{Value, json};

use super::GlobalOptions;
use super::cluster::recover::new_keys;
use super::exit::CliError;
use super::{output, package_detection, sudo_hint};

/// Subcommands of `greenroom backup`.
#[derive(clap::Subcommand)]
pub enum BackupCommand {
    /// Write a complete backup of a running node to one file
    Create {
        /// Output file, which must not exist
        file: PathBuf,
        /// Overwrite an existing file
        #[arg(long)]
        force: bool,
        /// Print the manifest as JSON
        #[arg(long)]
        json: bool,
    },
    /// Restore a backup into a temporary directory and check its integrity
    Verify {
        /// Backup file
        file: PathBuf,
        /// Print every check as JSON
        #[arg(long)]
        json: bool,
    },
    /// Restore a backup into an empty data directory, as a new single-node cluster
    Restore {
        /// Backup file
        file: PathBuf,
        /// Output of `greenroom person erased --json`; people erased since the backup are removed
        /// from it before the first start
        #[arg(long, value_name = "FILE")]
        erasures: Option<PathBuf>,
        /// Print the result as JSON
        #[arg(long)]
        json: bool,
    },
    /// List the scheduled backups of a running node
    List {
        /// Print `{"items": […]}` as JSON
        #[arg(long)]
        json: bool,
    },
}

/// Present at the root of a dedicated file system, so it does not count as data.
const LOST_AND_FOUND: &str = "lost+found";

pub(super) async fn run(context: &GlobalOptions, command: BackupCommand) -> Result<(), CliError> {
    match command {
        BackupCommand::Create { file, force, json } => create(context, &file, force, json).await,
        BackupCommand::Verify { file, json } => verify(&file, json),
        BackupCommand::Restore { file, erasures, json } => {
            let erased = erasures.as_deref().map(people_of).transpose()?.unwrap_or_default();
            restore(&context.settings()?.data_dir, &file, &erased, json)
        }
        BackupCommand::List { json } => list(context, json).await,
    }
}

async fn create(
    context: &GlobalOptions,
    file: &Path,
    force: bool,
    json: bool,
) -> Result<(), CliError> {
    let settings = context.settings()?;
    let client = context.client(&settings)?;
    check_free(file, force)?;
    let unfinished = with_suffix(file, &format!(".unfinished-{}", std::process::id()));
    let unfinished = PartialFileGuard(unfinished);
    let mut output = BufWriter::new(backup::create(&unfinished.0).map_err(unwritable)?);
    client.download("/api/v1/admin/backup", &mut output).await?;
    let output = output
        .into_inner()
        .map_err(|error| unwritable(Fault::new("cannot flush the file", error.into_error())))?;
    let manifest = backup::check_sum(&unfinished.0).map_err(|backup_error| match backup_error {
        BackupError::Refused(why) => {
            CliError::unavailable("the downloaded backup is incomplete").why(why)
        }
        BackupError::Fault(fault) => fault.into(),
    })?;
    // The file may have been created during the download.
    check_free(file, force)?;
    backup::keep(&output, &unfinished.0, file).map_err(unwritable)?;
    if json {
        output::json(&json!({"file": file, "manifest": manifest}))?
    } else {
        output::text(&facts(file, &manifest))?
    }
    output::note(&format!(
        "The backup contains the cluster's keys: protect it like the data directory.\n`greenroom \
         backup verify {}` checks that it can be restored.",
        file.display()
    ));
    Ok(())
}

fn verify(file: &Path, json: bool) -> Result<(), CliError> {
    let next = "set TMPDIR to a writable directory with room for the backup's contents";
    let folder = super::temp_dir::create(&std::env::temp_dir(), "greenroom-verify", next)?;
    let verdict =
        backup::verify(file, folder.path()).map_err(|backup_error| refused(file, backup_error))?;
    drop(folder);
    print_verdict(file, &verdict, json)?;
    check_verdict(file, &verdict)
}

fn restore(data_dir: &Path, file: &Path, erased: &[PersonId], json: bool) -> Result<(), CliError> {
    DataDir::check(data_dir)?;
    let was_there = check_empty(data_dir)?;
    // Reject an invalid file before creating anything.
    backup::manifest(file).map_err(|backup_error| refused(file, backup_error))?;
    let directory = DataDir::open(data_dir)?;
    let unfinished = directory.root().join("unfinished-restore.db");
    let restored = place(&directory, file, erased, &unfinished);
    let (verdict, begun) = match restored {
        Ok(restored) => restored,
        Err(error) => {
            roll_back(&directory, &unfinished, was_there);
            return Err(error);
        }
    };
    print_verdict(file, &verdict, json)?;
    output::note(&format!(
        "Restored into {} as a new single-node cluster. Next:\n\n  {}\n\nNodes of the old cluster \
         cannot rejoin: add new ones with `greenroom cluster token`.\n\n{}",
        data_dir.display(),
        package_detection::start(data_dir),
        new_keys(&begun)
    ));
    Ok(())
}

/// Verifies the backup, installs its state and turns it into a new cluster.
fn place(
    directory: &DataDir,
    file: &Path,
    erased: &[PersonId],
    unfinished: &Path,
) -> Result<(Verification, RecoverableData), CliError> {
    let verdict =
        backup::unpack(file, unfinished).map_err(|backup_error| refused(file, backup_error))?;
    check_verdict(file, &verdict)?;
    let gone = backup::clean(unfinished, erased)?;
    if !erased.is_empty() {
        output::note(&format!(
            "{gone} of {} erased people were in the backup and have been removed.",
            erased.len()
        ));
    }
    let state =
        File::open(unfinished).map_err(|e| Fault::new("cannot open the restored state", e))?;
    backup::keep(&state, unfinished, &directory.state())?;
    let created_at = verdict.manifest.created_at;
    let loss =
        format!("restored from a backup of {created_at}; whatever was written later is lost");
    let begun = reinitialize::reinitialize_cluster(directory, "restore", &loss)?;
    backup::sync_folder(directory.root())?;
    Ok((verdict, begun))
}

/// The ids of the people in a list of erasure receipts.
fn people_of(file: &Path) -> Result<Vec<PersonId>, CliError> {
    let refused = |why: String| {
        CliError::refused(format!("{} is not a list of erasure receipts", file.display()))
            .why(why)
            .next("run `greenroom person erased --json` on a node that has the receipts")
    };
    let text = std::fs::read_to_string(file).map_err(|error| refused(error.to_string()))?;
    let list: Value = serde_json::from_str(&text).map_err(|error| refused(error.to_string()))?;
    let Some(items) = list["items"].as_array() else {
        return Err(refused("it has no `items`".to_owned()));
    };
    // Receipts from retention have no person.
    let named = items.iter().filter_map(|item| item["person_id"].as_str());
    named.map(|id| id.parse().map_err(|_| refused(format!("`{id}` is not a valid id")))).collect()
}

/// Rolls back a failed restore by removing everything that it created.
fn roll_back(directory: &DataDir, unfinished: &Path, was_there: bool) {
    let state = directory.state();
    let journal = directory.journal();
    let of = |path: &Path| ["", "-wal", "-shm", "-journal"].map(|end| with_suffix(path, end));
    let fresh = journal.with_extension("new");
    let files = [of(unfinished), of(&state), of(&journal), of(&fresh)];
    let others = [directory.node(), directory.root().join("lock")];
    for file in files.as_flattened().iter().chain(&others) {
        // Most of these files do not exist.
        let _ = std::fs::remove_file(file);
    }
    let _ = std::fs::remove_dir(directory.snapshots());
    if !was_there {
        let _ = std::fs::remove_dir(directory.root());
    }
}

async fn list(context: &GlobalOptions, json: bool) -> Result<(), CliError> {
    let settings = context.settings()?;
    let reply = context.client(&settings)?.get("/api/v1/admin/backups").await?;
    if json {
        return output::json(&reply);
    }
    let items = reply["items"].as_array().map_or(&[][..], Vec::as_slice);
    let rows: Vec<_> = items
        .iter()
        .map(|item| {
            let text = |field: &str| item[field].as_str().unwrap_or_default().to_owned();
            let verified = match item["problem"]["code"].as_str() {
                Some("backup.foreign") => "FOREIGN",
                Some("backup.unreadable") => "UNREADABLE",
                _ if item["verified"] == true => "yes",
                _ => "NO",
            };
            [text("created_at"), item["bytes"].to_string(), verified.to_owned(), text("path")]
        })
        .collect();
    output::text(&output::table(["made at", "bytes", "verified", "file"], &rows))?;
    for kind in reply["problems"].as_array().into_iter().flatten() {
        let problems = items.iter().map(|item| &item["problem"]);
        let same = problems.filter(|problem| problem["code"] == kind["code"]);
        let lines = same.map(|problem| &problem["what"]).chain([&kind["fix"]]);
        let lines: Vec<&str> = lines.filter_map(Value::as_str).collect();
        output::note(&format!("\n{}", lines.join("\n")));
    }
    Ok(())
}

fn print_verdict(file: &Path, verdict: &Verification, json: bool) -> Result<(), CliError> {
    if json {
        let checks: Vec<Value> = verdict
            .checks
            .iter()
            .map(|check| json!({"name": check.name, "ok": check.ok, "detail": check.detail}))
            .collect();
        let manifest = &verdict.manifest;
        let ok = verdict.ok();
        return output::json(
            &json!({"file": file, "ok": ok, "checks": checks, "manifest": manifest}),
        );
    }
    let rows: Vec<_> = verdict
        .checks
        .iter()
        .map(|check| {
            let word = if check.ok { "ok" } else { "FAILED" };
            [check.name.to_owned(), word.to_owned(), check.detail.clone()]
        })
        .collect();
    let facts = facts(file, &verdict.manifest);
    output::text(&format!("{facts}\n{}", output::table(["check", "", "found"], &rows)))
}

fn check_verdict(file: &Path, verdict: &Verification) -> Result<(), CliError> {
    if verdict.ok() {
        return Ok(());
    }
    let what = format!("{} failed verification", file.display());
    Err(CliError::refused(what).why(verdict.failures()).next("use another backup"))
}

fn facts(file: &Path, manifest: &BackupManifest) -> String {
    let none = || "none".to_owned();
    let text = |text: &Option<String>| text.clone().unwrap_or_else(none);
    output::facts(&[
        ("file", file.display().to_string()),
        ("made at", manifest.created_at.to_string()),
        ("newest write", manifest.newest_at.to_string()),
        ("by greenroom", manifest.greenroom.clone()),
        ("organisation", text(&manifest.organisation)),
        ("cluster", manifest.cluster_id.map_or_else(none, |id| id.to_string())),
        ("people", manifest.rows.get("person").copied().unwrap_or(0).to_string()),
        ("interviews", manifest.rows.get("interview").copied().unwrap_or(0).to_string()),
        ("bytes", manifest.payload.bytes.to_string()),
        ("sha256", manifest.payload.sha256.clone()),
    ])
}

fn refused(file: &Path, backup_error: BackupError) -> CliError {
    match backup_error {
        BackupError::Refused(why) => {
            let error = CliError::refused(format!("{} cannot be used", file.display())).why(why);
            match sudo_hint::copy_command(file) {
                Some(line) => error.next(line),
                None => error,
            }
        }
        BackupError::Fault(fault) => fault.into(),
    }
}

/// Refuses a directory that is not empty. Returns whether it exists.
fn check_empty(data_dir: &Path) -> Result<bool, CliError> {
    let unreadable = |error: std::io::Error| {
        CliError::refused(format!("cannot read the directory {}", data_dir.display()))
            .why(error.to_string())
    };
    let entries = match std::fs::read_dir(data_dir) {
        Ok(entries) => entries,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(false),
        Err(error) => return Err(unreadable(error)),
    };
    for entry in entries {
        let name = entry.map_err(unreadable)?.file_name();
        // A restore does not touch models that were installed beforehand.
        if name != LOST_AND_FOUND && name != speech_install::FOLDER && name != content::FOLDER {
            let what =
                format!("{} is not empty: it contains {}", data_dir.display(), name.display());
            return Err(CliError::refused(what)
                .why("a restore never overwrites data")
                .next("choose an empty or new directory with --data-dir"));
        }
    }
    Ok(true)
}

fn check_free(file: &Path, force: bool) -> Result<(), CliError> {
    if force || !file.exists() {
        return Ok(());
    }
    let what = format!("{} already exists", file.display());
    Err(CliError::refused(what).next("choose another name, or replace it with --force"))
}

fn unwritable(fault: Fault) -> CliError {
    let error = CliError::refused("the backup cannot be written").why(fault.to_string());
    if fault.is_denied() {
        let user = sudo_hint::user();
        error.next(format!(
            "choose a folder that {user} can write to, or create one:\nsudo install -d -m 700 \
             -o {user} FOLDER"
        ))
    } else {
        error
    }
}

fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);
    PathBuf::from(name)
}

/// Deletes a partial file on drop, unless it was renamed.
struct PartialFileGuard(PathBuf);

impl Drop for PartialFileGuard {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}
