//! The certificate from an ACME issuer. The leader orders it, and every node serves it.

mod order;
pub mod status;

use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use greenroom_clients::acme::{AcmeError, AcmeIssuer, ServerCertificate};
use greenroom_cluster::{Replica, Unavailable};
use greenroom_config::acme::AcmeSettings;
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::operations::acme::{AcmeCommand, AcmeRequest, AcmeState};
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::{Fault, query};
use sha2::{Digest, Sha256};

/// How often the state's one row is read. Polling also covers installed snapshots.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// A node's part in getting and serving the certificate.
pub struct Acme {
    replica: Replica,
    metrics: Arc<Metrics>,
    issuer: AcmeIssuer,
    request: AcmeRequest,
    loaded: RwLock<Option<ServerCertificate>>,
}

impl Acme {
    /// Loads the stored certificate and starts the workers.
    pub async fn start(
        replica: Replica,
        metrics: Arc<Metrics>,
        issuer: AcmeIssuer,
        settings: &AcmeSettings,
    ) -> Result<Arc<Acme>, Fault> {
        let options =
            (&settings.ca_file, &settings.contact, &settings.eab_key_id, &settings.eab_key_file);
        let options = Sha256::digest(serde_json::to_vec(&options)?);
        let request = AcmeRequest {
            domain: settings.domain.clone().unwrap_or_default(),
            directory: settings.directory.clone(),
            options: options.iter().map(|byte| format!("{byte:02x}")).collect(),
        };
        let acme = Arc::new(Acme { replica, metrics, issuer, request, loaded: RwLock::default() });
        let mut chain = String::new();
        acme.load(&mut chain).await?;
        tokio::spawn(acme.clone().follow(chain));
        tokio::spawn(order::run(acme.clone()));
        Ok(acme)
    }

    /// The certificate, unless there is none yet or it has expired.
    pub fn certificate(&self) -> Option<ServerCertificate> {
        let loaded = self.loaded.read().unwrap_or_else(PoisonError::into_inner).clone();
        loaded.filter(|certificate| self.replica.now() < certificate.not_after)
    }

    /// The same, if it is for this host name.
    pub fn certificate_for(&self, host: &str) -> Option<ServerCertificate> {
        let is_ours = host.trim_end_matches('.').eq_ignore_ascii_case(&self.request.domain);
        self.certificate().filter(|_| is_ours)
    }

    /// Ends the wait after a failed order. Only the leader can.
    pub async fn retry(&self) -> Result<(), AcmeError> {
        let state = self.state().await.map_err(AcmeError::other)?;
        if state.is_some_and(|state| state.may_retry()) {
            self.propose(AcmeCommand::Retry).await?;
        }
        Ok(())
    }

    /// The state under this node's settings; `None` until the schema version can store it.
    async fn state(&self) -> Result<Option<AcmeState>, Fault> {
        let mut state = self.replica.read(query::operations::acme::state).await?;
        if let Some(state) = &mut state {
            state.adopt(self.request.clone());
        }
        Ok(state)
    }

    /// Proposes a step. It waits while the node is busy, so that an issued certificate is not lost.
    async fn propose(&self, step: AcmeCommand) -> Result<(), AcmeError> {
        const TRIES_MAX: usize = 30;
        for _ in 0..TRIES_MAX {
            let command = Command::Acme(step.clone());
            match self.replica.propose_command(Envelope::own(self.replica.now(), command)).await {
                Ok(CommandOutcome::Refused { refusal }) => return Err(AcmeError::other(refusal)),
                Ok(_) => return Ok(()),
                Err(Unavailable::Busy) => tokio::time::sleep(POLL_INTERVAL).await,
                Err(error) => return Err(AcmeError::other(error)),
            }
        }
        Err(AcmeError::other(Unavailable::Busy))
    }

    /// Loads each new certificate until the replica stops.
    async fn follow(self: Arc<Self>, mut chain: String) {
        let leader = self.replica.watch_leader_location();
        while leader.has_changed().is_ok() {
            if let Err(error) = self.load(&mut chain).await {
                tracing::warn!(%error, "cannot read the ACME certificate");
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Loads the stored certificate if it differs from `chain`, and updates the metrics.
    async fn load(&self, chain: &mut String) -> Result<(), Fault> {
        let state = self.state().await?.unwrap_or_default();
        let failed = state.attempts.saturating_sub(state.is_ordering.into());
        self.metrics.acme_failed_orders.set(failed.into());
        let Some(stored) = state.matching_certificate() else { return Ok(()) };
        self.metrics.tls_certificate_end.set(stored.not_after.0 / 1_000);
        if *chain == stored.chain {
            return Ok(());
        }
        chain.clone_from(&stored.chain);
        match ServerCertificate::parse(&stored.domain, &stored.chain, &stored.key) {
            Ok(parsed) => {
                *self.loaded.write().unwrap_or_else(PoisonError::into_inner) = Some(parsed);
                tracing::info!(until = %stored.not_after, "loaded the ACME certificate");
            }
            Err(error) => tracing::error!(%error, "keeping the previous certificate"),
        }
        Ok(())
    }
}
