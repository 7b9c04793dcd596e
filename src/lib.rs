//! Greenroom: interview rooms with live, explainable intelligence, in one binary.
//!
//! The modules in reading order; each imports only from those above it (`tests/architecture.rs`
//! proves it).

pub mod domain;

pub mod stats;

mod toml_depth;

pub mod insight;

pub mod tables;

pub mod config;
pub mod telemetry;

pub mod kits;

pub mod pool;

mod child_process;

mod tensor;

pub mod speech;

pub mod entailment;

pub mod store;

pub mod documents;

pub mod cluster;

pub mod auth;

pub mod room;

pub mod media;

pub mod export;

pub mod jobs;

pub mod clients;

pub mod http;

pub mod notify;

pub mod api;

pub mod cli;
