//! Share links and feedback on reports.

use greenroom_domain::command::{CommandOutcome, Envelope, ShareLinkCommand};
use greenroom_domain::id::{FeedbackId, InterviewId, ShareId};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::practice::practice_privacy::ShareScope;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &ShareLinkCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        ShareLinkCommand::Create { share, interview, token_hash, expires_at } => {
            self::share(db, envelope, *share, *interview, token_hash, *expires_at)
        }
        ShareLinkCommand::Revoke { share, interview } => unshare(db, envelope, *share, *interview),
        ShareLinkCommand::CreateWithToken { share, interview, token_hash, expires_at, token } => {
            let session = query::accounts::person::session(db, *token)?;
            let session = session.filter(|session| session.revoked_at.is_none());
            let session = session.ok_or_else(|| Refusal::denied("this token was revoked"))?;
            let expires_at = session.expires_at.min(*expires_at);
            let outcome = self::share(db, envelope, *share, *interview, token_hash, expires_at)?;
            db.prepare_cached("UPDATE share SET token = ?2 WHERE id = ?1")?
                .execute(params![share, token])?;
            Ok(outcome)
        }
    }
}

pub(super) fn share(
    db: &Connection,
    envelope: &Envelope,
    share: ShareId,
    interview: InterviewId,
    token_hash: &str,
    expires_at: Time,
) -> ApplyResult<CommandOutcome> {
    let room = query::interviews::room::load(db, interview)?;
    let may_share =
        |room| may(envelope.by, AccessRequest::Room(RoomPermission::Share, &room)).is_ok();
    if !room.is_some_and(may_share) {
        return Err(Refusal::not_found("interview").into());
    }
    if query::interviews::share::count_active(db, interview, envelope.at)?
        >= limit::SHARES_PER_INTERVIEW_MAX
    {
        let detail = format!(
            "a report has at most {} links at once; revoke one first",
            limit::SHARES_PER_INTERVIEW_MAX
        );
        return Err(Refusal::conflict(detail).into());
    }
    db.prepare_cached(
        "INSERT INTO share (id, interview, by, token_hash, created_at, expires_at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![
        share,
        interview,
        envelope.by,
        token_hash,
        envelope.at.0,
        expires_at.0
    ])?;
    audit::record(db, envelope, "share.add", share)?;
    Ok(CommandOutcome::Shared { share, expires_at })
}

pub(in crate::apply) fn set_scope(
    db: &Connection,
    share: ShareId,
    scope: ShareScope,
) -> ApplyResult<CommandOutcome> {
    db.execute(
        "UPDATE share SET include_cv = nullif(?2, 0), include_name = nullif(?3, 0) WHERE id = ?1",
        params![share, scope.cv, scope.name],
    )?;
    Ok(CommandOutcome::Done)
}

fn unshare(
    db: &Connection,
    envelope: &Envelope,
    share: ShareId,
    interview: InterviewId,
) -> ApplyResult<CommandOutcome> {
    let ended = db
        .prepare_cached(
            "UPDATE share SET revoked_at = ?3
             WHERE id = ?1 AND interview = ?2 AND revoked_at IS NULL",
        )?
        .execute(params![share, interview, envelope.at.0])?;
    if ended == 0 {
        return Err(Refusal::not_found("share link").into());
    }
    audit::record(db, envelope, "share.revoke", share)?;
    Ok(CommandOutcome::Done)
}

pub(in crate::apply) fn feedback(
    db: &Connection,
    envelope: &Envelope,
    feedback: FeedbackId,
    interview: InterviewId,
    accurate: bool,
    note: Option<&str>,
) -> ApplyResult<CommandOutcome> {
    let room = query::interviews::room::load(db, interview)?;
    let is_member = room.is_some_and(|room| envelope.by.is_some_and(|by| room.part(by).is_some()));
    if !is_member {
        return Err(Refusal::not_found("interview").into());
    }
    // One feedback per person and report; a second replaces the first.
    db.prepare_cached("DELETE FROM feedback WHERE interview = ?1 AND person = ?2")?
        .execute(params![interview, envelope.by])?;
    db.prepare_cached(
        "INSERT INTO feedback (id, interview, person, at, accurate, note)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![feedback, interview, envelope.by, envelope.at.0, accurate, note])?;
    Ok(CommandOutcome::Thanked { feedback })
}
