//! The links with which guests enter one interview.

use greenroom_auth::cluster_secrets::TokenPurpose;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::permission::{AccessRequest, Permission, may};

use crate::app::App;

/// Who can see a guest's link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkAudience {
    /// Staff can copy it, so it opens the interview and cannot set a password.
    Staff,
    /// It is emailed to the guest or shown to an admin, so it can also set a password.
    Private,
}

impl LinkAudience {
    /// The audience of a link that is shown to this person.
    pub fn of(viewer: &Person) -> LinkAudience {
        match may(viewer, AccessRequest::In(Permission::ManagePeople)) {
            Ok(()) => LinkAudience::Private,
            Err(_) => LinkAudience::Staff,
        }
    }
}

/// The path of the link into one interview, for a member who has neither a password nor an
/// invitation from an admin. `generation` is from `guest_session::offered_generation`.
pub fn link(
    app: &App,
    (interview, generation): (InterviewId, u32),
    (member, part): (&Person, MemberRole),
    audience: LinkAudience,
) -> Option<String> {
    let needed = member.may_visit() && !member.is_invited(app.replica.now());
    if !needed || part == MemberRole::Interviewer {
        return None;
    }
    let purpose = match audience {
        LinkAudience::Staff => TokenPurpose::Invite,
        LinkAudience::Private => TokenPurpose::PrivateInvite,
    };
    let token = app.secrets.link_into(purpose, (member.id.0, generation, Some(interview)));
    Some(format!("invite#{token}"))
}
