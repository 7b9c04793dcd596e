//! What the codes of a refusal mean (RFC 5321 and RFC 3463). No rule reads its words.

use std::error::Error as _;

use super::SmtpError;

/// The codes of a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Reply {
    pub(super) code: u16,
    pub(super) status: Option<Status>,
}

/// The subject and the detail of an enhanced status code: `(1, 10)` for `5.1.10`.
pub(super) type Status = (u16, u16);

impl Reply {
    /// `None` if the command failed without a reply.
    pub(super) fn of(error: &SmtpError) -> Option<Reply> {
        Some(Reply { code: error.status()?.into(), status: status(&text(error)) })
    }

    pub(super) fn is_final(self) -> bool {
        self.code >= 500
    }

    /// Whether the status is for the destination's address or mailbox.
    pub(super) fn names_recipient(self) -> bool {
        matches!(self.status, Some((1, 1..=3 | 6 | 10) | (2, 0..=2)))
    }

    /// Whether the status is for a security or policy rule, such as who may relay.
    pub(super) fn names_policy(self) -> bool {
        matches!(self.status, Some((7, _)))
    }

    /// Whether it has no status, or one that names no cause.
    pub(super) fn is_unspecific(self) -> bool {
        matches!(self.status, None | Some((0 | 5, 0)))
    }

    /// Whether the code is for a missing or refused login (RFC 4954).
    pub(super) fn names_login(self) -> bool {
        matches!(self.code, 530..=538)
    }
}

/// The server's text, or else why the connection failed.
pub(super) fn text(error: &SmtpError) -> String {
    error.source().map_or_else(|| error.to_string(), ToString::to_string)
}

/// The enhanced status code that a text begins with.
pub(super) fn status(text: &str) -> Option<Status> {
    let parts: Vec<&str> = text.split_whitespace().next()?.split('.').collect();
    let ["2" | "4" | "5", subject, detail] = parts[..] else { return None };
    subject.parse().ok().zip(detail.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_counts_only_as_the_first_word() {
        assert_eq!(status(" 5.1.10 RESOLVER.ADR.RecipientNotFound"), Some((1, 10)));
        for text in ["", "5.1", "5.1.1.9 is blocked", "9.1.1", "5.x.1", "No such user (5.1.1)"] {
            assert_eq!(status(text), None, "{text}");
        }
    }
}
