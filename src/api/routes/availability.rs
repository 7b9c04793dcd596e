//! Routes for interviewers' hours and busy times.

use greenroom_domain::permission::Permission::{CreateLive, Operate};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, delete, get, patch, post, put};

use crate::availability::{calendar, hosts, hours, week};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<hours::AvailabilityBody>,
    add_schema::<calendar::ExternalCalendarBody>,
    add_schema::<hosts::CalendarHostsBody>,
];

pub(super) fn table() -> Vec<Route> {
    const HOURS: &str = "/api/v1/me/availability";
    const CALENDAR: &str = "/api/v1/me/availability/calendar";
    const HOSTS: &str = "/api/v1/admin/calendar-hosts";
    vec![
        get(HOSTS, Operate, hosts::list, "List the hosts that calendars may be read from"),
        patch(HOSTS, Operate, hosts::change, "Allow or remove calendar hosts")
            .takes("CalendarHostsBody")
            .in_person(),
        get(HOURS, CreateLive, hours::get, "Get the hours in which you can interview"),
        put(HOURS, CreateLive, hours::put, "Set the hours in which you can interview")
            .takes("AvailabilityBody"),
        get("/api/v1/me/availability/week", CreateLive, week::get, "Get your free and busy times"),
        get(CALENDAR, CreateLive, calendar::get, "Get the status of your connected calendar"),
        put(CALENDAR, CreateLive, calendar::connect, "Connect a calendar for your busy times")
            .takes("ExternalCalendarBody")
            .in_person(),
        delete(CALENDAR, CreateLive, calendar::disconnect, "Disconnect your calendar"),
        post(
            "/api/v1/me/availability/calendar/refresh",
            CreateLive,
            calendar::refresh,
            "Read your connected calendar again",
        )
        .unkeyed("repeating it only reads the calendar again"),
    ]
}
