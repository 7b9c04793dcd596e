//! Consent settings.

use greenroom_domain::limit;

use super::super::value::SettingValue;
use super::{Setting, SettingType};

pub(super) const CONSENT_TEXT: Setting = Setting {
    key: "privacy.consent_text",
    env: "GREENROOM_PRIVACY_CONSENT_TEXT",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "I agree that what I say here is kept and analysed.",
    brief: "Consent text shown to candidates in a live interview",
    long: "It replaces the built-in text in every language for which an admin has not written \
         one. Each decision is stored with the exact text shown and its SHA-256. If a candidate \
         declines, nothing that they say or answer is stored from then on, only the interviewers' \
         notes. In a cluster the leader serves the text, so set it on every node.",
    set: |settings, value| {
        let text = value.text()?;
        if text.trim().is_empty() || text.len() > limit::CONSENT_TEXT_BYTES_MAX {
            let max = limit::CONSENT_TEXT_BYTES_MAX;
            return Err(format!("must have 1 to {max} bytes"));
        }
        settings.privacy_consent_text = Some(text.trim().to_owned());
        Ok(())
    },
    get: |settings| settings.privacy_consent_text.clone().map(SettingValue::Text),
    flagged: |_| None,
};
