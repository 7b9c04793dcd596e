//! Who may do what in a group. No role in the organisation opens a hand-in, not even an admin's.

use super::Actor;
use crate::accounts::person::Role;
use crate::groups::GroupRole;
use crate::groups::hand_in::HandIn;
use crate::refusal::Refusal;

/// A permission on groups.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GroupPermission {
    /// To create a group, or to become the coach of one.
    Create,
    /// To see its name and its coaches.
    See,
    /// To rename it, archive it, revoke its link and choose its coaches.
    Manage,
    /// To see its link, members and rosters, and to set assignments.
    Coach,
    /// To start its assignments and hand them in.
    Practise,
    /// To read one of its hand-ins and comment on it.
    Review(HandIn),
}

/// What the state says about a person and one group.
#[derive(Clone, Copy, Debug, Default)]
pub struct GroupAccess {
    /// Whether an admin allows them to coach.
    pub is_allowed: bool,
    /// Their role in the group.
    pub role: Option<GroupRole>,
}

pub(super) fn in_group(
    actor: Actor,
    action: GroupPermission,
    access: GroupAccess,
) -> Result<(), Refusal> {
    let is_admin = actor.role == Some(Role::Admin) && !actor.visits;
    let may_coach = is_admin || (access.is_allowed && !actor.visits);
    let is_coach = may_coach && access.role == Some(GroupRole::Coach);
    let is_member = access.role == Some(GroupRole::Member) && !actor.visits;
    match action {
        GroupPermission::Create if may_coach => Ok(()),
        GroupPermission::Create => {
            Err(Refusal::denied("your account may not coach groups; ask an admin"))
        }
        GroupPermission::Review(hand_in) if is_coach && !hand_in.is_withdrawn => Ok(()),
        GroupPermission::Review(_) => Err(Refusal::not_found("hand-in")),
        GroupPermission::See | GroupPermission::Manage if is_coach || is_admin => Ok(()),
        GroupPermission::See | GroupPermission::Practise if is_member => Ok(()),
        GroupPermission::Coach if is_coach => Ok(()),
        GroupPermission::Practise if is_coach => {
            Err(Refusal::denied("only a member of this group can do this; you coach it"))
        }
        _ if is_member => Err(Refusal::denied("only a coach of this group can do this")),
        _ => Err(Refusal::not_found("group")),
    }
}
