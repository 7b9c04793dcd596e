//! The HTTP API: the route table and the handlers, grouped by area.
//!
//! **Invariant:** every route is listed in `routes::table` with the permission that it needs. The
//! router and the OpenAPI document are generated from that table.

mod admin;
pub(crate) mod auth;
mod availability;
mod booking;
mod calls;
mod colleague;
mod content;
mod cv_upload;
mod document_change;
mod files;
mod groups;
mod hiring;
mod intake;
mod interview_context;
mod interviews;
mod job_ads;
mod joining;
pub(crate) mod kits;
mod language;
mod mail;
mod me;
pub(crate) mod models;
mod outline;
mod pad;
mod page_language;
mod people;
mod people_list;
pub mod practice;
mod recording_import;
mod rename_limit;
mod services;
mod spreadsheet;
mod staffing;
mod tasks;
mod transcript_import;
pub(crate) mod ws;

pub mod assets;
mod docs;
pub mod openapi;
mod routes;
pub mod speech;

use std::sync::LazyLock;

pub use admin::overview::alerts::watch as watch_system;
use greenroom_http::router::{self, Routes};
use greenroom_services::app::SharedApp;
pub use practice::questions::refresh::warm_question_indexes;

/// Builds the router for the API and the web app.
pub fn router(app: &SharedApp) -> Routes {
    app.built_in_document.get_or_init(|| LazyLock::new(openapi::document));
    router::router(app, routes::table(), axum::routing::any(intake::job_posting::serve))
}
