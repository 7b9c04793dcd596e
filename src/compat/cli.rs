//! The released paths of `greenroom::cli`.

pub use greenroom_cli::{Cli, CliCommand, CliCommand as Command};

pub use crate::compat::entry_points::{main, run};
pub mod exit {
    pub use greenroom_cli::exit::{CliError, CliError as Error, ExitKind as Exit, ExitKind};
}
pub mod serve {
    pub use crate::compat::adapters::check;
    pub use greenroom_cli::serve::{
        ActivatedSockets, ActivatedSockets as Passed, RunningNode as Running, RunningNode,
    };

    pub use crate::compat::entry_points::{serve as run, start};
}
