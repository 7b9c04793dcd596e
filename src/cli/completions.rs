//! `greenroom completions`: prints a shell completion script.

use clap::{Command, CommandFactory, ValueEnum};
use clap_complete::{generate, shells};

use super::exit::CliError;
use super::{Cli, output};

/// The supported shells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Shell {
    /// Install as /usr/share/bash-completion/completions/greenroom
    Bash,
    /// Install as /usr/share/zsh/vendor-completions/_greenroom
    Zsh,
    /// Install as /usr/share/fish/vendor_completions.d/greenroom.fish
    Fish,
}

pub(super) fn run(shell: Shell) -> Result<(), CliError> {
    let (mut command, mut script) = (visible_commands(), Vec::new());
    match shell {
        Shell::Bash => generate(shells::Bash, &mut command, "greenroom", &mut script),
        Shell::Zsh => generate(shells::Zsh, &mut command, "greenroom", &mut script),
        Shell::Fish => generate(shells::Fish, &mut command, "greenroom", &mut script),
    }
    output::text(&String::from_utf8_lossy(&script))
}

/// The command definition without hidden subcommands, which completions would otherwise offer.
fn visible_commands() -> Command {
    let all = Cli::command();
    let shown = all.get_subcommands().filter(|command| !command.is_hide_set());
    Command::new("greenroom")
        .version(env!("CARGO_PKG_VERSION"))
        .args(all.get_arguments().cloned())
        .subcommands(shown.cloned())
}
