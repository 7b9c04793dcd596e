//! Writes a room's outgoing frames to the socket, in order.

use std::time::Duration;

use axum::extract::ws::Message;
use futures_util::SinkExt;
use greenroom_domain::limit;
use greenroom_http::websocket::{SocketSink, send, send_in_time};
use greenroom_room::send_queue::{OutgoingFrame, SendQueueReader};
use greenroom_runtime::telemetry::metrics::Closed;
use greenroom_services::app::SharedApp;
use tokio::time::Instant;

use super::FRAMES_AT_ONCE;
use super::close_reason::reason;

/// Writes queued frames in batches with one flush each, and sends periodic pings. Returns the
/// reason why the socket closed.
pub(super) async fn write(
    app: SharedApp,
    mut sink: SocketSink,
    mut outgoing_queue: SendQueueReader,
) -> Closed {
    let pause = Duration::from_secs(limit::PING_SECONDS);
    let mut ping = tokio::time::interval_at(Instant::now() + pause, pause);
    let sent = app.metrics.frames_sent();
    let mut batch = Vec::new();
    loop {
        tokio::select! {
            more = outgoing_queue.take(&mut batch, FRAMES_AT_ONCE) => {
                if !more {
                    let _ = sink.close().await;
                    return Closed::Left;
                }
                sent.inc_by(batch.len() as u64);
                for outgoing in batch.drain(..) {
                    let closes = reason(&outgoing);
                    if !feed(&mut sink, outgoing).await || closes.is_some() {
                        return closes.unwrap_or(Closed::Left);
                    }
                }
                if !send_in_time(sink.flush()).await {
                    return Closed::Left;
                }
            }
            _ = ping.tick() => {
                if !send_in_time(sink.send(Message::Ping(Default::default()))).await {
                    return Closed::Left;
                }
            }
        }
    }
}

async fn feed(sink: &mut SocketSink, outgoing: OutgoingFrame) -> bool {
    match outgoing {
        OutgoingFrame::Frame(text) => send_in_time(sink.feed(Message::Text((&*text).into()))).await,
        OutgoingFrame::Close(..) => {
            send(sink, outgoing).await;
            false
        }
    }
}
