//! Renews the session of a room's member, and detects that a session or token has expired.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use greenroom_auth::socket_ticket::TicketHolder;
use greenroom_domain::accounts::person::Session;
use greenroom_domain::accounts::sign_in_policy::Compliance;
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::limit::sessions::{INTERVIEW_OVERTIME_MS, ROOM_OVERTIME_MS};
use greenroom_domain::time::Time;
use greenroom_services::app::SharedApp;
use greenroom_store::{Fault, query};

use super::caller::login;
use super::session_terms;

/// One connection's stay in a room.
pub struct RoomPresence {
    interview: InterviewId,
    since: Time,
    has_acted: AtomicBool,
}

impl RoomPresence {
    /// A stay that begins now.
    pub fn new(app: &SharedApp, interview: InterviewId) -> Self {
        Self { interview, since: app.replica.now(), has_acted: AtomicBool::new(false) }
    }

    /// Notes that the member typed or spoke.
    pub fn note_activity(&self) {
        self.has_acted.store(true, Ordering::Relaxed);
    }

    /// The overtime that the room grants, if the member counts as active. In a live interview,
    /// listening and waiting count too.
    async fn overtime_ms(&self, app: &SharedApp) -> Result<Option<i64>, Fault> {
        let interview = self.interview;
        let read = move |db: &query::Connection| {
            query::accounts::sign_in_policy::live_state(db, interview)
        };
        let state = app.replica.read(read).await?;
        let is_running = state == Some(InterviewState::Live);
        let overtime_ms = if is_running { INTERVIEW_OVERTIME_MS } else { ROOM_OVERTIME_MS };

        let is_attending = state.is_some_and(|state| !state.is_over())
            && app.replica.now() < self.since.plus_ms(overtime_ms);
        Ok((self.has_acted.swap(false, Ordering::Relaxed) || is_attending).then_some(overtime_ms))
    }
}

/// Waits until an external token expires, or forever if it has no expiry.
async fn external_token_expires(app: &SharedApp, until: Option<Time>) {
    let Some(until) = until else { return std::future::pending().await };
    while app.replica.now() < until {
        let left = u64::try_from(until.0 - app.replica.now().0).unwrap_or_default();
        let [soonest, latest] = POLL_INTERVALS;
        tokio::time::sleep(Duration::from_millis(left).clamp(soonest, latest)).await;
    }
}

/// Waits until an account behind a member is disabled. The member may be an applicant's record,
/// and a ticket does not say which of its accounts had the external token.
async fn account_is_disabled(app: &SharedApp, member: PersonId) {
    let mut changes = app.hub.watch_session_terms();
    let mut expected = 1;
    loop {
        let read = move |db: &query::Connection| {
            query::accounts::address::count_enabled_accounts(db, member)
        };
        match Box::pin(app.replica.read(read)).await {
            Ok(count) if count < expected => return,
            Ok(count) => expected = count,
            Err(fault) => tracing::error!(%fault, "cannot look up an account"),
        }

        if changes.changed().await.is_err() {
            return;
        }
    }
}

/// Waits until the session ends, or the external token if there is no session.
pub async fn session_expires(
    app: &SharedApp,
    session: Option<Session>,
    holder: &TicketHolder,
    presence: &RoomPresence,
) {
    let Some(Session { id, mut expires_at, .. }) = session else {
        tokio::select! {
            () = external_token_expires(app, holder.until) => {}
            () = account_is_disabled(app, holder.person) => {}
        }
        return;
    };

    let mut changes = app.hub.watch_session_terms();
    loop {
        match Box::pin(check_and_renew(app, id, presence)).await {
            Ok(Some(stored)) => expires_at = stored,
            Ok(None) => return,
            Err(fault) => tracing::error!(%fault, "cannot look up a session"),
        }

        // Wake early enough to renew, and periodically, because the system clock may change.
        let left = u64::try_from(expires_at.0 - app.replica.now().0).unwrap_or_default();
        let [soonest, latest] = POLL_INTERVALS;
        let wait = Duration::from_millis(left / 4).clamp(soonest, latest);
        let _ = tokio::time::timeout(wait, changes.changed()).await;
    }
}

/// Returns the expiry before any renewal, or `None` if the session must leave the room.
async fn check_and_renew(
    app: &SharedApp,
    id: SessionId,
    presence: &RoomPresence,
) -> Result<Option<Time>, Fault> {
    let Some((person, session)) = login(app, id).await? else { return Ok(None) };

    if let Some(terms) = session_terms::find(app, Some(id)).await? {
        if terms.compliance(&person) != Compliance::Met {
            return Ok(None);
        }
        if let Some(overtime_ms) = presence.overtime_ms(app).await? {
            session_terms::renew(app, &session, terms, overtime_ms).await;
        }
    }
    Ok(Some(session.expires_at))
}

/// The minimum and maximum interval between session checks.
const POLL_INTERVALS: [Duration; 2] = [Duration::from_millis(250), Duration::from_secs(60 * 60)];
