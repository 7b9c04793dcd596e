//! Generates the OpenAPI 3.1 document from the route table and the body types.

use std::collections::BTreeMap;

use axum::http::StatusCode;
use greenroom_domain::permission::Permission;
use greenroom_http::middleware::versions::Versioning;
use greenroom_http::router::Route;
use greenroom_http::router::access::Tokens;
use greenroom_http::router::body::{Form, JsonSchema};
use greenroom_http::router::query::Parameter;
use greenroom_http::router::reply;
use greenroom_services::app::idempotency::IdempotencyMode;
use serde_json::{Value, json};

use super::routes::table;

/// The schemas that the operations refer to.
#[derive(Default)]
struct Schemas {
    written: BTreeMap<String, Value>,
    /// Has an entry for each use.
    derived: reply::Schemas,
}

/// Builds the OpenAPI document.
pub fn document() -> Value {
    let (paths, Schemas { written: mut schemas, derived }) = paths_and_schemas();
    schemas.insert("Problem".to_owned(), problem_schema());
    for (name, schema) in derived {
        schemas.entry(name).or_insert_with(|| json!(schema));
    }
    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "Greenroom",
            "version": env!("CARGO_PKG_VERSION"),
            "description": "Practice and hiring interviews with explainable scoring. \
                Errors are problem details (RFC 9457) with stable codes. \
                Every write takes an Idempotency-Key.",
            "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
        },
        "servers": [{"url": "/"}],
        "paths": paths,
        "components": {
            "schemas": schemas,
            "securitySchemes": {
                "bearer": {"type": "http", "scheme": "bearer", "bearerFormat": "JWT"},
                "cookie": {"type": "apiKey", "in": "cookie", "name": "greenroom_session"},
            },
        },
    })
}

/// The name and schema of each use of a derived type. The document keeps one schema for a name.
pub fn derived_schemas() -> Vec<(String, Value)> {
    let (_, schemas) = paths_and_schemas();
    schemas.derived.into_iter().map(|(name, schema)| (name, json!(schema))).collect()
}

/// The operations by path and method, and the schemas that they use.
fn paths_and_schemas() -> (BTreeMap<&'static str, BTreeMap<String, Value>>, Schemas) {
    let (mut paths, mut schemas) = (BTreeMap::<_, BTreeMap<_, _>>::new(), Schemas::default());
    for route in table() {
        let method = route.method.as_str().to_lowercase();
        paths.entry(route.path).or_default().insert(method, operation(&route, &mut schemas));
    }
    (paths, schemas)
}

fn operation(route: &Route, schemas: &mut Schemas) -> Value {
    let mut parameters: Vec<Value> = path_parameters(route.path);
    parameters.extend(route.query.iter().map(Parameter::to_json));
    if !route.method.is_safe() && route.path.starts_with("/api/v1/") {
        let description = match route.keyed {
            IdempotencyMode::Stored => {
                "A retry with the same key within 24 hours returns the first result.".to_owned()
            }
            IdempotencyMode::Passing(how) => how.to_owned(),
            IdempotencyMode::Never(why) => {
                format!("The key is validated, but a retry runs again: {why}.")
            }
        };
        parameters.push(json!({
            "name": "Idempotency-Key", "in": "header", "required": false,
            "description": description,
            "schema": {"type": "string", "minLength": 1, "maxLength": 128},
        }));
    }
    let security = match route.permission {
        Permission::Public => json!([]),
        _ => json!([{"bearer": []}, {"cookie": []}]),
    };
    let mut operation = json!({
        "summary": route.summary,
        "operationId": operation_id(route),
        "tags": [tag(route.path)],
        "x-permission": format!("{:?}", route.permission),
        "security": security,
        "parameters": parameters,
        "responses": responses(route, &mut schemas.derived),
    });
    if let Some(version) = route.since {
        operation["x-since-schema"] = version.into();
    }
    if let IdempotencyMode::Never(why) = route.keyed {
        operation["x-unkeyed"] = why.into();
    }
    let json = route.json.map(|json| ("application/json", json_schema(json, schemas)));
    let form = route.form.map(|form| ("multipart/form-data", form_schema(form)));
    for (media_type, schema) in json.into_iter().chain(form) {
        operation["requestBody"]["required"] = route.requires_body.into();
        operation["requestBody"]["content"][media_type]["schema"] = schema;
    }
    describe_access(route, &mut operation);
    describe_versioning(route, &mut operation);
    operation
}

/// Adds whether API tokens may use the route, and its actions in the audit log.
fn describe_access(route: &Route, operation: &mut Value) {
    operation["x-audit"] = json!(route.audit.actions());
    operation["x-api-tokens"] = match route.tokens {
        Some(Tokens::Allowed) => json!("allowed"),
        Some(Tokens::Limited(_)) => json!("limited"),
        Some(Tokens::Refused) | None => json!("refused"),
    };
    if let Some(Tokens::Limited(how)) = route.tokens {
        operation["description"] = json!(format!("An API token {how}."));
    }
}

/// Adds `ETag`, `If-Match` and the 412 response, or the reason why the route has none.
fn describe_versioning(route: &Route, operation: &mut Value) {
    let Some(versioning) = route.versioning else { return };
    if let Versioning::Unversioned(why) = versioning {
        operation["x-unversioned"] = why.into();
        return;
    }

    let description = if route.method.is_safe() {
        "The record's version. Send it in If-Match when you save."
    } else {
        "The version that was saved, if the request had If-Match."
    };
    for success in (route.successes)() {
        operation["responses"][success.status.to_string()]["headers"]["ETag"] =
            json!({"description": description, "schema": {"type": "string"}});
    }
    if route.method.is_safe() {
        return;
    }

    operation["responses"]["412"] = json!({
        "description": "The record has another version by now. Nothing was changed.",
        "content": {"application/problem+json": {"schema": reference("Problem")}},
    });
    if let Some(parameters) = operation["parameters"].as_array_mut() {
        parameters.push(json!({
            "name": "If-Match", "in": "header", "required": false,
            "description": "The ETag of the version that you edited.",
            "schema": {"type": "string"},
        }));
    }
}

/// Adds a schema and all that it refers to, and returns a reference to it.
fn json_schema(schema: JsonSchema, schemas: &mut Schemas) -> Value {
    match schema {
        JsonSchema::Derived(add) => reference(&add(&mut schemas.derived)),
        JsonSchema::Written(name, schema) => {
            schemas.written.insert(name.to_owned(), schema());
            reference(name)
        }
    }
}

fn form_schema(form: Form) -> Value {
    let mut schema = json!({"type": "object"});
    if !form.required.is_empty() {
        schema["required"] = form.required.into();
    }
    for name in form.required {
        schema["properties"][name] = json!({"type": "string"});
    }
    for (name, about) in form.optional {
        schema["properties"][name] = json!({"type": "string", "description": about});
    }
    schema["properties"]["file"] = json!({"type": "string", "contentMediaType": form.media_type});
    schema
}

fn responses(route: &Route, schemas: &mut reply::Schemas) -> Value {
    let mut responses = json!({"default": {
        "description": "An error",
        "content": {"application/problem+json": {"schema": reference("Problem")}},
    }});
    for success in (route.successes)() {
        let response = &mut responses[success.status.to_string()];
        response["description"] = status_text(success.status).into();
        if let Some(add) = success.schema {
            response["content"]["application/json"]["schema"] = reference(&add(schemas));
        }
    }
    for (status, media_types) in &route.other_responses {
        let response = &mut responses[status.to_string()];
        response["description"] = status_text(*status).into();
        for media_type in *media_types {
            response["content"][media_type] = json!({"schema": {}});
        }
    }
    responses
}

fn status_text(status: u16) -> &'static str {
    StatusCode::from_u16(status).ok().and_then(|status| status.canonical_reason()).unwrap_or("")
}

fn reference(name: &str) -> Value {
    json!({"$ref": format!("#/components/schemas/{name}")})
}

fn path_parameters(path: &str) -> Vec<Value> {
    path.split('/')
        .filter_map(|part| part.strip_prefix('{')?.strip_suffix('}'))
        .map(|name| {
            json!({"name": name, "in": "path", "required": true, "schema": {"type": "string"}})
        })
        .collect()
}

fn operation_id(route: &Route) -> String {
    let words: Vec<&str> = route
        .path
        .split(['/', '{', '}', '.', '-'])
        .filter(|word| !word.is_empty() && !matches!(*word, "api" | "v1"))
        .collect();
    format!("{}_{}", route.method.as_str().to_lowercase(), words.join("_"))
}

fn tag(path: &str) -> &str {
    path.strip_prefix("/api/v1/").map_or("machine", |rest| rest.split('/').next().unwrap_or(rest))
}

fn problem_schema() -> Value {
    let key = json!({"type": "string", "description": "A stable name for what is wrong."});
    let argument = json!({"$ref": "#/components/schemas/ErrorArgument"});
    let args = json!({"type": "object", "additionalProperties": argument});
    json!({
        "description": "An error, as problem details (RFC 9457). `code` is stable.",
        "type": "object",
        "required": ["type", "title", "status", "detail", "code", "request_id"],
        "properties": {
            "type": {"type": "string"},
            "title": {"type": "string"},
            "status": {"type": "integer"},
            "detail": {"type": "string"},
            "code": {"type": "string"},
            "request_id": {"type": "string"},
            "retry_after_ms": {"type": "integer"},
            "applied": {
                "type": "boolean",
                "description": "True if an earlier request with this Idempotency-Key was applied.",
            },
            "key": key,
            "args": args,
            "errors": {"type": "array", "items": {
                "type": "object",
                "required": ["field", "detail"],
                "properties": {
                    "field": {"type": "string"},
                    "detail": {"type": "string"},
                    "key": key,
                    "args": args,
                },
            }},
        },
    })
}
