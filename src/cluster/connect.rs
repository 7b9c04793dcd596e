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
    self, GREETING_TIME, HelloReply, NodeInfo, PeerHello, PeerService, RefusedCode, WIRE_VERSION,
};

/// A TLS connection to another node, after the handshake.
pub type PeerStream = TlsStream<TcpStream>;

/// Connects to other nodes. Clones share their state.
#[derive(Clone)]
pub(super) struct Dialer {
    pub(super) node: u64,
    pub(super) cluster: ClusterId,
    pub(super) tls: ClusterTls,
    pub(super) book: PeerAddresses,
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
        let book = self.book.clone();
        let found = tokio::task::spawn_blocking(move || book.address(node)).await;
        let Ok(Some(address)) = found else { return Err(DialError::Unknown(node)) };
        let dialled = self.dial_at(node, &address, service).await;
        let why_not = dialled.as_ref().err().map(ToString::to_string);
        if !self.book.is_cast_out() {
            self.book.reach(node, why_not.as_deref());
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
        let greeting = tokio::time::timeout(GREETING_TIME, self.greet(node, address, service));
        let late = || unreachable(format!("no response within {} s", GREETING_TIME.as_secs()));
        let (way, reply) =
            greeting.await.map_err(|_| late())?.map_err(|e| unreachable(in_words(&e)))?;
        match reply {
            HelloReply::Welcome { about, leader } => {
                self.book.tell(node, about);
                Ok(DialedPeer { way, leader })
            }
            HelloReply::Refused { code, detail } => {
                if code == RefusedCode::Removed {
                    self.book.cast_out();
                }
                Err(DialError::Refused { node, address: address.to_owned(), code, detail })
            }
        }
    }

    async fn greet(
        &self,
        node: u64,
        address: &str,
        service: PeerService,
    ) -> io::Result<(PeerStream, HelloReply)> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        let name = self.tls.name(node).map_err(|fault| fault.into_io())?;
        let connector = TlsConnector::from(self.tls.client.clone());
        let mut way = connector.connect(name, stream).await?;
        let hello = PeerHello {
            wire: WIRE_VERSION,
            cluster: self.cluster,
            from: self.node,
            to: node,
            service,
            about: self.about.lock().unwrap_or_else(PoisonError::into_inner).clone(),
        };
        wire_protocol::send(&mut way, &hello).await?;
        let reply = wire_protocol::receive(&mut way).await?;
        Ok((way, reply))
    }
}

/// Translates TLS errors between nodes into messages that an operator can act on.
pub(super) fn in_words(error: &io::Error) -> String {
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
        let explained = |error: Error| in_words(&io::Error::new(io::ErrorKind::InvalidData, error));
        assert!(explained(Error::AlertReceived(AlertDescription::UnknownCA)).contains("CA"));
        assert!(explained(CertificateError::UnknownIssuer.into()).contains("this cluster's CA"));
        assert!(explained(CertificateError::NotValidForName.into()).contains("different node"));
        assert_eq!(in_words(&io::Error::other("UnknownIssuer")), "UnknownIssuer");
    }
}
