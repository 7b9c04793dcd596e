//! Cursor pagination: `?limit=&cursor=`.

use std::borrow::Cow;

use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use serde::{Deserialize, Serialize};
use utoipa::openapi::schema::SchemaType;
use utoipa::openapi::{ArrayBuilder, ObjectBuilder, Ref, RefOr, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

/// The query of a list. Like every query it ignores unknown parameters, such as a cache buster.
#[derive(Debug, Default, Deserialize)]
pub struct Paging {
    limit: Option<usize>,
    cursor: Option<String>,
}

/// A page of a list. For items named `PersonResponse`, its schema is named `PersonPage`.
#[derive(Serialize)]
pub struct Page<T> {
    #[allow(missing_docs, reason = "a comment would change the OpenAPI document")]
    pub items: Vec<T>,
    /// The cursor of the next page.
    pub next: Option<String>,
}

impl Paging {
    /// For routes whose query has more parameters.
    pub fn of(limit: Option<usize>, cursor: Option<String>) -> Paging {
        Paging { limit, cursor }
    }

    /// The page size.
    pub fn limit(&self) -> Result<usize, Refusal> {
        match self.limit {
            None => Ok(limit::PAGE_ITEMS),
            Some(0) => Err(Refusal::field("limit", "must be at least 1")),
            // A page may be shorter than requested, because `next` leads to the rest.
            Some(n) => Ok(n.min(limit::PAGE_ITEMS_MAX)),
        }
    }

    /// The parsed cursor, if any.
    pub fn cursor<T: std::str::FromStr>(&self) -> Result<Option<T>, Refusal> {
        let parse = |text: &String| {
            let detail = "not a valid cursor; use `next` from the previous page";
            text.parse().map_err(|_| Refusal::field("cursor", detail))
        };
        self.cursor.as_ref().map(parse).transpose()
    }

    /// Paginates a short in-memory list. Without a `limit` it returns all remaining items. The
    /// cursor is an offset.
    pub fn paginate<T>(&self, mut all: Vec<T>) -> Result<Page<T>, Refusal> {
        let from = self.cursor::<usize>()?.unwrap_or(0).min(all.len());
        let page_size = self.limit.map_or(Ok(all.len()), |_| self.limit())?;
        let to = from.saturating_add(page_size).min(all.len());
        let next = (to < all.len()).then(|| to.to_string());
        all.truncate(to);
        Ok(Page { items: all.split_off(from), next })
    }
}

/// Builds a page, with `next` set if the page is full.
pub fn page<T>(items: Vec<T>, limit: usize, cursor: impl Fn(&T) -> String) -> Page<T> {
    let next = if items.len() == limit { items.last().map(cursor) } else { None };
    Page { items, next }
}

impl<T> Page<T> {
    /// A list that always fits on one page.
    pub fn whole(items: Vec<T>) -> Page<T> {
        Page { items, next: None }
    }
}

// Not derived: utoipa would name every page `Page` and copy the item's schema into it.
impl<T: ToSchema> ToSchema for Page<T> {
    fn name() -> Cow<'static, str> {
        format!("{}Page", T::name().trim_end_matches("Response")).into()
    }

    fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
        schemas.push((T::name().into_owned(), T::schema()));
        T::schemas(schemas);
    }
}

impl<T: ToSchema> PartialSchema for Page<T> {
    fn schema() -> RefOr<Schema> {
        page_schema(&T::name())
    }
}

fn page_schema(item: &str) -> RefOr<Schema> {
    let next = ObjectBuilder::new()
        .schema_type(SchemaType::from_iter([Type::String, Type::Null]))
        .description(Some("The cursor of the next page. Null if there is none."));
    ObjectBuilder::new()
        .description(Some("A page of a list."))
        .property("items", ArrayBuilder::new().items(Ref::from_schema_name(item)))
        .required("items")
        .property("next", next)
        .required("next")
        .into()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn in_memory_list_is_paginated_by_limit_and_cursor() {
        let part = |limit: Option<usize>, cursor: Option<&str>| {
            let paging = Paging { limit, cursor: cursor.map(str::to_owned) };
            paging.paginate(vec!["a", "b", "c"]).map(|page| json!(page))
        };
        for (limit, cursor, items, next) in [
            (None, None, json!(["a", "b", "c"]), Value::Null),
            (Some(2), None, json!(["a", "b"]), json!("2")),
            (Some(2), Some("2"), json!(["c"]), Value::Null),
            (Some(3), None, json!(["a", "b", "c"]), Value::Null),
            (None, Some("1"), json!(["b", "c"]), Value::Null),
            (Some(1), Some("9"), json!([]), Value::Null),
        ] {
            assert_eq!(part(limit, cursor), Ok(json!({"items": items, "next": next})));
        }
        assert!(part(Some(0), None).is_err() && part(None, Some("zz")).is_err());
    }
}
