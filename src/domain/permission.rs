//! Authorization: one function decides who may do what, and denies anything not listed.
//!
//! Organisation permissions follow from the account's role, and interview permissions from the
//! member's role in that interview. Managers and admins can read live interviews without being
//! members; a practice is invisible to all but its owner, unless it is handed in (`groups`). State
//! (started, over, declined) is not checked here, except for scorecards, which open progressively.
//!
//! **Invariant:** the result depends only on the arguments, so all nodes agree.

mod groups;
mod scorecards;

pub use groups::{GroupAccess, GroupPermission};
pub use scorecards::{CardPermission, CardProgress};

use super::accounts::person::{Person, Role};
use super::id::PersonId;
use super::interviews::interview::{InterviewKind, MemberRole};
use super::interviews::room::Room;
use super::refusal::Refusal;

/// A permission in the organisation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Permission {
    /// None required: sign-in, setup, health and shared reports are public.
    Public,
    /// An account or a guest link: read that interview and the caller's own identity.
    Visit,
    /// Any account: its own profile, context and interviews, practice kits and modes.
    Person,
    /// To see, add, change and remove people.
    ManagePeople,
    /// To add and change question kits, and to see those of live interviews.
    ManageKits,
    /// To create interviews with other people in them; a practice needs only
    /// [`Permission::Person`].
    CreateLive,
    /// To manage hiring: candidates, appointments, decisions and statistics across interviews.
    ManageHiring,
    /// To run the installation: nodes, backups, audit, limits, calibrations.
    Operate,
}

/// A permission in one interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RoomPermission {
    /// To see it, its members and its durable events.
    See,
    /// To join its room.
    Enter,
    /// To see the questions that are still to come.
    SeePlanned,
    /// To start, finish or cancel it.
    Lead,
    /// To set its appointment.
    Arrange,
    /// To add and remove members.
    Staff,
    /// To create and revoke links to its report.
    Share,
    /// To ask a question or skip one.
    Ask,
    /// To have the coach choose the next question.
    Next,
    /// To be coached: examples and rephrased hints.
    Coach,
    /// To add to the transcript, or to send partial text.
    Say,
    /// To submit an answer.
    Answer,
    /// To write a note, and to read the others'.
    Note,
    /// To use the interviewer's aids, including the check of a question before it is asked.
    Interviewer,
    /// To see the kit that the questions are from, with its scales.
    SeeKit,
    /// To see the analysis of an answer.
    SeeAnalysis,
    /// To read the report; a live interview's report opens with its scorecards.
    ReadReport,
    /// To be asked for consent, and to answer.
    Consent,
    /// To request adjustments and dispute the transcript.
    SpeakForSelf,
    /// To see the consent of all members.
    SeeConsents,
}

/// The action to authorise.
#[derive(Clone, Copy, Debug)]
pub enum AccessRequest<'a> {
    /// An action in the organisation.
    In(Permission),
    /// An action in one interview.
    Room(RoomPermission, &'a Room),
    /// An action on the scorecards of one interview.
    Cards(CardPermission, &'a Room, &'a CardProgress),
    /// An action in one group.
    Group(GroupPermission, GroupAccess),
}

/// The caller. The default is anonymous, with no role.
#[derive(Clone, Copy, Debug, Default)]
pub struct Actor {
    /// The account.
    pub person: Option<PersonId>,
    /// The role of the account.
    pub role: Option<Role>,
    /// Whether the caller is a guest, whose link opens only one interview.
    pub visits: bool,
}

impl Actor {
    /// Whether the caller is a manager or an admin.
    fn is_manager_or_admin(self) -> bool {
        matches!(self.role, Some(Role::Manager | Role::Admin)) && !self.visits
    }

    /// Whether the caller may read this interview without being a member.
    fn oversees(self, room: &Room) -> bool {
        self.is_manager_or_admin() && room.plan.kind == InterviewKind::Live
    }
}

impl From<&Person> for Actor {
    fn from(person: &Person) -> Actor {
        Actor { person: Some(person.id), role: Some(person.role), visits: false }
    }
}

impl From<PersonId> for Actor {
    fn from(person: PersonId) -> Actor {
        Actor { person: Some(person), ..Actor::default() }
    }
}

impl From<Option<PersonId>> for Actor {
    fn from(person: Option<PersonId>) -> Actor {
        Actor { person, ..Actor::default() }
    }
}

impl From<Role> for Actor {
    fn from(role: Role) -> Actor {
        Actor { role: Some(role), ..Actor::default() }
    }
}

impl From<Option<Role>> for Actor {
    fn from(role: Option<Role>) -> Actor {
        Actor { role, ..Actor::default() }
    }
}

/// Checks that the caller may perform the action, or returns the refusal.
pub fn may(actor: impl Into<Actor>, action: AccessRequest<'_>) -> Result<(), Refusal> {
    let actor = actor.into();
    match action {
        AccessRequest::In(Permission::Public) => Ok(()),
        AccessRequest::In(permission) if actor.visits && permission != Permission::Visit => {
            let detail = "your link opens only one interview; if you have an account, sign in \
                 with its password";
            Err(Refusal::denied(detail))
        }
        AccessRequest::In(permission) if allows(actor.role, permission) => Ok(()),
        AccessRequest::In(_) => Err(Refusal::denied("your role does not allow this; ask an admin")),
        AccessRequest::Room(action, room) => in_room(actor, action, room),
        AccessRequest::Group(action, access) => groups::in_group(actor, action, access),
        AccessRequest::Cards(action, room, progress) => {
            scorecards::on_cards(actor, action, room, progress)
        }
    }
}

/// Whether a role has a permission. `None` is an anonymous caller.
fn allows(role: Option<Role>, permission: Permission) -> bool {
    use Role::{Admin, Interviewer, Manager, Service};
    match (permission, role) {
        (Permission::Public, _) => true,
        (_, None) => false,
        (Permission::Visit | Permission::Person, Some(_)) => true,
        (Permission::ManagePeople | Permission::Operate, Some(role)) => matches!(role, Admin),
        (Permission::ManageKits | Permission::CreateLive, Some(role)) => {
            matches!(role, Admin | Manager | Interviewer | Service)
        }
        (Permission::ManageHiring, Some(role)) => matches!(role, Admin | Manager),
    }
}

fn in_room(actor: Actor, action: RoomPermission, room: &Room) -> Result<(), Refusal> {
    let absent = || Refusal::not_found("interview");
    let person = actor.person.ok_or_else(absent)?;
    let Some(part) = room.part(person) else {
        return as_non_member(actor, action, room);
    };
    let owner = room.is_owner(person);
    let practice = room.plan.kind == InterviewKind::Practice;
    let interviewer = part == MemberRole::Interviewer;
    // A manager who is the candidate here has only a candidate's rights.
    let reads = interviewer || (part == MemberRole::Observer && actor.oversees(room));
    let (allowed, whose) = match action {
        RoomPermission::See | RoomPermission::Enter => (true, "a member"),
        RoomPermission::SeePlanned => (practice || reads, "an interviewer"),
        RoomPermission::SeeKit => (!practice && reads, "an interviewer"),
        RoomPermission::Lead | RoomPermission::Staff | RoomPermission::Share => {
            (owner, "the owner")
        }
        RoomPermission::Arrange => (
            !practice && (owner || (reads && actor.is_manager_or_admin())),
            "the owner, a manager or an admin",
        ),
        RoomPermission::Next if !practice => {
            let detail =
                "in a live interview the interviewers choose the questions; use /questions";
            return Err(Refusal::denied(detail));
        }
        RoomPermission::Next => (owner, "the owner"),
        RoomPermission::Ask => (interviewer || (practice && owner), "an interviewer"),
        RoomPermission::Say => (part != MemberRole::Observer, "the candidate or an interviewer"),
        RoomPermission::Answer => (part == MemberRole::Candidate, "the candidate"),
        RoomPermission::Note => (interviewer, "an interviewer"),
        RoomPermission::SeeConsents => (reads, "an interviewer"),
        // Others get "not found", which reveals nothing about the content.
        RoomPermission::Interviewer if !interviewer || practice => return Err(absent()),
        RoomPermission::Interviewer => (true, "an interviewer"),
        RoomPermission::Coach if !practice => {
            return Err(Refusal::denied("coaching is not available in a live interview"));
        }
        RoomPermission::Coach => (owner, "the owner"),
        RoomPermission::SeeAnalysis => (practice, "the owner of a practice"),
        // The scorecard rules decide when it opens.
        RoomPermission::ReadReport => (practice || reads, "an interviewer"),
        RoomPermission::Consent if practice || part != MemberRole::Candidate => {
            let detail = "only the candidates of a live interview are asked for consent";
            return Err(Refusal::conflict(detail));
        }
        RoomPermission::Consent => (true, "the candidate"),
        RoomPermission::SpeakForSelf => {
            (!practice && part == MemberRole::Candidate, "the candidate")
        }
    };
    if allowed {
        return Ok(());
    }
    let part = part.as_str();
    let detail = format!("only {whose} of this interview can do this; you are its {part}");
    Err(Refusal::denied(detail))
}

fn as_non_member(actor: Actor, action: RoomPermission, room: &Room) -> Result<(), Refusal> {
    match action {
        // Non-members must not learn that it exists.
        _ if !actor.oversees(room) => Err(Refusal::not_found("interview")),
        RoomPermission::See
        | RoomPermission::SeePlanned
        | RoomPermission::SeeConsents
        | RoomPermission::SeeKit
        | RoomPermission::Arrange
        | RoomPermission::ReadReport => Ok(()),
        _ => Err(Refusal::denied(
            "only a member of this interview can do this; you have read-only access",
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::accounts::person::Role::{
        Admin, Candidate, Interviewer, Manager, Observer, Service,
    };

    /// The columns of the table below, starting with the anonymous caller.
    const EVERYBODY: [Option<Role>; 7] = [
        None,
        Some(Service),
        Some(Observer),
        Some(Candidate),
        Some(Interviewer),
        Some(Manager),
        Some(Admin),
    ];

    #[test]
    fn each_role_has_exactly_its_listed_permissions() {
        let table = [
            (Permission::Public, "yes yes yes yes yes yes yes"),
            (Permission::Visit, "no yes yes yes yes yes yes"),
            (Permission::Person, "no yes yes yes yes yes yes"),
            (Permission::ManagePeople, "no no no no no no yes"),
            (Permission::ManageKits, "no yes no no yes yes yes"),
            (Permission::CreateLive, "no yes no no yes yes yes"),
            (Permission::ManageHiring, "no no no no no yes yes"),
            (Permission::Operate, "no no no no no no yes"),
        ];
        for (permission, row) in table {
            let found = EVERYBODY.map(|role| {
                if may(role, AccessRequest::In(permission)).is_ok() { "yes" } else { "no" }
            });
            assert_eq!(found.join(" "), row, "{permission:?}");
            let guest = Actor { visits: true, ..Candidate.into() };
            let open = matches!(permission, Permission::Public | Permission::Visit);
            assert_eq!(may(guest, AccessRequest::In(permission)).is_ok(), open, "{permission:?}");
        }
    }
}
