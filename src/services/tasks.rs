//! The leader queues the emails about new alerts.

pub(crate) mod email;

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::tasks::{AlertEmail, AlertKind, TaskCommand};
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::tasks::{alerts, messages};

use crate::app::App;

/// Alerts in one poll, which keeps the command small. The rest follow in the next.
const PER_POLL_MAX: usize = 100;

/// Queues the emails that are due. While email is off, alerts are only marked, so that turning it
/// on sends no old ones.
pub(crate) async fn report(app: &App) -> Result<(), Fault> {
    let now = app.replica.now();
    let read = move |db: &Connection| {
        let (mut emails, mut for_panels) = (Vec::new(), Vec::new());
        for alert in alerts::unreported(db, now, PER_POLL_MAX)? {
            if let (AlertKind::Message, Some(interview)) = (alert.kind, alert.interview) {
                for_panels.push((interview, messages::readers(db, &alert)?, alert.id));
            } else {
                emails.push(AlertEmail { to: alerts::recipient(db, &alert)?, alert: alert.id });
            }
        }
        Ok((emails, for_panels))
    };
    let (mut emails, for_panels) = app.replica.read(read).await?;
    for (interview, readers, alert) in for_panels {
        if emails.len() >= PER_POLL_MAX {
            break;
        }
        let present = app.hub.present(interview).await;
        let absent = readers.into_iter().filter(|reader| !present.contains(reader));
        // The entry without a recipient marks the alert even if the whole panel is there.
        let recipients = absent.map(Some).chain([None]);
        emails.extend(recipients.map(|to| AlertEmail { to, alert: alert.clone() }));
    }
    if emails.is_empty() {
        return Ok(());
    }
    let envelope = Envelope::own(app.replica.now(), TaskCommand::Notify { emails }.into());
    if let Err(unavailable) = app.replica.propose_command(envelope).await {
        tracing::warn!(%unavailable, "cannot queue the emails about urgent tasks yet");
    }
    Ok(())
}
