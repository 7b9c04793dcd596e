//! Renders the emails to a group's members and coaches. None contains an answer or a comment.

use greenroom_auth::cluster_secrets::address_link;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::joining::{DAY_MS, EMAIL_DAYS};
use greenroom_domain::id::{AssignmentId, InterviewId};
use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::{
    ADDRESS_CONFIRMATION, ASSIGNMENT_REMINDER, ASSIGNMENT_SET, GROUP_LINK, HAND_IN_REVIEWED,
    QueuedEmail,
};
use greenroom_domain::permission::GroupPermission::{Coach, Practise};
use greenroom_export::{message, messages};
use greenroom_store::Fault;
use greenroom_store::query::groups::{assignment, comment, hand_in};
use greenroom_store::query::{self, Connection};

use super::plain;
use crate::app::App;
use crate::email_content::{EmailContent, Rendered, base_url, greet, organisation};
use crate::notify::unsent::Unsent::Obsolete;

/// The events that this module renders.
pub(super) const EVENTS: [&str; 5] =
    [ADDRESS_CONFIRMATION, GROUP_LINK, ASSIGNMENT_SET, ASSIGNMENT_REMINDER, HAND_IN_REVIEWED];

const GONE: &str = "the work was deleted, or this person left the group";

/// Replies go to the coach.
pub(super) fn render(
    db: &Connection,
    app: &App,
    to: Person,
    queued: &QueuedEmail,
) -> Result<super::Rendered, Fault> {
    let coach = queued.by.map(|id| query::accounts::person::by_id(db, id)).transpose()?.flatten();
    let language = query::language::of_person(db, to.id)?;
    let unnamed = message!(language, "email-your-coach");
    let sender = coach.as_ref().map_or(unnamed.as_str(), |coach| coach.display_name.as_str());
    let content = match queued.event.as_str() {
        ASSIGNMENT_SET | ASSIGNMENT_REMINDER => to_do(db, app, language, (sender, &to), queued)?,
        HAND_IN_REVIEWED => review(db, app, language, (sender, &to), &queued.reference)?,
        GROUP_LINK => new_join_link(db, app, language, &to, &queued.reference)?,
        _ => confirmation(db, app, language, &to)?,
    };
    let reply_to =
        coach.filter(|coach| !coach.disabled && query::operations::mail::has_address(coach));
    Ok(match content {
        Ok(content) => Ok(plain(db, to, reply_to, content)?),
        Err(why) => Err(Obsolete(why)),
    })
}

fn confirmation(
    db: &Connection,
    app: &App,
    language: Language,
    to: &Person,
) -> Result<Rendered, Fault> {
    if !to.is_unconfirmed() {
        return Ok(Err("the address is already confirmed"));
    }
    let token =
        address_link::token(&app.secrets, to, app.replica.now().plus_ms(EMAIL_DAYS * DAY_MS));
    let mut body = message!(language, "email-address-body", organisation = organisation(db)?);
    // The join form may not say so, but the mailbox's owner may know.
    if let Some(main) = query::accounts::address::owner(db, to.shown_email().as_str())?
        && query::groups::second_account::of(db, &main)?.iter().any(|second| second.id == to.id)
    {
        body = format!("{body}\n\n{}", message!(language, "email-address-second-account"));
    }

    Ok(Ok(EmailContent::new(language, message!(language, "email-address-subject"), body)
        .button(
            message!(language, "email-address-button"),
            format!("{}/groups/join?confirm#{token}", base_url(app)),
        )
        .note(message!(language, "email-address-note", days = EMAIL_DAYS))))
}

/// Tells a coach that a restore has changed a group's join link.
fn new_join_link(
    db: &Connection,
    app: &App,
    language: Language,
    to: &Person,
    reference: &str,
) -> Result<Rendered, Fault> {
    let Ok(id) = reference.parse() else { return Ok(Err(GONE)) };
    let Ok(group) = query::groups::permitted(db, to, id, Coach)? else { return Ok(Err(GONE)) };

    let subject = message!(language, "email-new-link-subject", title = &group.name);
    let text = message!(language, "email-new-link-group", group = &group.name);
    let button = message!(language, "email-open-greenroom");
    let content = EmailContent::new(language, subject, greet(language, &to.display_name, &text));
    Ok(Ok(content.button(button, format!("{}/groups/{id}", base_url(app)))))
}

/// A new assignment or its reminder, with the member's own due date.
fn to_do(
    db: &Connection,
    app: &App,
    language: Language,
    (sender, to): (&str, &Person),
    queued: &QueuedEmail,
) -> Result<Rendered, Fault> {
    let Ok(id) = queued.reference.parse() else { return Ok(Err(GONE)) };
    let Ok((group, work)) = assignment::permitted(db, to, id, Practise)? else {
        return Ok(Err(GONE));
    };
    let progress = hand_in::progress(db, id, to.id)?;
    if group.archived_at.is_some() || progress.is_done(&work) {
        return Ok(Err("the assignment was handed in, or the group was archived"));
    }
    if progress.excused || !work.is_open(app.replica.now()) {
        return Ok(Err("the member was excused, or the assignment now opens later"));
    }

    let coachs_zone =
        queued.by.map_or(Ok(None), |id| query::operations::mail::zones::reported(db, id))?;
    let zone = query::operations::mail::zones::reported(db, to.id)?
        .or(coachs_zone)
        .unwrap_or_else(|| "UTC".to_owned());
    // A redo cannot be late.
    let due_at = progress.due_at(&work).filter(|_| !progress.owes_redo());
    let due = due_at.map(|at| messages::time_in_zone(language, at, &zone)).unwrap_or_default();

    let title = &work.title;
    let has_part = progress.receipt.is_some_and(|it| it.stands() && !it.done().is_empty());
    let (subject, mut text) = if queued.event == ASSIGNMENT_SET {
        (
            message!(language, "email-assignment-new-subject", title),
            message!(language, "email-assignment-new-text", sender, title),
        )
    } else if progress.owes_redo() {
        (
            message!(language, "email-reminder-subject", title),
            message!(language, "email-redo-text", sender, title),
        )
    } else if has_part {
        (
            message!(language, "email-reminder-subject", title),
            message!(language, "email-assignment-rest", sender, title),
        )
    } else {
        (
            message!(language, "email-reminder-subject", title),
            message!(language, "email-assignment-text", sender, title),
        )
    };

    // Coaches cannot see that a practice is finished, so only the member is told.
    let practice = assignment::latest_practice(db, id, to.id)?;
    if progress.receipt.is_none() && practice.is_some_and(|(_, state, _)| state.is_over()) {
        text = format!("{text} {}", message!(language, "email-assignment-private"));
    }
    if due_at.is_some_and(|at| at < app.replica.now()) {
        text = format!("{text} {}", message!(language, "email-assignment-late"));
    }

    Ok(Ok(EmailContent::new(language, subject, greet(language, &to.display_name, &text))
        .detail(message!(language, "email-group"), group.name)
        .detail(message!(language, "email-due"), due)
        .button(message!(language, "email-assignment-button"), work_url(app, id))))
}

/// A review, with its outcome as it is now. `reference` names a practice or an assignment.
fn review(
    db: &Connection,
    app: &App,
    language: Language,
    (sender, to): (&str, &Person),
    reference: &str,
) -> Result<Rendered, Fault> {
    let Ok(id) = reference.parse() else { return Ok(Err(GONE)) };
    let has_comments = !comment::of_practice(db, InterviewId(id), None)?.is_empty();
    let id =
        hand_in::of_practice(db, InterviewId(id))?.map_or(AssignmentId(id), |it| it.assignment);
    let Ok((group, work)) = assignment::permitted(db, to, id, Practise)? else {
        return Ok(Err(GONE));
    };

    let status = hand_in::progress(db, id, to.id)?.status(&work);
    let title = &work.title;
    let mut button = message!(language, "email-review-button");
    let (subject, text) = if status.redo {
        button = message!(language, "email-assignment-button");
        (
            message!(language, "email-redo-subject", title),
            message!(language, "email-redo-text", sender, title),
        )
    } else if status.counts && status.outcome.is_some() && status.waiting == 0 {
        (
            message!(language, "email-accepted-subject", title),
            message!(language, "email-accepted-text", sender, title),
        )
    } else if status.waiting > 0 && has_comments {
        (
            message!(language, "email-comments-subject", title),
            message!(language, "email-comments-text", sender, title),
        )
    } else {
        (
            message!(language, "email-review-subject", title),
            message!(language, "email-review-text", sender, title),
        )
    };

    Ok(Ok(EmailContent::new(language, subject, greet(language, &to.display_name, &text))
        .detail(message!(language, "email-group"), group.name)
        .button(button, work_url(app, id))))
}

fn work_url(app: &App, assignment: AssignmentId) -> String {
    format!("{}/assignments/{assignment}/work", base_url(app))
}
