//! The leader queues one email for each new alert.

pub(crate) mod email;

use greenroom_domain::command::Envelope;
use greenroom_domain::tasks::{AlertEmail, TaskCommand};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::tasks::alerts;

use crate::app::App;

/// Alerts in one poll, which keeps the command small. The rest follow in the next.
const PER_POLL_MAX: usize = 100;

/// Queues the emails that are due. While email is off, alerts are only marked, so that turning it
/// on sends no old ones.
pub(crate) async fn report(app: &App) -> Result<(), Fault> {
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let mut emails = Vec::new();
        for alert in alerts::unreported(db, now, PER_POLL_MAX)? {
            emails.push(AlertEmail { to: alerts::recipient(db, &alert)?, alert: alert.id });
        }
        Ok(emails)
    };
    let emails = app.replica.read(read).await?;
    if emails.is_empty() {
        return Ok(());
    }
    let envelope = Envelope::own(app.replica.now(), TaskCommand::Notify { emails }.into());
    if let Err(unavailable) = app.replica.propose_command(envelope).await {
        tracing::warn!(%unavailable, "cannot queue the emails about urgent tasks yet");
    }
    Ok(())
}
