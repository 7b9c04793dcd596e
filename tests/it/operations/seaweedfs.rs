//! Runs SeaweedFS, a real S3 server, on loopback behind a proxy that can cut uploads.

use std::net::SocketAddr;
use std::process::Stdio;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use serde_json::json;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::{Child, Command};

use crate::api::Api;
use crate::deadline::until_idle;

pub(super) const BUCKET: &str = "backups";
pub(super) const ACCESS_KEY: &str = "greenroom";
pub(super) const SECRET_KEY: &str = "a/secret+with=signs";

pub(super) struct SeaweedFs {
    /// The URL of the proxy.
    pub(super) endpoint: String,
    /// The bytes after which the proxy closes a request's connection.
    pub(super) cut_after: Arc<AtomicU64>,
    /// The server's file API, which shows the bucket without S3.
    pub(super) filer: Api,
    _process: Child,
    _dir: TempDir,
}

impl SeaweedFs {
    /// Starts a server with an empty bucket; `None` if SeaweedFS is not installed.
    pub(super) async fn start() -> Option<SeaweedFs> {
        let dir = TempDir::with_prefix("greenroom-s3-").unwrap();
        let credentials = [json!({"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY})];
        let actions = ["Read", "Write", "List"].map(|action| format!("{action}:{BUCKET}"));
        let user = json!({"name": "greenroom", "credentials": credentials, "actions": actions});
        std::fs::write(dir.path().join("s3.json"), json!({"identities": [user]}).to_string())
            .unwrap();
        // It does not report the ports that it gets for `:0`.
        let free = [(); 8].map(|()| std::net::TcpListener::bind("127.0.0.1:0").unwrap());
        let ports = free.map(|listener| listener.local_addr().unwrap());
        let flags = ["master", "volume", "filer", "s3"].iter().zip(ports.chunks(2));
        let flags = flags.flat_map(|(part, at)| {
            [
                format!("-{part}.port={}", at[0].port()),
                format!("-{part}.port.grpc={}", at[1].port()),
            ]
        });
        let spawned = Command::new("weed")
            .args(["server", "-s3", "-s3.config=s3.json", "-dir=.", "-s3.port.iceberg=0"])
            .args(["-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"])
            .args(["-master.volumeSizeLimitMB=64", "-volume.max=30", "-master.peers=none"])
            .args(flags)
            .current_dir(dir.path())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .kill_on_drop(true)
            .spawn();
        if spawned.as_ref().is_err_and(|error| error.kind() == std::io::ErrorKind::NotFound) {
            eprintln!("skipped: SeaweedFS is not installed");
            return None;
        }
        let (filer, s3) = (Api::new(ports[4]), ports[6]);
        until_idle("SeaweedFS to listen", async || TcpStream::connect(s3).await.ok()).await;
        filer.call(hyper::Method::POST, &format!("/buckets/{BUCKET}/")).send().await.ok(201);
        let cut_after = Arc::new(AtomicU64::new(u64::MAX));
        let endpoint = format!("http://{}", proxy(s3, cut_after.clone()).await);
        Some(SeaweedFs { endpoint, cut_after, filer, _process: spawned.unwrap(), _dir: dir })
    }
}

async fn proxy(server: SocketAddr, cut_after: Arc<AtomicU64>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let limit = cut_after.load(Ordering::Relaxed);
            tokio::spawn(async move {
                let mut server = TcpStream::connect(server).await.unwrap();
                let ((request, mut to_client), (mut response, mut to_server)) =
                    (client.split(), server.split());
                let mut request = request.take(limit);
                tokio::select! {
                    _ = tokio::io::copy(&mut request, &mut to_server) => {}
                    _ = tokio::io::copy(&mut response, &mut to_client) => {}
                }
                let _ = to_client.shutdown().await;
            });
        }
    });
    address
}
