//! The Rust paths of the releases, each mapped to today's item. Never remove one, and add none:
//! `tests/it/releases/paths.rs` imports them all, and `tests/released_api` fixes their shapes.
//!
//! A type that has to grow is exported as a frozen copy, from the `compat` module of its crate.

#![allow(missing_docs, reason = "the items are documented where they are defined")]

mod adapters;
mod entry_points;
mod older_schemas;
mod people_csv;
mod queries;
mod refusals;
mod uploads;

pub mod api;
pub mod auth;
pub mod cli;
pub mod clients;
pub mod cluster;
pub mod config;
pub mod documents;
pub mod domain;
pub mod entailment;
pub mod export;
pub mod http;
pub mod insight;
pub mod jobs;
pub mod kits;
pub mod media;
pub mod notify;
pub mod pool;
pub mod room;
pub mod speech;
pub mod stats;
pub mod store;
pub mod tables;
pub mod telemetry;
