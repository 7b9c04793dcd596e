//! The released paths of `greenroom::config`.

pub use self::{
    cidr as network, definitions as table, help_and_template as show,
    identity_providers as outside, install_defaults as site, people_csv as people_file,
};
pub use crate::kits;
pub use crate::kits::{file as kit_file, question_bank as questions};
pub mod cidr {
    pub use greenroom_config::cidr::{IpNetwork, IpNetwork as Network};
}
pub mod definitions {
    pub use greenroom_config::definitions::{SETTINGS, Setting, SettingType, SettingType as Takes};
}
pub mod help_and_template {
    pub use crate::compat::adapters::{show, show_json};
    pub use greenroom_config::help_and_template::{help, reference_markdown, template};
}
pub mod identity_providers {
    pub use greenroom_config::identity_providers::{
        IssuerSettings as Issuer, IssuerSettings, OidcSettings, OidcSettings as Provider,
        is_safe_url,
    };
}
pub mod install_defaults {
    pub use greenroom_config::install_defaults::{PublicSite, PublicSite as Site, file};
}
pub mod load {
    pub use greenroom_config::load::{environment, new_file};
}
pub mod mail {
    pub use greenroom_config::mail::{
        MailOAuth, MailSecurity, MailSecurity as Security, MailServer,
    };
}
pub mod media {
    pub use greenroom_config::media::{DEFAULT_PORT, MediaSettings};
}
pub mod models {
    pub use greenroom_config::compat::models::{CONTENT, ModelKind, RecommendedModel, SPEECH};
    pub use greenroom_config::models::{HUB, ModelOrigin, WEIGHTS, hub};
}
pub mod outbound_proxy {
    pub use greenroom_config::outbound_proxy::{
        OutboundSettings, ProxyBypass, ProxyChoice, ProxyUrl,
    };
}
pub mod people_csv {
    pub use crate::compat::people_csv::{ExternalPerson, ExternalPerson as Known, read, with_ids};
}
pub mod reminders {
    pub use greenroom_config::reminders::Reminders;
}
pub mod settings {
    pub use greenroom_config::compat::Settings;
    pub use greenroom_config::settings::{
        ConfigError, ConfigProblem, ConfigProblem as Problem, Environment, SettingFlags as Flags,
        SettingFlags, SettingSource as Origin, SettingSource, SpeechSettings as Speech,
        SpeechSettings,
    };
}
pub mod tls {
    pub use greenroom_config::tls::{
        ListenSchemes, ListenSchemes as Schemes, TlsSettings as Tls, TlsSettings,
    };
}
pub mod webhook {
    pub use greenroom_config::webhook::{EVENTS, Webhook};
}
