//! Handlers for the mail server, email templates and password resets.

pub(crate) mod password_reset;
pub(crate) mod server;
pub(crate) mod templates;
