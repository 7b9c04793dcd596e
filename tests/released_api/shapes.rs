//! Matches every released enum exhaustively, builds every released struct and calls the released
//! functions. Nothing here runs: if a shape changes, this file stops compiling.
//!
//! `T` is the type under test. `_` stands for a type that the list does not name.

#![allow(dead_code, clippy::all, reason = "compiling the generated list is the check")]

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{Debug, Display};
use std::hash::Hash;
use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom::store::query::Connection;
use greenroom::*;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use uuid::Uuid;

fn any<T>() -> T {
    unreachable!("the checks are only compiled")
}

/// An enum has these variants and no others.
macro_rules! variants {
    ($($name:ident $(($($item:ty),*))? $({ $($field:ident: $type:ty),* })?),*) => {
        fn variants(value: T) -> T {
            match value {$(
                T::$name { .. } => T::$name
                    $(($(any::<$item>()),*))? $({ $($field: any::<$type>()),* })?,
            )*}
        }
    };
}

/// A struct has these fields and no others.
macro_rules! literal {
    ($($field:tt: $type:ty),*) => {
        fn literal() -> T {
            T { $($field: any::<$type>()),* }
        }
    };
}

/// A struct that no program can build has at least these fields.
macro_rules! fields {
    ($($field:tt: $type:ty),*) => {
        fn fields(value: &T) {
            $(let _: &$type = &value.$field;)*
        }
    };
}

macro_rules! traits {
    ($($bounds:tt)*) => {
        fn traits() where T: $($bounds)* {}
    };
}

macro_rules! calls {
    ($($($path:ident)::+($($argument:ty),*) $(.$wait:tt)? -> $result:ty;)*) => {$(
        const _: () = {
            async fn call() {
                let _: $result = $($path)::+($(any::<$argument>()),*)$(.$wait)?;
            }
        };
    )*};
}

include!("../golden/releases/1bb0385-shapes.in");
include!("../golden/releases/ab7f547-methods.in");
include!("../golden/releases/7ccacb4-methods.in");
include!("../golden/releases/c755813-methods.in");
