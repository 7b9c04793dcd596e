//! `greenroom config`: creates, checks and shows the settings.

use std::fs::OpenOptions;
use std::io::{self, Write};
use std::path::Path;

use greenroom_config::install_defaults::{self, PublicSite};
use greenroom_config::settings::Settings;
use greenroom_config::{help_and_template, load};

use super::GlobalOptions;
use super::exit::CliError;
use super::{output, serve};

/// Subcommands of `greenroom config`.
#[derive(clap::Subcommand)]
pub enum ConfigCommand {
    /// Write a commented settings file, configured for --name if given
    Init {
        /// Public address to serve over https: HOST or HOST:PORT
        #[arg(long, value_name = "HOST")]
        name: Option<String>,
        /// Network of a reverse proxy that terminates https; can be repeated
        #[arg(long, value_name = "NETWORK", requires = "name")]
        proxy: Vec<String>,
        /// Overwrite an existing file
        #[arg(long)]
        force: bool,
    },
    /// Validate the settings and the files and ports they refer to, as `serve` would
    Check,
    /// Print the effective settings
    Show {
        /// Show where each setting comes from
        #[arg(long)]
        origin: bool,
        /// Print `{"settings": [{"key", "value", "origin"}]}` as JSON
        #[arg(long)]
        json: bool,
    },
}

pub(super) async fn run(context: &GlobalOptions, command: &ConfigCommand) -> Result<(), CliError> {
    match command {
        ConfigCommand::Init { name, proxy, force } => init(context, name.as_deref(), proxy, *force),
        ConfigCommand::Check => {
            serve::check(&context.settings()?).await?;
            output::note(
                "The settings are valid, and the files and ports they refer to are usable.",
            );
            Ok(())
        }
        ConfigCommand::Show { origin, json } => {
            let settings = context.settings()?;
            match json {
                true => output::json(&help_and_template::show_json(&settings)),
                false => output::text(&help_and_template::show(&settings, *origin)),
            }
        }
    }
}

fn init(
    context: &GlobalOptions,
    name: Option<&str>,
    proxies: &[String],
    force: bool,
) -> Result<(), CliError> {
    let site = name.map(|name| PublicSite::read(name, proxies)).transpose();
    let site = site.map_err(|why| CliError::usage("no settings file was written").why(why))?;
    let path = context.config.clone().unwrap_or_else(load::new_file);
    let text = install_defaults::file(site.as_ref(), context.flags.data_dir.as_deref());
    // Never write a file that would not load.
    Settings::of_text(&path.display().to_string(), &text)?;
    write(&path, &text, force)?;
    output::text(&format!("{}\n", path.display()))?;
    if let Some(site) = site {
        output::note(&site.next_steps());
    }
    Ok(())
}

fn write(path: &Path, text: &str, force: bool) -> Result<(), CliError> {
    let mut options = OpenOptions::new();
    options.write(true);
    if force {
        options.create(true).truncate(true);
    } else {
        options.create_new(true);
    }
    let written = options.open(path).and_then(|mut file| file.write_all(text.as_bytes()));
    written.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => CliError::refused(format!("{} exists", path.display()))
            .next("overwrite it with --force, or choose another file with --config"),
        _ => CliError::refused(format!("{} cannot be written", path.display()))
            .why(error.to_string()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::exit::ExitKind;

    #[test]
    fn a_settings_file_is_replaced_only_by_force() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("g.toml");
        write(&path, "# long enough to leave a rest", false).unwrap();
        let error = write(&path, "# two", false).unwrap_err();
        assert_eq!(error.exit(), ExitKind::Refused);
        assert!(error.to_string().contains("--force"), "{error}");
        write(&path, "# two", true).unwrap();
        assert_eq!(std::fs::read_to_string(&path).unwrap(), "# two");
        let nowhere = dir.path().join("missing").join("g.toml");
        assert_eq!(write(&nowhere, "", true).unwrap_err().exit(), ExitKind::Refused);
    }
}
