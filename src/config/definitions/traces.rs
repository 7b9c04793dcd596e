//! Trace export settings.

use super::super::value::SettingValue;
use super::llm::base;
use super::{Setting, SettingType};

pub(super) const OTLP_URL: Setting = Setting {
    key: "telemetry.otlp_url",
    env: "GREENROOM_TELEMETRY_OTLP_URL",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "http://127.0.0.1:4318",
    brief: "Base URL of an OpenTelemetry collector for traces",
    long: "Off unless set. `/v1/traces` is appended, and each request is exported as a span (OTLP \
         over HTTP, in JSON) with its route, status, timing and request id, but no user \
         content. Requests never wait for the collector; spans that it does not accept are \
         dropped and counted in `greenroom_spans_total`.",
    set: |settings, value| {
        let invalid = |_| "expected a URL such as http://127.0.0.1:4318".to_owned();
        settings.otlp_url = Some(base(value.text()?).map_err(invalid)?);
        Ok(())
    },
    get: |settings| settings.otlp_url.clone().map(SettingValue::Text),
    flagged: |_| None,
};
