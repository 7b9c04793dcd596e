//! `greenroom model`: installs and lists the content and speech models. It needs no running node.

use std::path::{Path, PathBuf};

use greenroom_config::models::{self as recommended, Installation, ModelKind, RecommendedModel};
use greenroom_config::settings::Settings;
use greenroom_inference::models::{InstallError, ModelInstaller};
use greenroom_store::data_dir::DataDir;
use serde::Serialize;
use serde_json::json;

use super::exit::CliError;
use super::model_source::{ModelSource, refusal, run_install};
use super::{GlobalOptions, output, speech};

/// Subcommands of `greenroom model`.
#[derive(clap::Subcommand)]
pub enum ModelCommand {
    /// Download or copy a model into the data directory
    Install {
        /// Kind of model
        kind: ModelKindArg,
        /// A Hugging Face name (OWNER/NAME or OWNER/NAME@REVISION), a folder, a file or a URL
        /// [default: the recommended model, at a pinned revision and checksum]
        source: Option<String>,
        /// Expected SHA-256 of the weights file
        #[arg(long, value_name = "SUM")]
        sha256: Option<String>,
    },
    /// List the installed models
    List {
        /// Print them as JSON
        #[arg(long)]
        json: bool,
    },
}

/// What a model is for.
#[derive(Clone, Copy, clap::ValueEnum)]
pub enum ModelKindArg {
    /// Checks what an answer says against its rubric
    Content,
    /// Transcribes speech
    Speech,
}

/// One installed model.
#[derive(Serialize)]
struct ListedModel {
    kind: &'static str,
    name: String,
    sha256: String,
    path: PathBuf,
    bytes: u64,
    from: String,
}

pub(super) async fn run(context: &GlobalOptions, command: ModelCommand) -> Result<(), CliError> {
    if context.url.is_some() {
        let what = "`greenroom model` only works on the local machine";
        return Err(CliError::usage(what).next("remove --url and run it on the node's machine"));
    }
    let settings = context.settings()?;
    match command {
        ModelCommand::Install { kind, source, sha256 } => {
            let source = source.as_deref().unwrap_or(kind.recommended().name);
            match kind {
                ModelKindArg::Content => {
                    install(context, &settings, source, sha256.as_deref()).await
                }
                ModelKindArg::Speech => {
                    speech::install(context, &settings, source, sha256.as_deref()).await
                }
            }
        }
        ModelCommand::List { json } => list(&settings.data_dir, json),
    }
}

impl ModelKindArg {
    fn recommended(self) -> RecommendedModel {
        match self {
            ModelKindArg::Content => recommended::CONTENT,
            ModelKindArg::Speech => recommended::SPEECH,
        }
    }
}

async fn install(
    context: &GlobalOptions,
    settings: &Settings,
    source: &str,
    sha256: Option<&str>,
) -> Result<(), CliError> {
    DataDir::check(&settings.data_dir)?;
    let Some(source) = ModelSource::parse(source, &recommended::CONTENT, sha256)? else {
        return Err(CliError::refused(format!("{source} is not a content model")).next(
            "pass a Hugging Face model (OWNER/NAME), or a folder or URL with config.json, \
             tokenizer.json and model.safetensors",
        ));
    };
    let installer = ModelInstaller::new(&settings.data_dir);
    let origin = source.announce();
    let kind = ModelKind::Content;
    let installed = run_install(kind, &settings.data_dir, context.ca.clone(), move |fetcher| {
        let installed = installer.install(kind, &origin, |file| fetcher.open(&origin, file));
        installed.map_err(|error| match error {
            InstallError::Transfer(why) => refusal(why),
            InstallError::Model(why) => {
                CliError::refused("the model was not installed").why(why.to_string())
            }
        })
    });
    let item = ListedModel::new(ModelKind::Content, installed.await?);
    output::text(&output::facts(&[
        ("model", item.name),
        ("size", output::size(item.bytes)),
        ("sha256", item.sha256),
        ("from", item.from),
        ("path", item.path.display().to_string()),
    ]))
}

/// A damaged model is reported after the others were listed.
fn list(data_dir: &Path, json: bool) -> Result<(), CliError> {
    let unusable = |kind: &str, why: String| {
        CliError::refused(format!("the installed {kind} model cannot be used"))
            .why(why)
            .next(format!("greenroom model install {kind}"))
    };
    let found = ModelKind::ALL.map(|kind| {
        let current = ModelInstaller::new(data_dir).current(kind);
        Ok(current
            .map_err(|why| unusable(kind.as_str(), why))?
            .map(|model| ListedModel::new(kind, model)))
    });
    let items: Vec<&ListedModel> = found.iter().flatten().flatten().collect();
    if json {
        output::json(&json!({"items": items}))?;
    } else if items.is_empty() {
        output::note("No model is installed. Next: greenroom model install content|speech");
    } else {
        let row = |item: &&ListedModel| {
            let (size, path) = (output::size(item.bytes), item.path.display().to_string());
            [item.kind.to_owned(), item.name.clone(), size, path]
        };
        let rows: Vec<[String; 4]> = items.iter().map(row).collect();
        output::text(&output::table(["KIND", "NAME", "SIZE", "PATH"], &rows))?;
    }
    CliError::all(found.into_iter().filter_map(Result::err).collect()).map_or(Ok(()), Err)
}

impl ListedModel {
    fn new(kind: ModelKind, (model, path): (Installation, PathBuf)) -> ListedModel {
        let Installation { name, stamp, bytes, from, .. } = model;
        let path = std::path::absolute(&path).unwrap_or(path);
        ListedModel { kind: kind.as_str(), name, sha256: stamp.sha256, path, bytes, from }
    }
}
