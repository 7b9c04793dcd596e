//! TLS settings for browsers and API clients.

use greenroom_domain::limit::http as limit;

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

pub(super) const CERTIFICATE_FILE: Setting = Setting {
    key: "tls.certificate_file",
    env: "GREENROOM_TLS_CERTIFICATE_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/tls/fullchain.pem",
    brief: "PEM file with the server's certificate chain",
    long: "The server certificate first, then any intermediates. With this and `tls.key_file`, \
         `listen` serves only https. Both files are reloaded within a minute of a change, and \
         immediately on SIGHUP; if they cannot be used, the error is logged and the previous \
         certificate is kept. Without them, use `tls.acme.domain`, `tls.local_authority` or a \
         reverse proxy for TLS.",
    set: |settings, value| {
        value::path(value).map(|path| settings.tls.certificate_file = Some(path))
    },
    get: |settings| {
        let path = settings.tls.certificate_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

pub(super) const KEY_FILE: Setting = Setting {
    key: "tls.key_file",
    env: "GREENROOM_TLS_KEY_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/tls/key.pem",
    brief: "PEM file with the certificate's private key",
    long: "PKCS #8, PKCS #1 or SEC 1, without a passphrase. It must be the key of the first \
        certificate in `tls.certificate_file`.",
    set: |settings, value| value::path(value).map(|path| settings.tls.key_file = Some(path)),
    get: |settings| {
        let path = settings.tls.key_file.as_ref();
        path.map(|path| SettingValue::Text(path.display().to_string()))
    },
    flagged: |_| None,
};

pub(super) const LOCAL_AUTHORITY: Setting = Setting {
    key: "tls.local_authority",
    env: "GREENROOM_TLS_LOCAL_AUTHORITY",
    flag: None,
    takes: SettingType::Switch,
    default: None,
    example: "true",
    brief: "Whether Greenroom issues its own certificates from a local CA",
    long: "The CA certificate is written to `DATA/local-authority.pem`: install it on your users' \
         machines. It is valid only for private networks and `tls.names`, so it cannot be used \
         to impersonate other sites, and all nodes of a cluster share it. Certificates are \
         renewed automatically. If unset, it is on when `listen` is not a loopback address and \
         neither `public_url` nor `tls.certificate_file` is set; API clients and proxies can \
         then also use plain http. `true` means https only, and `false` plain http only.",
    set: |settings, value| {
        settings.tls.local_authority = Some(value.switch()?);
        Ok(())
    },
    get: |settings| settings.tls.local_authority.map(SettingValue::Switch),
    flagged: |_| None,
};

pub(super) const NAMES: Setting = Setting {
    key: "tls.names",
    env: "GREENROOM_TLS_NAMES",
    flag: None,
    takes: SettingType::Names,
    default: Some("[]"),
    example: "",
    brief: "Names and addresses in the certificates of `tls.local_authority`",
    long: "The host of `public_url`, the address of `listen`, `localhost`, 127.0.0.1 and ::1 are \
         always included. Use the same list on every node, and reinstall the CA certificate \
         after adding a public name. In the environment, separate them with commas.",
    set: |settings, value| {
        let texts = value.list()?;
        if texts.len() > limit::TLS_NAMES_MAX {
            let max = limit::TLS_NAMES_MAX;
            return Err(format!("has {} names, but at most {max} are allowed", texts.len()));
        }
        let names = texts.iter().map(|text| value::host(text));
        settings.tls.names = names.collect::<Result<_, _>>()?;
        Ok(())
    },
    get: |settings| Some(SettingValue::List(settings.tls.names.clone())),
    flagged: |_| None,
};

pub(super) const REDIRECT_LISTEN: Setting = Setting {
    key: "tls.redirect_listen",
    env: "GREENROOM_TLS_REDIRECT_LISTEN",
    flag: None,
    takes: SettingType::Address,
    default: None,
    example: "0.0.0.0:80",
    brief: "Address and port that redirect to https",
    long: "GET and HEAD requests get a 308 redirect to the same path on `public_url` or the \
         requested host. Other requests are refused, because any secrets in them were sent \
         unencrypted. Plain http requests to `listen` are handled the same way.",
    set: |settings, value| {
        value::address(value).map(|address| settings.tls.redirect_listen = Some(address))
    },
    get: |settings| settings.tls.redirect_listen.map(|at| SettingValue::Text(at.to_string())),
    flagged: |_| None,
};

pub(super) const HSTS_SECONDS: Setting = Setting {
    key: "tls.hsts_seconds",
    env: "GREENROOM_TLS_HSTS_SECONDS",
    flag: None,
    takes: SettingType::Number(0, limit::HSTS_SECONDS_MAX),
    default: Some("31536000"),
    example: "",
    brief: "Seconds for which browsers remember to use only https for this host",
    long: "Sent as Strict-Transport-Security (RFC 6797) when `listen` uses TLS, but never for \
         `localhost`, which other programs also use. With `tls.acme.domain` it is sent only for \
         that name, once its certificate is served. 0 makes browsers forget it.",
    set: |settings, value| {
        settings.tls.hsts_seconds = value::number(value, 0, limit::HSTS_SECONDS_MAX)?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.tls.hsts_seconds as i64)),
    flagged: |_| None,
};
