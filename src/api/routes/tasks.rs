//! Routes for the Today page and its urgent tasks.

use greenroom_domain::permission::Permission::{ManageHiring, Person};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, put};

use crate::tasks::{self, alerts};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<alerts::AlertBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/me/today", Person, tasks::today, "List everything that needs you"),
        put("/api/v1/me/alerts/{id}", Person, alerts::mark, "Mark an urgent task as done or open")
            .takes("AlertBody"),
        get(
            "/api/v1/positions/{id}/candidates/{person}/adjustments",
            ManageHiring,
            alerts::adjustment,
            "Get a candidate's request for adjustments",
        ),
    ]
}
