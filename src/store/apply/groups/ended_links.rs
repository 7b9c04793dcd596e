//! Replaces the invitations and join links that a restore or recovery ended.

use greenroom_domain::command::Envelope;
use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::operations::EndedLinkKind;
use greenroom_domain::operations::mail::{GROUP_LINK, QueuedEmail};
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::operations::outbox::emails::queue;
use crate::query::groups;
use crate::query::hiring::appointment::invitation::email_enabled;
use crate::query::operations::ended_links::{self, EndedLink};
use crate::{Fault, audit};

/// Shows the recorded invitations as not emailed, because their emails are of no use.
pub(in crate::apply) fn end_invitations(db: &Connection) -> Result<(), Fault> {
    db.execute(
        "UPDATE group_invitation SET state = 'skipped' WHERE state = 'sent' AND id IN (
             SELECT person FROM ended_link WHERE kind = 'group_invitation' AND sent_at IS NULL)",
        [],
    )?;
    Ok(())
}

/// A coach emails one group's invitations again, and takes its join link off the list.
pub(super) fn renew(db: &Connection, envelope: &Envelope, group: GroupId) -> ApplyResult<()> {
    groups::permitted(db, &super::caller(db, envelope)?, group, Coach)??;

    if email_enabled(db)? == Some(true) {
        for link in ended_links::of_group(db, group, envelope.at)? {
            if link.kind == EndedLinkKind::GroupInvitation {
                resend_invitation(db, envelope.at, &link)?;
            }
        }
    }
    db.execute("DELETE FROM ended_link WHERE kind = 'join_link' AND subject = ?1", [group])?;
    Ok(audit::record(db, envelope, "group.invite", group)?)
}

/// Queues an invitation again. It needs a sender, so a current coach replaces one who has left.
pub(in crate::apply) fn resend_invitation(
    db: &Connection,
    at: Time,
    link: &EndedLink,
) -> Result<(), Fault> {
    let Ok(group) = link.subject.parse() else { return Ok(()) };
    let coaches = groups::coaches::of_group(db, group)?;
    let coaches: Vec<PersonId> = coaches.iter().map(|coach| coach.id).collect();

    // An attempt long ago makes it due now.
    db.prepare_cached(
        "UPDATE group_invitation SET state = 'waiting', tried_at = 0,
             by = iif(by IN (SELECT value FROM json_each(?2)), by, ?3) WHERE id = ?1",
    )?
    .execute(params![link.person, serde_json::to_string(&coaches)?, coaches.first()])?;
    db.prepare_cached("UPDATE ended_link SET sent_at = ?2 WHERE person = ?1")?
        .execute(params![link.person, at.0])?;
    Ok(())
}

/// Tells a coach that the group's page has a new join link.
pub(in crate::apply) fn tell_coach(db: &Connection, at: Time, link: &EndedLink) -> ApplyResult<()> {
    let email = QueuedEmail {
        reference: link.subject.clone(),
        ..QueuedEmail::new(GROUP_LINK, link.person)
    };
    queue(db, at, &email)
}
