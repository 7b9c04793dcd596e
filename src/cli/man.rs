//! `greenroom man`: generates manual pages from the command definitions.

use std::io;
use std::path::Path;

use clap::CommandFactory;
use clap_mangen::{Man, generate_to};

use super::exit::CliError;
use super::{Cli, output};

pub(super) fn run(folder: Option<&Path>) -> Result<(), CliError> {
    let Some(folder) = folder else {
        let mut page = Vec::new();
        let rendered = Man::new(Cli::command()).render(&mut page);
        rendered.map_err(|error| {
            CliError::fault("cannot render the manual page").why(error.to_string())
        })?;
        return output::text(&String::from_utf8_lossy(&page));
    };
    let written =
        std::fs::create_dir_all(folder).and_then(|()| generate_to(Cli::command(), folder));
    written.map_err(|error: io::Error| {
        let what = format!("the manual pages cannot be written into {}", folder.display());
        CliError::refused(what).why(error.to_string())
    })
}
