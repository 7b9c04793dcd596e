//! Session settings.

use greenroom_domain::limit;

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

pub(super) const SECONDS: Setting = Setting {
    key: "login.seconds",
    env: "GREENROOM_LOGIN_SECONDS",
    flag: None,
    takes: SettingType::Number(1, limit::LOGIN_SECONDS_MAX),
    default: Some("1209600"),
    example: "",
    brief: "Seconds of inactivity after which a session ends",
    long: "An open page renews its session automatically. When a session ends, its sockets are \
         closed. The default is two weeks. An existing session keeps its expiry until it is \
         next used.",
    set: |settings, value| {
        settings.login_seconds = value::number(value, 1, limit::LOGIN_SECONDS_MAX)?;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.login_seconds as i64)),
    flagged: |_| None,
};
