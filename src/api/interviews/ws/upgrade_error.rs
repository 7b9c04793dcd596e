//! Explains why a request to a room's socket was not a WebSocket upgrade.

use axum::http::{HeaderMap, StatusCode, header};
use greenroom_http::error::Problem;
use greenroom_services::app::App;
use greenroom_services::app::config_warnings::UPGRADE_LINES;

/// Explains why a request was not upgraded. Browsers hide the reason for a failed WebSocket, so the
/// web app asks here.
pub(super) fn no_upgrade(app: &App, headers: &HeaderMap) -> Problem {
    if headers.contains_key(header::SEC_WEBSOCKET_KEY) {
        // The client asked for a WebSocket, so a proxy removed the `Upgrade` header.
        app.notices.upgrade_lost();
    }
    let (code, detail) = if app.notices.loses_upgrades() {
        (
            "room.blocked",
            format!(
                "The proxy in front of this server does not forward WebSockets, so rooms cannot \
             open. For nginx, an admin should add: {UPGRADE_LINES}"
            ),
        )
    } else {
        ("input.invalid", "this path only accepts WebSocket connections".to_owned())
    };
    Problem::bare(StatusCode::UPGRADE_REQUIRED, code, &detail)
}
