//! The settings for emails and webhooks. Both are off unless set.

use std::path::Path;

use greenroom_domain::text_validation::Email;

use super::super::identity_providers::is_safe_url;
use super::super::mail::{MailSecurity, fingerprint, with_ascii_domain};
use super::super::value::{self, SettingValue};
use super::super::webhook;
use super::http::tables;
use super::{Setting, SettingType, name_of};

const SECURITIES: [(&str, MailSecurity); 3] = [
    ("starttls", MailSecurity::StartTls),
    ("tls", MailSecurity::Tls),
    ("none", MailSecurity::None),
];

pub(super) const HOST: Setting = Setting {
    key: "mail.host",
    env: "GREENROOM_MAIL_HOST",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "mail.example.org",
    brief: "SMTP server for sending emails",
    long: "An admin can also set one up in the browser. Without a mail server, no email is sent, \
         and staff can copy each invitation's text instead. With one, every member of an interview \
         gets an email with a calendar file when it is scheduled, changed or cancelled. Also set \
         `public_url`, which the links in emails use. In a cluster the leader sends the emails, so \
         set all `mail` settings on every node.",
    set: |settings, value| {
        settings.mail.host = Some(value::host(value.text()?)?);
        Ok(())
    },
    get: |settings| settings.mail.host.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const PORT: Setting = Setting {
    key: "mail.port",
    env: "GREENROOM_MAIL_PORT",
    flag: None,
    takes: SettingType::Number(1, u16::MAX as u64),
    default: None,
    example: "587",
    brief: "Port of the SMTP server",
    long: "Defaults to 587 for `starttls`, 465 for `tls` and 25 for `none`.",
    set: |settings, value| {
        settings.mail.port = Some(value::number(value, 1, u16::MAX.into())? as u16);
        Ok(())
    },
    get: |settings| settings.mail.port.map(|port| SettingValue::Number(port.into())),
    flagged: |_| None,
};

pub(super) const SECURITY: Setting = Setting {
    key: "mail.security",
    env: "GREENROOM_MAIL_SECURITY",
    flag: None,
    takes: SettingType::Choice(&["starttls", "tls", "none"]),
    default: Some("starttls"),
    example: "",
    brief: "Encryption of the SMTP connection",
    long: "`starttls` upgrades a plain connection, and sends nothing if the server does not \
         support that. `tls` uses TLS from the start. `none` needs `mail.allow_unencrypted`, \
         unless the server is on this machine or `env` is development.",
    set: |settings, value| {
        value::choice(value, &SECURITIES).map(|chosen| settings.mail.security = chosen)
    },
    get: |settings| name_of(&SECURITIES, settings.mail.security),
    flagged: |_| None,
};

pub(super) const ALLOW_UNENCRYPTED: Setting = Setting {
    key: "mail.allow_unencrypted",
    env: "GREENROOM_MAIL_ALLOW_UNENCRYPTED",
    flag: None,
    takes: SettingType::Switch,
    default: Some("false"),
    example: "",
    brief: "Whether `mail.security` may be `none` for another machine",
    long: "Use it for a relay without TLS on a network that you trust. Anyone who can read that \
         network's traffic gets the SMTP password, and links that open interviews and accounts.",
    set: |settings, value| {
        settings.mail_allow_unencrypted = value.switch()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Switch(settings.mail_allow_unencrypted)),
    flagged: |_| None,
};

pub(super) const FROM: Setting = Setting {
    key: "mail.from",
    env: "GREENROOM_MAIL_FROM",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "interviews@example.org",
    brief: "Sender address of emails",
    long: "Required with `mail.host`. Your organisation's name is shown as the sender, and \
         replies go to the person who scheduled.",
    set: |settings, value| {
        let address = Email::new("mail.from", value.text()?).map_err(|error| error.detail)?;
        let address = with_ascii_domain(address.as_str()).filter(|address| address.is_ascii());
        let invalid = "must have a valid domain, and only ASCII characters before the @";
        settings.mail.from = Some(address.ok_or(invalid)?);
        Ok(())
    },
    get: |settings| settings.mail.from.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const USERNAME: Setting = Setting {
    key: "mail.username",
    env: "GREENROOM_MAIL_USERNAME",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "greenroom",
    brief: "User name for the SMTP server",
    long: "Requires `mail.password_file` or OAuth. With OAuth it is the mailbox that sends, and \
         defaults to `mail.from`. Leave it unset for a relay that needs no authentication.",
    set: |settings, value| {
        settings.mail.username = Some(value.text()?.to_owned());
        Ok(())
    },
    get: |settings| settings.mail.username.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const PASSWORD_FILE: Setting = Setting {
    key: "mail.password_file",
    env: "GREENROOM_MAIL_PASSWORD_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/mail-password",
    brief: "File with the password for `mail.username`",
    long: "Its first line is the password. It is read at startup.",
    set: |settings, value| value::path(value).map(|path| settings.mail.password_file = Some(path)),
    get: |settings| path_value(settings.mail.password_file.as_deref()),
    flagged: |_| None,
};

pub(super) const CA_FILE: Setting = Setting {
    key: "mail.ca_file",
    env: "GREENROOM_MAIL_CA_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/mail-ca.pem",
    brief: "PEM file with the CA certificates to trust for `mail.host`",
    long: "It replaces the system trust store, and is read at startup.",
    set: |settings, value| value::path(value).map(|path| settings.mail.ca_file = Some(path)),
    get: |settings| path_value(settings.mail.ca_file.as_deref()),
    flagged: |_| None,
};

pub(super) const CERTIFICATE_SHA256: Setting = Setting {
    key: "mail.fingerprint",
    env: "GREENROOM_MAIL_FINGERPRINT",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
    brief: "Fingerprint of the only certificate to trust for `mail.host`",
    long: "Use it for a self-signed certificate. It replaces the system trust store and \
         `mail.ca_file`. The certificate's names and dates are not checked.",
    set: |settings, value| {
        settings.mail_certificate_sha256 = Some(fingerprint(value.text()?)?);
        Ok(())
    },
    get: |settings| {
        let digits = settings.mail_certificate_sha256.as_ref()?.replace(':', "");
        Some(SettingValue::Text(digits.to_lowercase()))
    },
    flagged: |_| None,
};

pub(super) const OAUTH_TOKEN_URL: Setting = Setting {
    key: "mail.oauth_token_url",
    env: "GREENROOM_MAIL_OAUTH_TOKEN_URL",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "https://login.microsoftonline.com/TENANT/oauth2/v2.0/token",
    brief: "OAuth token endpoint, for authenticating with XOAUTH2",
    long: "Microsoft 365 requires OAuth instead of a password. Requires `mail.oauth_client_id` \
         and `mail.oauth_client_secret_file`. Access tokens are fetched when needed and renewed \
         before they expire. It must be an https address, or on this machine.",
    set: |settings, value| {
        if !is_safe_url(value.text()?) {
            return Err("must be an https address".to_owned());
        }
        settings.mail.oauth.token_url = Some(value.text()?.to_owned());
        Ok(())
    },
    get: |settings| settings.mail.oauth.token_url.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const OAUTH_CLIENT_ID: Setting = Setting {
    key: "mail.oauth_client_id",
    env: "GREENROOM_MAIL_OAUTH_CLIENT_ID",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "00001111-aaaa-2222-bbbb-3333cccc4444",
    brief: "Client id for `mail.oauth_token_url`",
    long: "The id of the application that you registered with the provider.",
    set: |settings, value| {
        settings.mail.oauth.client_id = Some(value.text()?.to_owned());
        Ok(())
    },
    get: |settings| settings.mail.oauth.client_id.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const OAUTH_CLIENT_SECRET_FILE: Setting = Setting {
    key: "mail.oauth_client_secret_file",
    env: "GREENROOM_MAIL_OAUTH_CLIENT_SECRET_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/mail-client-secret",
    brief: "File with the client secret for `mail.oauth_token_url`",
    long: "Its first line is the secret. It is read at startup.",
    set: |settings, value| {
        settings.mail.oauth.client_secret_file = Some(value::path(value)?);
        Ok(())
    },
    get: |settings| path_value(settings.mail.oauth.client_secret_file.as_deref()),
    flagged: |_| None,
};

pub(super) const OAUTH_REFRESH_TOKEN_FILE: Setting = Setting {
    key: "mail.oauth_refresh_token_file",
    env: "GREENROOM_MAIL_OAUTH_REFRESH_TOKEN_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/mail-refresh-token",
    brief: "File with a mailbox's refresh token for `mail.oauth_token_url`",
    long: "Its first line is the token. It is read at startup. Without it, the client credentials \
         grant is used.",
    set: |settings, value| {
        settings.mail.oauth.refresh_token_file = Some(value::path(value)?);
        Ok(())
    },
    get: |settings| path_value(settings.mail.oauth.refresh_token_file.as_deref()),
    flagged: |_| None,
};

pub(super) const OAUTH_SERVICE_ACCOUNT_FILE: Setting = Setting {
    key: "mail.oauth_service_account_file",
    env: "GREENROOM_MAIL_OAUTH_SERVICE_ACCOUNT_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/mail-service-account.json",
    brief: "JSON key of a Google service account, for authenticating with XOAUTH2",
    long: "For Google Workspace with domain-wide delegation, instead of `mail.oauth_token_url`. \
         Tokens are fetched from the `token_uri` in the file. It is read at startup.",
    set: |settings, value| {
        settings.mail.oauth.service_account_file = Some(value::path(value)?);
        Ok(())
    },
    get: |settings| path_value(settings.mail.oauth.service_account_file.as_deref()),
    flagged: |_| None,
};

pub(super) const OAUTH_SCOPE: Setting = Setting {
    key: "mail.oauth_scope",
    env: "GREENROOM_MAIL_OAUTH_SCOPE",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "https://outlook.office365.com/.default",
    brief: "Scope of the access token for XOAUTH2",
    long: "Defaults to `https://outlook.office365.com/.default` for the client credentials grant, \
         and to `https://mail.google.com/` for a service account. A refresh token keeps its scope.",
    set: |settings, value| {
        settings.mail.oauth.scope = Some(value.text()?.to_owned());
        Ok(())
    },
    get: |settings| settings.mail.oauth.scope.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const WEBHOOKS: Setting = Setting {
    key: "webhook",
    env: "GREENROOM_WEBHOOKS",
    flag: None,
    takes: SettingType::Tables,
    default: None,
    example: r#"[{"name":"ATS","secret_file":"ats.key","url":"https://example.org/in"}]"#,
    brief: "Webhooks that are notified of events",
    long: "One [[webhook]] table each in the file, or a JSON list in the environment. `events` \
         can list scorecard.submitted and decision.made, and defaults to both. The payload sent \
         to `url` (https, or this machine) has only `id`, `event`, `at` and `interview_id`; the \
         receiver fetches details from the API with its own token. It is signed according to \
         the Standard Webhooks specification, with the secret in the first line of \
         `secret_file`: whsec_ and the base64 of at least 24 bytes. Other text is used as the key \
         itself. The same `id` may be delivered twice. In a cluster the leader sends the \
         webhooks, so set the same list on every node.",
    set: |settings, value| {
        settings.webhooks = webhook::webhooks(value.tables()?)?;
        Ok(())
    },
    get: |settings| tables(&settings.webhooks),
    flagged: |_| None,
};

fn path_value(path: Option<&Path>) -> Option<SettingValue> {
    path.map(|path| SettingValue::Text(path.display().to_string()))
}
