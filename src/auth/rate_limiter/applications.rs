//! The rate limits of applications, with which anyone can cause emails, parsing and indexing.

use greenroom_domain::id::PersonId;
use greenroom_domain::operations::rate_policy::RatePolicy;
use greenroom_domain::text_validation::Email;
use greenroom_runtime::pool::ClientNetwork;
use sha2::{Digest, Sha256};

/// What is counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ApplicationLimit {
    /// Links that one network requests: a job fair shares one address.
    Network(ClientNetwork),
    /// Files from one mailbox, each of which is parsed.
    Uploads([u8; 32]),
    /// Changes to one applicant's account that index their CVs again, while other writes wait.
    Renames(PersonId),
}

/// Identifies a mailbox, whatever follows a plus sign and however its domain is spelled.
pub fn mailbox(email: &Email) -> [u8; 32] {
    let (local, host) = email.as_str().split_once('@').unwrap_or_default();
    let user = local.split('+').next().unwrap_or_default();
    Sha256::digest(format!("{user}@{}", plain_domain(host)).as_bytes()).into()
}

/// The address with its domain as mail is routed to it, so that full-width letters and other
/// variants do not make another person.
pub fn with_plain_domain(email: Email) -> Email {
    let (local, host) = email.as_str().split_once('@').unwrap_or_default();
    // Earlier addresses may be stored in Punycode, so that spelling stays.
    let host =
        if host.is_ascii() { host.trim_end_matches('.').to_owned() } else { plain_domain(host) };
    Email::new("email", &format!("{local}@{host}")).unwrap_or(email)
}

fn plain_domain(host: &str) -> String {
    let (mapped, valid) = idna::domain_to_unicode(host);
    valid.map_or(host, |()| &mapped).trim_end_matches('.').to_owned()
}

impl ApplicationLimit {
    pub(super) const fn policy(self) -> RatePolicy {
        let (requests, hours) = match self {
            Self::Network(_) => (60, 2),
            Self::Uploads(_) => (20, 1),
            Self::Renames(_) => (5, 24),
        };
        RatePolicy { requests, window_seconds: hours * 3_600 }
    }
}
