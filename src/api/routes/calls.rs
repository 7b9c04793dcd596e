//! Routes for audio and video calls.

use greenroom_domain::permission::Permission::Visit;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, put};

use crate::calls::{self, JoinCallBody};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<JoinCallBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/interviews/{id}/call", Visit, calls::show, "Get an interview's call"),
        put(
            "/api/v1/interviews/{id}/call/me",
            Visit,
            calls::join,
            "Join the call with a WebRTC offer, replacing your earlier connection",
        )
        .takes("JoinCallBody"),
    ]
}
