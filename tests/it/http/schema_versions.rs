//! Walks the route table at every schema version that a cluster can wait at.

use greenroom_domain::schema_version::too_low;
use greenroom_store::schema::{FIRST, NEWEST};
use hyper::Method;
use serde_json::json;

use super::routes::{NOWHERE, Route, routes};
use crate::api::{Api, Reply};
use crate::org::Org;

async fn all_routes(org: &Org) -> Vec<Route> {
    routes(&org.node.api().get("/api/openapi.json").await.ok(200))
}

/// Lowers the schema version by one.
async fn undo(org: &Org) {
    org.admin.api.post("/api/v1/admin/upgrade/undo", json!({"accept_loss": true})).await.ok(200);
}

/// A write has an unknown field, so that a handler with a body refuses it before any effect.
async fn send(api: &Api, route: &Route) -> Reply {
    let call = api.call(route.method.clone(), &route.filled(NOWHERE));
    match route.method {
        Method::GET => call.send().await,
        _ => call.json(&json!({"no_such_field": 1})).send().await,
    }
}

async fn assert_reaches_handler(api: &Api, route: &Route) {
    let reply = send(api, route).await;
    let text = reply.text();

    assert!(!matches!(reply.status, 401 | 429 | 500..), "{route:?}: {text}");
    assert!(!text.contains("needs schema version"), "{route:?}: {text}");
}

#[tokio::test]
async fn a_route_is_refused_below_its_schema_version_and_works_from_it_on() {
    let org = Org::start().await;
    let (admin, observer) = (&org.admin.api, org.person("observer").await);
    let mut routes = all_routes(&org).await;
    routes.retain(|route| route.since.is_some());
    assert!(routes.len() > 40, "the document shows the versions: {}", routes.len());

    // After an undo to the first version, a node must restart before it can finalize.
    for version in (FIRST + 1..NEWEST).rev() {
        let needed = version + 1;
        let added = || routes.iter().filter(|route| route.since == Some(needed));
        for route in added() {
            assert_reaches_handler(admin, route).await;
        }

        undo(&org).await;
        for route in added() {
            let problem = send(admin, route).await.refused(409, "conflict.state");
            assert_eq!(problem["detail"], too_low(needed, version), "{route:?}");
            assert_eq!(problem["key"], "upgrade_not_finalized", "{route:?}");

            // Only a caller who may use the route learns of the upgrade.
            if !route.public {
                assert_eq!(send(&org.node.api(), route).await.status, 401, "{route:?}");
            }
            if route.permission == "Operate" {
                assert_eq!(send(&observer.api, route).await.status, 403, "{route:?}");
            }
        }
    }

    admin.post("/api/v1/admin/upgrade/finalize", json!({})).await.ok(200);
    for route in &routes {
        assert_reaches_handler(admin, route).await;
    }
}

#[tokio::test]
async fn no_read_fails_at_an_older_schema_version() {
    let org = Org::start().await;
    let mut routes = all_routes(&org).await;
    routes.retain(|route| route.method == Method::GET && !route.public);

    for version in (FIRST..NEWEST).rev() {
        undo(&org).await;
        for route in &routes {
            let reply = send(&org.admin.api, route).await;
            assert!(
                !matches!(reply.status, 401 | 429 | 500),
                "{version} {route:?}: {}",
                reply.text()
            );
        }
    }
}
