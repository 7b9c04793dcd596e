//! Idle timeouts for reading request bodies and writing responses.
//!
//! Many clients read the response only after sending the whole body, and closing early would lose
//! it. An unread body is therefore drained for a limited time.

use std::io::{self, IoSlice};
use std::net::IpAddr;
use std::pin::Pin;
use std::sync::LazyLock;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use axum::body::Bytes;
use axum::http::{HeaderMap, header};
use greenroom_domain::limit::{self, pools};
use greenroom_runtime::pool::{ClientNetwork, Pool, Requester, RequesterId};
use http_body_util::BodyExt;
use hyper::body::{Body, Frame, Incoming, SizeHint};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::runtime::Handle;
use tokio::time::{Instant, Sleep, sleep, timeout};

use crate::connection::request_info::RemoteAddr;

/// A request body with an idle timeout.
pub(crate) struct TimeoutBody {
    /// `None` only during drop.
    body: Option<Incoming>,
    pause: Pin<Box<Sleep>>,
    /// The timer starts at the first poll, because a handler may do other work first.
    started: bool,
    /// Whether the client waits for `100 Continue`.
    expects_continue: bool,
    from: ClientNetwork,
}

static UNWANTED: LazyLock<Pool> = LazyLock::new(|| Pool::new(pools::UNWANTED));

impl TimeoutBody {
    pub(crate) fn with(headers: &HeaderMap, body: Incoming, peer: RemoteAddr) -> TimeoutBody {
        let expects_continue = headers.contains_key(header::EXPECT);
        let from = peer.address().map_or(IpAddr::from([0; 4]), |address| address.ip());
        let (pause, from) = (Box::pin(sleep(idle_timeout())), ClientNetwork::of(from));
        TimeoutBody { body: Some(body), pause, started: false, expects_continue, from }
    }
}

impl Body for TimeoutBody {
    type Data = Bytes;
    type Error = axum::BoxError;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, axum::BoxError>>> {
        let Some(body) = &mut self.body else { return Poll::Ready(None) };
        let frame = Pin::new(body).poll_frame(context);
        if !self.started || frame.is_ready() {
            self.started = true;
            self.pause.as_mut().reset(Instant::now() + idle_timeout());
        }
        if let Poll::Ready(frame) = frame {
            return Poll::Ready(frame.map(|frame| frame.map_err(Into::into)));
        }
        ready!(self.pause.as_mut().poll(context));
        let why = format!("no data received for {} seconds", limit::REQUEST_BODY_PAUSE_SECONDS);
        Poll::Ready(Some(Err(why.into())))
    }

    fn is_end_stream(&self) -> bool {
        self.body.as_ref().is_none_or(Incoming::is_end_stream)
    }

    fn size_hint(&self) -> SizeHint {
        self.body.as_ref().map_or_else(SizeHint::default, Incoming::size_hint)
    }
}

impl Drop for TimeoutBody {
    fn drop(&mut self) {
        let Some(body) = self.body.take().filter(|body| !body.is_end_stream()) else { return };
        // Polling the body would send `100 Continue`.
        if self.expects_continue && !self.started {
            return;
        }
        let permit = UNWANTED.take(Requester::of(RequesterId::Address(self.from)), 1);
        if let (Ok(permit), Ok(runtime)) = (permit, Handle::try_current()) {
            runtime.spawn(async move {
                let max_wait = Duration::from_secs(limit::UNWANTED_BODY_SECONDS);
                let _ = timeout(max_wait, discard(body)).await;
                drop(permit);
            });
        }
    }
}

/// Drains an unread body, up to the largest size that any route accepts.
async fn discard(mut body: Incoming) {
    let mut left = limit::RECORDING_BYTES_MAX + limit::FORM_BYTES_MAX;
    while let Some(Ok(frame)) = body.frame().await {
        let bytes = frame.data_ref().map_or(0, Bytes::len);
        let Some(rest) = left.checked_sub(bytes) else { return };
        left = rest;
    }
}

fn idle_timeout() -> Duration {
    Duration::from_secs(limit::REQUEST_BODY_PAUSE_SECONDS)
}

/// A stream whose writes time out if the peer stops reading.
pub(crate) struct WriteTimeout<S> {
    stream: S,
    stall_timeout: Duration,
    /// The timer, while a write is blocked.
    pause: Option<Pin<Box<Sleep>>>,
}

impl<S> WriteTimeout<S> {
    pub(crate) fn within(stall_timeout: Duration, stream: S) -> WriteTimeout<S> {
        WriteTimeout { stream, stall_timeout, pause: None }
    }

    /// Returns the result of a write, or a timeout error if it has been blocked too long.
    fn poll_with_timeout<T>(
        &mut self,
        context: &mut Context<'_>,
        result: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        if result.is_ready() {
            self.pause = None;
            return result;
        }
        let pause = self.pause.get_or_insert_with(|| Box::pin(sleep(self.stall_timeout)));
        ready!(pause.as_mut().poll(context));
        Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, "the client stopped reading")))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for WriteTimeout<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, buffer)
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for WriteTimeout<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        let result = Pin::new(&mut self.stream).poll_write(context, bytes);
        self.poll_with_timeout(context, result)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffers: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let result = Pin::new(&mut self.stream).poll_write_vectored(context, buffers);
        self.poll_with_timeout(context, result)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let result = Pin::new(&mut self.stream).poll_flush(context);
        self.poll_with_timeout(context, result)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let result = Pin::new(&mut self.stream).poll_shutdown(context);
        self.poll_with_timeout(context, result)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[tokio::test]
    async fn write_times_out_when_the_client_stops_reading() {
        let (ours, mut theirs) = tokio::io::duplex(8);
        let mut ours = WriteTimeout::within(Duration::from_millis(1), ours);
        ours.write_all(b"an answ").await.unwrap();
        let late = ours.write_all(b"er that nobody reads").await.unwrap_err();
        assert_eq!(late.kind(), io::ErrorKind::TimedOut);
        let mut taken = [0; 8];
        theirs.read_exact(&mut taken).await.unwrap();
        ours.write_all(b"goes on").await.unwrap();
    }
}
