//! Proxies a client's WebSocket from a follower to the leader, frame by frame.
//!
//! When the leader changes, the tunnel reconnects and the client keeps its socket. If that takes
//! too long, the client gets `bye leader_changed` and reconnects itself.
//!
//! **Invariant:** a frame is read only after the other side accepted the previous one. A slow
//! client costs this node one buffer, and the leader handles it as a slow reader.
//!
//! **Invariant:** an event is recorded after it is forwarded, a client's command before. A leader
//! change therefore loses nothing, and anything sent twice has the same id.

mod resume_state;

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use axum::extract::ws::{Message, WebSocket};
use axum::http::{HeaderMap, HeaderValue, Request, header};
use futures_util::stream::{SplitSink, SplitStream};
use futures_util::{SinkExt, StreamExt};
use greenroom_cluster::{LeaderLocation, Unavailable};
use greenroom_domain::id::InterviewId;
use greenroom_domain::limit;
use greenroom_room::disconnect::{close_frame, reconnect_delay_ms};
use greenroom_room::protocol::tunnel_frames::leader_frame_of;
use greenroom_room::protocol::{CloseReason, HelloFrame, SUBPROTOCOL};
use greenroom_room::send_queue::OutgoingFrame;
use greenroom_runtime::telemetry::metrics::FrameDirection;
use greenroom_services::app::SharedApp;
use resume_state::{FrameAction, ResumeState};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::sync::watch;
use tokio::time::{Instant, interval_at, timeout};
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::tungstenite::{self, Utf8Bytes};
use tokio_tungstenite::{WebSocketStream, client_async_with_config};

use super::forward::next_leader;
use crate::server;
use crate::websocket::{SocketSink, close_code, send, send_in_time};

/// A tunnel's room and client.
pub struct TunnelRequest {
    /// The room.
    pub interview: InterviewId,
    /// The forwarding headers that describe the client.
    pub forwarded_headers: HeaderMap,
    /// The client's first frame.
    pub first: String,
    /// The first frame, parsed.
    pub hello: HelloFrame,
    /// This node's router, used if it becomes the leader.
    pub local_router: Router,
}

/// A bidirectional byte stream.
trait TunnelIo: AsyncRead + AsyncWrite + Send + Unpin {}
impl<S: AsyncRead + AsyncWrite + Send + Unpin> TunnelIo for S {}

type LeaderSocket = WebSocketStream<Box<dyn TunnelIo>>;
type LeaderSink = SplitSink<LeaderSocket, tungstenite::Message>;
type LeaderStream = SplitStream<LeaderSocket>;

/// Why a connection to the leader ended.
enum TunnelEnd {
    /// The client disconnected.
    Gone,
    /// The client must be closed with this frame and code.
    Close(OutgoingFrame),
    /// The leader disconnected or lost leadership.
    Moved,
}

/// The number of frames forwarded per flush.
const FRAMES_AT_ONCE: usize = 64;

/// The buffer size of a tunnel to this node itself.
const LOOP_BYTES: usize = 16 * 1_024;

/// The buffer size towards the leader, so that small frames share a packet.
const BUFFER_BYTES: usize = 4_096;

/// The pause between attempts on a leader that is unreachable and has no successor yet.
const RETRY: Duration = Duration::from_millis(5 * limit::LEADER_RETRY_MS);

/// Proxies a client's socket until it closes.
pub async fn serve_socket(
    app: &SharedApp,
    tunnel: TunnelRequest,
    sink: &mut SocketSink,
    stream: &mut SplitStream<WebSocket>,
) {
    let resume = Mutex::new(ResumeState::new(tunnel.first.clone(), tunnel.hello.after));
    let mut leaders = app.replica.watch_leader_location();
    let mut until = Instant::now() + Duration::from_millis(limit::REDIAL_MS);
    for _ in 0..=limit::REDIALS_MAX {
        let reached = tokio::select! {
            reached = connect_to_leader(app, &tunnel, &mut leaders, until) => reached,
            () = app.stopping() => {
                close_client(sink, stream, draining()).await;
                return;
            }
        };
        let Some((upstream, leader)) = reached else { break };
        let (leader_sink, leader_stream) = upstream.split();
        let changed = leader_changed(app.replica.watch_leader_location(), leader);
        let end = tokio::select! {
            end = pump_to_leader(stream, leader_sink, &resume) => end,
            end = pump_to_client(app, leader_stream, sink, &resume) => end,
            () = changed => TunnelEnd::Moved,
            () = app.stopping() => TunnelEnd::Close(draining()),
        };
        match end {
            TunnelEnd::Gone => return,
            TunnelEnd::Close(last) => {
                close_client(sink, stream, last).await;
                return;
            }
            TunnelEnd::Moved if !lock(&resume).can_resume() => break,
            TunnelEnd::Moved => {}
        }
        tracing::debug!(interview = %tunnel.interview, ?leader, "a tunnel is reconnecting to the \
            leader");
        if lock(&resume).is_welcomed() {
            until = Instant::now() + Duration::from_millis(limit::REDIAL_MS);
        }
        if !next_leader(&mut leaders, leader, RETRY, until).await {
            break;
        }
    }
    close_client(sink, stream, close_frame(CloseReason::LeaderChanged, Some(reconnect_delay_ms())))
        .await;
}

/// Connects to the current leader, retrying until the deadline.
async fn connect_to_leader(
    app: &SharedApp,
    tunnel: &TunnelRequest,
    leaders: &mut watch::Receiver<LeaderLocation>,
    until: Instant,
) -> Option<(LeaderSocket, LeaderLocation)> {
    loop {
        let leader = *leaders.borrow_and_update();
        if leader != LeaderLocation::Nowhere {
            match dial(app, tunnel, leader).await {
                Ok(upstream) => return Some((upstream, leader)),
                Err(error) => tracing::debug!(%error, ?leader, "cannot open a tunnel"),
            }
        }
        if !next_leader(leaders, leader, RETRY, until).await {
            return None;
        }
    }
}

async fn dial(
    app: &SharedApp,
    tunnel: &TunnelRequest,
    leader: LeaderLocation,
) -> Result<LeaderSocket, Unavailable> {
    let Ok(_permit) = app.tunnel_dials.acquire().await else { return Err(Unavailable::Busy) };
    let max_wait = Duration::from_secs(limit::PEER_DIAL_SECONDS);
    let opened = timeout(max_wait, async {
        let stream: Box<dyn TunnelIo> = match leader {
            LeaderLocation::There(node) => Box::new(app.replica.dial(node).await?),
            // This node became the leader. Keep the tunnel, over an in-memory pipe.
            LeaderLocation::Here => {
                let (client_end, server_end) = tokio::io::duplex(LOOP_BYTES);
                let own = app.replica.status().node;
                tokio::spawn(server::peer(server_end, tunnel.local_router.clone(), own));
                Box::new(client_end)
            }
            LeaderLocation::Nowhere => return Err(Unavailable::NoLeader),
        };
        let config = WebSocketConfig::default()
            .read_buffer_size(BUFFER_BYTES)
            .write_buffer_size(BUFFER_BYTES)
            .max_message_size(Some(limit::TUNNEL_FRAME_BYTES_MAX))
            .max_frame_size(Some(limit::TUNNEL_FRAME_BYTES_MAX));
        let opened = client_async_with_config(request(tunnel)?, stream, Some(config)).await;
        let (upstream, _) = opened.map_err(|error| {
            tracing::debug!(%error, "the leader did not accept a WebSocket");
            Unavailable::NoLeader
        })?;
        Ok(upstream)
    });
    opened.await.unwrap_or(Err(Unavailable::NoLeader))
}

fn request(tunnel: &TunnelRequest) -> Result<Request<()>, Unavailable> {
    let url = format!("ws://leader/api/v1/rooms/{}/socket", tunnel.interview);
    let mut request = url.into_client_request().map_err(|_| Unavailable::NoLeader)?;
    let headers = request.headers_mut();
    headers.extend(tunnel.forwarded_headers.clone());
    let subprotocol = HeaderValue::from_static(SUBPROTOCOL);
    headers.insert(header::SEC_WEBSOCKET_PROTOCOL, subprotocol);
    Ok(request)
}

/// Forwards frames from the client to the leader.
async fn pump_to_leader(
    stream: &mut SplitStream<WebSocket>,
    mut upstream: LeaderSink,
    resume: &Mutex<ResumeState>,
) -> TunnelEnd {
    let opening = lock(resume).opening();
    for text in opening {
        if !send_in_time(upstream.feed(tungstenite::Message::text(text))).await {
            return TunnelEnd::Moved;
        }
    }
    if !send_in_time(upstream.flush()).await {
        return TunnelEnd::Moved;
    }
    let silence = Duration::from_secs(limit::SILENCE_SECONDS);
    let mut batches = stream.ready_chunks(FRAMES_AT_ONCE);
    while let Ok(Some(batch)) = timeout(silence, batches.next()).await {
        for message in batch {
            let frame = match message {
                Ok(Message::Text(text)) => {
                    lock(resume).record_sent(&text);
                    match Utf8Bytes::try_from(Bytes::from(text)) {
                        Ok(text) => tungstenite::Message::Text(text),
                        Err(_) => continue,
                    }
                }
                Ok(Message::Binary(bytes)) => tungstenite::Message::Binary(bytes),
                Ok(Message::Ping(_) | Message::Pong(_)) => continue,
                Ok(Message::Close(_)) => return close_upstream(upstream).await,
                Err(error) => {
                    return TunnelEnd::Close(OutgoingFrame::Close(None, close_code(&error)));
                }
            };
            if !send_in_time(upstream.feed(frame)).await {
                return TunnelEnd::Moved;
            }
        }
        if !send_in_time(upstream.flush()).await {
            return TunnelEnd::Moved;
        }
    }
    close_upstream(upstream).await
}

/// Tells the leader that the client has left.
async fn close_upstream(mut upstream: LeaderSink) -> TunnelEnd {
    let max_wait = Duration::from_secs(limit::CLOSE_SECONDS);
    let _ = timeout(max_wait, upstream.close()).await;
    TunnelEnd::Gone
}

/// Forwards frames from the leader to the client.
async fn pump_to_client(
    app: &SharedApp,
    upstream: LeaderStream,
    sink: &mut SocketSink,
    resume: &Mutex<ResumeState>,
) -> TunnelEnd {
    let pause = Duration::from_secs(limit::PING_SECONDS);
    let mut ping = interval_at(Instant::now() + pause, pause);
    let mut batches = upstream.ready_chunks(FRAMES_AT_ONCE);
    loop {
        let batch = tokio::select! {
            batch = batches.next() => batch,
            _ = ping.tick() => {
                if !send_in_time(sink.send(Message::Ping(Default::default()))).await {
                    return TunnelEnd::Gone;
                }
                continue;
            }
        };
        let Some(batch) = batch else { return TunnelEnd::Moved };
        for message in batch {
            if let Some(end) = relay_frame(app, message, sink, resume).await {
                // Deliver the frames that came before the end.
                return if send_in_time(sink.flush()).await { end } else { TunnelEnd::Gone };
            }
        }
        if !send_in_time(sink.flush()).await {
            return TunnelEnd::Gone;
        }
    }
}

async fn relay_frame(
    app: &SharedApp,
    message: Result<tungstenite::Message, tungstenite::Error>,
    sink: &mut SocketSink,
    resume: &Mutex<ResumeState>,
) -> Option<TunnelEnd> {
    let text = match message {
        Ok(tungstenite::Message::Text(text)) => text,
        Ok(tungstenite::Message::Close(Some(frame))) => {
            return Some(match u16::from(frame.code) {
                1012 => TunnelEnd::Moved,
                code => TunnelEnd::Close(OutgoingFrame::Close(None, code)),
            });
        }
        Ok(tungstenite::Message::Close(None)) | Err(_) => return Some(TunnelEnd::Moved),
        Ok(_) => return None,
    };
    let leader_frame = leader_frame_of(&text);
    match lock(resume).action_for(&leader_frame) {
        FrameAction::Pass => {}
        FrameAction::Swallow => return None,
        FrameAction::Move => return Some(TunnelEnd::Moved),
        FrameAction::Reset => {
            let wait = Some(reconnect_delay_ms());
            return Some(TunnelEnd::Close(close_frame(CloseReason::LeaderChanged, wait)));
        }
    }
    let Ok(text) = Bytes::from(text).try_into() else { return None };
    if !send_in_time(sink.feed(Message::Text(text))).await {
        return Some(TunnelEnd::Gone);
    }
    app.metrics.frame(FrameDirection::Out, "frame");
    lock(resume).record_relayed(&leader_frame);
    None
}

/// Waits until another node is the leader.
async fn leader_changed(mut leaders: watch::Receiver<LeaderLocation>, from: LeaderLocation) {
    let elsewhere = |leader: &LeaderLocation| *leader != LeaderLocation::Nowhere && *leader != from;
    if leaders.wait_for(elsewhere).await.is_err() {
        std::future::pending().await
    }
}

/// Sends the last frame and waits briefly for the client's close frame.
async fn close_client(
    sink: &mut SocketSink,
    stream: &mut SplitStream<WebSocket>,
    last: OutgoingFrame,
) {
    send(sink, last).await;
    let drain = async { while let Some(Ok(_)) = stream.next().await {} };
    let _ = timeout(Duration::from_secs(limit::CLOSE_SECONDS), drain).await;
}

fn draining() -> OutgoingFrame {
    close_frame(CloseReason::Draining, Some(reconnect_delay_ms()))
}

fn lock(resume: &Mutex<ResumeState>) -> MutexGuard<'_, ResumeState> {
    resume.lock().unwrap_or_else(PoisonError::into_inner)
}
