//! Checks that what a ticket was issued for still holds.

use greenroom_auth::socket_ticket::TicketHolder;
use greenroom_domain::accounts::person::Session;
use greenroom_http::auth::caller::login;
use greenroom_services::app::SharedApp;

/// Whether the interview has been hidden from a ticket's holder since the ticket was issued.
pub(crate) async fn is_barred(app: &SharedApp, holder: &TicketHolder) -> bool {
    let TicketHolder { interview, person, .. } = *holder;
    let read = move |db: &_| {
        greenroom_store::query::hiring::position_access::hides_interview(db, interview, person)
    };
    app.replica.read(read).await.unwrap_or_else(|fault| {
        tracing::error!(%fault, "cannot check the access to a room");
        true
    })
}

/// Returns the session behind a ticket, or `None` if it has ended, since a ticket can outlive a
/// sign-out. `Some(None)` means that the ticket was issued without a session.
pub(super) async fn signed_in(app: &SharedApp, holder: &TicketHolder) -> Option<Option<Session>> {
    let Some(session) = holder.session else { return Some(None) };
    match login(app, session).await {
        Ok(stored_session) => stored_session.map(|(_, session)| Some(session)),
        Err(fault) => {
            tracing::error!(%fault, "cannot look up a session");
            None
        }
    }
}
