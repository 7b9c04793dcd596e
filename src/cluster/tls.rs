//! Mutual TLS between nodes. Each side presents a certificate from the cluster's CA and verifies
//! the other's node id.

use std::sync::Arc;

use greenroom_domain::id::ClusterId;
use greenroom_store::Fault;
use rustls::client::{WebPkiServerVerifier, verify_server_name};
use rustls::crypto::CryptoProvider;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::{ParsedCertificate, WebPkiClientVerifier};
use rustls::{ClientConfig, RootCertStore, ServerConfig};

use super::certificate_authority;
use super::identity::NodeCredentials;

/// The client and server configurations.
#[derive(Clone)]
pub(super) struct ClusterTls {
    pub(super) client: Arc<ClientConfig>,
    pub(super) server: Arc<ServerConfig>,
    cluster: ClusterId,
}

impl ClusterTls {
    /// Builds both from a node's credentials.
    pub(super) fn new(credentials: &NodeCredentials) -> Result<ClusterTls, Fault> {
        let unreadable = |what: &'static str| {
            move |error: rustls::pki_types::pem::Error| {
                Fault::new(format!("this node's {what} cannot be read"), error)
            }
        };
        let refused =
            |error: rustls::Error| Fault::new("this node's TLS credentials are invalid", error);
        let authority = CertificateDer::from_pem_slice(credentials.authority.as_bytes())
            .map_err(unreadable("copy of the CA certificate"))?;
        let certificate = CertificateDer::from_pem_slice(credentials.certificate.as_bytes())
            .map_err(unreadable("certificate"))?;
        let key = || {
            PrivateKeyDer::from_pem_slice(credentials.key.as_bytes())
                .map_err(unreadable("private key"))
        };
        let mut roots = RootCertStore::empty();
        roots.add(authority).map_err(refused)?;
        let roots = Arc::new(roots);
        let provider: Arc<CryptoProvider> = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let servers = WebPkiServerVerifier::builder_with_provider(roots.clone(), provider.clone())
            .build()
            .map_err(|e| Fault::new("the CA certificate is invalid", e))?;
        let clients = WebPkiClientVerifier::builder_with_provider(roots, provider.clone())
            .build()
            .map_err(|e| Fault::new("the CA certificate is invalid", e))?;
        let client = ClientConfig::builder_with_provider(provider.clone())
            .with_protocol_versions(&[&rustls::version::TLS13])
            .map_err(refused)?
            .with_webpki_verifier(servers)
            .with_client_auth_cert(vec![certificate.clone()], key()?)
            .map_err(refused)?;
        let server = ServerConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&rustls::version::TLS13])
            .map_err(refused)?
            .with_client_cert_verifier(clients)
            .with_single_cert(vec![certificate], key()?)
            .map_err(refused)?;
        let cluster = credentials.cluster;
        Ok(ClusterTls { client: Arc::new(client), server: Arc::new(server), cluster })
    }

    /// The name that a node's certificate must contain.
    pub(super) fn name(&self, node: u64) -> Result<ServerName<'static>, Fault> {
        ServerName::try_from(certificate_authority::name(self.cluster, node))
            .map_err(|e| Fault::new("a node has no valid name", e))
    }

    /// Whether a certificate, whose chain is already verified, belongs to the given node.
    pub(super) fn belongs_to(&self, certificate: &CertificateDer<'_>, node: u64) -> bool {
        let Ok(name) = self.name(node) else { return false };
        ParsedCertificate::try_from(certificate)
            .is_ok_and(|parsed| verify_server_name(&parsed, &name).is_ok())
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    fn credentials_for(cluster: u128, node: u64, authority: &(String, String)) -> NodeCredentials {
        let cluster = ClusterId(Uuid::from_u128(cluster));
        let key = certificate_authority::machine_key().unwrap();
        let certificate =
            certificate_authority::certify(cluster, &authority.1, node, &key.public).unwrap();
        NodeCredentials { cluster, key: key.private, certificate, authority: authority.0.clone() }
    }

    #[test]
    fn certificate_is_valid_only_for_its_node_and_cluster() {
        let authority = certificate_authority::found(ClusterId(Uuid::from_u128(7))).unwrap();
        let second = credentials_for(7, 2, &authority);
        let tls = ClusterTls::new(&credentials_for(7, 1, &authority)).unwrap();
        let certificate = CertificateDer::from_pem_slice(second.certificate.as_bytes()).unwrap();
        assert!(tls.belongs_to(&certificate, 2));
        for other in [1, 3, 22] {
            assert!(!tls.belongs_to(&certificate, other), "{other}");
        }
        let elsewhere = ClusterTls::new(&credentials_for(8, 1, &authority)).unwrap();
        assert!(!elsewhere.belongs_to(&certificate, 2), "the name holds the cluster");
    }

    #[test]
    fn fingerprint_of_a_malformed_key_is_none() {
        let key = certificate_authority::machine_key().unwrap();
        assert_eq!(certificate_authority::fingerprint(&key.public).unwrap().len(), 64);
        for malformed in ["", "AAAA", &key.private, &key.public[1..]] {
            assert_eq!(certificate_authority::fingerprint(malformed), None, "{malformed}");
        }
    }
}
