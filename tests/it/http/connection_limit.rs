//! The per-IP connection limit. Loopback is exempt, so these tests connect to another address of
//! this machine.

use std::net::{IpAddr, SocketAddr, UdpSocket};

use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

use crate::deadline::{soon, until};
use crate::fixtures;
use crate::node::Node;
use crate::org::Org;
use crate::socket::{PLAIN, Socket, ticket};

const LIMIT: usize = 3;

/// A non-loopback address of this machine. No packet is sent: the system only reports the source
/// address that it would use.
fn own_address() -> Option<IpAddr> {
    let probes = [("0.0.0.0:0", "203.0.113.1:9"), ("[::]:0", "[2001:db8::1]:9")];
    let own = probes.into_iter().find_map(|(from, to)| {
        let socket = UdpSocket::bind(from).ok()?;
        socket.connect(to).ok()?;
        let ip = socket.local_addr().ok()?.ip();
        (!ip.is_loopback() && !ip.is_unspecified()).then_some(ip)
    });
    if own.is_none() {
        eprintln!("NOT TESTED: this machine has no address but its loopback ones");
    }
    own
}

/// A node that listens on all addresses, and its non-loopback address.
fn start_on_all_interfaces(own: IpAddr) -> (Node, SocketAddr) {
    let all = if own.is_ipv4() { "0.0.0.0:0" } else { "[::]:0" };
    let settings = ["env".to_owned(), format!("GREENROOM_CONNECTIONS_PER_ADDRESS={LIMIT}")];
    let node = Node::start_in(&settings, all);
    let port = node.address().port();
    (node, SocketAddr::new(own, port))
}

/// A connection that got a response and stays open, or `None` if it was closed without one.
async fn try_connect(address: SocketAddr) -> Option<TcpStream> {
    let mut stream = soon("a connection", TcpStream::connect(address)).await.ok()?;
    gets_response(&mut stream).await.then_some(stream)
}

/// Sends a HEAD request, so that no response body is left unread.
async fn gets_response(stream: &mut TcpStream) -> bool {
    if stream.write_all(b"HEAD /livez HTTP/1.1\r\nHost: a\r\n\r\n").await.is_err() {
        return false;
    }
    let mut response = Vec::new();
    let mut part = [0; 1024];
    while !response.ends_with(b"\r\n\r\n") {
        match soon("an answer or an end", stream.read(&mut part)).await {
            Ok(0) | Err(_) => {
                assert!(response.is_empty(), "turned away without a word: {response:?}");
                return false;
            }
            Ok(read) => response.extend_from_slice(&part[..read]),
        }
    }
    assert!(response.starts_with(b"HTTP/1.1 200 "), "{}", String::from_utf8_lossy(&response));
    true
}

#[tokio::test]
async fn connection_over_the_limit_is_closed_until_a_slot_is_free() {
    let Some(own) = own_address() else { return };
    let (node, address) = start_on_all_interfaces(own);
    let mut held = Vec::new();
    for _ in 0..LIMIT {
        held.push(try_connect(address).await.expect("so many it may have"));
    }
    for _ in 0..3 {
        assert!(try_connect(address).await.is_none(), "one too many");
    }
    for stream in &mut held {
        assert!(gets_response(stream).await, "who is here goes on");
    }
    if own.is_ipv4() {
        let near = SocketAddr::from(([127, 0, 0, 1], address.port()));
        let mut uncounted = Vec::new();
        for _ in 0..=LIMIT {
            uncounted.push(try_connect(near).await.expect("this machine is not counted"));
        }
    }

    drop(held.pop());
    let again = until("its place again", async || try_connect(address).await).await;
    assert!(try_connect(address).await.is_none(), "one place came back, not two");
    drop((again, held, node));
}

#[tokio::test]
async fn websocket_counts_toward_the_limit_while_it_is_open() {
    let Some(own) = own_address().filter(IpAddr::is_ipv4) else { return };
    let (node, address) = start_on_all_interfaces(own);
    let port = node.address().port();
    let org = Org::on(node).await;
    let near = org.admin.api.at(SocketAddr::from(([127, 0, 0, 1], port)));
    let (practice, far) = (fixtures::practice(&near, &["Why?"]).await, near.at(address));
    let mut sockets = Vec::new();
    for _ in 0..LIMIT {
        // Fetch the ticket over loopback, which is not counted.
        let ticket = ticket(&near, &practice).await;
        let mut socket = Socket::open(&far, &fixtures::id(&practice), &PLAIN).await.unwrap();
        socket.say_hello(&ticket, None).await;
        socket.wait("welcome").await;
        sockets.push(socket);
    }
    assert!(try_connect(address).await.is_none(), "the upgrade did not set a place free");
    for socket in &mut sockets {
        socket.send(json!({"type": "ping", "at": 7})).await;
        assert_eq!(socket.wait("pong").await["at"], 7);
    }
    drop(sockets.pop());
    until("the place of a socket", async || try_connect(address).await).await;
}
