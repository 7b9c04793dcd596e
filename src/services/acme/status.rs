//! What admins are told about the certificate. It contains no keys.

use greenroom_domain::operations::acme::{AcmeState, FailureCause};
use greenroom_domain::time::Time;
use greenroom_store::Fault;

use super::Acme;

/// The state of the certificate and its orders.
pub struct AcmeStatus {
    /// The certified name.
    pub domain: String,
    /// The issuer's host name.
    pub issuer: String,
    /// When the certificate expires; `None` without a valid one.
    pub ends_at: Option<Time>,
    /// Whether less than a sixth of its lifetime is left.
    pub expires_soon: bool,
    /// Whether an order is due or running.
    pub is_ordering: bool,
    /// When the next order is due, unless that is now or orders are impossible.
    pub next_order_at: Option<Time>,
    /// Whether an admin can end the wait.
    pub may_retry: bool,
    /// What an admin has to fix.
    pub problem: Option<AcmeProblem>,
}

/// Why there is no new certificate.
pub struct AcmeProblem {
    /// The effect and the cause.
    pub what: String,
    /// The next step.
    pub fix: String,
    /// The error as it was reported.
    pub detail: Option<String>,
}

impl Acme {
    /// The current status.
    pub async fn status(&self) -> Result<AcmeStatus, Fault> {
        let now = self.replica.now();
        let state = self.state().await?;
        let state = state.as_ref();
        let valid = state.and_then(AcmeState::matching_certificate);
        let valid = valid.filter(|certificate| now < certificate.not_after);
        let due = state.map(|state| state.next_order_at(now));
        let is_ordering =
            state.is_some_and(|state| state.is_ordering) || due.is_some_and(|due| due <= now);
        Ok(AcmeStatus {
            domain: self.request.domain.clone(),
            issuer: self.issuer.host().to_owned(),
            ends_at: valid.map(|certificate| certificate.not_after),
            expires_soon: valid.is_some_and(|certificate| certificate.expires_soon(now)),
            is_ordering,
            next_order_at: due.filter(|_| !is_ordering),
            may_retry: state.is_some_and(AcmeState::may_retry),
            problem: problem(state, &self.request.domain, now),
        })
    }
}

fn problem(state: Option<&AcmeState>, domain: &str, now: Time) -> Option<AcmeProblem> {
    let Some(state) = state else {
        return Some(AcmeProblem {
            what: format!("{domain} has no trusted certificate: the upgrade is not finished."),
            fix: "Upgrade every node, then run `greenroom upgrade finalize`.".to_owned(),
            detail: None,
        });
    };
    let failure = state.failure.as_ref()?;
    let (why, fix) = explain(failure.cause, domain);
    let what = match state.matching_certificate() {
        None => format!("{domain} has no trusted certificate: {why}."),
        Some(old) if old.not_after <= now => format!("The certificate has expired: {why}."),
        Some(_) => format!("The certificate could not be renewed: {why}."),
    };
    Some(AcmeProblem { what, fix, detail: Some(failure.detail.clone()) })
}

/// The cause as a clause, and the next step.
pub(super) fn explain(cause: FailureCause, domain: &str) -> (&'static str, String) {
    match cause {
        FailureCause::Unreachable => (
            "this server cannot connect to the issuer",
            "Allow outgoing HTTPS, or set outbound.proxy. For an internal issuer, check \
             tls.acme.directory and tls.acme.ca_file."
                .to_owned(),
        ),
        FailureCause::Dns => (
            "the issuer cannot resolve the name",
            format!("Add a DNS record that points {domain} to this server's public address."),
        ),
        FailureCause::Connection => (
            "the issuer cannot reach port 80",
            format!("Open port 80 in the firewall, and check that {domain} points to this server."),
        ),
        FailureCause::WrongServer => (
            "another server responds on port 80",
            format!(
                "Point every A and AAAA record of {domain} to Greenroom, or make that server \
                 forward /.well-known/acme-challenge/ to it."
            ),
        ),
        FailureCause::Name => (
            "the issuer refuses the name",
            "Check tls.acme.domain, and that the domain's CAA records allow this issuer."
                .to_owned(),
        ),
        FailureCause::Account => (
            "the issuer refuses the account",
            "Check tls.acme.contact. If the issuer requires external account binding, set \
             tls.acme.eab_key_id and tls.acme.eab_key_file."
                .to_owned(),
        ),
        FailureCause::RateLimited => (
            "the issuer's rate limit was reached",
            "Wait for the next attempt, or choose another issuer with tls.acme.directory."
                .to_owned(),
        ),
        FailureCause::Other => (
            "the order failed",
            "Check tls.acme.directory, and whether the issuer has an outage.".to_owned(),
        ),
    }
}
