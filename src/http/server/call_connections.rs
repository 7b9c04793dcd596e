//! Recognises calls on the HTTPS port, for networks that allow no other port.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use tokio::net::TcpStream;

/// Serves a call's connection until it closes.
pub type CallHandler = Arc<dyn Fn(TcpStream) -> BoxFuture<'static, ()> + Send + Sync>;

/// How an ICE-TCP connection starts, with the bits that may vary: a frame's length below 2048
/// (RFC 4571), then a STUN binding request's type, length and magic cookie (RFC 8489).
const START: [(u8, u8); 10] = [
    (0, 7),
    (0, 255),
    (0, 0),
    (1, 0),
    (0, 7),
    (0, 255),
    (0x21, 0),
    (0x12, 0),
    (0xa4, 0),
    (0x42, 0),
];

/// The number of bytes to look at.
pub(super) const START_BYTES: usize = START.len();

/// Whether the bytes that have arrived start a call's connection. The first already differs from
/// that of TLS and of any HTTP method.
pub(super) fn is_call(first: &[u8]) -> bool {
    !first.is_empty() && first.iter().zip(START).all(|(byte, (fixed, free))| byte & !free == fixed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_framed_binding_request_is_a_call() {
        let request = [0, 100, 0, 1, 0, 80, 0x21, 0x12, 0xa4, 0x42];
        assert!((1..=START_BYTES).all(|arrived| is_call(&request[..arrived])));
        for other in [&b""[..], b"G", b"\r\nGET /", b"\x16\x03\x01", &[0; START_BYTES]] {
            assert!(!is_call(other), "{other:?}");
        }
    }
}
