//! Rules for every route's declaration, and for the OpenAPI document that follows from them.
//!
//! They are not unit tests of `api`, because those would compile every handler a second time.

use std::collections::BTreeSet;

use axum::http::Method;
use greenroom_api::openapi::{self, document};
use greenroom_api::routes::table;
use greenroom_domain::operations::rate_policy::RateClass;
use greenroom_http::middleware::versions::Versioning;
use greenroom_http::router::Route;
use greenroom_http::router::access::Audit;
use serde_json::Value;

#[test]
fn every_update_route_declares_its_record_or_a_reason() {
    let table = table();
    let reads = || table.iter().filter(|route| route.method == Method::GET);
    for route in table.iter().filter(|it| [Method::PUT, Method::PATCH].contains(&it.method)) {
        let path = route.path;
        match route.versioning {
            None => panic!("{path}: add `.record(kind)`, or `.unversioned(reason)`"),
            Some(Versioning::Unversioned(why)) => assert!(!why.is_empty(), "{path}"),
            declared => {
                let own = reads().find(|read| read.path == path);
                let read = own.or_else(|| reads().find(|read| read.versioning == declared));
                let shown = read.and_then(|read| read.versioning);
                assert_eq!(shown, declared, "{path}: a GET must declare the same record");
            }
        }
    }
}

#[test]
fn every_route_declares_tokens_and_audit() {
    for Route { method, path, tokens, audit, .. } in table() {
        assert!(tokens.is_some(), "{method} {path}: add `.access(tokens, audit)`");
        let lacks_command = method.is_safe() && matches!(audit, Audit::Router(_));
        assert!(!lacks_command, "{path}: only its handler can audit a read");
    }
}

#[test]
fn only_api_v1_routes_have_a_rate_limit_class() {
    let table = table();
    for route in &table {
        assert_eq!(route.class.is_some(), route.path.starts_with("/api/v1/"), "{}", route.path);
    }
    for (method, path, class) in [
        (Method::POST, "/api/v1/auth/login", RateClass::Auth),
        (Method::GET, "/api/v1/auth/oidc/{name}/callback", RateClass::Auth),
        (Method::POST, "/api/v1/setup", RateClass::Auth),
        (Method::GET, "/api/v1/setup", RateClass::Read),
        (Method::GET, "/api/v1/me/cv", RateClass::Read),
        (Method::POST, "/api/v1/me/cv", RateClass::Upload),
        (Method::GET, "/api/v1/speech", RateClass::Read),
        (Method::POST, "/api/v1/speech", RateClass::Upload),
        (Method::POST, "/api/v1/positions/{id}/cvs", RateClass::Upload),
        (Method::POST, "/api/v1/positions/{id}/candidates", RateClass::Write),
        (Method::DELETE, "/api/v1/interviews/{id}/shares/{share}", RateClass::Write),
        (Method::GET, "/api/v1/rooms/{id}/socket", RateClass::Socket),
    ] {
        let found = table.iter().find(|route| route.method == method && route.path == path);
        assert_eq!(found.and_then(|route| route.class), Some(class), "{method} {path}");
    }
}

/// Each operation of the document, with its method and path.
fn operations(document: &Value) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        for (method, operation) in methods.as_object().unwrap() {
            found.push((format!("{method} {path}"), operation));
        }
    }

    assert_eq!(found.len(), table().len(), "a route is declared twice");
    found
}

#[test]
fn no_two_types_share_a_schema_name() {
    let schemas = &document()["components"]["schemas"];
    for (name, schema) in openapi::derived_schemas() {
        assert_eq!(schemas[&name], schema, "rename one {name} with #[schema(as = ...)]");
    }
}

#[test]
fn every_operation_describes_its_success_response() {
    for (name, operation) in operations(&document()) {
        let responses = &operation["responses"];
        let mut statuses = responses.as_object().unwrap().keys();
        assert!(
            statuses.any(|status| status.parse().is_ok_and(|status: u16| status < 400)),
            "{name}: return Json, Reply, Created or NoContent, or declare it with `responds`"
        );
        assert!(!responses.to_string().contains(r#"/schemas/Value""#), "{name}: return a struct");
    }
}

#[test]
fn every_operation_has_a_summary_and_a_unique_id() {
    let mut ids = BTreeSet::new();
    for (name, operation) in operations(&document()) {
        assert!(ids.insert(operation["operationId"].to_string()), "{name}: its id is taken");
        assert_ne!(operation["summary"].as_str().unwrap_or_default(), "", "{name}: add a summary");
    }
    assert!(ids.len() > 40);
}
