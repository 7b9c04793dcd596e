//! The released functions that need the embedded web app or the version.

use std::process::ExitCode;

use greenroom_cli::Cli;
use greenroom_cli::exit::{CliError, ExitKind};
use greenroom_cli::serve::{self, ActivatedSockets, RunningNode};
use greenroom_config::compat::Settings;
use greenroom_http::router::Routes;
use greenroom_services::app::SharedApp;

use crate::embedded;

/// Parses the command line, runs the command and returns its exit code.
pub fn main() -> ExitCode {
    embedded::register();
    greenroom_cli::main()
}

/// Runs the parsed command and prints any error on stderr.
pub async fn run(cli: Cli) -> ExitKind {
    embedded::register();
    greenroom_cli::run(cli).await
}

/// Runs a node until a signal or fault stops it, using any sockets passed by systemd.
pub async fn serve(settings: Settings, passed: ActivatedSockets) -> Result<(), CliError> {
    embedded::register();
    serve::run((&settings).into(), passed).await
}

/// Starts a node in this process.
pub async fn start(settings: Settings) -> Result<RunningNode, CliError> {
    embedded::register();
    serve::start((&settings).into()).await
}

/// Builds the router for the API and the web app.
pub fn router(app: &SharedApp) -> Routes {
    embedded::register();
    greenroom_api::router(app)
}
