//! Opens mutual TLS connections to other nodes and performs the handshake for one service.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use greenroom_domain::id::ClusterId;
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

use super::peer_addresses::PeerAddresses;
use super::tls::ClusterTls;
use super::wire_protocol::{
    self, HANDSHAKE_TIMEOUT, HelloReply, NodeInfo, PeerHello, PeerService, RefusedCode,
    WIRE_VERSION,
};

/// A TLS connection to another node, after the handshake.
pub type PeerStream = TlsStream<TcpStream>;

/// Connects to other nodes. Clones share their state.
#[derive(Clone)]
pub(super) struct Dialer {
    pub(super) node: u64,
    pub(super) cluster: ClusterId,
    pub(super) tls: ClusterTls,
    pub(super) addresses: PeerAddresses,
    /// This node's details, sent in the handshake.
    pub(super) about: Arc<Mutex<NodeInfo>>,
}

/// Why connecting failed.
#[derive(Debug, thiserror::Error)]
pub(super) enum DialError {
    /// The node's address is unknown.
    #[error("the address of node {0} is not known yet")]
    Unknown(u64),
    /// It does not respond, or not as a node of this cluster.
    #[error("node {node} at {address} cannot be reached: {why}")]
    Unreachable { node: u64, address: String, why: String },
    /// It rejected the handshake.
    #[error("node {node} at {address} refused this one: {detail}")]
    Refused { node: u64, address: String, code: RefusedCode, detail: String },
}

/// A connection, and the leader according to the other node.
pub(super) struct DialedPeer {
    pub(super) way: PeerStream,
    pub(super) leader: Option<u64>,
}

impl Dialer {
    /// Connects to a node at its current address.
    pub(super) async fn dial(
        &self,
        node: u64,
        service: PeerService,
    ) -> Result<DialedPeer, DialError> {
        let addresses = self.addresses.clone();
        let found = tokio::task::spawn_blocking(move || addresses.address(node)).await;
        let Ok(Some(address)) = found else { return Err(DialError::Unknown(node)) };
        let dialled = self.dial_at(node, &address, service).await;
        let error = dialled.as_ref().err().map(ToString::to_string);
        if !self.addresses.is_removed() {
            self.addresses.record_reachability(node, error.as_deref());
        }
        dialled
    }

    async fn dial_at(
        &self,
        node: u64,
        address: &str,
        service: PeerService,
    ) -> Result<DialedPeer, DialError> {
        let unreachable =
            |why: String| DialError::Unreachable { node, address: address.to_owned(), why };
        let attempt =
            tokio::time::timeout(HANDSHAKE_TIMEOUT, self.handshake(node, address, service));
        let timed_out =
            || unreachable(format!("no response within {} s", HANDSHAKE_TIMEOUT.as_secs()));
        let (tls_stream, reply) =
            attempt.await.map_err(|_| timed_out())?.map_err(|e| unreachable(describe_error(&e)))?;
        match reply {
            HelloReply::Welcome { about, leader } => {
                self.addresses.report_node(node, about);
                Ok(DialedPeer { way: tls_stream, leader })
            }
            HelloReply::Refused { code, detail } => {
                if code == RefusedCode::Removed {
                    self.addresses.mark_removed();
                }
                Err(DialError::Refused { node, address: address.to_owned(), code, detail })
            }
        }
    }

    async fn handshake(
        &self,
        node: u64,
        address: &str,
        service: PeerService,
    ) -> io::Result<(PeerStream, HelloReply)> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        let name = self.tls.name(node).map_err(|fault| fault.into_io())?;
        let connector = TlsConnector::from(self.tls.client.clone());
        let mut tls_stream = connector.connect(name, stream).await?;
        let hello = PeerHello {
            wire: WIRE_VERSION,
            cluster: self.cluster,
            from: self.node,
            to: node,
            service,
            about: self.about.lock().unwrap_or_else(PoisonError::into_inner).clone(),
        };
        wire_protocol::send(&mut tls_stream, &hello).await?;
        let reply = wire_protocol::receive(&mut tls_stream).await?;
        Ok((tls_stream, reply))
    }
}

/// Translates TLS errors between nodes into messages that an operator can act on.
pub(super) fn describe_error(error: &io::Error) -> String {
    use rustls::AlertDescription::{CertificateUnknown, UnknownCA};
    use rustls::CertificateError::{NotValidForName, NotValidForNameContext, UnknownIssuer};
    use rustls::Error::{AlertReceived, InvalidCertificate};
    match error.get_ref().and_then(|cause| cause.downcast_ref()) {
        Some(AlertReceived(CertificateUnknown | UnknownCA) | InvalidCertificate(UnknownIssuer)) => {
            "its certificate or ours was not issued by this cluster's CA".to_owned()
        }
        Some(InvalidCertificate(NotValidForName | NotValidForNameContext { .. })) => {
            "a different node responds at this address".to_owned()
        }
        _ => error.to_string(),
    }
}

/// The pause between connection attempts.
pub(super) const RETRY: Duration = Duration::from_millis(300);

#[cfg(test)]
mod tests {
    use rustls::{AlertDescription, CertificateError, Error};

    use super::*;

    #[test]
    fn certificate_errors_are_explained_and_other_errors_are_kept() {
        let explained =
            |error: Error| describe_error(&io::Error::new(io::ErrorKind::InvalidData, error));
        assert!(explained(Error::AlertReceived(AlertDescription::UnknownCA)).contains("CA"));
        assert!(explained(CertificateError::UnknownIssuer.into()).contains("this cluster's CA"));
        assert!(explained(CertificateError::NotValidForName.into()).contains("different node"));
        assert_eq!(describe_error(&io::Error::other("UnknownIssuer")), "UnknownIssuer");
    }
}
