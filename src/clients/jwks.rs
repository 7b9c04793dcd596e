//! External token issuers: loads and caches their key sets (JWKS) and verifies their tokens.

use std::path::PathBuf;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::{Duration, Instant};

use greenroom_auth::external_token::{ExpectedClaims, ExternalClaims, IssuerKeys, VerifyError};
use greenroom_config::identity_providers::IssuerSettings;
use greenroom_domain::limit::http as limit;
use greenroom_domain::time::Time;
use tokio::sync::Mutex;

use super::http::{self as clients_http, OutboundRequest};

/// The trusted external issuers.
pub struct ExternalIssuers {
    /// Each issuer with its cached keys.
    pub issuers: Vec<(IssuerSettings, JwksCache)>,
    /// Whether unsigned tokens are accepted. The settings allow this only in development.
    pub unverified: bool,
}

/// One issuer's cached key set and its source.
pub struct JwksCache {
    source: JwksSource,
    algorithms: Vec<String>,
    keys: RwLock<Option<CachedJwks>>,
    throttle: Mutex<ReloadThrottle>,
}

/// Where a key set is loaded from.
pub(crate) enum JwksSource {
    File(PathBuf),
    Url(String),
}

/// A key set and the time it was loaded.
#[derive(Clone)]
struct CachedJwks {
    keys: Arc<IssuerKeys>,
    at: Instant,
}

/// Limits how often a key set is reloaded.
#[derive(Default)]
struct ReloadThrottle {
    failed_at: Option<Instant>,
    window_start: Option<Instant>,
    in_window: u32,
}

impl ExternalIssuers {
    /// Loads the key sets stored in files. Those at a URL are fetched on first use.
    pub fn open(issuers: Vec<IssuerSettings>, unverified: bool) -> Result<ExternalIssuers, String> {
        let opened = issuers.into_iter().map(|issuer| {
            let source = match (&issuer.jwks_file, &issuer.jwks_url) {
                (Some(path), _) => JwksSource::File(path.clone()),
                (None, Some(url)) => JwksSource::Url(url.clone()),
                (None, None) => return Err(format!("{} has no keys", issuer.issuer)),
            };
            let cache = JwksCache::new(source, issuer.algorithms.clone());
            if let JwksSource::File(path) = &cache.source {
                let keys =
                    read_file(path).and_then(|text| IssuerKeys::parse(&text, &cache.algorithms));
                let keys = keys.map_err(|error| format!("{}: {error}", path.display()))?;
                cache.set(keys);
            }
            Ok((issuer, cache))
        });
        Ok(ExternalIssuers { issuers: opened.collect::<Result<_, _>>()?, unverified })
    }

    /// Reloads every issuer's key set and returns the result for each.
    pub async fn reload_all(&self) -> Vec<(&str, Result<(), String>)> {
        let mut read = Vec::new();
        for (issuer, cache) in &self.issuers {
            read.push((issuer.issuer.as_str(), cache.reload().await));
        }
        read
    }
}

impl JwksCache {
    /// An empty cache.
    pub(crate) fn new(source: JwksSource, algorithms: Vec<String>) -> JwksCache {
        JwksCache { source, algorithms, keys: RwLock::default(), throttle: Mutex::default() }
    }

    /// Loads the key set now. If that fails, the cached one stays.
    pub(crate) async fn reload(&self) -> Result<(), String> {
        self.set(IssuerKeys::parse(&self.fetch().await?, &self.algorithms)?);
        Ok(())
    }

    /// Verifies a token, reloading the key set once if the token names an unknown key.
    pub async fn verify(
        &self,
        token: &str,
        expected: &ExpectedClaims<'_>,
        now: Time,
    ) -> Result<ExternalClaims, VerifyError> {
        let mut keys = self.current(false).await;
        for may_retry in [true, false] {
            let Some(known) = &keys else { return Err(VerifyError::UnknownKey) };
            match known.keys.verify_token(token, expected, now) {
                Err(VerifyError::UnknownKey) if may_retry => keys = self.current(true).await,
                result => return result,
            }
        }
        Err(VerifyError::UnknownKey)
    }

    fn set(&self, keys: IssuerKeys) {
        let found = CachedJwks { keys: Arc::new(keys), at: Instant::now() };
        *self.keys.write().unwrap_or_else(PoisonError::into_inner) = Some(found);
    }

    fn get(&self) -> Option<CachedJwks> {
        self.keys.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Returns the key set, reloading it if it is stale or `force_reload` is set, within the limit.
    async fn current(&self, force_reload: bool) -> Option<CachedJwks> {
        let before = self.get();
        let max_age = Duration::from_secs(limit::ISSUER_KEYS_SECONDS);
        let mut throttle = match &before {
            Some(found) if !force_reload && found.at.elapsed() < max_age => return before,
            // Use the stale keys instead of waiting for another task's reload.
            Some(_) if !force_reload => match self.throttle.try_lock() {
                Ok(throttle) => throttle,
                Err(_) => return before,
            },
            _ => self.throttle.lock().await,
        };
        let latest = self.get();
        let was_reloaded =
            latest.as_ref().map(|found| found.at) != before.as_ref().map(|found| found.at);
        if was_reloaded || !throttle.try_acquire() {
            return latest;
        }
        match self.reload().await {
            Ok(()) => throttle.failed_at = None,
            // Keep the old keys, so that an issuer's outage does not lock everyone out.
            Err(error) => {
                throttle.failed_at = Some(Instant::now());
                tracing::warn!(error, "cannot load the keys of an external issuer");
            }
        }
        self.get()
    }

    async fn fetch(&self) -> Result<String, String> {
        match &self.source {
            JwksSource::File(path) => {
                let path = path.clone();
                let read = tokio::task::spawn_blocking(move || read_file(&path)).await;
                read.unwrap_or_else(|error| Err(error.to_string()))
            }
            JwksSource::Url(url) => {
                let bytes = clients_http::ask(OutboundRequest::read(url)).await?;
                String::from_utf8(bytes.into()).map_err(|e| e.to_string())
            }
        }
    }
}

impl ReloadThrottle {
    /// Counts a reload and returns whether it is allowed.
    fn try_acquire(&mut self) -> bool {
        let retry = Duration::from_millis(limit::ISSUER_RETRY_MS);
        if self.failed_at.is_some_and(|at| at.elapsed() < retry) {
            return false;
        }
        let window = Duration::from_secs(limit::ISSUER_LOOKS_SECONDS);
        if self.window_start.is_none_or(|started_at| started_at.elapsed() >= window) {
            self.window_start = Some(Instant::now());
            self.in_window = 0;
        }
        self.in_window += 1;
        self.in_window <= limit::ISSUER_LOOKS_MAX
    }
}

fn read_file(path: &std::path::Path) -> Result<String, String> {
    use std::io::Read;
    let mut text = String::new();
    let file = std::fs::File::open(path).map_err(|e| e.to_string())?;
    let bytes_max = limit::OUTSIDE_ANSWER_BYTES_MAX as u64;
    file.take(bytes_max + 1).read_to_string(&mut text).map_err(|e| e.to_string())?;
    if text.len() as u64 > bytes_max {
        Err(format!("larger than {bytes_max} bytes"))
    } else {
        Ok(text)
    }
}
