//! Query parameters, as the OpenAPI document lists them. All are optional.

use serde_json::{Value, json};

/// A query parameter.
#[derive(Clone, Copy)]
pub struct Parameter {
    name: &'static str,
    about: &'static str,
    schema: fn() -> Value,
    /// The allowed values; empty if the schema alone decides.
    values: &'static [&'static str],
}

/// The page size.
pub const LIMIT: Parameter = count("limit", "The maximum number of items");
/// The start of a page.
pub const CURSOR: Parameter = text("cursor", "The `next` value of the previous page");
/// Lets a follower respond.
pub const STALE: Parameter = text("stale", "`ok` allows a possibly stale read from this node");
/// The words of a search.
pub const SEARCH: Parameter = text("q", "Words that must all occur, ignoring case and accents");
/// The parameters of a paginated list.
pub const PAGED: &[Parameter] = &[LIMIT, CURSOR, STALE];

/// A parameter with any schema.
pub const fn custom(name: &'static str, about: &'static str, schema: fn() -> Value) -> Parameter {
    Parameter { name, about, schema, values: &[] }
}

/// A string.
pub const fn text(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "string"}))
}

/// A UUID.
pub const fn id(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "string", "format": "uuid"}))
}

/// A time in RFC 3339 format.
pub const fn time(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "string", "format": "date-time"}))
}

/// A boolean.
pub const fn flag(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "boolean"}))
}

/// An integer from 1.
pub const fn count(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "integer", "minimum": 1}))
}

/// An integer from 0.
pub const fn index(name: &'static str, about: &'static str) -> Parameter {
    custom(name, about, || json!({"type": "integer", "minimum": 0}))
}

impl Parameter {
    /// Allows only these values.
    pub const fn one_of(self, values: &'static [&'static str]) -> Parameter {
        Parameter { values, ..self }
    }

    /// The parameter object for the document.
    pub fn to_json(&self) -> Value {
        let mut schema = (self.schema)();
        if !self.values.is_empty() {
            schema["enum"] = self.values.into();
        }
        json!({"name": self.name, "in": "query", "required": false, "description": self.about,
            "schema": schema})
    }
}
