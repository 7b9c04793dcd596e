//! Carries content checks between nodes. The content worker defines the request and the response.

use std::io;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::health_reports::SILENCE_MAX;
use super::replica::Replica;
use super::wire_protocol::RpcKind;

/// Serves another node's request for a check. An error is the reason for declining it.
pub type PeerCheckHandler =
    Box<dyn Fn(Vec<u8>) -> BoxFuture<'static, Result<Vec<u8>, String>> + Send + Sync>;

/// How often a call looks at whether its node still sends health reports.
const SILENCE_POLL: Duration = Duration::from_millis(250);

impl Replica {
    /// Registers the handler for other nodes' checks. Later registrations are ignored.
    pub fn on_peer_check(&self, serve: PeerCheckHandler) {
        let _ = self.inner.check_handler.set(serve);
    }

    /// The other members that have responded lately.
    pub fn responsive_peers(&self) -> Vec<u64> {
        let others = self.members().into_iter().filter(|node| *node != self.node());
        others.filter(|node| self.is_responsive(*node)).collect()
    }

    /// Has a node run a check, which must be safe to repeat. Fails before the timeout if the node
    /// falls silent.
    pub async fn check_on(
        &self,
        node: u64,
        request: &[u8],
        timeout: Duration,
    ) -> Result<Vec<u8>, String> {
        let silence = async {
            while self.is_responsive(node) {
                tokio::time::sleep(SILENCE_POLL).await;
            }
        };
        let call = self.inner.calls.call(node, RpcKind::ContentCheck, request, timeout);
        tokio::select! {
            response = call => response.unwrap_or_else(|error| Err(error.to_string())),
            () = silence => Err("it stopped responding".to_owned()),
        }
    }

    /// Serves [`RpcKind::ContentCheck`].
    pub(super) async fn serve_check(&self, body: &[u8]) -> io::Result<Vec<u8>> {
        let Some(serve) = self.inner.check_handler.get() else {
            return Err(io::Error::other("it is still starting"));
        };
        serve(body.to_vec()).await.map_err(io::Error::other)
    }

    fn is_responsive(&self, node: u64) -> bool {
        self.inner.health.silence(node).is_some_and(|silence| silence < SILENCE_MAX)
    }
}
