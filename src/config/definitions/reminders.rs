//! The settings for reminder emails.

use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

/// A week: a reminder further from its interview is no longer one.
const HOURS_MAX: u64 = 7 * 24;

pub(super) const ENABLED: Setting = Setting {
    key: "reminders.enabled",
    env: "GREENROOM_REMINDERS_ENABLED",
    flag: None,
    takes: SettingType::Switch,
    default: Some("true"),
    example: "",
    brief: "Whether reminder emails are sent",
    long: "With a mail server, each participant gets one reminder before an interview, and each \
         interviewer one for an overdue scorecard. `false` turns off both. In a cluster the leader \
         sends them, so set the same on every node.",
    set: |settings, value| value.switch().map(|on| settings.reminders.enabled = on),
    get: |settings| Some(SettingValue::Switch(settings.reminders.enabled)),
    flagged: |_| None,
};

pub(super) const INTERVIEW_HOURS: Setting = Setting {
    key: "reminders.interview_hours",
    env: "GREENROOM_REMINDERS_INTERVIEW_HOURS",
    flag: None,
    takes: SettingType::Number(1, HOURS_MAX),
    default: Some("24"),
    example: "",
    brief: "Hours before an interview at which its participants are reminded",
    long: "A participant who was invited or sent an update within this time gets no reminder.",
    set: |settings, value| {
        settings.reminders.interview_hours = value::number(value, 1, HOURS_MAX)? as u32;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.reminders.interview_hours.into())),
    flagged: |_| None,
};

pub(super) const SCORECARD_HOURS: Setting = Setting {
    key: "reminders.scorecard_hours",
    env: "GREENROOM_REMINDERS_SCORECARD_HOURS",
    flag: None,
    takes: SettingType::Number(0, HOURS_MAX),
    default: Some("24"),
    example: "",
    brief: "Hours after an interview at which a missing scorecard is overdue",
    long: "With 0, interviewers are reminded as soon as the interview is finished.",
    set: |settings, value| {
        settings.reminders.scorecard_hours = value::number(value, 0, HOURS_MAX)? as u32;
        Ok(())
    },
    get: |settings| Some(SettingValue::Number(settings.reminders.scorecard_hours.into())),
    flagged: |_| None,
};
