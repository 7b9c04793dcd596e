//! The settings for off-site copies, as admins enter and see them.

use std::path::Path;

use axum::http::Uri;
use greenroom_clients::offsite::encryption;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::operations::acme::KeyText;
use greenroom_domain::operations::offsite::{
    BucketSettings, Destination, KEEP_DAYS, KEEP_DAYS_MAX, OffsiteSettings, RECIPIENTS_MAX,
};
use greenroom_domain::refusal::Refusal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The size limit of a path, URL or key.
const TEXT_BYTES_MAX: usize = 1_024;

/// The size limit of a CA certificate, which may be a short chain.
const CERTIFICATE_BYTES_MAX: usize = 16 << 10;

/// Where off-site copies go, and who can open them.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OffsiteBody {
    kind: DestinationKind,
    /// For a folder, its absolute path on every node.
    path: Option<String>,
    /// For S3, the service's URL without the bucket.
    endpoint: Option<String>,
    /// Defaults to the region in an AWS endpoint, or else `us-east-1`.
    region: Option<String>,
    bucket: Option<String>,
    /// A folder in the bucket.
    prefix: Option<String>,
    /// Whether the bucket is named in the path. Defaults to true, except for AWS.
    path_style: Option<bool>,
    access_key: Option<String>,
    /// Omit it to keep the stored one. It is required if the endpoint or the access key changes.
    secret_key: Option<String>,
    /// A private CA's certificate (PEM).
    ca_certificate: Option<String>,
    /// Public age keys. Any one of their private keys opens a copy.
    recipients: Vec<String>,
    /// Days until a copy is deleted; 30 by default.
    keep_days: Option<u32>,
}

/// The kind of place for copies.
#[derive(Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DestinationKind {
    Folder,
    S3,
}

/// The settings without the secret key.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoredOffsiteSettings {
    kind: DestinationKind,
    /// The folder's path, or the URL of the bucket with its prefix.
    location: String,
    #[schema(required)]
    s3: Option<StoredBucket>,
    recipients: Vec<String>,
    keep_days: u32,
}

/// A bucket without its secret key.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoredBucket {
    endpoint: String,
    region: String,
    bucket: String,
    prefix: String,
    path_style: bool,
    access_key: String,
    #[schema(required)]
    ca_certificate: Option<String>,
}

impl OffsiteBody {
    /// Checks the fields, and completes them from the stored settings.
    pub(super) fn resolve(
        &self,
        stored: Option<OffsiteSettings>,
        data_dir: &Path,
    ) -> Result<OffsiteSettings, Refusal> {
        let keep_days = self.keep_days.unwrap_or(KEEP_DAYS);
        if !(1..=KEEP_DAYS_MAX).contains(&keep_days) {
            let detail = format!("must be from 1 to {KEEP_DAYS_MAX}");
            let key = ErrorKey::OutOfRange { min: 1, max: KEEP_DAYS_MAX as usize };
            return Err(Refusal::field("keep_days", detail).with_key(key));
        }
        if !(1..=RECIPIENTS_MAX).contains(&self.recipients.len()) {
            let detail = format!("needs 1 to {RECIPIENTS_MAX} keys");
            let key = ErrorKey::NotPublicKeys { max: RECIPIENTS_MAX };
            return Err(Refusal::field("recipients", detail).with_key(key));
        }
        let recipients: Vec<_> = self.recipients.iter().map(|key| key.trim().to_owned()).collect();
        encryption::check_recipients(&recipients).map_err(|why| {
            Refusal::field("recipients", why)
                .with_key(ErrorKey::NotPublicKeys { max: RECIPIENTS_MAX })
        })?;
        let destination = match self.kind {
            DestinationKind::Folder => folder(required("path", &self.path)?, data_dir)?,
            DestinationKind::S3 => Destination::S3(self.bucket(stored.map(|it| it.destination))?),
        };
        Ok(OffsiteSettings { destination, recipients, keep_days })
    }

    fn bucket(&self, stored: Option<Destination>) -> Result<BucketSettings, Refusal> {
        let (endpoint, host) = endpoint(&required("endpoint", &self.endpoint)?)?;
        let bucket = required("bucket", &self.bucket)?;
        if !bucket.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c)) {
            let detail = "must be the bucket's name alone";
            return Err(Refusal::field("bucket", detail).with_key(ErrorKey::NotABucket));
        }
        let prefix = optional("prefix", &self.prefix)?.unwrap_or_default();
        let folders = prefix.split('/').filter(|folder| !["", ".", ".."].contains(folder));
        let access_key = required("access_key", &self.access_key)?;
        let secret_key = match (optional("secret_key", &self.secret_key)?, stored) {
            (Some(secret), _) => KeyText(secret),
            (None, Some(Destination::S3(old)))
                if old.endpoint == endpoint && old.access_key == access_key =>
            {
                old.secret_key
            }
            (None, _) => {
                let refusal = Refusal::field("secret_key", "is required");
                return Err(refusal.with_key(ErrorKey::Required));
            }
        };
        let ca_certificate = self.ca_certificate.clone().filter(|text| !text.trim().is_empty());
        if ca_certificate.as_ref().is_some_and(|text| text.len() > CERTIFICATE_BYTES_MAX) {
            let why = format!("must be at most {CERTIFICATE_BYTES_MAX} bytes");
            let key = ErrorKey::TooLong { max: CERTIFICATE_BYTES_MAX };
            return Err(Refusal::field("ca_certificate", why).with_key(key));
        }
        let (region, path_style) = greenroom_clients::offsite::defaults_for(&host, &bucket);
        Ok(BucketSettings {
            region: optional("region", &self.region)?.unwrap_or(region),
            path_style: self.path_style.unwrap_or(path_style),
            prefix: folders.map(|folder| format!("{folder}/")).collect(),
            endpoint,
            bucket,
            access_key,
            secret_key,
            ca_certificate,
        })
    }
}

pub(super) fn view(settings: OffsiteSettings) -> StoredOffsiteSettings {
    let location = settings.destination.location();
    let (kind, s3) = match settings.destination {
        Destination::Folder { .. } => (DestinationKind::Folder, None),
        Destination::S3(s3) => {
            let BucketSettings { endpoint, region, bucket, prefix, path_style, .. } = s3;
            let (access_key, ca_certificate) = (s3.access_key, s3.ca_certificate);
            let stored = StoredBucket {
                endpoint,
                region,
                bucket,
                prefix,
                path_style,
                access_key,
                ca_certificate,
            };
            (DestinationKind::S3, Some(stored))
        }
    };
    let OffsiteSettings { recipients, keep_days, .. } = settings;
    StoredOffsiteSettings { kind, location, s3, recipients, keep_days }
}

fn folder(path: String, data_dir: &Path) -> Result<Destination, Refusal> {
    if !Path::new(&path).is_absolute() {
        let detail = "must be an absolute path, such as /mnt/offsite";
        return Err(Refusal::field("path", detail).with_key(ErrorKey::NotAnAbsolutePath));
    }
    let real = |path: &Path| path.canonicalize().unwrap_or_else(|_| path.to_owned());
    if real(Path::new(&path)).starts_with(real(data_dir)) {
        let detail = "must be outside the data directory";
        return Err(Refusal::field("path", detail).with_key(ErrorKey::PathInDataDirectory));
    }
    Ok(Destination::Folder { path })
}

/// The URL and its host. Providers often show the endpoint without a scheme.
fn endpoint(text: &str) -> Result<(String, String), Refusal> {
    let text = text.trim_end_matches('/');
    let url = if text.contains("://") { text.to_owned() } else { format!("https://{text}") };
    let is_plain = |uri: &Uri| {
        matches!(uri.scheme_str(), Some("http" | "https")) && !url.contains(['@', '?', '#'])
    };
    let host =
        url.parse::<Uri>().ok().filter(is_plain).and_then(|uri| Some(uri.host()?.to_owned()));
    let wrong = || {
        Refusal::field("endpoint", "must be a URL such as https://s3.example.org")
            .with_key(ErrorKey::NotAnEndpoint)
    };
    Ok((url, host.ok_or_else(wrong)?))
}

fn optional(field: &str, text: &Option<String>) -> Result<Option<String>, Refusal> {
    let Some(text) = text.as_deref().map(str::trim).filter(|text| !text.is_empty()) else {
        return Ok(None);
    };
    if text.len() > TEXT_BYTES_MAX || text.chars().any(char::is_control) {
        let detail = format!("must be one line of at most {TEXT_BYTES_MAX} bytes");
        let key = ErrorKey::OneLine { max: TEXT_BYTES_MAX };
        return Err(Refusal::field(field, detail).with_key(key));
    }
    Ok(Some(text.to_owned()))
}

fn required(field: &str, text: &Option<String>) -> Result<String, Refusal> {
    optional(field, text)?
        .ok_or_else(|| Refusal::field(field, "is required").with_key(ErrorKey::Required))
}
