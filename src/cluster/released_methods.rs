//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use greenroom_store::Fault;
use tokio::sync::watch;

use crate::clock::ClockAnomaly;
use crate::error::Unavailable;
use crate::leader_location::LeaderLocation;
use crate::peer_server::PeerHttpHandler;
use crate::replica::Replica;
use crate::schema_version::UpgradeStatus;

#[doc(hidden)]
impl Replica {
    /// Now [`Self::clock_anomaly`].
    pub fn clock_oddity(&self) -> Option<ClockAnomaly> {
        self.clock_anomaly()
    }

    /// Now [`Self::check_liveness`].
    pub async fn pulse(&self) -> Result<(), Unavailable> {
        self.check_liveness().await
    }

    /// Now [`Self::leader_location`].
    pub fn seat(&self) -> LeaderLocation {
        self.leader_location()
    }

    /// Now [`Self::watch_leader_location`].
    pub fn watch_seat(&self) -> watch::Receiver<LeaderLocation> {
        self.watch_leader_location()
    }

    /// Now [`Self::on_peer_http`].
    pub fn on_guest(&self, serve: PeerHttpHandler) {
        self.on_peer_http(serve)
    }

    /// Now [`Self::upgrade_status`].
    pub async fn standing(&self) -> Result<UpgradeStatus, Fault> {
        self.upgrade_status().await
    }

    /// Now [`Self::upgrade_schema_if_alone`].
    pub async fn settle_level(&self) -> Result<(), Fault> {
        self.upgrade_schema_if_alone().await
    }

    /// Now [`Self::hold_schema_version`].
    pub async fn hold_level(&self) -> Result<(), Fault> {
        self.hold_schema_version().await
    }

    /// Now [`Self::release_schema_version`].
    pub async fn release_level(&self) -> Result<(), Fault> {
        self.release_schema_version().await
    }

    /// Now [`Self::purge_log`].
    pub async fn forget_log(&self) -> Result<(), Fault> {
        self.purge_log().await
    }

    /// Now [`Self::drop_credentials`].
    pub async fn drop_papers(&self) -> Result<(), Fault> {
        self.drop_credentials().await
    }

    /// Now [`Self::has_invalid_credentials`].
    pub async fn shows_void_papers(&self) -> Result<bool, Fault> {
        self.has_invalid_credentials().await
    }
}
