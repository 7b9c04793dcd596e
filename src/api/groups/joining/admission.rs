//! What the token on a join page is: the group's link, or a personal invitation.

use greenroom_auth::cluster_secrets::invitation_link;
use greenroom_domain::command::Command;
use greenroom_domain::groups::joining::{Invitee, JoiningCommand};
use greenroom_domain::groups::{Group, GroupCommand, ended_invitation};
use greenroom_domain::id::PersonId;
use greenroom_http::error::ApiError;
use greenroom_services::app::SharedApp;
use greenroom_store::query::{self, Connection};

use crate::groups::{check_has_coach, open_link};

/// A valid token. Its group may be full or archived.
pub(crate) struct Admission {
    pub(crate) group: Group,
    /// Set for a personal invitation.
    pub(super) invitee: Option<Invitee>,
    /// Whether the invited address has an account, or an admin's pending invitation to one.
    pub(super) has_account: bool,
}

impl Admission {
    pub(crate) async fn open(app: &SharedApp, token: &str) -> Result<Admission, ApiError> {
        let Some(id) = invitation_link::open(&app.secrets, token.trim()) else {
            let group = open_link(app, token).await?;
            return Ok(Admission { group, invitee: None, has_account: false });
        };

        let now = app.replica.now();
        let read = move |db: &Connection| {
            let Some(listed) = query::groups::group_invitation::by_id(db, id)? else {
                let group = query::groups::erased_row::group_for_link(db, id)?;
                let shared = |group| Admission { group, invitee: None, has_account: false };
                return Ok(group.map(shared));
            };
            let address = listed.to.email.as_str();
            let has_account = query::accounts::address::owner(db, address)?.is_some()
                || query::accounts::person::by_email(db, address)?
                    .is_some_and(|(it, _)| it.is_invited(now));
            let group = query::groups::by_id(db, listed.group)?.filter(|group| group.link_open);
            Ok(group.map(|group| Admission { group, invitee: Some(listed.to), has_account }))
        };
        let admission: Admission = app.replica.read(read).await?.ok_or_else(ended_invitation)?;
        check_has_coach(app, &admission.group).await?;
        Ok(admission)
    }

    /// The command that makes a person a member.
    pub(crate) fn command(&self, person: PersonId) -> Command {
        let Group { id: group, link_generation: generation, .. } = self.group;
        match &self.invitee {
            Some(to) => JoiningCommand::AcceptInvitation { invitation: to.id, person }.into(),
            None => GroupCommand::Join { group, person, generation }.into(),
        }
    }
}
