//! `greenroom speech`: installs and tests the speech-to-text model. It needs no running node.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::time::Instant;

use greenroom_api::interviews::speech::{about, transcript};
use greenroom_clients::transcription;
use greenroom_config::models::ModelKind;
use greenroom_config::settings::Settings;
use greenroom_formats::tables::encoding;
use greenroom_inference::models::ModelInstallError;
use greenroom_inference::models::speech::{self, InstalledSpeechModel};
use greenroom_inference::scheduler::TranscriptionScheduler;
use greenroom_inference::speech::audio::AudioError;
use greenroom_inference::speech::model::{self, SpeechModel};
use greenroom_inference::speech::recording::Recording;
use greenroom_inference::speech::vad::PassageLength;
use greenroom_inference::speech::whisper::ModelFileError;
use greenroom_inference::speech::{TranscriptionOptions, decoder_process, terms};
use greenroom_insight::StopSignal;
use greenroom_runtime::pool::Requester;
use greenroom_store::data_dir::DataDir;
use indicatif::{ProgressBar, ProgressFinish};
use serde_json::json;

use super::exit::CliError;
use super::model_source::{ModelSource, refusal, run_install};
use super::{GlobalOptions, output, serve};

/// Subcommands of `greenroom speech`.
#[derive(clap::Subcommand)]
pub enum SpeechCommand {
    /// Install a speech model into the data directory; a running node picks it up immediately
    Install {
        /// A Hugging Face name, a model's folder, or a Whisper `ggml-*.bin` file or its URL
        #[arg(value_name = "FILE|URL")]
        source: String,
        /// Expected SHA-256 of the file
        #[arg(long, value_name = "SUM")]
        sha256: Option<String>,
    },
    /// Show which model is installed, or how to install one
    Status {
        /// Print the status as JSON
        #[arg(long)]
        json: bool,
    },
    /// Transcribe a recording and print the result as JSON
    Read {
        /// A WAV, MP3, M4A, MP4, MOV, MKV, WebM, FLAC or Ogg file
        file: PathBuf,
        /// Use this model instead of the installed one or the server in `speech.url`
        #[arg(long, value_name = "FILE")]
        model: Option<PathBuf>,
        /// A text file, such as a CV, whose names and technical terms help the model to spell
        #[arg(long, value_name = "FILE")]
        terms: Option<PathBuf>,
    },
    /// Decode an uploaded recording for a node
    #[command(hide = true)]
    Decode,
}

/// The command that installs a model suitable for most users.
const INSTALL: &str = "greenroom model install speech";

/// The largest file of terms.
const TERMS_BYTES_MAX: u64 = 1 << 20;

/// What `speech read` transcribes with.
enum Transcriber {
    Local(SpeechModel),
    Remote(Box<TranscriptionScheduler>),
}

pub(super) async fn run(context: &GlobalOptions, command: SpeechCommand) -> Result<(), CliError> {
    if context.url.is_some() {
        let what = "`greenroom speech` only works on the local machine";
        return Err(CliError::usage(what).next("remove --url and run it on the node's machine"));
    }
    match command {
        SpeechCommand::Install { source, sha256 } => {
            install(context, &context.settings()?, &source, sha256.as_deref()).await
        }
        SpeechCommand::Status { json } => status(&context.settings()?, json),
        SpeechCommand::Read { file, model, terms } => {
            let terms = terms.as_deref().map(prompt).transpose()?.unwrap_or_default();
            read(&context.settings()?, &file, model, &terms).await
        }
        SpeechCommand::Decode => decoder_process::run_child()
            .map_err(|error| CliError::unavailable("cannot decode").why(error.to_string())),
    }
}

pub(super) async fn install(
    context: &GlobalOptions,
    settings: &Settings,
    source: &str,
    sha256: Option<&str>,
) -> Result<(), CliError> {
    DataDir::check(&settings.data_dir)?;
    let folder = speech::folder(&settings.data_dir);
    let published =
        ModelSource::parse(source, ModelKind::Speech, sha256)?.inspect(ModelSource::announce);
    let source = source.to_owned();
    let sha256 = sha256.map(str::to_owned);
    let kind = ModelKind::Speech;
    let installed =
        run_install(kind, &settings.data_dir, context.ca.clone(), None, move |fetcher| {
            let installed = match published.as_ref().map(ModelSource::origin) {
                Some(origin) => {
                    speech::install_published(&folder, origin, |file| fetcher.open(origin, file))
                }
                None => fetcher
                    .open_file(&source, sha256.as_deref())
                    .map_err(ModelInstallError::BrokeOff)
                    .and_then(|file| speech::install(&folder, file, sha256.as_deref(), &source)),
            };
            installed.map_err(refusal)
        });
    let installed = installed.await?;
    let data_dir = settings.data_dir.display();
    output::note(&if DataDir::is_in_use(&settings.data_dir) {
        "The running node uses it from the next sentence on.".to_owned()
    } else {
        format!(
            "No node is running on {data_dir}; the model is used at the next start. If your node \
         has another data directory, install again with --data-dir."
        )
    });
    for line in remarks(settings, &installed) {
        output::note(line);
    }
    output::text(&facts(&installed))
}

fn status(settings: &Settings, json: bool) -> Result<(), CliError> {
    let folder = speech::folder(&settings.data_dir);
    let current = speech::current(&folder);
    if json {
        let scheduler = TranscriptionScheduler::new(&folder, &settings.speech)
            .with_http_client(transcription::http_sender());
        let mut status = about(&scheduler.state());
        status["installed"] = json!(current.ok().flatten());
        status["language"] = json!(settings.speech.language);
        status["url"] = json!(settings.speech.url);
        return output::json(&status);
    }
    match current {
        Ok(Some(installed)) => {
            for line in remarks(settings, &installed) {
                output::note(line);
            }
            output::text(&facts(&installed))
        }
        Ok(None) if settings.speech.url.is_some() => output::text(
            "speech.url is set, so no local speech model is needed, and none is installed.\nNext: \
             greenroom speech read FILE.wav tests that server.\n",
        ),
        Ok(None) => output::text(&format!(
            "No speech model is installed in {}, so people can type but not speak.\nNext: \
             {INSTALL}\n",
            folder.display()
        )),
        Err(why) => Err(CliError::refused("the installed speech model cannot be used")
            .why(why.to_string())
            .next(INSTALL)),
    }
}

/// The terms of a text file, as a prompt.
fn prompt(file: &Path) -> Result<String, CliError> {
    let unread =
        |why: String| CliError::refused(format!("cannot read {}", file.display())).why(why);
    let mut bytes = Vec::new();
    let read =
        File::open(file).and_then(|file| file.take(TERMS_BYTES_MAX + 1).read_to_end(&mut bytes));
    if read.map_err(|error| unread(error.to_string()))? as u64 > TERMS_BYTES_MAX {
        return Err(unread("it is larger than 1 MiB".to_owned()).next("keep only the terms"));
    }
    let text = encoding::decode(&bytes).map_err(|why| unread(why).next("save it as plain text"))?;
    Ok(terms::prompt(&[&text.text]))
}

async fn read(
    settings: &Settings,
    file: &Path,
    model: Option<PathBuf>,
    terms: &str,
) -> Result<(), CliError> {
    let model = match model {
        Some(path) => Some(path),
        None if settings.speech.url.is_some() => None,
        None => Some(installed(settings)?),
    };
    let open = |path: PathBuf| {
        let unfit = |why: ModelFileError| {
            CliError::refused(format!("{} cannot be used", path.display())).why(why.to_string())
        };
        SpeechModel::open(&path).map_err(unfit)
    };
    let model = model.map(open).transpose()?;
    let unread = |why: AudioError| {
        CliError::refused(format!("cannot read {}", file.display())).why(why.to_string())
    };
    let length = if model.is_some() { PassageLength::Long } else { PassageLength::Short };
    let mut recording = Recording::open(file).map_err(unread)?.with_length(length);
    let began = Instant::now();
    let transcriber = match model {
        Some(model) => Transcriber::Local(model),
        None => {
            let speech = serve::speech::from(settings)?;
            let folder = speech::folder(&settings.data_dir);
            let scheduler = TranscriptionScheduler::new(&folder, &speech);
            Transcriber::Remote(Box::new(scheduler.with_http_client(transcription::http_sender())))
        }
    };
    let language = settings.speech.language.clone();
    let mut options = TranscriptionOptions { language, ..TranscriptionOptions::default() };
    // It is drawn only on a terminal.
    let progress =
        ProgressBar::new(recording.seconds() as u64).with_finish(ProgressFinish::AndClear);
    let mut parts = Vec::new();
    while let Some(passage) = recording.next_passage().map_err(unread)? {
        progress.set_position(passage.from_s as u64);
        let times = passage.without_samples();
        let heard = match &transcriber {
            Transcriber::Local(model) => {
                model.recognise(&passage, &options, terms, &StopSignal::default()).transcription
            }
            Transcriber::Remote(scheduler) => {
                let read =
                    scheduler.read_with_terms(Requester::NODE, passage, options.clone(), terms);
                read.await.map_err(|why| {
                    CliError::unavailable(format!("cannot transcribe {}", file.display()))
                        .why(why.to_string())
                })?
            }
        };
        options.follow(&heard.text);
        parts.push((times, heard));
    }
    drop(progress);
    output::json(&transcript(&parts, recording.seconds(), began.elapsed().as_secs_f64()))
}

/// The path of the installed model.
fn installed(settings: &Settings) -> Result<PathBuf, CliError> {
    let folder = speech::folder(&settings.data_dir);
    match speech::current(&folder) {
        Ok(Some(installed)) => Ok(installed.path(&folder)),
        Ok(None) => {
            let what = format!("no speech model is installed in {}", folder.display());
            Err(CliError::unavailable(what).next(format!("{INSTALL}\nor pass one with --model")))
        }
        Err(why) => Err(CliError::refused("the installed speech model cannot be used")
            .why(why.to_string())
            .next(INSTALL)),
    }
}

fn facts(installed: &InstalledSpeechModel) -> String {
    let languages = if installed.multilingual { "many" } else { "English only" };
    output::facts(&[
        ("model", installed.name.clone()),
        ("languages", languages.to_owned()),
        ("size", output::size(installed.bytes)),
        ("sha256", installed.sha256.clone()),
        ("from", installed.from.clone()),
        ("installed", installed.at.to_string()),
    ])
}

/// Warnings about settings that do not match the model.
fn remarks(settings: &Settings, installed: &InstalledSpeechModel) -> Vec<&'static str> {
    let speech = &settings.speech;
    let mut remarks = Vec::new();
    if speech.url.is_some() {
        remarks.push("speech.url is set, so the node uses that server instead of this model.");
    }
    if !installed.multilingual && speech.language.as_deref() != Some("en") {
        remarks.push(
            "speech.language is not English, but this model supports only English; install one \
             without `.en` in its name.",
        );
    } else if let Some(code) = speech.language.as_deref()
        && !model::languages(&installed.name, installed.multilingual).contains(&code)
    {
        remarks.push(
            "This model does not support the language in speech.language; Whisper has the most \
             languages (`greenroom model install speech base`).",
        );
    }
    remarks
}

#[cfg(test)]
mod tests {
    use greenroom_domain::time::Time;

    use super::*;
    use crate::exit::ExitKind;

    #[test]
    fn settings_that_do_not_fit_the_model_are_named() {
        let installed = |multilingual| InstalledSpeechModel {
            name: "base".to_owned(),
            multilingual,
            sha256: "0f".repeat(32),
            bytes: 147_951_465,
            from: "ggml-base.bin".to_owned(),
            at: Time(0),
        };
        for (text, multilingual, wanted) in [
            ("", false, 0),
            ("speech.language = \"de\"", false, 1),
            ("speech.language = \"auto\"", false, 1),
            ("speech.language = \"de\"", true, 0),
            ("speech.language = \"ga\"", true, 1),
            ("speech.url = \"https://voice.example.org/v1\"", false, 1),
        ] {
            let settings = Settings::of_text("g.toml", text).unwrap();
            let remarks = remarks(&settings, &installed(multilingual));
            assert_eq!(remarks.len(), wanted, "{text}: {remarks:?}");
        }
        assert!(facts(&installed(true)).contains("148 MB"));
    }

    #[test]
    fn a_malformed_checksum_is_a_usage_error_and_an_interrupted_download_is_not() {
        let broke = ModelInstallError::BrokeOff(std::io::Error::other("gone"));
        for (why, exit) in [
            (ModelInstallError::BadSum("12".to_owned()), ExitKind::Usage),
            (broke, ExitKind::Unavailable),
            (ModelInstallError::Busy, ExitKind::Unavailable),
            (ModelInstallError::TooLarge, ExitKind::Refused),
        ] {
            assert_eq!(refusal(why).exit(), exit);
        }
    }
}
