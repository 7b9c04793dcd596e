//! Keeps this node's SMTP client in step with the mail server that an admin set up in the browser.

use greenroom_store::{Fault, query};

use crate::app::App;

/// Loads the stored settings. Followers do so too, so that they can take over at once.
pub async fn reload(app: &App) -> Result<(), Fault> {
    let read = async {
        app.replica.read(query::operations::mail::server).await.map_err(|e| e.to_string())
    };
    let reloaded = app.post.reload(read).await;
    reloaded.map_err(|why| Fault::plain(format!("cannot load the email settings: {why}")))
}

/// The same where a failure can only be logged. A node does it before it serves, because a request
/// that finds no mail server queues no email.
pub async fn follow(app: &App) {
    if let Err(fault) = reload(app).await {
        tracing::error!(%fault, "cannot switch to the stored mail server");
    }
}
