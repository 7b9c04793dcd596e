//! Orders certificates from an ACME issuer (RFC 8555) with the HTTP-01 challenge.

mod certificate;
mod error;
mod transport;

use std::path::Path;
use std::time::{Duration, Instant};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
pub use certificate::ServerCertificate;
pub use error::AcmeError;
use greenroom_config::acme::AcmeSettings;
use greenroom_domain::operations::acme::{
    AcmeCertificate, AcmeChallenge, FailureCause, KeyText, PendingOrder,
};
use greenroom_domain::time::Time;
use instant_acme::{
    Account, AccountBuilder, AuthorizationStatus, ChallengeStatus, ChallengeType, Error,
    ExternalAccountKey, Identifier, NewAccount, NewOrder, Order, OrderStatus, RetryPolicy,
};
use rcgen::{CertificateParams, DistinguishedName, KeyPair};
use transport::Transport;

use crate::http::TrustRoots;

/// The polling for validation and for issuance. Some issuers take minutes.
const POLLING: RetryPolicy = RetryPolicy::new().backoff(1.5).timeout(Duration::from_secs(240));

/// The polling for a certificate whose order is stored, and can therefore be resumed.
const RESUMABLE_POLLING: RetryPolicy = POLLING.timeout(Duration::from_secs(15));

/// The pause before an order is resumed, unless the issuer names one.
const RESUME_AFTER: Duration = Duration::from_secs(30);

/// The state of a finalised order.
pub enum Issuance {
    /// The certificate chain.
    Issued(String),
    /// The issuer is still working, and is to be asked again after this time.
    Processing(Duration),
}

/// The configured issuer. Opening it contacts nothing.
pub struct AcmeIssuer {
    directory: String,
    host: String,
    transport: Transport,
    contact: Option<String>,
    binding: Option<ExternalAccountKey>,
}

/// An account at the issuer.
pub struct AcmeAccount(Account);

/// An order for one name.
pub struct AcmeOrder(Order);

/// When the issuer wants a certificate renewed (RFC 9773).
pub struct RenewalWindow {
    /// The start of the window.
    pub start: Time,
    /// Its end.
    pub end: Time,
    /// When to ask again.
    pub check_after: Duration,
}

impl AcmeIssuer {
    /// Reads the files that the settings name.
    pub fn open(settings: &AcmeSettings) -> Result<AcmeIssuer, String> {
        let url = settings.directory.parse::<http::Uri>();
        let url = url.map_err(|error| format!("tls.acme.directory is not a URL: {error}"))?;
        let trust = match &settings.ca_file {
            Some(path) => TrustRoots::file(path)
                .map_err(|why| format!("cannot read tls.acme.ca_file {}: {why}", path.display()))?,
            None => TrustRoots::MACHINE,
        };
        let key = settings.eab_key_file.as_deref().map(binding_key).transpose()?;
        let binding = settings.eab_key_id.clone().zip(key);
        Ok(AcmeIssuer {
            directory: settings.directory.clone(),
            host: url.host().unwrap_or_default().to_owned(),
            transport: Transport { trust, https_only: url.scheme_str() == Some("https") },
            contact: settings.contact.as_ref().map(|address| format!("mailto:{address}")),
            binding: binding.map(|(id, key)| ExternalAccountKey::new(id, &key)),
        })
    }

    /// The issuer's host name. The rest of its URL may contain a secret.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Creates an account, and returns it with the credentials to store.
    pub async fn register(&self) -> Result<(AcmeAccount, KeyText), AcmeError> {
        let contact = self.contact.as_deref();
        let new = NewAccount {
            contact: contact.as_slice(),
            terms_of_service_agreed: true,
            only_return_existing: false,
        };
        let created = self.builder().create(&new, self.directory.clone(), self.binding.as_ref());
        let (account, credentials) = created.await.map_err(AcmeError::of_registration)?;
        let credentials = serde_json::to_string(&credentials).map_err(Error::from)?;
        Ok((AcmeAccount(account), KeyText(credentials)))
    }

    /// Opens a stored account.
    pub async fn account(&self, credentials: &KeyText) -> Result<AcmeAccount, AcmeError> {
        // The parser's error could quote the key.
        let credentials = serde_json::from_str(&credentials.0)
            .map_err(|_| AcmeError::new(FailureCause::Account, "the stored account is invalid"))?;
        Ok(AcmeAccount(self.builder().from_credentials(credentials).await?))
    }

    /// Sends the configured contact address, which may have changed since registration.
    pub async fn update_contact(&self, account: &AcmeAccount) -> Result<(), AcmeError> {
        let Some(contact) = self.contact.as_deref() else { return Ok(()) };
        Ok(account.0.update_contacts(&[contact]).await?)
    }

    fn builder(&self) -> AccountBuilder {
        Account::builder_with_http(Box::new(self.transport.clone()))
    }
}

impl AcmeAccount {
    /// Places an order. Issuers exempt one that names its predecessor from their rate limits.
    pub async fn order(
        &self,
        domain: &str,
        replaces: Option<&AcmeCertificate>,
    ) -> Result<AcmeOrder, AcmeError> {
        let names = [Identifier::Dns(domain.to_owned())];
        if let Some(id) = replaces.and_then(certificate::identifier) {
            match self.0.new_order(&NewOrder::new(&names).replaces(id)).await {
                Ok(order) => return Ok(AcmeOrder(order)),
                Err(Error::Other(error)) if error.is::<AcmeError>() => {
                    return Err(Error::Other(error).into());
                }
                // The issuer lacks ARI, or an interrupted order has already named the certificate.
                Err(error) => tracing::debug!(%error, "ordering without naming a predecessor"),
            }
        }
        let order = self.0.new_order(&NewOrder::new(&names)).await;
        order.map(AcmeOrder).map_err(AcmeError::of_new_order)
    }

    /// Opens an order that was validated earlier; `None` if the issuer has dropped it.
    pub async fn resume(&self, url: &str) -> Result<Option<AcmeOrder>, AcmeError> {
        use OrderStatus::{Processing, Ready, Valid};
        match self.0.order(url.to_owned()).await {
            Ok(mut order) => {
                let is_alive = matches!(order.state().status, Ready | Processing | Valid);
                Ok(is_alive.then_some(AcmeOrder(order)))
            }
            Err(Error::Api(problem)) if !matches!(problem.status, Some(429 | 500..)) => Ok(None),
            Err(error) => Err(error.into()),
        }
    }

    /// The suggested renewal window; `None` if the issuer offers none.
    pub async fn renewal_window(
        &self,
        stored: &AcmeCertificate,
    ) -> Result<Option<RenewalWindow>, AcmeError> {
        let Some(id) = certificate::identifier(stored) else { return Ok(None) };
        let (info, check_after) = match self.0.renewal_info(&id).await {
            Err(Error::Unsupported(_)) => return Ok(None),
            result => result?,
        };
        let start = Time(info.suggested_window.start.unix_timestamp() * 1_000);
        let end = Time(info.suggested_window.end.unix_timestamp() * 1_000);
        Ok((start < end).then_some(RenewalWindow { start, end, check_after }))
    }
}

impl AcmeOrder {
    /// The challenge to publish; `None` if the issuer remembers an earlier validation.
    pub async fn challenge(&mut self) -> Result<Option<AcmeChallenge>, AcmeError> {
        let mut all = self.0.authorizations();
        let Some(mut authorization) = all.next().await.transpose()? else { return Ok(None) };
        if authorization.status == AuthorizationStatus::Valid {
            return Ok(None);
        }
        let challenge = authorization
            .challenge(ChallengeType::Http01)
            .ok_or_else(|| AcmeError::other("the issuer does not offer the HTTP-01 challenge"))?;
        let response = challenge.key_authorization().as_str().to_owned();
        Ok(Some(AcmeChallenge { token: challenge.token.clone(), response }))
    }

    /// Asks the issuer to fetch the published challenge, and waits for its verdict.
    pub async fn validate(&mut self) -> Result<(), AcmeError> {
        let mut all = self.0.authorizations();
        if let Some(mut authorization) = all.next().await.transpose()?
            && let Some(mut challenge) = authorization.challenge(ChallengeType::Http01)
            && challenge.status == ChallengeStatus::Pending
        {
            challenge.set_ready().await?;
        }
        let error = match self.0.poll_ready(&POLLING).await {
            Ok(OrderStatus::Ready) => return Ok(()),
            Ok(_) => AcmeError::other("the issuer rejected the order without a reason"),
            Err(error @ (Error::Api(_) | Error::Timeout(_))) => error.into(),
            Err(error) => return Err(error.into()),
        };
        // Most issuers give the reason only in the challenge.
        let mut all = self.0.authorizations();
        let Some(mut authorization) = all.next().await.transpose()? else { return Err(error) };
        let challenges = &authorization.refresh().await?.challenges;
        let problem = challenges.iter().find_map(|challenge| challenge.error.clone());
        Err(problem.map_or(error, |problem| Error::Api(problem).into()))
    }

    /// What to store so that [`AcmeAccount::resume`] can continue, with a new key.
    pub fn to_pending(&self, at: Time) -> Result<PendingOrder, AcmeError> {
        let key = KeyPair::generate().map_err(AcmeError::other)?.serialize_pem();
        Ok(PendingOrder { url: self.0.url().to_owned(), key: KeyText(key), at })
    }

    /// Requests the certificate for this key unless that was done, and waits a little for it.
    pub async fn issue(mut self, domain: &str, key: &KeyText) -> Result<Issuance, AcmeError> {
        if self.0.state().status == OrderStatus::Ready {
            let request = CertificateParams::new([domain.to_owned()]).and_then(|mut params| {
                params.distinguished_name = DistinguishedName::new();
                params.serialize_request(&KeyPair::from_pem(&key.0)?)
            });
            self.0.finalize_csr(request.map_err(AcmeError::other)?.der()).await?;
        }
        match self.0.poll_certificate(&RESUMABLE_POLLING).await {
            Ok(chain) => Ok(Issuance::Issued(chain)),
            Err(Error::Timeout(next)) => Ok(Issuance::Processing(
                next.map_or(RESUME_AFTER, |next| next.saturating_duration_since(Instant::now())),
            )),
            Err(error) => Err(error.into()),
        }
    }

    /// Generates a key, and returns the certificate chain for it with that key.
    pub async fn finalize(mut self) -> Result<(String, KeyText), AcmeError> {
        let key = KeyText(self.0.finalize().await?);
        Ok((self.0.poll_certificate(&POLLING).await?, key))
    }
}

/// Reads the key for external account binding. The error never quotes the file.
fn binding_key(path: &Path) -> Result<Vec<u8>, String> {
    let setting = format!("tls.acme.eab_key_file {}", path.display());
    let text = std::fs::read_to_string(path).map_err(|e| format!("cannot read {setting}: {e}"))?;
    let text = text.trim_start_matches('\u{feff}').trim().trim_end_matches('=');
    let key = URL_SAFE_NO_PAD.decode(text.replace('+', "-").replace('/', "_")).ok();
    key.filter(|key| !key.is_empty())
        .ok_or_else(|| format!("{setting} must contain only the issuer's HMAC key, in base64url"))
}
