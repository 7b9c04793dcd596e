//! Handlers for the mail server, email templates, password resets and readers' time zones.

pub(crate) mod server;
mod template_preview;
pub(crate) mod templates;
pub(crate) mod time_zone;
