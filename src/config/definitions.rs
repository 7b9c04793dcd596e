//! The table of all settings, from which parsing, help and documentation are derived.
//!
//! The help, template and reference list them in this order.

mod acme;
mod backup;
mod calendar;
mod cluster;
mod http;
mod llm;
mod log;
mod media;
mod notifications;
mod outbound;
mod privacy;
mod reminders;
mod rooms;
mod sessions;
mod speech;
mod tls;
mod traces;

pub use llm::base as llm_base_url;

use super::settings::{Environment, SettingFlags, Settings};
use super::value::{self, SettingValue};

/// One setting.
pub struct Setting {
    /// The dotted key in the file.
    pub key: &'static str,
    /// The environment variable.
    pub env: &'static str,
    /// The command-line flag, if any.
    pub flag: Option<&'static str>,
    /// The type of its value.
    pub takes: SettingType,
    /// The default as written in the file; `None` if it is unset.
    pub default: Option<&'static str>,
    /// An example for the template, if there is no default.
    pub example: &'static str,
    /// A one-line description without a full stop.
    pub brief: &'static str,
    /// The details, in full sentences.
    pub long: &'static str,
    /// Validates and stores a value. The error says what is expected.
    pub(super) set: fn(&mut Settings, &SettingValue) -> Result<(), String>,
    /// Reads the effective value.
    pub(super) get: fn(&Settings) -> Option<SettingValue>,
    /// Reads the flag's value.
    pub(super) flagged: fn(&SettingFlags) -> Option<&str>,
}

/// The type of a setting's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingType {
    /// An address and a port.
    Address,
    /// A path.
    Path,
    /// Scheme, host and port.
    Origin,
    /// A list of origins, comma-separated in the environment.
    Origins,
    /// A list of networks, comma-separated in the environment.
    Networks,
    /// A list of hosts, comma-separated in the environment.
    Names,
    /// A list of tables, as JSON in the environment.
    Tables,
    /// `true` or `false`.
    Switch,
    /// One of these words.
    Choice(&'static [&'static str]),
    /// A string.
    Text,
    /// An integer in this inclusive range.
    Number(u64, u64),
}

/// The limit on additional origins. An installation is embedded in a few portals at most.
const ORIGINS_MAX: usize = 32;

const ENVIRONMENTS: [(&str, Environment); 2] =
    [("production", Environment::Production), ("development", Environment::Development)];

/// Every setting.
pub const SETTINGS: &[Setting] = &[
    LISTEN,
    CLUSTER_LISTEN,
    cluster::PEERS,
    DATA_DIR,
    TIME_SYNC_FILE,
    PUBLIC_URL,
    ALLOWED_ORIGINS,
    log::FORMAT,
    log::FILTER,
    ENVIRONMENT,
    METRICS_TOKEN_FILE,
    traces::OTLP_URL,
    outbound::PROXY,
    outbound::NO_PROXY,
    backup::DIR,
    backup::EVERY_HOURS,
    backup::KEEP_LAST,
    backup::KEEP_WEEKLY,
    llm::URL,
    llm::MODEL,
    llm::API_KEY_FILE,
    llm::CA_FILE,
    llm::REPHRASE,
    llm::READ,
    llm::SEND_JOB,
    llm::TIMEOUT,
    llm::MAX_BYTES,
    sessions::SECONDS,
    notifications::HOST,
    notifications::PORT,
    notifications::SECURITY,
    notifications::ALLOW_UNENCRYPTED,
    notifications::FROM,
    notifications::USERNAME,
    notifications::PASSWORD_FILE,
    notifications::CA_FILE,
    notifications::CERTIFICATE_SHA256,
    notifications::OAUTH_TOKEN_URL,
    notifications::OAUTH_CLIENT_ID,
    notifications::OAUTH_CLIENT_SECRET_FILE,
    notifications::OAUTH_REFRESH_TOKEN_FILE,
    notifications::OAUTH_SERVICE_ACCOUNT_FILE,
    notifications::OAUTH_SCOPE,
    reminders::ENABLED,
    reminders::INTERVIEW_HOURS,
    reminders::SCORECARD_HOURS,
    calendar::HOSTS,
    notifications::WEBHOOKS,
    privacy::CONSENT_TEXT,
    rooms::FRAMES_PER_SECOND,
    rooms::QUIET_SECONDS,
    rooms::WAIT_SECONDS,
    media::LISTEN,
    media::PUBLIC_ADDRESS,
    media::FALLBACK_PORT,
    media::TURN_URLS,
    media::TURN_SECRET_FILE,
    speech::URL,
    speech::KEY_FILE,
    speech::REMOTE_MODEL,
    speech::LANGUAGE,
    acme::DOMAIN,
    acme::DIRECTORY,
    acme::CA_FILE,
    acme::CONTACT,
    acme::EAB_KEY_ID,
    acme::EAB_KEY_FILE,
    tls::CERTIFICATE_FILE,
    tls::KEY_FILE,
    tls::LOCAL_AUTHORITY,
    tls::NAMES,
    tls::REDIRECT_LISTEN,
    tls::HSTS_SECONDS,
    http::CONNECTIONS_PER_ADDRESS,
    http::TRUSTED_PROXIES,
    http::RATE_LIMIT_ENABLED,
    http::RATE_LIMIT_WINDOW_SEC,
    http::RATE_LIMIT_MAX_REQUESTS,
    http::ISSUERS,
    http::PROVIDERS,
    http::LDAP,
    http::ALLOW_UNVERIFIED_JWT_DEV,
];

/// Variables with our prefix that are not settings: the settings file, and the web app's location
/// at build time.
pub(super) const ELSEWHERE: [&str; 2] = [FILE_VARIABLE, "GREENROOM_UI"];

/// The variable that names the settings file.
pub(super) const FILE_VARIABLE: &str = "GREENROOM_CONFIG";

/// The prefixes of the variables that Kubernetes sets for a service called `greenroom`.
pub(super) const KUBERNETES_VARIABLES: [&str; 2] = ["GREENROOM_PORT", "GREENROOM_SERVICE_"];

const LISTEN: Setting = Setting {
    key: "listen",
    env: "GREENROOM_LISTEN",
    flag: Some("--listen"),
    takes: SettingType::Address,
    default: Some("127.0.0.1:8080"),
    example: "",
    brief: "Address and port for browsers and API clients",
    long: "The default is reachable from this machine only, which suits a reverse proxy on the \
         same machine. `0.0.0.0:8080` listens on every interface. Port 0 picks a free port, \
         which `greenroom serve` prints. `:PORT` and `localhost:PORT` mean 127.0.0.1.",
    set: |settings, value| value::address(value).map(|address| settings.listen = address),
    get: |settings| Some(SettingValue::Text(settings.listen.to_string())),
    flagged: |flags| flags.listen.as_deref(),
};

const CLUSTER_LISTEN: Setting = Setting {
    key: "cluster_listen",
    env: "GREENROOM_CLUSTER_LISTEN",
    flag: Some("--cluster-listen"),
    takes: SettingType::Address,
    default: None,
    example: "10.0.0.1:8081",
    brief: "Address and port for the other nodes",
    long: "Defaults to the address of `listen` with its port plus one. If either port is 0, a \
         free port is picked and remembered. It uses TLS with the cluster's own certificates; \
         see /help/three-nodes.",
    set: |settings, value| value::address(value).map(|at| settings.cluster_listen = Some(at)),
    get: |settings| settings.cluster_listen.map(|address| SettingValue::Text(address.to_string())),
    flagged: |flags| flags.cluster_listen.as_deref(),
};

const DATA_DIR: Setting = Setting {
    key: "data_dir",
    env: "GREENROOM_DATA_DIR",
    flag: Some("--data-dir"),
    takes: SettingType::Path,
    default: Some("./greenroom-data"),
    example: "",
    brief: "Directory for all persistent data",
    long: "It is created if missing, readable by its owner only. A relative path starts from the \
         working directory. Each node needs its own directory; a second node started on it \
         exits with an error. Packages set /var/lib/greenroom.",
    set: |settings, value| value::path(value).map(|path| settings.data_dir = path),
    get: |settings| Some(SettingValue::Text(settings.data_dir.display().to_string())),
    flagged: |flags| flags.data_dir.as_deref(),
};

const TIME_SYNC_FILE: Setting = Setting {
    key: "time_sync_file",
    env: "GREENROOM_TIME_SYNC_FILE",
    flag: None,
    takes: SettingType::Path,
    default: Some("/run/systemd/timesync/synchronized"),
    example: "",
    brief: "File that shows when NTP last set the clock",
    long: "With it, automatic deletion catches up by itself after a shutdown. Without it, an admin \
         confirms the date. systemd-timesyncd touches the default file. For another time \
         service, touch a file every few minutes while the clock is synchronised.",
    set: |settings, value| value::path(value).map(|path| settings.time_sync_file = path),
    get: |settings| Some(SettingValue::Text(settings.time_sync_file.display().to_string())),
    flagged: |_| None,
};

const PUBLIC_URL: Setting = Setting {
    key: "public_url",
    env: "GREENROOM_PUBLIC_URL",
    flag: None,
    takes: SettingType::Origin,
    default: None,
    example: "https://rooms.example.org",
    brief: "URL at which users open Greenroom",
    long: "Invitation and share links start with it, and pages from it may open WebSockets. Set it \
         if Greenroom runs behind a reverse proxy. Without it, copied links use the address in the \
         browser, and emails the one shown under System status. It cannot have a path, because \
         Greenroom needs its own host name.",
    set: |settings, value| {
        value::origin(value.text()?).map(|origin| settings.public_url = Some(origin))
    },
    get: |settings| settings.public_url.clone().map(SettingValue::Text),
    flagged: |_| None,
};

const ALLOWED_ORIGINS: Setting = Setting {
    key: "allowed_origins",
    env: "GREENROOM_ALLOWED_ORIGINS",
    flag: None,
    takes: SettingType::Origins,
    default: Some("[]"),
    example: "",
    brief: "Additional origins that may open WebSockets",
    long: "The node's own origin and `public_url` are always allowed. Pages from a listed origin \
         can connect to rooms with their visitor's session, so list only sites that you run. In \
         the environment, separate them with commas.",
    set: |settings, value| origins(value).map(|origins| settings.allowed_origins = origins),
    get: |settings| Some(SettingValue::List(settings.allowed_origins.clone())),
    flagged: |_| None,
};

const ENVIRONMENT: Setting = Setting {
    key: "env",
    env: "GREENROOM_ENV",
    flag: None,
    takes: SettingType::Choice(&["production", "development"]),
    default: Some("production"),
    example: "",
    brief: "Whether this node runs in production or development",
    long: "`development` permits settings that are unsafe in production. Each of them must still \
         be turned on separately.",
    set: |settings, value| {
        value::choice(value, &ENVIRONMENTS).map(|chosen| settings.environment = chosen)
    },
    get: |settings| name_of(&ENVIRONMENTS, settings.environment),
    flagged: |_| None,
};

const METRICS_TOKEN_FILE: Setting = Setting {
    key: "metrics.token_file",
    env: "GREENROOM_METRICS_TOKEN_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/metrics-token",
    brief: "File with the token for reading /metrics",
    long: "A scraper on another machine sends the first line of this file as a bearer token. \
         Without it, only this machine and admins can read the metrics.",
    set: |settings, value| value::path(value).map(|at| settings.metrics_token_file = Some(at)),
    get: |settings| {
        let path = settings.metrics_token_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

impl Setting {
    /// The parsed default.
    pub(super) fn default_value(&self) -> Option<SettingValue> {
        self.default.map(|default| match default {
            "[]" => SettingValue::List(Vec::new()),
            text => self.parse_text(text),
        })
    }

    /// Parses an environment variable's text according to the setting's type.
    pub(super) fn parse_text(&self, text: &str) -> SettingValue {
        match self.takes {
            SettingType::Origins | SettingType::Networks | SettingType::Names => {
                let parts = text.split(',').map(str::trim).filter(|part| !part.is_empty());
                SettingValue::List(parts.map(str::to_owned).collect())
            }
            // Keep an invalid number as text, so that validation reports the range.
            SettingType::Number(..) => match text.trim().parse() {
                Ok(number) => SettingValue::Number(number),
                Err(_) => SettingValue::Text(text.to_owned()),
            },
            // Keep invalid JSON as text, so that validation reports the expected form.
            SettingType::Tables => match serde_json::from_str(text) {
                Ok(tables) => SettingValue::Tables(tables),
                Err(_) => SettingValue::Text(text.to_owned()),
            },
            SettingType::Switch => value::switch(text),
            _ => SettingValue::Text(text.to_owned()),
        }
    }
}

fn origins(value: &SettingValue) -> Result<Vec<String>, String> {
    let texts = value.list()?;
    if texts.len() > ORIGINS_MAX {
        return Err(format!("has {} origins, but at most {ORIGINS_MAX} are allowed", texts.len()));
    }
    texts.iter().map(|text| value::origin(text)).collect()
}

fn name_of<T: Copy + PartialEq>(names: &[(&str, T)], value: T) -> Option<SettingValue> {
    let found = names.iter().find(|(_, named)| *named == value);
    found.map(|(name, _)| SettingValue::Text((*name).to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn definitions_are_well_formed() {
        for (n, row) in SETTINGS.iter().enumerate() {
            let derived = format!("GREENROOM_{}", row.key.replace('.', "_").to_uppercase());
            let many = row.takes == SettingType::Tables && row.env == format!("{derived}S");
            assert!(row.env == derived || many, "one name in two spellings");
            let flag = format!("--{}", row.key.replace(['.', '_'], "-"));
            assert!(row.flag.is_none_or(|given| given == flag), "{}", row.key);
            assert!(row.default.is_some() == row.example.is_empty(), "{}: one of both", row.key);
            assert!(!row.brief.ends_with('.') && row.long.ends_with('.'), "{}", row.key);
            assert!(SETTINGS[..n].iter().all(|other| other.key != row.key));
        }
    }

    #[test]
    fn defaults_and_examples_round_trip() {
        for row in SETTINGS {
            let mut settings = Settings::blank();
            let given = row.default_value().or_else(|| {
                assert_eq!((row.get)(&settings), None, "{} is unset", row.key);
                Some(row.parse_text(row.example))
            });
            (row.set)(&mut settings, given.as_ref().unwrap()).unwrap();
            assert_eq!((row.get)(&settings), given, "{}", row.key);
        }
    }

    #[test]
    fn choice_setting_accepts_only_its_listed_values() {
        for row in SETTINGS {
            let SettingType::Choice(choices) = row.takes else {
                continue;
            };
            let mut settings = Settings::blank();
            for choice in choices {
                (row.set)(&mut settings, &row.parse_text(choice)).unwrap();
                assert_eq!((row.get)(&settings), Some(SettingValue::Text((*choice).to_owned())));
            }
            let refused = (row.set)(&mut settings, &row.parse_text("other")).unwrap_err();
            assert!(choices.iter().all(|choice| refused.contains(choice)), "{refused}");
        }
    }
}
