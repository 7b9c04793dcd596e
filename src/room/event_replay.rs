//! Replays events from the store, for a resume beyond the ring buffer or a reader that fell behind.

use greenroom_cluster::Replica;
use greenroom_domain::id::{ConnectionId, InterviewId};
use greenroom_domain::limit;
use greenroom_store::query;
use tokio::sync::mpsc;

use super::disconnect::close_frame;
use super::protocol::CloseReason;
use super::send_queue::SendQueue;
use super::task_messages::RoomInput;

/// Sends the events after `cursor` up to `upto`, at the reader's pace, then notifies the room.
pub(super) async fn run(
    replica: Replica,
    interview: InterviewId,
    connection: ConnectionId,
    mut cursor: u64,
    upto: u64,
    outbox: SendQueue,
    room: mpsc::Sender<RoomInput>,
) {
    while cursor < upto {
        let read = move |db: &query::Connection| {
            query::interviews::event::after(db, interview, cursor, limit::EVENTS_PAGE)
        };
        let page = match replica.read(read).await {
            Ok(page) => page,
            Err(fault) => {
                tracing::error!(%fault, %interview, "cannot replay events from the store");
                outbox.close(close_frame(CloseReason::LeaderChanged, Some(1_000)));
                return;
            }
        };
        if page.is_empty() {
            break;
        }
        for event in page.iter().take_while(|event| event.seq <= upto) {
            let frame = event.json("\"type\":\"event\",").into();
            if outbox.event_when_ready(frame).await.is_err() {
                return;
            }
            cursor = event.seq;
        }
    }
    let _ = room.send(RoomInput::CaughtUp(connection, cursor)).await;
}
