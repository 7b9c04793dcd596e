//! Stable keys and arguments of errors, with which a client words them in its own language.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The characters of a text argument. It may quote the request, which can have megabytes.
const TEXT_CHARS_MAX: usize = 300;

/// The items of a list argument: more than anyone reads in one sentence.
const ITEMS_MAX: usize = 30;

macro_rules! error_keys {
    ($($variant:ident $({ $($argument:ident: $kind:ty),* })? = $key:literal,)*) => {
        /// What is wrong. `Invalid` is for mistakes that only an API client can make.
        #[derive(Clone, Debug, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the message catalogue words each key")]
        pub enum ErrorKey {
            $($variant $({ $($argument: $kind),* })?,)*
        }

        impl From<ErrorKey> for super::Reason {
            fn from(key: ErrorKey) -> Self {
                match key {$(
                    ErrorKey::$variant $({ $($argument),* })? => {
                        Self::new($key) $($(.with(stringify!($argument), $argument.into()))*)?
                    }
                )*}
            }
        }

        #[cfg(test)]
        pub(super) const ALL: &[(&str, &[&str])] =
            &[$(($key, &[$($(stringify!($argument)),*)?]),)*];
    };
}

mod keys;

pub use keys::ErrorKey;

impl ErrorKey {
    /// For a text over a limit in bytes. People count characters, so `max` is how many of them fit.
    pub fn over_bytes(text: &str, bytes_max: usize) -> ErrorKey {
        ErrorKey::TooLong { max: text[..text.floor_char_boundary(bytes_max)].chars().count() }
    }

    /// For a name that is none of the `known` ones.
    pub fn unknown_name(name: &str, known: &[&str]) -> ErrorKey {
        let known = known.iter().map(|one| (*one).to_owned()).collect();
        ErrorKey::UnknownName { name: name.to_owned(), known }
    }

    /// Pairs the key with its English text.
    pub fn explain(self, detail: impl Into<String>) -> Explanation {
        Explanation { detail: detail.into(), reason: self.into() }
    }
}

/// An error or warning that belongs to no field, such as one about a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Explanation {
    /// The cause and the next step, in English.
    pub detail: String,
    /// Its key and arguments.
    #[serde(flatten)]
    pub reason: Reason,
}

/// A key with its arguments, as it is sent. A node passes on keys that it does not know.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Reason {
    /// A stable name for what is wrong, such as `too_long`.
    pub key: String,
    /// The values that a message for this key needs, such as `max`.
    pub args: BTreeMap<String, ErrorArgument>,
}

impl Reason {
    fn new(key: &str) -> Reason {
        Reason { key: key.to_owned(), args: BTreeMap::new() }
    }

    fn with(mut self, name: &str, value: ErrorArgument) -> Reason {
        self.args.insert(name.to_owned(), value);
        self
    }
}

/// A value in an error message. A text or list that was shortened ends with an ellipsis.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum ErrorArgument {
    /// A count or a limit.
    Number(usize),
    /// A code, or the user's own text.
    Text(String),
    /// Several texts.
    List(Vec<String>),
}

impl From<usize> for ErrorArgument {
    fn from(number: usize) -> Self {
        Self::Number(number)
    }
}

impl From<String> for ErrorArgument {
    fn from(text: String) -> Self {
        Self::Text(shortened(text))
    }
}

impl From<Vec<String>> for ErrorArgument {
    fn from(items: Vec<String>) -> Self {
        let more = (items.len() > ITEMS_MAX).then(|| "…".to_owned());
        Self::List(items.into_iter().take(ITEMS_MAX).map(shortened).chain(more).collect())
    }
}

fn shortened(text: String) -> String {
    match text.char_indices().nth(TEXT_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::{Value, json};

    use super::*;
    use crate::refusal::FieldError;

    /// In ICU MessageFormat, nested braces alternate between arguments and their branches.
    fn arguments(message: &str) -> BTreeSet<&str> {
        let (mut names, mut is_in_argument) = (BTreeSet::new(), false);
        for (at, brace) in message.match_indices(['{', '}']) {
            if brace == "{" && !is_in_argument {
                names.extend(message[at + 1..].split([',', '}']).next());
            }
            is_in_argument = !is_in_argument;
        }
        names
    }

    #[test]
    #[allow(clippy::disallowed_methods, reason = "embedded, each edit would recompile the test")]
    fn the_web_catalogue_has_the_same_keys_and_arguments() {
        let path = concat!(env!("CARGO_WORKSPACE_DIR"), "/assets/web/messages/en/fieldErrors.json");
        let file = std::fs::read_to_string(path).unwrap();
        let file: Value = serde_json::from_str(&file).unwrap();
        let mut messages = file["fieldErrors"].as_object().unwrap().clone();
        for (key, names) in keys::ALL {
            let message = messages.remove(*key);
            let used = message.as_ref().and_then(Value::as_str).map(arguments);
            assert_eq!(used, Some(names.iter().copied().collect()), "{key}");
        }
        assert!(messages.is_empty(), "messages without a key: {messages:?}");
    }

    #[test]
    fn errors_of_older_and_newer_nodes_are_read() {
        let read = |sent: &Value| json!(FieldError::deserialize(sent).unwrap());
        let older = read(&json!({"field": "name", "detail": "is odd"}));
        assert_eq!((&older["key"], &older["args"]), (&json!("invalid"), &json!({})));
        let newer = json!({"field": "name", "detail": "is odd", "key": "odd", "args": {"n": 3}});
        assert_eq!(read(&newer), newer);
    }

    #[test]
    fn a_limit_in_bytes_is_reported_in_characters() {
        assert_eq!(ErrorKey::over_bytes("Größe", 5), ErrorKey::TooLong { max: 3 });
    }

    #[test]
    fn a_long_argument_is_shortened_visibly() {
        let expected = format!("{}…", "é".repeat(TEXT_CHARS_MAX));
        assert_eq!(ErrorArgument::from("é".repeat(9_000)), ErrorArgument::Text(expected));
    }
}
