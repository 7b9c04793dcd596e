//! The route table, by subject. Each route is declared once, with the permission that it needs. Its
//! handler's types give the body and the JSON responses.

mod accounts;
mod admin;
mod assignments;
mod candidates;
mod groups;
mod interviews;
mod joining;
mod kits;
mod positions;
mod practice;
mod scheduling;
mod scorecards;
mod sign_in_methods;

use greenroom_http::router::Route;

// Why a route ignores `If-Match`.
const NO_BODY: &str = "it has no body, so it cannot write back an outdated value";
const UPLOAD: &str = "it uploads a new file, and does not edit the stored one";

// Why only a route's handler can identify its record.
const BY_APPLICATION: &str = "the details belong to an application that the caller may read";
const BY_LANGUAGE: &str = "the language is in the query or the body";
const WITH_DRAFT: &str = "one condition covers a kit and its draft, and If-None-Match too";

// How a route limits an API token.
const BOUND: &str = "gets a link or ticket that ends when the token does";
const NO_LINKS: &str = "gets no guest link or invitation link";
const ONLY_ADDS: &str = "cannot replace a stored CV";

/// All routes.
pub(crate) fn table() -> Vec<Route> {
    let subjects = [
        accounts::table(),
        admin::table(),
        assignments::table(),
        candidates::table(),
        groups::table(),
        interviews::table(),
        joining::table(),
        kits::table(),
        positions::table(),
        practice::table(),
        scheduling::table(),
        scorecards::table(),
        sign_in_methods::table(),
    ];
    subjects.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use axum::http::Method;
    use greenroom_domain::operations::rate_policy::RateClass;
    use greenroom_http::middleware::versions::Versioning;
    use greenroom_http::router::access::Audit;

    use super::*;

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
}
