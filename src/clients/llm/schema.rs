//! JSON Schemas for structured output.
//!
//! **Invariant:** every schema is valid in OpenAI's strict mode: each value has a `type`, and an
//! object requires all of its properties and allows no others.
//!
//! **Invariant:** properties are sent in the order given, because a constrained model writes them
//! in that order. `serde_json::Value` would sort them.

use std::ops::RangeInclusive;

use serde::ser::{Serialize, SerializeMap, Serializer};

/// The shape of a reply, or of a part of it.
#[derive(Clone, Debug)]
pub enum ReplySchema {
    /// `true` or `false`.
    Boolean,
    /// A string, with its maximum length.
    Text(Option<usize>),
    /// One of these strings.
    Choice(Vec<String>),
    /// An array, with its number of items.
    List(Box<ReplySchema>, Option<RangeInclusive<usize>>),
    /// An object with these properties.
    Object(Vec<(&'static str, ReplySchema)>),
}

struct Properties<'a>(&'a [(&'static str, ReplySchema)]);

impl ReplySchema {
    /// A string of at most this many characters.
    pub fn text(chars_max: usize) -> ReplySchema {
        ReplySchema::Text(Some(chars_max))
    }

    /// One of these strings, or any string if there are none: an empty `enum` is invalid.
    pub fn choice<'a>(values: impl IntoIterator<Item = &'a str>) -> ReplySchema {
        let mut unique: Vec<String> = Vec::new();
        for value in values {
            if !unique.iter().any(|seen| seen == value) {
                unique.push(value.to_owned());
            }
        }
        if unique.is_empty() { ReplySchema::Text(None) } else { ReplySchema::Choice(unique) }
    }

    /// An array of objects with these properties.
    pub fn objects(
        count: RangeInclusive<usize>,
        properties: Vec<(&'static str, ReplySchema)>,
    ) -> ReplySchema {
        ReplySchema::List(Box::new(ReplySchema::Object(properties)), Some(count))
    }

    /// Removes all length limits, which some servers refuse. Returns how many there were.
    pub(super) fn remove_limits(&mut self) -> usize {
        match self {
            ReplySchema::Boolean | ReplySchema::Choice(_) => 0,
            ReplySchema::Text(limit) => usize::from(limit.take().is_some()),
            ReplySchema::List(item, count) => {
                usize::from(count.take().is_some()) + item.remove_limits()
            }
            ReplySchema::Object(properties) => {
                properties.iter_mut().map(|(_, schema)| schema.remove_limits()).sum()
            }
        }
    }
}

impl Serialize for ReplySchema {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        match self {
            ReplySchema::Boolean => map.serialize_entry("type", "boolean")?,
            ReplySchema::Text(limit) => {
                map.serialize_entry("type", "string")?;
                if let Some(limit) = limit {
                    map.serialize_entry("maxLength", limit)?;
                }
            }
            ReplySchema::Choice(values) => {
                map.serialize_entry("type", "string")?;
                map.serialize_entry("enum", values)?;
            }
            ReplySchema::List(item, count) => {
                map.serialize_entry("type", "array")?;
                map.serialize_entry("items", item)?;
                if let Some(count) = count {
                    map.serialize_entry("minItems", count.start())?;
                    map.serialize_entry("maxItems", count.end())?;
                }
            }
            ReplySchema::Object(properties) => {
                let names: Vec<&str> = properties.iter().map(|(name, _)| *name).collect();
                map.serialize_entry("type", "object")?;
                map.serialize_entry("properties", &Properties(properties))?;
                map.serialize_entry("required", &names)?;
                map.serialize_entry("additionalProperties", &false)?;
            }
        }
        map.end()
    }
}

impl Serialize for Properties<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, schema)| (name, schema)))
    }
}
