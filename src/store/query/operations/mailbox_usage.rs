//! Limits the emails that others can cause to a mailbox whose owner has not asked for any.

use greenroom_domain::groups::joining::{DAY_MS, EMAILS_PER_MAILBOX_MAX};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::FORGOT_PASSWORD_MS;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use sha2::{Digest, Sha256};

use crate::query::Fault;

/// The kinds of email. Each has its own count, so that one cannot crowd out another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MailboxLimit {
    /// Confirmation links.
    Confirmations,
    /// Reset links. They count only while they work, so the limit never locks the owner out.
    Resets,
    /// One coach's invitations.
    Invitations(PersonId),
    /// Invitations that "Forgot password" sends again.
    Repeats,
}

impl MailboxLimit {
    /// Whether one more email may go to this address. Older nodes have no limit.
    pub fn allows(self, db: &Connection, to: &Email, now: Time) -> Result<bool, Fault> {
        let window_ms = if self == Self::Resets { FORGOT_PASSWORD_MS } else { DAY_MS };
        let sql = "SELECT count(*) FROM mailbox_usage WHERE mailbox = ?1 AND abs(?2 - at) < ?3
            AND (unsent IS NULL OR EXISTS (SELECT 1 FROM delivery WHERE id = unsent))";
        let values = params![self.key(to), now.0, window_ms];
        let sent: u32 = db.prepare_cached(sql)?.query_row(values, |row| row.get(0))?;
        Ok(sent < EMAILS_PER_MAILBOX_MAX)
    }

    /// All plus tags share a key. The plain address has another, so that they cannot block it.
    pub(crate) fn key(self, to: &Email) -> u32 {
        let kind = match self {
            Self::Confirmations => "confirmations".to_owned(),
            Self::Resets => "resets".to_owned(),
            Self::Invitations(coach) => coach.to_string(),
            Self::Repeats => "repeats".to_owned(),
        };
        let (local, domain) = to.as_str().split_once('@').unwrap_or_default();
        let user = local.split_inclusive('+').next().unwrap_or_default();

        let hash = Sha256::digest(format!("{kind} {user}@{domain}").as_bytes());
        u32::from_be_bytes([hash[0], hash[1], hash[2], hash[3]])
    }
}
