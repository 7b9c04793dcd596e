//! The setting for interviewers' calendars.

use super::super::calendar::CalendarHost;
use super::super::value::SettingValue;
use super::{Setting, SettingType};

pub(super) const HOSTS: Setting = Setting {
    key: "calendar.hosts",
    env: "GREENROOM_CALENDAR_HOSTS",
    flag: None,
    takes: SettingType::Names,
    default: Some("[]"),
    example: "",
    brief: "Hosts from which interviewers' calendar feeds may be read",
    long: "Each entry is a host such as `calendar.google.com`, or all subdomains as in \
         `*.icloud.com`, with `:PORT` unless that is 443. Redirects must stay on these hosts. \
         Admins can allow more under Integrations. Set the same on every node. In the \
         environment, separate them with commas. See /help/availability.",
    set: |settings, value| {
        let entries = value.list()?.iter().map(|entry| CalendarHost::parse(entry));
        settings.calendar_hosts = entries.collect::<Result<_, _>>()?;
        Ok(())
    },
    get: |settings| {
        let entries = settings.calendar_hosts.iter().map(CalendarHost::to_string);
        Some(SettingValue::List(entries.collect()))
    },
    flagged: |_| None,
};
