//! Log settings.

use greenroom_runtime::telemetry::{self, LogFormat};

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType, name_of};

const FORMATS: [(&str, LogFormat); 2] = [("text", LogFormat::Text), ("json", LogFormat::Json)];

pub(super) const FORMAT: Setting = Setting {
    key: "log.format",
    env: "GREENROOM_LOG_FORMAT",
    flag: None,
    takes: SettingType::Choice(&["text", "json"]),
    default: Some("text"),
    example: "",
    brief: "Log format",
    long: "`text` is for reading, `json` writes one object per line for log collectors. Logs go \
         to stderr. Colour is used only on a terminal, and not if NO_COLOR is set.",
    set: |settings, value| {
        value::choice(value, &FORMATS).map(|format| settings.log_format = format)
    },
    get: |settings| name_of(&FORMATS, settings.log_format),
    flagged: |_| None,
};

pub(super) const FILTER: Setting = Setting {
    key: "log.filter",
    env: "GREENROOM_LOG_FILTER",
    flag: None,
    takes: SettingType::Text,
    default: Some("info,openraft=error"),
    example: "",
    brief: "Log level or filter",
    long: "A level (`error`, `warn`, `info`, `debug`, `trace`, `off`), or comma-separated levels \
         per module: `info,greenroom::room=debug`. Raft logs only errors by default; use \
         `openraft=info` for more.",
    set: |settings, value| {
        let filter = value.text()?;
        telemetry::check_filter(filter).map_err(|error| error.to_string())?;
        settings.log_filter = filter.to_owned();
        Ok(())
    },
    get: |settings| Some(SettingValue::Text(settings.log_filter.clone())),
    flagged: |_| None,
};
