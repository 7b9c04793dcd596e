//! Groups: a class or cohort whose coaches set assignments and comment on what members hand in.

pub mod assignment;
pub mod class_list;
pub mod credit;
pub mod hand_in;
pub mod joining;
pub mod outcome;
pub mod progress;
pub mod question_set;
pub mod receipt;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::command_policy::Policy;
use crate::error_key::ErrorKey;
use crate::id::{AssignmentId, GroupId, PersonId};
use crate::refusal::{Refusal, RefusalCode};
use crate::schema_version::{GROUP_LINKS, GROUPS, TERMS};
use crate::text_validation::Email;
use crate::time::Time;

/// Seats of a new group: a large lecture.
pub const SEATS: u32 = 500;

/// Seats of any group. One reminder queues an email for each.
pub const SEATS_MAX: u32 = 1_000;

/// Allowed email domains of a group.
pub const DOMAINS_MAX: usize = 20;

/// Coaches of a group. Members are shown all their names.
pub const COACHES_MAX: usize = 10;

/// A group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// Its id.
    pub id: GroupId,
    /// Its name.
    pub name: String,
    /// The most members that it admits.
    pub seats: u32,
    /// The email domains that may join, with their subdomains; empty for all.
    pub domains: Vec<String>,
    /// Raised to revoke the join link.
    pub link_generation: u32,
    /// Whether it has a join link.
    pub link_open: bool,
    /// The accounts that the current link has created, including those that have left.
    pub link_accounts: u32,
    /// Since when it is read-only.
    pub archived_at: Option<Time>,
}

/// A person's role in one group. It gives no rights outside it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum GroupRole {
    /// Sets assignments, and reads what is handed in.
    Coach,
    /// Practises and hands in.
    Member,
}

/// Why a person is in a group's record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = GroupMembership)]
pub enum Membership {
    /// They are in the group.
    Member,
    /// They are on its list, and have not joined.
    Invited,
    /// They left by themselves.
    Left,
    /// A coach removed them.
    Removed,
}

/// Changes to a group. A field that is left out stays as it is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupChange {
    /// Its name.
    pub name: Option<String>,
    /// Its seats.
    pub seats: Option<u32>,
    /// Its allowed email domains.
    pub domains: Option<Vec<String>>,
    /// Whether it is archived.
    pub archived: Option<bool>,
}

/// A command on a group and the people in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the fields are ids and values that their variant describes")]
pub enum GroupCommand {
    /// Allows a person to coach, or ends that in all their groups.
    AllowCoach { person: PersonId, allowed: bool },
    /// Creates a group that the caller coaches.
    Create { group: GroupId, name: String, seats: u32, domains: Vec<String> },
    /// Changes a group.
    Change { group: GroupId, change: GroupChange },
    /// Revokes the join link, and if `open` makes a new one.
    ReplaceLink { group: GroupId, open: bool },
    /// Emails the invitations that a restore ended again, and notes that a coach has the new link.
    RenewLinks { group: GroupId },
    /// Adds a member who has the link of this generation.
    Join { group: GroupId, person: PersonId, generation: u32 },
    /// Replaces the group's coaches.
    SetCoaches { group: GroupId, coaches: Vec<PersonId> },
    /// Removes a member, and takes back what they handed in.
    Leave { group: GroupId, person: PersonId },
    /// Brings back a member whom a coach removed, with what they had handed in.
    Restore { group: GroupId, person: PersonId },
    /// Gives one member their own due date, or removes it.
    Extend { assignment: AssignmentId, person: PersonId, due_at: Option<Time> },
    /// Deletes a group and its record. Members keep their practices, and the comments on them.
    Delete { group: GroupId },
}

impl GroupCommand {
    pub(crate) fn policy(&self) -> Policy {
        let policy = Policy::since(GROUPS);
        match self {
            Self::AllowCoach { allowed: true, .. } | Self::SetCoaches { .. } => {
                policy.interactive()
            }
            Self::AllowCoach { allowed: false, .. }
            | Self::ReplaceLink { .. }
            | Self::Leave { .. } => policy.vital(),
            Self::Create { .. } | Self::Change { .. } | Self::Join { .. } => policy,
            Self::Restore { .. } | Self::Extend { .. } => Policy::since(TERMS),
            Self::RenewLinks { .. } => Policy::since(GROUP_LINKS).interactive(),
            Self::Delete { .. } => Policy::since(TERMS).interactive().vital(),
        }
    }
}

impl GroupRole {
    /// The groups in which one person can have this role, besides archived ones. A member's
    /// Practise page reads the assignments of all.
    pub const fn groups_max(self) -> u32 {
        match self {
            Self::Coach => 100,
            Self::Member => 20,
        }
    }
}

impl Group {
    /// Refuses if it is archived.
    pub fn check_active(&self) -> Result<(), Refusal> {
        let detail = "this group is archived; a coach can restore it";
        self.archived_at.map_or(Ok(()), |_| Err(Refusal::conflict(detail)))
    }

    /// Refuses unless a link of this generation admits people.
    pub fn check_link(&self, generation: u32) -> Result<(), Refusal> {
        if !self.link_open || self.link_generation != generation {
            return Err(invalid_link());
        }
        self.check_active()
    }

    /// Refuses if so many members leave no seat.
    pub fn check_seat(&self, members: u32) -> Result<(), Refusal> {
        if members < self.seats {
            return Ok(());
        }
        Err(Refusal::conflict("this group is full; ask your coach to add a seat"))
    }

    /// Whether the link has created an account for each seat. Existing accounts can still join.
    pub fn is_link_used_up(&self) -> bool {
        self.link_accounts >= self.seats
    }

    /// Refuses an address outside the allowed domains.
    pub fn check_address(&self, email: &Email) -> Result<(), Refusal> {
        let has = |domain: &String| {
            email.as_str().strip_suffix(domain).is_some_and(|rest| rest.ends_with(['@', '.']))
        };
        if self.domains.is_empty() || self.domains.iter().any(has) {
            return Ok(());
        }
        let domains = self.domains.join(" or ");
        let detail = format!("this group is for addresses at {domains}; use yours there");
        let key = ErrorKey::WrongDomain { domains: self.domains.clone() };
        Err(Refusal::denied(detail).about("email").with_key(key))
    }
}

/// The refusal of a personal invitation that is not on its group's list.
pub fn ended_invitation() -> Refusal {
    let detail = "this invitation was used or has ended; sign in if you joined, or ask your coach";
    Refusal::new(RefusalCode::NotFound, detail)
}

/// The refusal of a valid link or invitation while its group has no coach.
pub fn without_coach() -> Refusal {
    let detail = "this group has no coach; the link works again once an admin has chosen one";
    Refusal::new(RefusalCode::NotFound, detail).with_key(ErrorKey::GroupWithoutCoach)
}

/// The refusal of a join link that is revoked, cut short or made up.
pub fn invalid_link() -> Refusal {
    let detail = "this join link is incomplete or was revoked; ask your coach for the current one";
    Refusal::new(RefusalCode::NotFound, detail)
}
