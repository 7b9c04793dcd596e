//! Detects that a session or token expired while its WebSocket is open.

use std::time::Duration;

use greenroom_domain::person::Session;
use greenroom_domain::time::Time;
use greenroom_services::app::SharedApp;

use super::caller::login;

/// Waits until an external token expires, or forever if it has no expiry.
async fn external_token_expires(app: &SharedApp, until: Option<Time>) {
    let Some(until) = until else { return std::future::pending().await };
    while app.replica.now() < until {
        let left = u64::try_from(until.0 - app.replica.now().0).unwrap_or_default();
        let [soonest, latest] = POLL_INTERVALS;
        tokio::time::sleep(Duration::from_millis(left).clamp(soonest, latest)).await;
    }
}

/// Waits until the session expires, or the external token if there is no session. Revocations reach
/// the rooms through the log instead.
pub async fn session_expires(app: &SharedApp, session: Option<Session>, until: Option<Time>) {
    let Some(Session { id, mut expires_at, .. }) = session else {
        return external_token_expires(app, until).await;
    };
    loop {
        let left = u64::try_from(expires_at.0 - app.replica.now().0).unwrap_or_default();
        // Also wake periodically, because the system clock may change.
        let [soonest, latest] = POLL_INTERVALS;
        tokio::time::sleep(Duration::from_millis(left).clamp(soonest, latest)).await;
        match login(app, id).await {
            Ok(Some((_, session))) => expires_at = session.expires_at,
            Ok(None) => return,
            Err(fault) => tracing::error!(%fault, "cannot look up a session"),
        }
    }
}

/// The minimum and maximum interval between session checks.
const POLL_INTERVALS: [Duration; 2] = [Duration::from_secs(1), Duration::from_secs(60 * 60)];
