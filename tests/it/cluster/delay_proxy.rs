//! Delays the traffic between nodes on loopback, without root.
//!
//! A node announces the address that it listens on, so a preloaded library diverts its connections
//! to the proxy. The last two bytes of the source address carry the port that it meant.

use std::net::SocketAddr;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};

/// Where the nodes must listen. Only connections to this host are diverted.
pub(super) const LISTEN: &str = "127.0.0.2:0";

/// A running proxy. It needs a multi-threaded runtime, because starting a node blocks the test.
pub(super) struct DelayProxy {
    /// The command that nodes are started with.
    pub(super) wrapper: Vec<String>,
    connections: Arc<AtomicUsize>,
    _library: TempDir,
}

const DIVERT: &str = r#"
#include <netinet/in.h>
#include <sys/syscall.h>
#include <unistd.h>
int connect(int fd, const struct sockaddr *address, socklen_t length) {
    const struct sockaddr_in *to = (const struct sockaddr_in *)address;
    if (address->sa_family != AF_INET || to->sin_addr.s_addr != htonl(0x7f000002))
        return syscall(SYS_connect, fd, address, length);
    struct sockaddr_in from = {AF_INET, 0, {htonl(0x7f010000 | ntohs(to->sin_port))}};
    struct sockaddr_in proxy = {AF_INET, htons(PROXY_PORT), {htonl(INADDR_LOOPBACK)}};
    if (bind(fd, (struct sockaddr *)&from, sizeof from) != 0) return -1;
    return syscall(SYS_connect, fd, &proxy, sizeof proxy);
}
"#;

/// The reads that may be in flight in one direction.
const CHUNKS_MAX: usize = 64;

impl DelayProxy {
    pub(super) async fn start(round_trip: Duration) -> DelayProxy {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let [source, library] = ["divert.c", "divert.so"].map(|name| folder.path().join(name));
        std::fs::write(&source, DIVERT).unwrap();
        let port = format!("-DPROXY_PORT={}", listener.local_addr().unwrap().port());
        let mut compiler = Command::new("cc");
        compiler.args([&port, "-shared", "-fPIC", "-o"]).args([&library, &source]);
        assert!(compiler.status().unwrap().success());
        let connections = Arc::new(AtomicUsize::new(0));
        let counter = connections.clone();
        tokio::spawn(async move {
            while let Ok((client, SocketAddr::V4(from))) = listener.accept().await {
                counter.fetch_add(1, Ordering::Relaxed);
                let [_, _, high, low] = from.ip().octets();
                tokio::spawn(relay(client, u16::from_be_bytes([high, low]), round_trip));
            }
        });
        let wrapper = vec!["env".to_owned(), format!("LD_PRELOAD={}", library.display())];
        DelayProxy { wrapper, connections, _library: folder }
    }

    /// How many connections it has carried.
    pub(super) fn connections(&self) -> usize {
        self.connections.load(Ordering::Relaxed)
    }
}

async fn relay(client: TcpStream, port: u16, round_trip: Duration) -> std::io::Result<()> {
    // TCP's own handshake.
    sleep_until(Instant::now() + round_trip).await;
    let server = TcpStream::connect(("127.0.0.2", port)).await?;
    client.set_nodelay(true)?;
    server.set_nodelay(true)?;
    let (client, server) = (client.into_split(), server.into_split());
    let one_way = round_trip / 2;
    tokio::join!(copy(client.0, server.1, one_way), copy(server.0, client.1, one_way));
    Ok(())
}

async fn copy(mut from: OwnedReadHalf, mut to: OwnedWriteHalf, delay: Duration) {
    let (sender, mut in_flight) = mpsc::channel::<(Instant, Vec<u8>)>(CHUNKS_MAX);
    let reading = async move {
        let mut chunk = vec![0; 64 << 10];
        while let Ok(n @ 1..) = from.read(&mut chunk).await {
            if sender.send((Instant::now() + delay, chunk[..n].to_vec())).await.is_err() {
                return;
            }
        }
    };
    let writing = async move {
        while let Some((arrival, bytes)) = in_flight.recv().await {
            sleep_until(arrival).await;
            if to.write_all(&bytes).await.is_err() {
                return;
            }
        }
    };
    tokio::join!(reading, writing);
}
