//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use greenroom_domain::accounts::person::Session;
use greenroom_domain::compat::{CommandOutcome, Envelope, Freeze, Person};
use greenroom_domain::id::SessionId;
use greenroom_store::Fault;
use greenroom_store::compat::Applied;
use tokio::sync::watch;

use crate::clock::ClockAnomaly;
use crate::error::Unavailable;
use crate::leader_location::LeaderLocation;
use crate::peer_server::PeerHttpHandler;
use crate::replica::Replica;
use crate::schema_version::UpgradeStatus;

/// A listener for applied commands. It is not told of commands that are newer than its types.
pub type OnApplied = Box<dyn Fn(&Envelope, &Applied) + Send + Sync>;

#[doc(hidden)]
impl Replica {
    /// Now [`Self::find_session`].
    pub async fn session(&self, id: SessionId) -> Result<Option<(Person, Session)>, Fault> {
        Ok(self.find_session(id).await?.map(|(person, session, _)| (person, session)).freeze())
    }

    /// Now [`Self::sweep_files`].
    pub async fn delete_unnamed_files(&self) -> Result<bool, Fault> {
        self.sweep_files().await
    }

    /// Now [`Self::propose_command`].
    #[inline]
    pub async fn propose(&self, envelope: Envelope) -> Result<CommandOutcome, Unavailable> {
        self.propose_command(envelope.into()).await.map(CommandOutcome::from_current)
    }

    /// Now [`Self::set_on_applied`].
    #[inline]
    pub fn on_applied(&self, callback: OnApplied) {
        self.set_on_applied(Box::new(move |envelope, applied| {
            if let Ok(envelope) = Envelope::try_from(envelope.clone()) {
                callback(&envelope, &applied.into());
            }
        }));
    }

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
