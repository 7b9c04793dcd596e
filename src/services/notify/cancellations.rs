//! Cancels a rejected candidate's upcoming interviews once that no longer reveals the rejection to
//! an interviewer who has yet to rate them.

use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_store::Fault;
use greenroom_store::query::hiring::application_history::{DueCancellation, due_cancellations};

use crate::app::App;

/// Cancels those that are due. The next call repeats what fails.
pub(super) async fn complete(app: &App) -> Result<(), Fault> {
    let now = app.replica.now();
    for due in app.replica.read(move |db| due_cancellations(db, now)).await? {
        let DueCancellation { interview, by, lead } = due;
        // The manager who rejected the candidate may have left since.
        for by in by.into_iter().chain([lead]) {
            let command = Command::Room { interview, act: Box::new(RoomCommand::Cancel {}) };
            let envelope = Envelope { by: Some(by), ..Envelope::own(app.replica.now(), command) };
            match app.replica.propose_command(envelope).await {
                Ok(CommandOutcome::Refused { .. }) => {}
                Ok(_) => break,
                Err(unavailable) => {
                    tracing::warn!(%unavailable, %interview, "cannot cancel an interview yet");
                    return Ok(());
                }
            }
        }
    }
    Ok(())
}
