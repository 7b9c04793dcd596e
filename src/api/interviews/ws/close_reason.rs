//! Close reasons of room sockets, for metrics and the log.

use greenroom_domain::refusal::RefusalCode;
use greenroom_http::websocket::{SocketSink, send};
use greenroom_room::disconnect::close_frame;
use greenroom_room::hub::RoomConnection;
use greenroom_room::protocol::CloseReason;
use greenroom_room::send_queue::OutgoingFrame;
use greenroom_runtime::telemetry::metrics::Closed;
use greenroom_services::app::App;

/// Closes the socket of a client that has not joined a room.
pub(super) async fn reject(
    sink: &mut SocketSink,
    why: CloseReason,
    retry_after_ms: Option<u64>,
) -> Closed {
    send(sink, close_frame(why, retry_after_ms)).await;
    Closed::by_code(why.close_code())
}

/// The close reason, if this is a close frame.
pub(super) fn reason(outgoing: &OutgoingFrame) -> Option<Closed> {
    match outgoing {
        OutgoingFrame::Frame(_) => None,
        OutgoingFrame::Close(_, code) => Some(Closed::by_code(*code)),
    }
}

/// Records a frame that was refused before it reached the room.
pub(super) fn record_refusal(app: &App, connection: &RoomConnection, code: RefusalCode) {
    app.metrics.refusal(code);
    let request_id = connection.connection();
    tracing::debug!(%request_id, code = code.as_str(), "a frame was refused");
}
