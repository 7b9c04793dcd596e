//! `greenroom model`: installs and lists the models. It needs no running node.

use std::path::PathBuf;

use greenroom_config::models::{
    Deployment, Installation, ModelKind, PinnedModel, VOICE_CONFIG, VOICE_WEIGHTS,
    memory_limit_bytes,
};
use greenroom_config::settings::Settings;
use greenroom_inference::models::{InstallError, ModelInstallError, ModelInstaller};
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
        /// A Hugging Face name (OWNER/NAME or OWNER/NAME@REVISION), a folder, a file or a URL; for
        /// content also `large` or `small`, for speech `parakeet` or `base` [default: the model for
        /// this machine's memory and `speech.language`, at a pinned revision and checksum]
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
    /// Reads the questions of a practice aloud, in English
    Voice,
}

/// One installed model.
#[derive(Serialize)]
struct ListedModel {
    kind: ModelKind,
    name: String,
    sha256: String,
    path: PathBuf,
    bytes: u64,
    from: String,
    /// The subfolders of `path` with companion models.
    companions: Vec<String>,
    /// The SOURCE of a more accurate model that suits this machine.
    #[serde(skip_serializing_if = "Option::is_none")]
    upgrade: Option<&'static str>,
}

pub(super) async fn run(context: &GlobalOptions, command: ModelCommand) -> Result<(), CliError> {
    if context.url.is_some() {
        let what = "`greenroom model` only works on the local machine";
        return Err(CliError::usage(what).next("remove --url and run it on the node's machine"));
    }
    let settings = context.settings()?;
    match command {
        ModelCommand::Install { kind, source, sha256 } => {
            let (source, sha256) = (source.as_deref(), sha256.as_deref());
            match kind {
                ModelKindArg::Content => {
                    install(context, &settings, ModelKind::Content, source, sha256).await
                }
                ModelKindArg::Voice => {
                    install(context, &settings, ModelKind::Voice, source, sha256).await
                }
                ModelKindArg::Speech => {
                    let source = source
                        .unwrap_or_else(|| default_source(ModelKind::Speech, &settings, sha256));
                    speech::install(context, &settings, source, sha256).await
                }
            }
        }
        ModelCommand::List { json } => list(&settings, json),
    }
}

/// Installs a content model or a voice. Both are folders.
async fn install(
    context: &GlobalOptions,
    settings: &Settings,
    kind: ModelKind,
    source: Option<&str>,
    sha256: Option<&str>,
) -> Result<(), CliError> {
    DataDir::check(&settings.data_dir)?;
    let source = source.unwrap_or_else(|| default_source(kind, settings, sha256));
    let Some(source) = ModelSource::parse(source, kind, sha256)? else {
        return Err(unknown_source(kind, source));
    };
    let installer = ModelInstaller::new(&settings.data_dir);
    source.announce();
    if let Some(pinned) = source.pinned() {
        output::note(&format!("The {} {} model: {}.", pinned.size, kind.as_str(), cost(pinned)));
    }
    let (ca_file, total) = (context.ca.clone(), source.pinned().map(PinnedModel::bytes));
    let installed = run_install(kind, &settings.data_dir, ca_file, total, move |fetcher| {
        installer.remove_abandoned();
        let parts = source
            .into_parts(kind, &installer, fetcher)
            .map_err(ModelInstallError::BrokeOff)
            .map_err(refusal)?;
        let installed = installer.install(kind, &parts, |origin, file| fetcher.open(origin, file));
        installed.map_err(|error| match error {
            InstallError::Transfer(why) => refusal(why),
            InstallError::Model(why) => {
                CliError::refused("the model was not installed").why(why.to_string())
            }
        })
    });
    let installed = installed.await?;
    if let Some(warning) = warning(&installed.0, memory_limit_bytes()) {
        output::note(&warning);
    }
    if kind == ModelKind::Voice && PinnedModel::of(kind, &installed.0).is_none() {
        output::note(
            "These are not the weights of the recommended voice. If they should be, copy them \
             again, or run: greenroom model install voice",
        );
    }
    let item = ListedModel::new(kind, installed, settings);
    output::text(&output::facts(&[
        ("model", item.name),
        ("size", output::size(item.bytes)),
        ("sha256", item.sha256),
        ("from", item.from),
        ("path", item.path.display().to_string()),
    ]))
}

fn unknown_source(kind: ModelKind, source: &str) -> CliError {
    let error = CliError::refused(format!("{source} is not a {} model", kind.as_str()));
    if kind == ModelKind::Voice {
        return error.next(format!(
            "leave it out to download the voice, or pass a folder or URL with {VOICE_WEIGHTS} and \
             {VOICE_CONFIG}"
        ));
    }
    error.next(
        "pass `large`, `small`, a Hugging Face model (OWNER/NAME), or a folder or URL with \
         config.json, tokenizer.json and model.safetensors",
    )
}

/// The pinned model with this checksum, or else the recommended one.
fn default_source(kind: ModelKind, settings: &Settings, sha256: Option<&str>) -> &'static str {
    if let Some(pinned) = sha256.and_then(|sum| with_weights(kind, sum)) {
        return pinned.main.name;
    }
    let deployment = Deployment::local(settings.speech.language.as_deref());
    let chosen = PinnedModel::recommended(kind, deployment);
    if chosen != best(kind) {
        let (size, needed) = (best(kind).size, gigabytes(best(kind).machine_bytes_min()));
        let why = if best(kind).knows(deployment.language) {
            format!("This machine has less than the {needed} of memory that the {size} model needs")
        } else {
            format!("speech.language is not one of the languages that the {size} model knows")
        };
        let kind = kind.as_str();
        output::note(&format!(
            "{why}. To install it anyway: greenroom model install {kind} {size}"
        ));
    }
    chosen.main.name
}

/// What is wrong with an installed content model that has pinned weights.
fn warning(model: &Installation, memory: Option<u64>) -> Option<String> {
    let kind = ModelKind::Content;
    let pinned = with_weights(kind, &model.stamp.sha256).filter(|pinned| *pinned == best(kind))?;
    if PinnedModel::of(kind, model).is_none() {
        return Some(format!(
            "This model's companions are missing or changed, so its feedback is less accurate. \
             Install the whole folder with its subfolders, or run: greenroom model install \
             content {}",
            pinned.size
        ));
    }
    let needed = gigabytes(pinned.machine_bytes_min());
    (!pinned.fits(memory)).then(|| {
        format!(
            "This machine has less than the {needed} of memory that a node with this model needs. \
             Add memory, or run: greenroom model install content small"
        )
    })
}

/// The model to offer instead of one that is known to be less accurate.
fn upgrade(
    kind: ModelKind,
    model: &Installation,
    deployment: Deployment<'_>,
) -> Option<&'static str> {
    let is_worse = match kind {
        ModelKind::Content => {
            with_weights(kind, &model.stamp.sha256).is_some()
                && PinnedModel::of(kind, model) != Some(best(kind))
        }
        ModelKind::Speech => {
            ["tiny", "base", "small"].iter().any(|size| model.name.starts_with(*size))
        }
        ModelKind::Voice => false,
    };
    let recommended = PinnedModel::recommended(kind, deployment);
    (is_worse && recommended == best(kind)).then_some(recommended.size)
}

/// What the most accurate model costs, and how to install it.
fn offer(kind: ModelKind) -> String {
    let model = best(kind);
    let terms = match kind {
        ModelKind::Content | ModelKind::Voice => cost(model),
        ModelKind::Speech => format!(
            "far fewer errors, above all with accents; 25 European languages only; {} to \
             download, about {} of memory",
            gigabytes(model.bytes()),
            output::size(model.memory_bytes)
        ),
    };
    let (kind, size) = (kind.as_str(), model.size);
    format!(
        "A more accurate {kind} model is available ({terms}): greenroom model install {kind} {size}"
    )
}

/// The most accurate model.
fn best(kind: ModelKind) -> &'static PinnedModel {
    &PinnedModel::all(kind)[0]
}

fn with_weights(kind: ModelKind, sha256: &str) -> Option<&'static PinnedModel> {
    let matches = |(_, pinned): &(&str, &str)| pinned.eq_ignore_ascii_case(sha256.trim());
    PinnedModel::all(kind).iter().find(|model| model.main.files.iter().any(matches))
}

fn cost(model: &PinnedModel) -> String {
    let (download, memory) = (output::size(model.bytes()), gigabytes(model.memory_bytes));
    format!("{download} on disk, about {memory} of memory")
}

fn gigabytes(bytes: u64) -> String {
    format!("{:.1} GB", bytes as f64 / 1e9)
}

/// A damaged model is reported after the others were listed.
fn list(settings: &Settings, json: bool) -> Result<(), CliError> {
    let unusable = |kind: &str, why: String| {
        CliError::refused(format!("the installed {kind} model cannot be used"))
            .why(why)
            .next(format!("greenroom model install {kind}"))
    };
    let found = ModelKind::ALL.map(|kind| {
        let installer = ModelInstaller::new(&settings.data_dir);
        let current = installer.load_problem(kind).map_or_else(|| installer.current(kind), Err);
        Ok(current
            .map_err(|why| unusable(kind.as_str(), why))?
            .map(|model| ListedModel::new(kind, model, settings)))
    });
    let items: Vec<&ListedModel> = found.iter().flatten().flatten().collect();
    if json {
        output::json(&json!({"items": items}))?;
    } else if found.iter().all(|model| matches!(model, Ok(None))) {
        output::note("No model is installed. Next: greenroom model install content|speech|voice");
    } else if !items.is_empty() {
        let row = |item: &&ListedModel| {
            let (size, path) = (output::size(item.bytes), item.path.display().to_string());
            [item.kind.as_str().to_owned(), item.name.clone(), size, path]
        };
        let rows: Vec<[String; 4]> = items.iter().map(row).collect();
        output::text(&output::table(["KIND", "NAME", "SIZE", "PATH"], &rows))?;
        for item in items.iter().filter(|item| item.upgrade.is_some()) {
            output::note(&offer(item.kind));
        }
    }
    CliError::all(found.into_iter().filter_map(Result::err).collect()).map_or(Ok(()), Err)
}

impl ListedModel {
    fn new(
        kind: ModelKind,
        (model, path): (Installation, PathBuf),
        settings: &Settings,
    ) -> ListedModel {
        let upgrade = upgrade(kind, &model, Deployment::local(settings.speech.language.as_deref()));
        let companions = model.companions().map(str::to_owned).collect();
        let Installation { name, stamp, bytes, from, .. } = model;
        let path = std::path::absolute(&path).unwrap_or(path);
        ListedModel { kind, name, sha256: stamp.sha256, path, bytes, from, companions, upgrade }
    }
}

#[cfg(test)]
mod tests {
    use greenroom_config::models::{
        CONTENT, CONTENT_SMALL, ModelPart, ModelParts, SPEECH, Stamp, WEIGHTS,
    };
    use greenroom_domain::time::Time;

    use super::*;

    fn installed(parts: &ModelParts) -> Installation {
        let sha256 = |part: &ModelPart| part.origin.sha256_of(WEIGHTS).unwrap().to_owned();
        let checksums = parts.companions.iter().map(|part| (part.path(WEIGHTS), sha256(part)));
        Installation {
            name: String::new(),
            stamp: Stamp { at: Time(0), sha256: sha256(&parts.main) },
            bytes: 0,
            from: String::new(),
            checksums: checksums.collect(),
        }
    }

    #[test]
    fn advice_follows_the_installed_parts_and_the_memory() {
        let [small, incomplete, own] = [CONTENT_SMALL, CONTENT, SPEECH]
            .map(|model| installed(&ModelParts::single(model.origin(""))));
        let large = installed(&best(ModelKind::Content).parts(""));
        for (model, gib, offer, words) in [
            (&small, 4, Some("large"), ""),
            (&small, 1, None, ""),
            (&incomplete, 4, Some("large"), "subfolders"),
            (&large, 4, None, ""),
            (&large, 1, None, "content small"),
            (&own, 4, None, ""),
        ] {
            let deployment = Deployment { machine_bytes: Some(gib << 30), language: None };
            assert_eq!(upgrade(ModelKind::Content, model, deployment), offer);
            let warning = warning(model, Some(gib << 30)).unwrap_or_default();
            assert!(warning.contains(words) && warning.is_empty() == words.is_empty(), "{warning}");
        }
        for (name, gib, language, offer, size) in [
            ("base.en", 4, "en", Some("parakeet"), None),
            ("base", 2, "en", None, None),
            ("base", 4, "ja", None, None),
            ("large-v3", 4, "en", None, None),
            ("parakeet-tdt-0.6b-v3", 4, "en", None, Some("parakeet")),
        ] {
            let model = Installation { name: name.to_owned(), ..own.clone() };
            let deployment =
                Deployment { machine_bytes: Some(gib << 30), language: Some(language) };
            assert_eq!(upgrade(ModelKind::Speech, &model, deployment), offer, "{name}");
            assert_eq!(PinnedModel::of(ModelKind::Speech, &model).map(|pinned| pinned.size), size);
        }
    }
}
