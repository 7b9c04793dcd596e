//! Declares the released shape of a type, so that the type itself can grow.

use std::convert::Infallible;
use std::fmt;

use serde::{Serialize, de::DeserializeOwned};

/// A value has a variant that the released type lacks.
#[derive(Debug, PartialEq, Eq)]
pub struct NewerVariant;

impl fmt::Display for NewerVariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this value is newer than the Rust API of Greenroom 0.3; read it as JSON")
    }
}

impl std::error::Error for NewerVariant {}

impl From<Infallible> for NewerVariant {
    fn from(never: Infallible) -> Self {
        match never {}
    }
}

/// The values that the released type can hold.
pub fn released_only<Current, Released: TryFrom<Current>>(values: Vec<Current>) -> Vec<Released> {
    values.into_iter().filter_map(|value| value.try_into().ok()).collect()
}

/// Converts between two types with the same JSON.
pub(super) fn through_json<T: DeserializeOwned>(value: &impl Serialize) -> Result<T, NewerVariant> {
    serde_json::to_value(value).and_then(serde_json::from_value).map_err(|_| NewerVariant)
}

/// Turns a value, or the error of a result, into its released type. Newer fields are dropped.
pub trait Freeze {
    type Released;

    fn freeze(self) -> Self::Released;
}

impl<T: Freeze> Freeze for Vec<T> {
    type Released = Vec<T::Released>;

    fn freeze(self) -> Self::Released {
        self.into_iter().map(T::freeze).collect()
    }
}

impl<T: Freeze> Freeze for Option<T> {
    type Released = Option<T::Released>;

    fn freeze(self) -> Self::Released {
        self.map(T::freeze)
    }
}

impl<T: Freeze, Other> Freeze for (T, Other) {
    type Released = (T::Released, Other);

    fn freeze(self) -> Self::Released {
        (self.0.freeze(), self.1)
    }
}

impl<T, E: Freeze> Freeze for Result<T, E> {
    type Released = Result<T, E::Released>;

    fn freeze(self) -> Self::Released {
        self.map_err(E::freeze)
    }
}

/// Declares `Released = Current { .. }` with conversions in both directions.
///
/// A new variant of the current type needs no change here. A new field is named after the released
/// ones, as in `Say { text: String; language }`, and is `Default` for released programs.
#[macro_export]
macro_rules! frozen {
    ($(#[$meta:meta])* pub enum $name:ident = $current:ty { $(
        $variant:ident
        $(( $($item:ident: $item_type:ty),* ))?
        $({ $($field:ident: $field_type:ty),* $(,)? $(; $($added:ident),*)? })?,
    )* }) => {
        $(#[$meta])*
        pub enum $name {
            $($variant $(($($item_type),*))? $({ $($field: $field_type),* })?,)*
        }

        impl From<$name> for $current {
            #[inline]
            fn from(released: $name) -> Self {
                match released {$(
                    $name::$variant $(($($item),*))? $({ $($field),* })? => Self::$variant
                        $(($($item.into()),*))?
                        $({ $($field: $field.into(),)* $($($added: Default::default(),)*)? })?,
                )*}
            }
        }

        impl TryFrom<$current> for $name {
            type Error = $crate::compat::NewerVariant;

            #[inline]
            fn try_from(current: $current) -> Result<Self, Self::Error> {
                type Current = $current;
                match current {
                    $(Current::$variant $(($($item),*))? $({ $($field,)* .. })? => Ok(Self::$variant
                        $(($($item.try_into()?),*))? $({ $($field: $field.try_into()?),* })?),)*
                    #[allow(unreachable_patterns, reason = "until the type grows")]
                    _ => Err($crate::compat::NewerVariant),
                }
            }
        }
    };
    ($(#[$meta:meta])* pub struct $name:ident = $current:ty {
        $(pub $field:ident: $field_type:ty),* $(,)? $(; $($added:ident),*)?
    }) => {
        $(#[$meta])*
        pub struct $name {
            $(pub $field: $field_type,)*
        }

        impl From<$name> for $current {
            #[inline]
            fn from(released: $name) -> Self {
                Self { $($field: released.$field.into(),)* $($($added: Default::default(),)*)? }
            }
        }

        impl TryFrom<$current> for $name {
            type Error = $crate::compat::NewerVariant;

            #[inline]
            fn try_from(current: $current) -> Result<Self, Self::Error> {
                Ok(Self { $($field: current.$field.try_into()?,)* })
            }
        }
    };
}

#[cfg(test)]
#[allow(unreachable_pub, reason = "the macro declares public types")]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq)]
    pub enum Step {
        Say { text: String, language: Option<String> },
        Wave,
    }

    #[derive(Debug, PartialEq)]
    pub struct Entry {
        step: Step,
        attempt: u8,
    }

    frozen! { pub enum ReleasedStep = Step { Say { text: String; language }, } }
    frozen! { pub struct ReleasedEntry = Entry { pub step: ReleasedStep; attempt } }

    #[test]
    fn a_released_shape_leaves_out_new_variants_and_defaults_new_fields() {
        let say = |language| Step::Say { text: "Olá".into(), language };
        let entries = [Step::Wave, say(Some("pt".into()))].map(|step| Entry { step, attempt: 2 });
        let released: Vec<ReleasedEntry> = released_only(entries.into());
        let current: Vec<Entry> = released.into_iter().map(Entry::from).collect();
        assert_eq!(current, [Entry { step: say(None), attempt: 0 }]);
    }
}
