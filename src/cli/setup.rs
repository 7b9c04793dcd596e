//! `greenroom setup`: creates the organisation and first admin without a browser.

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use serde_json::json;

use super::GlobalOptions;
use super::exit::CliError;
use super::output;

/// Options of `greenroom setup`.
#[derive(clap::Args)]
pub struct SetupArgs {
    /// Admin's email address, used to sign in
    #[arg(long)]
    email: String,
    /// Admin's display name
    #[arg(long)]
    name: String,
    /// File whose first line is the password; `-` reads it from standard input
    #[arg(long, value_name = "FILE")]
    password_file: PathBuf,
    /// Name of the organisation [default: the domain of the email address]
    #[arg(long)]
    organisation: Option<String>,
    /// One-time setup token, if the data directory is not on this machine
    #[arg(long, value_name = "TOKEN")]
    setup_token: Option<String>,
    /// Print the person as JSON
    #[arg(long)]
    json: bool,
}

/// The size limit for a token or password, far above any real one.
const SECRET_BYTES_MAX: u64 = 4_096;

pub(super) async fn run(context: &GlobalOptions, args: SetupArgs) -> Result<(), CliError> {
    let settings = context.settings()?;
    let client = context.client(&settings)?;
    let password = password(&args.password_file)?;
    // Without an @, use the whole text, so that only the address is reported as invalid.
    let domain = args.email.rsplit('@').next().unwrap_or(&args.email).to_owned();
    let token = match args.setup_token {
        Some(token) => token,
        None => match read_first_line(&settings.data_dir.join("setup-token")) {
            Ok(token) => token,
            Err(error) => return Err(no_token(&client, &settings.data_dir, &error).await),
        },
    };
    let body = json!({
        "token": token,
        "organisation": args.organisation.unwrap_or(domain),
        "email": args.email,
        "display_name": args.name,
        "password": password,
    });
    let reply = client.post("/api/v1/setup", &body).await?;
    let person = &reply["person"];
    if args.json {
        return output::json(person);
    }
    let of = |field: &str| person[field].as_str().unwrap_or_default().to_owned();
    let facts = ["id", "email", "display_name", "role"].map(|field| (field, of(field)));
    output::text(&output::facts(&facts))?;
    output::note("Setup is done. Sign in with this email address and password.");
    Ok(())
}

/// Explains a missing token. Usually setup is already done.
async fn no_token(
    client: &super::client::NodeClient,
    data_dir: &Path,
    error: &io::Error,
) -> CliError {
    match client.get("/api/v1/setup").await {
        Err(error) => error,
        Ok(reply) if reply["needed"] == false => {
            CliError::refused("setup is already done; sign in instead (setup.done)")
        }
        Ok(_) => CliError::refused(format!("there is no setup token in {}", data_dir.display()))
            .why(error.to_string())
            .next(
                "pass the node's data directory with --data-dir, or the token that the node \
                 printed with --setup-token",
            ),
    }
}

fn password(path: &Path) -> Result<String, CliError> {
    let read = match path.to_str() {
        Some("-") => first_line(io::stdin().lock()),
        _ => read_first_line(path),
    };
    let place = path.display();
    let next = "put the password into the file's first line";
    match read {
        Ok(line) if line.is_empty() => {
            Err(CliError::refused(format!("the first line of {place} is empty")).next(next))
        }
        Ok(line) => Ok(line),
        Err(error) => {
            let what = format!("the password cannot be read from {place}");
            let next = match error.kind() {
                io::ErrorKind::PermissionDenied => {
                    format!("let your shell read it: --password-file - < {place}")
                }
                _ => next.to_owned(),
            };
            Err(CliError::refused(what).why(error.to_string()).next(next))
        }
    }
}

fn read_first_line(path: &Path) -> io::Result<String> {
    first_line(File::open(path)?)
}

/// The first line without its line ending. Spaces are kept, as they may be part of a password.
fn first_line(input: impl Read) -> io::Result<String> {
    let mut text = Vec::new();
    let length = input.take(SECRET_BYTES_MAX + 1).read_to_end(&mut text)?;
    let line = text.split(|byte| *byte == b'\n').next().unwrap_or_default();
    if line.len() == length && length as u64 > SECRET_BYTES_MAX {
        return Err(io::Error::other(format!("it is longer than {SECRET_BYTES_MAX} bytes")));
    }
    let line = line.strip_suffix(b"\r").unwrap_or(line);
    let line = std::str::from_utf8(line).map_err(|_| io::Error::other("it is not UTF-8 text"))?;
    Ok(line.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secret_is_the_first_line_without_the_line_ending() {
        for (given, wanted) in [
            ("secret", "secret"),
            ("secret\n", "secret"),
            ("secret\r\n", "secret"),
            (" two words \nnot this\n", " two words "),
            ("", ""),
            ("\nsecond", ""),
        ] {
            assert_eq!(first_line(given.as_bytes()).unwrap(), wanted, "{given:?}");
        }
        assert!(first_line(&b"\xff\n"[..]).is_err());
        let long = "x".repeat(SECRET_BYTES_MAX as usize);
        assert_eq!(first_line(long.as_bytes()).unwrap(), long);
        assert_eq!(first_line(format!("{long}\n").as_bytes()).unwrap(), long);
        assert!(first_line(format!("{long}x").as_bytes()).is_err());
        assert_eq!(first_line(format!("a\n{long}x").as_bytes()).unwrap(), "a");
    }
}
