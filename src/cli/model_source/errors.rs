//! Gives a failed model installation its exit code, cause and next step.

use greenroom_clients::http::DownloadError;
use greenroom_config::models::{ModelKind, VOICE_CONFIG, VOICE_WEIGHTS, WEIGHTS, hub};
use greenroom_inference::models::{MODEL_BYTES_MAX, ModelInstallError};
use greenroom_services::models::fetcher::FetchError;

use crate::exit::CliError;

const NOT_INSTALLED: &str = "the model was not installed, and nothing else has changed";

/// The error for a failure of the installer.
pub(crate) fn refusal(why: ModelInstallError) -> CliError {
    let error = match why {
        ModelInstallError::BadSum(_) => CliError::usage(NOT_INSTALLED),
        ModelInstallError::BrokeOff(_) | ModelInstallError::Busy => {
            CliError::unavailable(NOT_INSTALLED)
        }
        _ => CliError::refused(NOT_INSTALLED),
    };
    error.why(why.to_string())
}

/// The error for a file that could not be provided.
pub(super) fn explain(kind: ModelKind, error: FetchError) -> CliError {
    match error {
        FetchError::Download { url, error } => {
            hub_refusal(kind, &url, &error).unwrap_or_else(|| download_failure(&url, error))
        }
        FetchError::Unreadable { path, error } => CliError::refused(format!("cannot read {path}"))
            .why(error.to_string())
            .next(required_files(kind)),
        FetchError::WebPage(_) => CliError::refused(error.to_string()).next(
            "use the URL of the download button; on Hugging Face, replace `blob` with `resolve`",
        ),
        FetchError::TooLarge(bytes) => too_large(kind, bytes),
        FetchError::NoRoom { .. } => CliError::refused(NOT_INSTALLED).why(error.to_string()),
        FetchError::Shards(_) => {
            CliError::refused(NOT_INSTALLED).why(error.to_string()).next(required_files(kind))
        }
        FetchError::Install(why) => refusal(why),
    }
}

fn required_files(kind: ModelKind) -> String {
    if kind == ModelKind::Voice {
        return format!("use a folder with {VOICE_WEIGHTS} and {VOICE_CONFIG}");
    }
    let other = if kind == ModelKind::Speech { ", or a single ggml-*.bin file" } else { "" };
    format!("use a model with config.json, tokenizer.json and {WEIGHTS} or its shards{other}")
}

fn too_large(kind: ModelKind, bytes: u64) -> CliError {
    let [size, limit] = [bytes, MODEL_BYTES_MAX].map(|bytes| bytes as f64 / f64::from(1 << 30));
    CliError::refused("the model is too large")
        .why(format!("its weights are {size:.1} GiB, and the limit is {limit} GiB"))
        .next(match kind {
            ModelKind::Content => "install the recommended one: greenroom model install content",
            ModelKind::Voice => "install the recommended one: greenroom model install voice",
            ModelKind::Speech => {
                "install parakeet, or 16-bit weights such as openai/whisper-large-v3-turbo, \
                 openai/whisper-large-v3 or this model's ggml-*.bin file; or run it on a \
                 transcription server and set speech.url"
            }
        })
}

/// What a refusal means if it comes from the model hub.
fn hub_refusal(kind: ModelKind, url: &str, error: &DownloadError) -> Option<CliError> {
    let hub = hub();
    let hub = hub.trim_end_matches('/');
    let (name, path) = url.strip_prefix(hub)?.strip_prefix('/')?.split_once("/resolve/")?;
    let (revision, file) = path.rsplit_once('/')?;
    let manually = format!(
        "download it while signed in (hf download {name} --local-dir FOLDER) and run `greenroom \
         model install {} FOLDER`",
        kind.as_str()
    );
    let not_found = || {
        CliError::refused(format!("the model {name} was not found on {hub}"))
            .why("it does not exist, or it is private")
            .next(format!("check the spelling of its name; if it is private, {manually}"))
    };
    Some(match error {
        DownloadError::Gated => CliError::refused(format!("{name} is a gated model"))
            .why("its publisher requires an account that has accepted its terms")
            .next(format!("accept them at {hub}/{name}, then {manually}")),
        DownloadError::NoSuchRevision => {
            CliError::refused(format!("{name} has no revision {revision}"))
                .next("name a branch, tag or commit after the @, or leave it out")
        }
        // The hub hides which private repositories exist. Mirrors answer 404 for the first file.
        DownloadError::Status(401) => not_found(),
        DownloadError::Status(404) if file == "config.json" => not_found(),
        DownloadError::NoSuchFile | DownloadError::Status(404) if !file.ends_with(".bin") => {
            let formats =
                if file == WEIGHTS { "; PyTorch and ONNX weights are not supported" } else { "" };
            CliError::refused(format!("there is no file at {url}"))
                .why(format!("{name} exists, but has no {file}{formats}"))
                .next(required_files(kind))
        }
        DownloadError::Status(403) => CliError::refused(format!("access to {url} was denied"))
            .why(error.to_string())
            .next(format!(
                "check that your proxy or mirror allows this model and *.hf.co, or {manually}"
            )),
        _ => return None,
    })
}

fn download_failure(url: &str, error: DownloadError) -> CliError {
    let cause = error.to_string();
    match error {
        DownloadError::InvalidUrl(why) => {
            CliError::usage(format!("{url} is not a valid URL")).why(why)
        }
        DownloadError::Unreachable { host, why } => {
            CliError::unavailable(format!("{host} cannot be reached")).why(why).next(
                "check that the firewall allows this host (Hugging Face needs huggingface.co and \
                 *.hf.co) and try again, or download the model elsewhere and pass its path",
            )
        }
        DownloadError::InsecureRedirect { host } => {
            let what = format!("{host} redirects to a URL without https");
            CliError::refused(what).why("the file could be tampered with in transit")
        }
        DownloadError::TooManyRedirects => {
            CliError::refused(format!("{url} redirects too many times"))
        }
        DownloadError::InvalidRedirect { .. } | DownloadError::TooLarge(_) => {
            CliError::refused(cause)
        }
        DownloadError::Interrupted(why) => CliError::unavailable("the download is incomplete")
            .why(why)
            .next("try again; the same command resumes the download if the server allows it"),
        DownloadError::RateLimited(_) => CliError::unavailable(cause).next("try again after that"),
        DownloadError::Changed => CliError::unavailable(cause).next("try again"),
        DownloadError::Gated | DownloadError::Status(401 | 403) => {
            CliError::refused(format!("{url} requires authorisation")).why(cause).next(
                "download the file in a browser where you are signed in, and install it from disk",
            )
        }
        DownloadError::Status(_) if error.is_temporary() => {
            let what = format!("{url} is temporarily unavailable");
            CliError::unavailable(what).why(cause).next("try again later")
        }
        DownloadError::Status(_) | DownloadError::NoSuchFile | DownloadError::NoSuchRevision => {
            CliError::refused(format!("there is no file at {url}"))
                .why(cause)
                .next("check that the URL is complete and spelled correctly")
        }
    }
}
