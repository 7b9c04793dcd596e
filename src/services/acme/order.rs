//! The leader's worker, which orders and renews the certificate.

use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_clients::acme::{AcmeAccount, AcmeError, Issuance, ServerCertificate};
use greenroom_cluster::LeaderLocation;
use greenroom_domain::operations::acme::{
    AcmeCertificate, AcmeCommand, AcmeRequest, AcmeState, KeyText, PendingOrder,
};
use greenroom_store::query;
use sha2::{Digest, Sha256};

use super::{Acme, POLL_INTERVAL, status};

/// The limit for a whole order, above the waits for validation and issuance together.
const ORDER_TIMEOUT: Duration = Duration::from_secs(10 * 60);

/// The shortest interval between requests for renewal information, whatever the issuer says.
const CHECK_INTERVAL_MIN: Duration = Duration::from_secs(60);

/// The longest one. An issuer may give only a day's notice of a revocation.
const CHECK_INTERVAL_MAX: Duration = Duration::from_secs(6 * 60 * 60);

/// An order that is processed for longer is reported to the admins.
const PROCESSING_MS_MAX: i64 = 24 * 60 * 60 * 1_000;

/// An older order is placed again. By then it no longer counts against a weekly limit.
const RESUMED_MS_MAX: i64 = 7 * PROCESSING_MS_MAX;

/// Works while this node leads. The next leader resumes an order that was validated.
pub(super) async fn run(acme: Arc<Acme>) {
    let mut leader = acme.replica.watch_leader_location();
    while leader.wait_for(|at| *at == LeaderLocation::Here).await.is_ok() {
        let deposed = async { leader.wait_for(|at| *at != LeaderLocation::Here).await.is_ok() };
        tokio::select! {
            () = lead(&acme) => {}
            is_running = deposed => if !is_running { return },
        }
    }
}

async fn lead(acme: &Acme) {
    let mut check_at = Instant::now();
    loop {
        if let Err(error) = run_due_step(acme, &mut check_at).await {
            tracing::warn!(%error, "cannot update the state of the ACME certificate");
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

async fn run_due_step(acme: &Acme, check_at: &mut Instant) -> Result<(), AcmeError> {
    let Some(state) = acme.state().await.map_err(AcmeError::other)? else { return Ok(()) };
    let now = acme.replica.now();
    if state.next_order_at(now) <= now {
        // A new leader may not have applied its predecessor's last steps yet.
        acme.replica.linearize().await.map_err(AcmeError::other)?;
        if acme.state().await.map_err(AcmeError::other)?.as_ref() == Some(&state) {
            *check_at = Instant::now();
            attempt(acme, &state).await?;
        }
    } else if state.attempts == 0 && *check_at <= Instant::now() {
        let wait = check_renewal_window(acme, &state).await.unwrap_or_else(|error| {
            tracing::warn!(%error, "cannot get renewal information; keeping the renewal time");
            CHECK_INTERVAL_MAX
        });
        *check_at = Instant::now() + wait.clamp(CHECK_INTERVAL_MIN, CHECK_INTERVAL_MAX);
    }
    Ok(())
}

/// Records an attempt, orders, and records the result.
async fn attempt(acme: &Acme, state: &AcmeState) -> Result<(), AcmeError> {
    let domain = &acme.request.domain;
    let retry_at = acme.replica.now().plus_ms(state.backoff_ms(state.attempts));
    acme.propose(AcmeCommand::Begin { request: acme.request.clone(), retry_at }).await?;
    tracing::info!(domain, issuer = acme.issuer.host(), "ordering a certificate");
    let result = tokio::time::timeout(ORDER_TIMEOUT, order(acme, state)).await;
    let now = acme.replica.now();
    let step = match result.unwrap_or_else(|_| Err(AcmeError::other("the order timed out"))) {
        Ok(step) => step,
        Err(AcmeError { failure, retry_after }) => {
            let backoff_ms = state.backoff_ms(state.attempts.saturating_add(1));
            let retry_at = now.plus_ms(backoff_ms.max(retry_after.as_millis() as i64));
            let (why, fix) = status::explain(failure.cause, domain);
            let detail = &failure.detail;
            tracing::warn!(detail, %retry_at, "cannot get a certificate: {why}. {fix}");
            AcmeCommand::Fail { failure, retry_at }
        }
    };
    acme.propose(step).await
}

/// Resumes the stored order or places a new one. Returns the step that records the result.
async fn order(acme: &Acme, state: &AcmeState) -> Result<AcmeCommand, AcmeError> {
    let (domain, now) = (&acme.request.domain, acme.replica.now());
    let account = account(acme, state).await?;
    let stored = state.order.as_ref().filter(|order| now < order.at.plus_ms(RESUMED_MS_MAX));
    if let Some(pending) = stored
        && let Some(order) = account.resume(&pending.url).await?
    {
        tracing::info!(domain, "resuming the order");
        match order.issue(domain, &pending.key).await? {
            Issuance::Processing(wait) => return postpone(acme, pending, wait),
            Issuance::Issued(chain) => match store(acme, chain, pending.key.clone()) {
                Ok(step) => return Ok(step),
                Err(error) => tracing::warn!(%error, "the issued certificate is unusable"),
            },
        }
    }
    let mut order = account.order(domain, state.renewable_certificate()).await?;
    if let Some(challenge) = order.challenge().await? {
        acme.propose(AcmeCommand::PublishChallenge(challenge)).await?;
        order.validate().await?;
    }
    if !acme.replica.read(query::stored_files::known).await.map_err(AcmeError::other)? {
        // The schema version cannot store an order yet.
        let (chain, key) = order.finalize().await?;
        return store(acme, chain, key);
    }
    let pending = order.to_pending(acme.replica.now())?;
    acme.propose(AcmeCommand::StoreOrder(pending.clone())).await?;
    match order.issue(domain, &pending.key).await? {
        Issuance::Issued(chain) => store(acme, chain, pending.key),
        Issuance::Processing(wait) => postpone(acme, &pending, wait),
    }
}

fn store(acme: &Acme, chain: String, key: KeyText) -> Result<AcmeCommand, AcmeError> {
    let (AcmeRequest { domain, directory, .. }, now) = (acme.request.clone(), acme.replica.now());
    let ServerCertificate { not_before, not_after, .. } =
        ServerCertificate::parse(&domain, &chain, &key)?;
    if not_after <= now.max(not_before) {
        return Err(AcmeError::other("the new certificate has already expired; check the clock"));
    }
    let certificate = AcmeCertificate { domain, directory, chain, key, not_before, not_after };
    let retry_at = now.plus_ms(certificate.replacement_delay_ms());
    Ok(AcmeCommand::StoreCertificate { certificate, retry_at })
}

fn postpone(acme: &Acme, order: &PendingOrder, wait: Duration) -> Result<AcmeCommand, AcmeError> {
    let now = acme.replica.now();
    if now > order.at.plus_ms(PROCESSING_MS_MAX) {
        let mut error = AcmeError::other("the issuer has been processing the order for over a day");
        error.retry_after = wait;
        return Err(error);
    }
    let retry_at = now.plus_ms((wait.as_millis() as i64).min(PROCESSING_MS_MAX));
    tracing::info!(%retry_at, "the issuer is still processing the order");
    Ok(AcmeCommand::Postpone { retry_at })
}

/// The stored account, or else a new one.
async fn account(acme: &Acme, state: &AcmeState) -> Result<AcmeAccount, AcmeError> {
    let Some(credentials) = &state.account else {
        let (account, credentials) = acme.issuer.register().await?;
        acme.propose(AcmeCommand::StoreAccount { credentials }).await?;
        return Ok(account);
    };
    let account = acme.issuer.account(credentials).await?;
    if let Err(error) = acme.issuer.update_contact(&account).await {
        tracing::warn!(%error, "the issuer did not accept tls.acme.contact");
    }
    Ok(account)
}

/// Moves the renewal into the issuer's window. Returns the wait before the next check.
async fn check_renewal_window(acme: &Acme, state: &AcmeState) -> Result<Duration, AcmeError> {
    let Some((credentials, stored)) = state.account.as_ref().zip(state.renewable_certificate())
    else {
        return Ok(CHECK_INTERVAL_MAX);
    };
    let account = acme.issuer.account(credentials).await?;
    let Some(window) = account.renewal_window(stored).await? else {
        return Ok(CHECK_INTERVAL_MAX);
    };
    // The hash spreads installations over the window, and gives every leader the same time.
    let share = i64::from(Sha256::digest(&stored.chain)[0]);
    let renew_at = window.start.plus_ms((window.end.0 - window.start.0) / 256 * share);
    if state.suggested_renewal != Some(renew_at) {
        acme.propose(AcmeCommand::ScheduleRenewal { renew_at }).await?;
    }
    Ok(window.check_after)
}
