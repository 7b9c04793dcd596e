//! The CLI's five exit codes and its error type.
//!
//! **Invariant:** an error says what failed and, where known, the cause and the next step.

use std::fmt;
use std::io::{self, IsTerminal, Write};
use std::process::ExitCode;

use greenroom_config::settings::ConfigError;
use greenroom_store::Fault;
use greenroom_store::data_dir::{DirectoryError, responsible_user};

use super::package_detection;
use super::sudo_hint::as_user;

/// How a command ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitKind {
    /// Success.
    Done,
    /// The request was refused.
    Refused,
    /// The command line or the settings are invalid.
    Usage,
    /// The node is down, has no leader or timed out. Retrying may help.
    Unavailable,
    /// An internal error.
    Fault,
}

/// Why a command failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CliError {
    exit: ExitKind,
    what: String,
    why: Option<String>,
    next: Option<String>,
}

impl ExitKind {
    /// The process exit code.
    pub const fn code(self) -> u8 {
        match self {
            ExitKind::Done => 0,
            ExitKind::Refused => 1,
            ExitKind::Usage => 2,
            ExitKind::Unavailable => 3,
            ExitKind::Fault => 4,
        }
    }
}

impl From<ExitKind> for ExitCode {
    fn from(exit: ExitKind) -> ExitCode {
        ExitCode::from(exit.code())
    }
}

impl CliError {
    /// The request was refused.
    pub fn refused(what: impl Into<String>) -> CliError {
        CliError::new(ExitKind::Refused, what)
    }

    /// The command line or the settings are invalid.
    pub fn usage(what: impl Into<String>) -> CliError {
        CliError::new(ExitKind::Usage, what)
    }

    /// Retrying may help.
    pub fn unavailable(what: impl Into<String>) -> CliError {
        CliError::new(ExitKind::Unavailable, what)
    }

    /// An internal error.
    pub fn fault(what: impl Into<String>) -> CliError {
        CliError::new(ExitKind::Fault, what)
    }

    /// An error with the given exit code.
    pub fn new(exit: ExitKind, what: impl Into<String>) -> CliError {
        let (why, next) = (None, None);
        CliError { exit, what: what.into(), why, next }
    }

    /// Adds the cause.
    pub fn why(self, why: impl Into<String>) -> CliError {
        CliError { why: Some(why.into()), ..self }
    }

    /// Adds what to do next.
    pub fn next(self, next: impl Into<String>) -> CliError {
        CliError { next: Some(next.into()), ..self }
    }

    /// Adds another error as the cause, and prefers its next step.
    pub(super) fn because(self, cause: CliError) -> CliError {
        let next = cause.next.clone().or(self.next);
        let why = CliError { next: None, ..cause }.to_string();
        CliError { why: Some(why), next, ..self }
    }

    /// Combines errors so that all are reported at once; `None` if there are none.
    pub(super) fn all(mut errors: Vec<CliError>) -> Option<CliError> {
        if errors.len() < 2 {
            return errors.pop();
        }
        let same = errors.iter().all(|error| error.exit == errors[0].exit);
        let exit = if same { errors[0].exit } else { ExitKind::Usage };
        let lines: Vec<String> = errors.iter().map(ToString::to_string).collect();
        let what = format!("found {} problems with the settings", errors.len());
        Some(CliError::new(exit, what).why(lines.join("\n")))
    }

    /// The error's exit code.
    pub fn exit(&self) -> ExitKind {
        self.exit
    }

    /// The error for a failed write to stdout. A broken pipe (`greenroom … | head`) exits silently
    /// with success.
    pub(super) fn output(error: &io::Error) -> CliError {
        if error.kind() == io::ErrorKind::BrokenPipe {
            return CliError::new(ExitKind::Done, "");
        }
        CliError::refused("standard output cannot be written").why(error.to_string())
    }

    /// Prints the error on stderr, in colour on a terminal.
    pub(super) fn print(&self) {
        if self.what.is_empty() {
            return;
        }
        let mut stderr = io::stderr().lock();
        let no_color = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
        let text = if stderr.is_terminal() && !no_color {
            format!("\x1b[1;31merror:\x1b[0m {self}\n")
        } else {
            format!("error: {self}\n")
        };
        // A failure of stderr cannot be reported. The exit code still signals the error.
        let _ = stderr.write_all(text.as_bytes());
    }
}

impl fmt::Display for CliError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.what)?;
        for (label, text) in [("why: ", &self.why), ("next:", &self.next)] {
            let lines = text.iter().flat_map(|text| text.lines());
            for (n, line) in lines.enumerate() {
                let label = if n == 0 { label } else { "     " };
                write!(f, "\n  {label} {line}")?;
            }
        }
        Ok(())
    }
}

impl std::error::Error for CliError {}

impl From<ConfigError> for CliError {
    fn from(error: ConfigError) -> CliError {
        let wrong = CliError::usage("the settings are not valid").why(error.to_string());
        match error.problems.iter().find_map(|problem| problem.kept.as_deref()) {
            Some(path) => wrong.next(as_user(&responsible_user(path))),
            None => wrong,
        }
    }
}

impl From<DirectoryError> for CliError {
    fn from(error: DirectoryError) -> CliError {
        let what = error.to_string();
        match error {
            DirectoryError::InUse(root) if package_detection::runs(&root) => {
                CliError::refused(what).next("sudo systemctl stop 'greenroom*'")
            }
            DirectoryError::InUse(_) => CliError::refused(what),
            DirectoryError::Others { owner, .. } => CliError::refused(what).next(as_user(&owner)),
            DirectoryError::Foreign { own, all, .. } => {
                let fix = if all.exists() {
                    format!("chown -R {own}:")
                } else {
                    format!("install -d -m 700 -o {own}")
                };
                CliError::refused(what).next(format!("sudo {fix} {}", all.display()))
            }
            DirectoryError::Unusable(..) => {
                CliError::refused(what).next("choose a writable folder")
            }
            DirectoryError::Fault(fault) => fault.into(),
        }
    }
}

impl From<Fault> for CliError {
    fn from(fault: Fault) -> CliError {
        CliError::fault(fault.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_codes_are_stable() {
        let all = [
            ExitKind::Done,
            ExitKind::Refused,
            ExitKind::Usage,
            ExitKind::Unavailable,
            ExitKind::Fault,
        ];
        assert_eq!(all.map(ExitKind::code), [0, 1, 2, 3, 4]);
    }

    #[test]
    fn error_shows_message_cause_and_next_step() {
        let error = CliError::unavailable("no node answers").why("one\ntwo").next("start it");
        let wanted = "no node answers\n  why:  one\n        two\n  next: start it";
        assert_eq!(error.to_string(), wanted);
        assert_eq!(error.exit(), ExitKind::Unavailable);
        assert_eq!(CliError::refused("no").to_string(), "no");
        let cause = CliError::refused("it is closed").next("open it");
        let error = CliError::usage("no backups").because(cause);
        assert_eq!(error.to_string(), "no backups\n  why:  it is closed\n  next: open it");
    }

    #[test]
    fn broken_pipe_is_not_an_error() {
        let gone = CliError::output(&io::Error::from(io::ErrorKind::BrokenPipe));
        assert_eq!((gone.exit(), gone.to_string().as_str()), (ExitKind::Done, ""));
        let full = CliError::output(&io::Error::from(io::ErrorKind::StorageFull));
        assert_eq!(full.exit(), ExitKind::Refused);
    }
}
