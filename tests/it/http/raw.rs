//! Raw requests that no well-behaved client sends.

use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::deadline::soon;
use crate::org::shared;

/// Sends bytes and reads until the node closes the connection.
async fn exchange(bytes: &[u8]) -> String {
    let address = shared().await.node.address();
    let mut stream = TcpStream::connect(address).await.unwrap();
    // The node may close before it has read all of it.
    let _ = stream.write_all(bytes).await;
    let mut response = Vec::new();
    let _ = soon("the node to close", stream.read_to_end(&mut response)).await;
    String::from_utf8_lossy(&response).into_owned()
}

fn status(response: &str) -> u16 {
    response.split(' ').nth(1).and_then(|code| code.parse().ok()).unwrap_or(0)
}

fn response_count(text: &str) -> usize {
    text.matches("HTTP/1.1 ").count()
}

#[tokio::test]
async fn ambiguous_request_framing_is_rejected() {
    // Each one smuggles a second request, which must not be served.
    let hidden = "GET /livez HTTP/1.1\r\nHost: x\r\nX-Hidden: 1\r\n\r\n";
    let login = "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";
    let heads = [
        format!("{login}Content-Length: 2\r\nContent-Length: 40\r\n\r\n{{}}"),
        format!("{login}Content-Length: 2, 40\r\n\r\n{{}}"),
        format!("{login}Content-Length: +2\r\n\r\n{{}}"),
        format!("{login}Content-Length: 0x2\r\n\r\n{{}}"),
        format!("{login}Transfer-Encoding: xchunked\r\n\r\n2\r\n{{}}\r\n0\r\n\r\n"),
        format!("{login}Transfer-Encoding: chunked, identity\r\n\r\n2\r\n{{}}\r\n0\r\n\r\n"),
        format!("{login}Transfer-Encoding : chunked\r\n\r\n2\r\n{{}}\r\n0\r\n\r\n"),
        format!("{login}X-Folded: a\r\n b\r\nContent-Length: 2\r\n\r\n{{}}"),
        format!("{login}Bad Name: x\r\nContent-Length: 2\r\n\r\n{{}}"),
        "GET /livez HTTP/1.1\nHost: x\r\nContent-Length: a\r\n\r\n".to_owned(),
    ];
    for head in heads {
        let response = exchange(format!("{head}{hidden}").as_bytes()).await;
        assert_eq!(status(&response), 400, "{head}\n{response}");
        assert_eq!(
            response_count(&response),
            1,
            "a hidden request was answered: {head}\n{response}"
        );
    }
}

#[tokio::test]
async fn request_needs_exactly_one_host_header() {
    for (head, expected) in [
        ("GET /livez HTTP/1.1\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a\r\nHost: b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a\r\nHost: a\r\n", 400),
        ("GET /livez HTTP/1.0\r\nHost: a\r\nHost: b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost:\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a, b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: me@a\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a/b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: a:b\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: [::1\r\n", 400),
        ("GET /api/v1/me HTTP/1.1\r\n", 400),
        ("GET / HTTP/1.1\r\n", 400),
        ("GET /livez HTTP/1.1\r\nHost: [::1]:8080\r\n", 200),
        ("GET /livez HTTP/1.1\r\nHost: rooms.example.org:443\r\n", 200),
        ("GET /livez HTTP/1.1\r\nhost: 192.0.2.7\r\n", 200),
        ("GET /livez HTTP/1.0\r\n", 200),
    ] {
        let response = exchange(format!("{head}Connection: close\r\n\r\n").as_bytes()).await;
        assert_eq!(status(&response), expected, "{head}\n{response}");
        assert!(expected == 200 || response.contains("missing, repeated or invalid"), "{response}");
    }
}

#[tokio::test]
async fn content_length_with_chunked_encoding_cannot_smuggle_a_request() {
    let body = "2\r\n{}\r\n0\r\n\r\n";
    let request = format!(
        "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n\
         Content-Length: 4\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n{body}"
    );
    let response = exchange(request.as_bytes()).await;
    // Parsed as chunked (RFC 9112, 6.1), the body is an empty object without the required fields.
    assert!(response.contains("missing field"), "{response}");
    assert_eq!(response_count(&response), 1, "{response}");
}

#[tokio::test]
async fn invalid_chunks_fail_only_their_own_request() {
    for chunk in ["zz\r\n{}\r\n0\r\n\r\n", "ffffffffffffffffff\r\n{}", "2\r\n{}xx0\r\n\r\n"] {
        let request = format!(
            "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n\
             Transfer-Encoding: chunked\r\n\r\n{chunk}"
        );
        let response = exchange(request.as_bytes()).await;
        assert!((400..500).contains(&status(&response)), "{chunk:?}: {response}");
    }
    assert_eq!(shared().await.node.api().get("/livez").await.status, 200);
}

#[tokio::test]
async fn request_headers_have_a_size_limit() {
    let many = "X-A: 1\r\n".repeat(65);
    let response =
        exchange(format!("GET /livez HTTP/1.1\r\nHost: x\r\n{many}\r\n").as_bytes()).await;
    assert_eq!(status(&response), 431, "{response}");
    let long = format!("GET /livez HTTP/1.1\r\nHost: x\r\nX-A: {}\r\n\r\n", "a".repeat(300_000));
    assert_eq!(status(&exchange(long.as_bytes()).await), 431);
    let path = "a".repeat(300_000);
    let response = exchange(format!("GET /{path} HTTP/1.1\r\nHost: x\r\n\r\n").as_bytes()).await;
    assert!([414, 431].contains(&status(&response)), "{response}");
}

/// Slow heads and bodies time out.
#[tokio::test]
async fn slow_request_times_out() {
    let head = exchange(b"GET /livez HTTP/1.1\r\nHost:").await;
    assert!(head.is_empty() || status(&head) == 408, "{head}");
    let body = "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\
        Content-Type: application/json\r\nContent-Length: 100\r\n\r\n{\"email\":";
    let response = exchange(body.as_bytes()).await;
    assert_eq!(status(&response), 400, "{response}");
    assert!(response.contains("was incomplete or stalled"), "{response}");
}

#[tokio::test]
async fn compressed_bodies_are_rejected_without_decompression() {
    let api = shared().await.node.api();
    for encoding in ["gzip", "br", "deflate, gzip", "zstd"] {
        let call = api.call(hyper::Method::POST, "/api/v1/auth/login");
        let call = call.header("content-encoding", encoding).json(&json!({}));
        call.send().await.refused(415, "input.unsupported_type");
    }
    let call = api.call(hyper::Method::POST, "/api/v1/auth/login");
    let call = call.header("content-encoding", "identity").json(&json!({}));
    call.send().await.refused(400, "input.invalid");
}
