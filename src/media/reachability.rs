//! The ways to a node's calls beside the media port's own addresses: a public name, the HTTPS port
//! and a TURN server.

use std::net::{IpAddr, SocketAddr};
use std::time::Instant;

use tokio::net::lookup_host;
use tokio::sync::Mutex;
use tokio::time::timeout;

use super::limits::{RESOLVE_TIMEOUT, RESOLVED_LIFETIME, RESOLVED_MAX};
use super::turn::TurnServer;

/// How browsers reach a node's calls from other networks.
#[derive(Default)]
pub struct Reachability {
    /// The public address, if it is a name.
    pub public_name: Option<PublicName>,
    /// The fallback's TCP port at the public addresses.
    pub public_fallback_port: Option<u16>,
    /// Where the fallback listens on this machine.
    pub own_fallback: Option<SocketAddr>,
    /// The server that relays calls.
    pub turn: Option<TurnServer>,
}

/// The addresses that browsers are told to try, best first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Announcement {
    /// The media port's, each for UDP and TCP.
    pub addresses: Vec<SocketAddr>,
    /// Further ones for TCP alone.
    pub fallback: Vec<SocketAddr>,
    /// Why the public name is missing from them.
    pub problem: Option<String>,
}

/// A host name whose addresses may change, as with dynamic DNS.
pub struct PublicName {
    name: String,
    /// 0 stands for the media port.
    port: u16,
    /// The last lookup. Joins wait for a running one instead of starting their own.
    last: Mutex<Option<Lookup>>,
}

struct Lookup {
    at: Instant,
    result: Result<Vec<IpAddr>, String>,
}

impl Reachability {
    /// Combines the configured `public` address, the public name and the machine's `own` addresses.
    pub(super) async fn announcement(
        &self,
        media_port: u16,
        public: Option<SocketAddr>,
        own: &[SocketAddr],
    ) -> Announcement {
        let (public, problem) = match &self.public_name {
            Some(name) => match name.addresses(media_port).await {
                Ok(addresses) => (addresses, None),
                Err(why) => (Vec::new(), Some(why)),
            },
            None => (Vec::from_iter(public), None),
        };
        let addresses = distinct(public.iter().chain(own).copied());
        let at_public =
            public.iter().filter_map(|at| Some((at.ip(), self.public_fallback_port?).into()));
        let at_own = own.iter().filter_map(|at| {
            let listens = |on: &SocketAddr| match on.ip() {
                IpAddr::V4(ip) if ip.is_unspecified() => at.is_ipv4(),
                ip => ip.is_unspecified() || ip == at.ip(),
            };
            Some(SocketAddr::new(at.ip(), self.own_fallback.filter(listens)?.port()))
        });
        let fallback = distinct(at_public.chain(at_own).filter(|at| !addresses.contains(at)));
        Announcement { addresses, fallback, problem }
    }
}

impl PublicName {
    /// A name that has not been looked up. Port 0 stands for the media port.
    pub fn new(name: String, port: u16) -> PublicName {
        PublicName { name, port, last: Mutex::default() }
    }

    async fn addresses(&self, media_port: u16) -> Result<Vec<SocketAddr>, String> {
        let mut last = self.last.lock().await;
        let lookup = match last.take() {
            Some(fresh) if fresh.at.elapsed() < RESOLVED_LIFETIME => fresh,
            stale => {
                let result = resolve(&self.name).await.or_else(|why| {
                    tracing::warn!(why, "media.public_address cannot be looked up");
                    // An outage of the name server does not end calls.
                    stale.and_then(|stale| stale.result.ok()).ok_or(why)
                });
                Lookup { at: Instant::now(), result }
            }
        };
        let port = if self.port == 0 { media_port } else { self.port };
        let found = last.insert(lookup).result.clone()?;
        Ok(found.into_iter().map(|ip| SocketAddr::new(ip, port)).collect())
    }
}

/// Looks up a few addresses of a host.
///
/// # Errors
///
/// If it has none, or the name server does not respond in time.
pub async fn resolve(host: &str) -> Result<Vec<IpAddr>, String> {
    let found = timeout(RESOLVE_TIMEOUT, lookup_host((host, 0))).await;
    let found = found.map_err(|_| format!("{host}: the name server did not respond"))?;
    let found = distinct(found.map_err(|error| format!("{host}: {error}"))?);
    let (ipv4, ipv6): (Vec<_>, Vec<_>) =
        found.iter().map(SocketAddr::ip).partition(IpAddr::is_ipv4);
    Ok([ipv4, ipv6].into_iter().flat_map(|one| one.into_iter().take(RESOLVED_MAX / 2)).collect())
}

fn distinct(addresses: impl Iterator<Item = SocketAddr>) -> Vec<SocketAddr> {
    addresses.fold(Vec::new(), |mut kept, address| {
        if !kept.contains(&address) {
            kept.push(address);
        }
        kept
    })
}
