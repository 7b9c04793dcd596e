//! How people get into a group: accounts from its join page, and a coach's list of invitations.
//!
//! **Invariant:** an address that was only typed is never an account's `email`, so no look-up by
//! address finds that account, except the one for signing in.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::accounts::address::Proof;
use crate::command_policy::Policy;
use crate::error_key::ErrorKey;
use crate::id::{GroupId, InvitationId, PersonId};
use crate::limit::PEOPLE_MAX;
use crate::operations::mail::EmailState;
use crate::operations::rate_policy::RatePolicy;
use crate::refusal::Refusal;
use crate::schema_version::{CLASS_ROWS, GROUPS, IDENTITY};
use crate::search::fold;
use crate::text_validation::Email;

/// The length of a day, in which confirmation emails are counted.
pub const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

/// How long a confirmation link works, and an invitation's email is retried.
pub const EMAIL_DAYS: i64 = 7;

/// Confirmation emails for one account in a day: enough for one that went astray.
pub const CONFIRMATIONS_PER_DAY_MAX: u32 = 3;

/// Accounts with the same typed address. More than one, so that typing another person's address
/// does not lock them out; few, because signing in checks the password of each.
pub const ACCOUNTS_PER_ADDRESS_MAX: usize = 4;

/// Accounts with a typed address. The rest of the organisation's limit stays free for others.
pub const ACCOUNTS_MAX: usize = PEOPLE_MAX / 2;

/// New accounts from one network: two lecture halls at once, and another every five hours.
pub const ACCOUNTS_PER_NETWORK: RatePolicy =
    RatePolicy { requests: 1_000, window_seconds: 12 * 60 * 60 };

/// People on one group's list, and people whom one coach can invite in a day: two lecture halls.
pub const INVITATIONS_MAX: usize = 1_000;

/// How long the name and address of a person who never joined are kept: an academic year, so that
/// they are still in the group's record when its term ends.
pub const INVITATION_MS: i64 = 365 * DAY_MS;

/// Emails of one kind to an unproven mailbox, in a day or in the hour that a reset link lasts: one
/// for each account that can have the address, and one more.
pub const EMAILS_PER_MAILBOX_MAX: u32 = ACCOUNTS_PER_ADDRESS_MAX as u32 + 1;

/// How long a request for help with signing in stays a task: long enough for an admin's holiday.
pub const PASSWORD_REQUEST_MS: i64 = 30 * DAY_MS;

/// Whether a person who gives one of these names may have given the other: one has all words of the
/// other. Two people who say who they are differ by this, but it proves nothing.
pub fn is_same_name(one: &str, other: &str) -> bool {
    let words = |name| fold(name).split_whitespace().map(str::to_owned).collect::<BTreeSet<_>>();
    let (one, other) = (words(one), words(other));
    let have_words = !one.is_empty() && !other.is_empty();
    have_words && (one.is_subset(&other) || other.is_subset(&one))
}

/// What was entered on a join page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Registration {
    /// The new account.
    pub person: PersonId,
    /// The group.
    pub group: GroupId,
    /// The name.
    pub display_name: String,
    /// The address.
    pub email: Email,
    /// The password's hash.
    pub password_hash: String,
    /// Whether they have a personal invitation, and not the group's link.
    pub is_invited: bool,
    /// Whether they say that an earlier account with this address is not theirs. `None` if their
    /// client cannot ask.
    pub is_separate: Option<bool>,
}

/// A person on a coach's list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitee {
    /// The invitation's id.
    pub id: InvitationId,
    /// Their name.
    pub name: String,
    /// Their address.
    pub email: Email,
}

impl Invitee {
    /// Refuses any address but the invited one.
    pub fn check_address(&self, email: &Email) -> Result<(), Refusal> {
        if *email == self.email {
            return Ok(());
        }

        let detail = "this invitation is for another address; use the one that it was sent to, \
            or ask your coach for the group's link";
        Err(Refusal::denied(detail).about("email").with_key(ErrorKey::InvitedOtherAddress))
    }
}

/// A command on accounts from a join page, or on invitations to a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum JoiningCommand {
    /// Creates an account, and queues its confirmation email. It shares a batch with the command
    /// that joins the group, which checks the link.
    CreateAccount {
        /// The new account.
        person: PersonId,
        /// The name.
        display_name: String,
        /// The address that was typed.
        email: Email,
        /// The password's hash.
        password_hash: String,
    },
    /// Creates an account within the limits of a group's link, unless the person has joined before.
    /// It shares a batch with the command that joins the group.
    Register {
        /// The form.
        form: Box<Registration>,
    },
    /// Creates an account for the owner of a mailbox, beside those for which it was typed. It joins
    /// their groups.
    RegisterOwner {
        /// The new account.
        person: PersonId,
        /// The name.
        display_name: String,
        /// The address that they have proved.
        email: Email,
        /// The password's hash.
        password_hash: String,
    },
    /// Moves the groups and practices of a join page's account to another with its address, and
    /// closes it.
    Combine {
        /// The account from a join page.
        from: PersonId,
        /// The account that stays.
        into: PersonId,
    },
    /// Proves the invited address for an account that has it, and adds the account to the group.
    AcceptInvitation {
        /// The invitation.
        invitation: InvitationId,
        /// The account.
        person: PersonId,
    },
    /// Emails an invitation again, because its recipient tried to reset a password.
    ResendInvitation {
        /// The invitation.
        invitation: InvitationId,
    },
    /// Opens or dismisses the admins' task to help a person sign in.
    SetPasswordRequest {
        /// The account.
        person: PersonId,
        /// Whether it is open.
        is_open: bool,
    },
    /// Queues another confirmation email.
    SendConfirmation {
        /// The account.
        person: PersonId,
    },
    /// Records that a person has proved the address that they typed.
    ConfirmAddress {
        /// The account.
        person: PersonId,
    },
    /// Adds people to a group's list, except its members and those who are listed.
    Invite {
        /// The group.
        group: GroupId,
        /// The coach.
        by: PersonId,
        /// The people.
        people: Vec<Invitee>,
        /// Whether to email them the join link.
        send: bool,
    },
    /// Gives an account the address that its holder has proved.
    ProveAddress {
        /// The account.
        person: PersonId,
        /// The address.
        address: Email,
        /// What they have shown.
        proof: Proof,
    },
    /// Takes a person off the list.
    RemoveInvitation {
        /// The group.
        group: GroupId,
        /// The invitation.
        invitation: InvitationId,
    },
    /// Records an attempt to email an invitation.
    RecordInvitation {
        /// The invitation.
        invitation: InvitationId,
        /// The result. A waiting email is tried again.
        state: EmailState,
    },
    /// Records an admin's word that the class list rows with a member's typed address are theirs,
    /// despite the name. It shares a batch with their erasure.
    ClaimRows {
        /// The account.
        person: PersonId,
    },
    /// Deletes invitations that are no longer kept.
    ExpireInvitations {},
}

impl JoiningCommand {
    /// A confirmed address can reset the password, and an invitation carries the join link.
    pub(crate) fn policy(&self) -> Policy {
        let policy = Policy::since(GROUPS);
        match self {
            Self::CreateAccount { .. } => policy,
            Self::SendConfirmation { .. } | Self::ConfirmAddress { .. } | Self::Invite { .. } => {
                policy.interactive()
            }
            Self::ProveAddress { .. } => Policy::since(IDENTITY).interactive(),
            Self::Register { .. }
            | Self::RegisterOwner { .. }
            | Self::Combine { .. }
            | Self::ResendInvitation { .. }
            | Self::SetPasswordRequest { .. } => Policy::since(IDENTITY),
            Self::AcceptInvitation { .. } => Policy::since(IDENTITY).interactive(),
            Self::ClaimRows { .. } => Policy::since(CLASS_ROWS).interactive().vital(),
            Self::RemoveInvitation { .. }
            | Self::RecordInvitation { .. }
            | Self::ExpireInvitations {} => policy.vital(),
        }
    }
}
