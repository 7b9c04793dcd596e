//! Sends WebSocket frames with a write timeout, and closes sockets.

use std::pin::pin;
use std::task::Poll;
use std::time::Duration;

use axum::extract::ws::{CloseFrame, Message, WebSocket};
use futures_util::SinkExt;
use futures_util::stream::SplitSink;
use greenroom_domain::limit;
use greenroom_room::protocol::close;
use greenroom_room::send_queue::OutgoingFrame;
use tokio_tungstenite::tungstenite::error::{Error, ProtocolError};

/// The sending half of a client's WebSocket.
pub type SocketSink = SplitSink<WebSocket, Message>;

/// Sends one frame.
pub async fn send(sink: &mut SocketSink, outgoing: OutgoingFrame) {
    match outgoing {
        OutgoingFrame::Frame(text) => {
            send_in_time(sink.send(Message::Text((&*text).into()))).await;
        }
        OutgoingFrame::Close(last, code) => {
            end(sink, last.map(|text| (*text).to_owned()), code).await
        }
    }
}

/// Sends an optional last frame, then the close frame.
pub async fn end(sink: &mut SocketSink, last: Option<String>, code: u16) {
    if let Some(text) = last
        && !send_in_time(sink.send(Message::Text(text.into()))).await
    {
        return;
    }
    let frame = CloseFrame { code, reason: Default::default() };
    send_in_time(sink.send(Message::Close(Some(frame)))).await;
}

/// Returns false if the write fails or stalls past the timeout.
pub async fn send_in_time<E>(sending: impl Future<Output = Result<(), E>>) -> bool {
    let mut sending = pin!(sending);
    // Most writes complete at once, and a timer per frame would cost more than the write.
    if let Poll::Ready(sent) = futures_util::poll!(sending.as_mut()) {
        return sent.is_ok();
    }
    let limit = Duration::from_secs(limit::WRITE_STALL_SECONDS);
    matches!(tokio::time::timeout(limit, sending).await, Ok(Ok(())))
}

/// Whether the client disconnected without a close frame, as when its network drops.
pub fn is_gone(error: &axum::Error) -> bool {
    matches!(
        cause(error),
        Some(Error::Io(_) | Error::Protocol(ProtocolError::ResetWithoutClosingHandshake))
    )
}

/// The close code for a read error.
pub fn close_code(error: &axum::Error) -> u16 {
    match cause(error) {
        Some(Error::Utf8(_)) => close::NOT_UTF8,
        Some(Error::Capacity(_)) => close::TOO_BIG,
        _ => 1002,
    }
}

/// The protocol library's error, which axum wraps. The socket tests fail if their versions differ.
fn cause(error: &axum::Error) -> Option<&Error> {
    std::error::Error::source(error)?.downcast_ref()
}
