//! Invitation worker. The leader emails a personal link to each person on a coach's list, and
//! deletes old entries. The outbox cannot carry these emails: their recipients have no account.
//!
//! **Invariant:** a failure to record a result does not make this leader send the email again.

use std::time::Duration;

use greenroom_auth::cluster_secrets::invitation_link;
use greenroom_clients::notifications::{FailureCause, MailPriority, MailTurn};
use greenroom_cluster::fresh;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::groups::joining::{DAY_MS, EMAIL_DAYS, JoiningCommand};
use greenroom_domain::id::DeliveryId;
use greenroom_domain::limit;
use greenroom_domain::operations::mail::EmailState;
use greenroom_export::message;
use greenroom_store::Fault;
use greenroom_store::query::groups::group_invitation::{self, GroupInvitation};
use greenroom_store::query::operations::ended_links;
use greenroom_store::query::{self, Connection};

use super::emails::send_to;
use super::outbox::is_leader;
use crate::app::{App, SharedApp};
use crate::email_content::{EmailContent, base_url, greet, organisation};
use crate::wakeup::Wakeup;

const POLL: Duration = Duration::from_secs(limit::DELIVERY_LOOK_SECONDS);

/// The pause after the invitations could not be read.
const PAUSE: Duration = Duration::from_secs(120);

/// The invitations that are retried at once after an outage. Any others keep their own pause.
const RETRIED_MAX: usize = 10_000;

/// Runs until shutdown.
pub async fn run(app: SharedApp) {
    let mut wakeup = Wakeup::new(&app.replica);
    let mut retries = app.notifier.watch_mail_retries();
    let mut pause = Duration::ZERO;
    loop {
        let due = async {
            tokio::time::sleep(std::mem::take(&mut pause)).await;
            wakeup.wait(POLL).await;
        };
        tokio::select! {
            () = app.stopping() => return,
            () = due => {}
        }

        if is_leader(&app) && !app.replica.is_paused_after_restore() {
            let retries_all = retries.borrow_and_update().has_changed();
            pause = work(&app, retries_all).await.unwrap_or_else(|fault| {
                tracing::error!(%fault, "cannot read the invitations to groups");
                PAUSE
            });
        }
    }
}

/// Does what is due, and returns how long to pause.
async fn work(app: &App, retries_all: bool) -> Result<Duration, Fault> {
    let now = app.replica.now();
    let (until, items_max) = if retries_all {
        (now.plus_ms(DAY_MS), RETRIED_MAX)
    } else {
        (now, limit::DELIVERIES_A_LOOK)
    };
    let observed = app.replica.deletion_time();
    let read = move |db: &Connection| {
        let due = group_invitation::due(db, until, items_max)?;
        let Some(observed) = observed else { return Ok((due, false)) };
        let has_expired = !group_invitation::expired(db, observed)?.is_empty()
            || !query::groups::class_list::expired(db, observed)?.is_empty();
        Ok((due, has_expired))
    };
    let (due, has_expired) = app.replica.read(read).await?;
    if has_expired {
        commit(app, JoiningCommand::ExpireInvitations {}).await;
    }

    for id in due {
        let turn = app.notifier.mail_turn(MailPriority::Normal).await;
        let _permit = app.sends().permit().await;
        if !is_leader(app) || !app.notifier.sends_mail() {
            break;
        }
        let found = app.replica.read(move |db| group_invitation::by_id(db, id)).await?;
        let Some(invitation) = found else { continue };
        let Some(state) = send(app, turn, &invitation).await? else { return Ok(POLL) };
        commit(app, JoiningCommand::RecordInvitation { invitation: id, state }).await;
    }
    Ok(Duration::ZERO)
}

/// Makes one attempt. Returns `None` if the mail server takes no email now.
async fn send(
    app: &App,
    turn: MailTurn,
    invitation: &GroupInvitation,
) -> Result<Option<EmailState>, Fault> {
    let (group, by, to) = (invitation.group, invitation.by, &invitation.to);
    let read = move |db: &Connection| {
        // If the inviting coach has left the group, the email names another.
        let coaches = query::groups::coaches::of_group(db, group)?;
        let coach = coaches.into_iter().min_by_key(|coach| Some(coach.id) != by);
        Ok((query::groups::by_id(db, group)?, coach, organisation(db)?))
    };
    let (group, coach, organisation) = app.replica.read(read).await?;
    let group = group.filter(|group| group.check_link(group.link_generation).is_ok());
    let Some(group) = group else { return Ok(Some(EmailState::Skipped)) };
    let Some(coach) = coach else { return Ok(Some(EmailState::Waiting)) };

    let token = invitation_link::token(&app.secrets, to.id);

    // The recipient has no account, and so no language of their own.
    let sender = coach.id;
    let language = app.replica.read(move |db| query::language::of_person(db, sender)).await?;
    let (coach, group) = (&coach.display_name, &group.name);
    let mut subject = message!(language, "email-group-subject", group);
    let mut text = message!(language, "email-group-text", coach, organisation, group);
    let id = to.id;
    let resent_at = app.replica.read(move |db| ended_links::resent_at(db, id)).await?;
    if resent_at.is_some() {
        subject = message!(language, "email-new-link-subject", title = &subject);
        text = format!("{text}\n\n{}", message!(language, "email-new-link"));
    }
    let content = EmailContent::new(language, subject, greet(language, &to.name, &text))
        .button(
            message!(language, "email-group-button"),
            format!("{}/groups/join#{token}", base_url(app)),
        )
        .note(message!(language, "email-group-note"));

    let mailbox = (to.name.as_str(), to.email.as_str());
    let first = DeliveryId(to.id.0);
    // A mailbox may drop a second email with the same id.
    let id = if invitation.was_tried { DeliveryId(fresh()) } else { first };
    let Err(error) = send_to(app, turn.with_key(first), id, mailbox, &content).await? else {
        return Ok(Some(EmailState::Sent));
    };

    let queued_at = resent_at.unwrap_or(invitation.invited_at);
    let is_timely = app.replica.deletion_time() < Some(queued_at.plus_ms(EMAIL_DAYS * DAY_MS));
    if error.cause == FailureCause::Throttled || error.cause == FailureCause::Outage && is_timely {
        return Ok(None);
    }
    tracing::warn!(invitation = %to.id, why = error.why, "cannot email an invitation to a group");
    Ok(Some(if error.is_transient && is_timely { EmailState::Waiting } else { EmailState::Failed }))
}

/// Proposes a command until it is applied or leadership is lost.
async fn commit(app: &App, command: JoiningCommand) {
    while is_leader(app) {
        let envelope = Envelope::own(app.replica.now(), command.clone().into());
        if matches!(app.replica.propose_command(envelope).await, Ok(CommandOutcome::Done)) {
            return;
        }
        tracing::warn!("cannot update the invitations to groups yet");
        tokio::time::sleep(POLL).await;
    }
}
