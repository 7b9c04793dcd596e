//! Routes for testing external services and retrying deliveries.

use greenroom_domain::permission::Permission::Operate;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, post};

use crate::services::{self, retry, self_test};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<self_test::ServiceTestBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/admin/services", Operate, services::list, "List the external services"),
        post("/api/v1/admin/services/test", Operate, self_test::run, "Test an external service")
            .takes("ServiceTestBody")
            .unkeyed("it writes nothing"),
        post("/api/v1/admin/deliveries/{id}/retry", Operate, retry::run, "Retry a failed delivery"),
    ]
}
