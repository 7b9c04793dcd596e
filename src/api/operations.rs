//! Operations: the cluster, backups, mail, retention, erasure and audit.

pub(crate) mod audit;
pub(crate) mod backups;
pub(crate) mod calibrations;
pub(crate) mod certificate;
pub(crate) mod clock;
pub(crate) mod cluster;
pub(crate) mod config_warnings;
pub(crate) mod consent_texts;
pub(crate) mod damaged_files;
pub(crate) mod doctor;
pub(crate) mod ended_links;
pub(crate) mod features;
pub(crate) mod health;
pub(crate) mod legacy_import;
pub(crate) mod mail;
pub(crate) mod metrics_history;
pub(crate) mod models;
pub(crate) mod offsite;
pub(crate) mod overview;
pub(crate) mod purpose;
pub(crate) mod rate_limits;
pub(crate) mod retention;
pub(crate) mod services;
mod sign_in_notices;
pub(crate) mod signing_keys;
pub(crate) mod stats;
pub(crate) mod upgrade;
