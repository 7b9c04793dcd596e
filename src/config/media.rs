//! The settings of audio and video calls, and the default address of the media port.

use std::net::SocketAddr;
use std::path::PathBuf;

/// The default media port. It is far from the HTTP and cluster ports, which nodes on one machine
/// count up from 8080, and below the ports that the kernel assigns.
pub const DEFAULT_PORT: u16 = 7_490;

/// Where calls are served.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MediaSettings {
    /// The configured address of the media port.
    pub listen: Option<SocketAddr>,
    /// The address that browsers use behind NAT. Port 0 stands for the media port.
    pub public_address: Option<SocketAddr>,
}

/// How browsers reach calls from other networks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct CallNetworkSettings {
    /// `media.public_address` if it is a host name, with its port. Port 0 means the media port.
    pub public_name: Option<(String, u16)>,
    /// The public TCP port for networks that block the media port; 0 for none.
    pub fallback_port: Option<u16>,
    /// The URLs of a TURN server.
    pub turn_urls: Vec<String>,
    /// The file with the secret that is shared with it.
    pub turn_secret_file: Option<PathBuf>,
}

impl MediaSettings {
    /// The address to bind, given the `listen` setting. By default it is no more exposed than that.
    pub fn address(&self, http: SocketAddr) -> SocketAddr {
        let mut default = http;
        default.set_port(if http.port() == 0 { 0 } else { DEFAULT_PORT });
        self.listen.unwrap_or(default)
    }
}
