//! This node's identity file in the data directory.
//!
//! It holds what differs between nodes and is therefore not replicated: the id, private key, port
//! and initial peers.

use std::path::Path;

use greenroom_domain::id::ClusterId;
use greenroom_store::Fault;
use greenroom_store::data_dir::DataDir;
use serde::{Deserialize, Serialize};

/// The file format that this build writes.
const FORMAT: u8 = 1;

/// This node's identity. It has no `Debug`, because it holds the private key.
#[derive(Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeIdentity {
    format: u8,
    /// Its id in the cluster.
    pub node: u64,
    /// Its cluster port, remembered so that port 0 gives the same one at every start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub port: Option<u16>,
    /// Its TLS credentials; `None` until the cluster has a CA.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub papers: Option<NodeCredentials>,
    /// The peers to contact first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub peers: Vec<SeedPeer>,
    /// Set if the state must become a new cluster at the next start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub anew: Option<PendingRecovery>,
    /// Whether the cluster has permanently removed this node.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub removed: bool,
}

/// A node's TLS credentials.
#[derive(Clone, Serialize, Deserialize)]
pub struct NodeCredentials {
    /// The cluster.
    pub cluster: ClusterId,
    /// The private key (PEM).
    pub key: String,
    /// The certificate (PEM).
    pub certificate: String,
    /// The CA certificate (PEM).
    pub authority: String,
}

/// Another node, as known when this one joined.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeedPeer {
    /// Its id.
    pub node: u64,
    /// Its cluster address.
    pub cluster: String,
    /// Its HTTP address.
    pub http: String,
}

/// Why the state becomes a new cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PendingRecovery {
    /// `recover` or `restore`.
    pub reason: String,
    /// A description of the lost data.
    pub loss: String,
}

impl NodeIdentity {
    /// A new identity without credentials.
    pub fn new(node: u64) -> NodeIdentity {
        let (port, credentials, peers, anew) = (None, None, Vec::new(), None);
        NodeIdentity {
            format: FORMAT,
            node,
            port,
            papers: credentials,
            peers,
            anew,
            removed: false,
        }
    }

    /// The identity in a data directory, if there is one.
    pub fn load(directory: &DataDir) -> Result<Option<NodeIdentity>, Fault> {
        let path = directory.node();
        let text = match std::fs::read_to_string(&path) {
            Ok(text) => text,
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(Fault::new(format!("cannot read {}", path.display()), error)),
        };
        parse(&path, &text).map(Some)
    }

    /// Writes the identity file.
    pub fn save(&self, directory: &DataDir) -> Result<(), Fault> {
        let text = serde_json::to_string_pretty(self)?;
        directory.write_secret(&directory.node(), &format!("{text}\n"))
    }
}

fn parse(path: &Path, text: &str) -> Result<NodeIdentity, Fault> {
    let identity: NodeIdentity = serde_json::from_str(text).map_err(|error| {
        let what = format!("{} is not a valid node identity file", path.display());
        Fault::new(format!("{what}; restore it, or remove this node and join again"), error)
    })?;
    if identity.format != FORMAT {
        return Err(Fault::plain(format!(
            "{} has format {}, but this Greenroom supports {FORMAT}; reinstall the newer release",
            path.display(),
            identity.format
        )));
    }
    Ok(identity)
}
