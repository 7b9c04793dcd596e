//! The settings and models as released. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

pub mod models;

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;

use greenroom_runtime::telemetry::LogFormat;

use crate::cidr::IpNetwork;
use crate::identity_providers::{IssuerSettings, OidcSettings};
use crate::mail::MailServer;
use crate::media::MediaSettings;
use crate::outbound_proxy::OutboundSettings;
use crate::settings::{
    self, ConfigError, Environment, SettingFlags, SettingSource, SpeechSettings,
};
use crate::tls::{ListenSchemes, TlsSettings};
use crate::webhook::Webhook;

/// No released program can name or build this type, so it also carries the settings that were added
/// later. A program that loads a file and starts a node would otherwise lose them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallNetworkSettings {
    pub public_name: Option<(String, u16)>,
    pub fallback_port: Option<u16>,
    pub turn_urls: Vec<String>,
    pub turn_secret_file: Option<PathBuf>,
    /// Every released field in it has its default.
    newer: Box<settings::Settings>,
}

impl Default for CallNetworkSettings {
    fn default() -> Self {
        Self {
            public_name: None,
            fallback_port: None,
            turn_urls: Vec::new(),
            turn_secret_file: None,
            newer: Box::new(settings::Settings::defaults()),
        }
    }
}

macro_rules! released_settings {
    ($($field:ident: $type:ty,)*) => {
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct Settings {
            $(pub $field: $type,)*
            pub call_network: CallNetworkSettings,
        }

        impl From<settings::Settings> for Settings {
            fn from(mut current: settings::Settings) -> Self {
                let defaults = settings::Settings::defaults();
                Self {
                    $($field: std::mem::replace(&mut current.$field, defaults.$field),)*
                    call_network: CallNetworkSettings {
                        public_name: current.call_network.public_name.take(),
                        fallback_port: current.call_network.fallback_port.take(),
                        turn_urls: std::mem::take(&mut current.call_network.turn_urls),
                        turn_secret_file: current.call_network.turn_secret_file.take(),
                        newer: Box::new(current),
                    },
                }
            }
        }

        impl From<&Settings> for settings::Settings {
            fn from(released: &Settings) -> Self {
                let Settings { $($field,)* call_network } = released.clone();
                let mut current = Self { $($field,)* ..*call_network.newer };
                current.call_network.public_name = call_network.public_name;
                current.call_network.fallback_port = call_network.fallback_port;
                current.call_network.turn_urls = call_network.turn_urls;
                current.call_network.turn_secret_file = call_network.turn_secret_file;
                current
            }
        }
    };
}

released_settings! {
    listen: SocketAddr,
    cluster_listen: Option<SocketAddr>,
    data_dir: PathBuf,
    public_url: Option<String>,
    allowed_origins: Vec<String>,
    log_format: LogFormat,
    log_filter: String,
    environment: Environment,
    metrics_token_file: Option<PathBuf>,
    otlp_url: Option<String>,
    outbound: OutboundSettings,
    backup_dir: Option<PathBuf>,
    backup_every_hours: u64,
    backup_keep_last: u64,
    backup_keep_weekly: u64,
    login_seconds: u64,
    rooms_frames_per_second: u32,
    rooms_quiet_seconds: u64,
    rooms_wait_seconds: u64,
    media: MediaSettings,
    tls: TlsSettings,
    acme: crate::acme::AcmeSettings,
    connections_per_address: u64,
    trusted_proxies: Vec<IpNetwork>,
    rate_limit_enabled: bool,
    rate_limit_window_seconds: Option<u32>,
    rate_limit_max_requests: Option<u32>,
    issuers: Vec<IssuerSettings>,
    providers: Vec<OidcSettings>,
    allow_unverified_jwt_dev: bool,
    chat_url: Option<String>,
    chat_model: Option<String>,
    chat_api_key_file: Option<PathBuf>,
    chat_ca_file: Option<PathBuf>,
    chat_rephrase: bool,
    chat_read: bool,
    chat_timeout_seconds: u64,
    chat_max_bytes: u64,
    mail: MailServer,
    reminders: crate::reminders::Reminders,
    calendar_hosts: Vec<crate::calendar::CalendarHost>,
    webhooks: Vec<Webhook>,
    privacy_consent_text: Option<String>,
    speech: SpeechSettings,
    origins: BTreeMap<&'static str, SettingSource>,
}

impl Settings {
    pub fn of_text(place: &str, text: &str) -> Result<Settings, ConfigError> {
        settings::Settings::of_text(place, text).map(Into::into)
    }

    pub fn load(
        flags: SettingFlags,
        env: impl Iterator<Item = (String, String)>,
        file: Option<PathBuf>,
    ) -> Result<Settings, ConfigError> {
        settings::Settings::load(flags, env, file).map(Into::into)
    }

    pub fn schemes(&self) -> ListenSchemes {
        settings::Settings::from(self).schemes()
    }

    pub fn acme_conflict(&self) -> Option<String> {
        settings::Settings::from(self).acme_conflict()
    }
}
