//! ICE-TCP (RFC 6544) for networks that block UDP. Each packet has a 16-bit length (RFC 4571).

use std::collections::HashMap;
use std::io;
use std::net::SocketAddr;
use std::os::fd::OwnedFd;
use std::time::Instant;

use tokio::io::{AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::sync::mpsc;

use super::limits::{
    PACKET_BYTES_MAX, TCP_PENDING_MAX, TCP_PENDING_TIMEOUT, TCP_QUEUE_PACKETS_MAX,
};

/// A packet from a connection, or `None` when the connection has closed.
pub(super) type TcpInput = (SocketAddr, Option<Vec<u8>>);

/// Serves a connection until it fails or the returned send queue is dropped. `held` is closed with
/// it.
pub(super) fn spawn(
    mut stream: TcpStream,
    held: Option<OwnedFd>,
    from: SocketAddr,
    inputs: mpsc::Sender<TcpInput>,
) -> mpsc::Sender<Vec<u8>> {
    let (queue, mut queued) = mpsc::channel(TCP_QUEUE_PACKETS_MAX);
    tokio::spawn(async move {
        let _ = stream.set_nodelay(true);
        let (reader, writer) = stream.split();
        tokio::select! {
            _ = read(reader, from, &inputs) => {}
            _ = write(writer, &mut queued) => {}
        }
        drop((stream, held));
        let _ = inputs.send((from, None)).await;
    });
    queue
}

async fn read(
    reader: ReadHalf<'_>,
    from: SocketAddr,
    inputs: &mpsc::Sender<TcpInput>,
) -> io::Result<()> {
    let mut reader = BufReader::new(reader);
    loop {
        let length = usize::from(reader.read_u16().await?);
        if length > PACKET_BYTES_MAX {
            return Err(io::ErrorKind::InvalidData.into());
        }
        let mut packet = vec![0; length];
        reader.read_exact(&mut packet).await?;
        inputs.send((from, Some(packet))).await.map_err(|_| io::ErrorKind::BrokenPipe)?;
    }
}

async fn write(mut writer: WriteHalf<'_>, queued: &mut mpsc::Receiver<Vec<u8>>) -> io::Result<()> {
    let mut packets = Vec::new();
    while queued.recv_many(&mut packets, TCP_QUEUE_PACKETS_MAX).await > 0 {
        let mut framed = Vec::new();
        for packet in packets.drain(..) {
            framed.extend((packet.len() as u16).to_be_bytes());
            framed.extend(packet);
        }
        // A client that stops reading must not keep its connection.
        tokio::time::timeout(TCP_PENDING_TIMEOUT, writer.write_all(&framed)).await??;
    }
    Ok(())
}

/// The connections that have not authenticated yet, with the times of their arrival.
#[derive(Default)]
pub(super) struct PendingConnections(HashMap<SocketAddr, Instant>);

impl PendingConnections {
    /// Adds a connection. If there are too many, returns one to close: the oldest from the IP
    /// address that has most, so that one stranger cannot lock out the others.
    pub(super) fn add(&mut self, from: SocketAddr, now: Instant) -> Option<SocketAddr> {
        self.0.insert(from, now);
        if self.0.len() <= TCP_PENDING_MAX {
            return None;
        }
        let mut counts = HashMap::new();
        self.0.keys().for_each(|address| *counts.entry(address.ip()).or_insert(0) += 1);
        let (&evicted, _) =
            self.0.iter().max_by_key(|(address, at)| (counts[&address.ip()], now - **at))?;
        self.0.remove(&evicted);
        Some(evicted)
    }

    /// Removes a connection, and returns whether it was pending.
    pub(super) fn remove(&mut self, from: SocketAddr) -> bool {
        self.0.remove(&from).is_some()
    }

    /// Removes and returns the connections that have timed out.
    pub(super) fn expired(&mut self, now: Instant) -> Vec<SocketAddr> {
        let expired = self.0.extract_if(|_, at| now - *at >= TCP_PENDING_TIMEOUT);
        expired.map(|(address, _)| address).collect()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
