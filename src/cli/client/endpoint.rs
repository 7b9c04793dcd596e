//! Parses the `--url` of a node.

use hyper::Uri;

use crate::exit::CliError;

/// A parsed node URL.
#[derive(Debug)]
pub(super) struct NodeUrl {
    pub(super) secure: bool,
    pub(super) host: String,
    /// Host and port.
    pub(super) authority: String,
}

/// Parses and validates a node URL.
pub(super) fn place(url: &str) -> Result<NodeUrl, CliError> {
    let wrong = |why: &str| {
        let example = "write it like https://rooms.example.org or http://127.0.0.1:8080";
        CliError::usage(format!("--url {url} is not the URL of a node")).why(why).next(example)
    };
    let uri: Uri = url.parse().map_err(|_| wrong("it is not a URL"))?;
    let (Some(scheme), Some(authority)) = (uri.scheme_str(), uri.authority()) else {
        return Err(wrong("it lacks `https://` or the host"));
    };
    let (secure, usual) = match scheme {
        "https" => (true, 443),
        "http" => (false, 80),
        _ => return Err(wrong("it is neither https nor http")),
    };
    if authority.as_str().contains('@') {
        return Err(wrong("it contains a user name or password; use --token instead"));
    }
    if !matches!(uri.path(), "" | "/") || uri.query().is_some() {
        return Err(wrong("it has a path or query"));
    }
    let host = authority.host().to_owned();
    let authority = match authority.port_u16() {
        Some(_) => authority.as_str().to_owned(),
        None if authority.as_str() == authority.host() => format!("{authority}:{usual}"),
        None => return Err(wrong("its port is invalid")),
    };
    Ok(NodeUrl { secure, host, authority })
}
