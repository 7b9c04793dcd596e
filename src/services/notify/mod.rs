//! Emails and webhooks: their templates, and the worker that sends them from the outbox.

mod cancellations;
pub mod emails;
pub mod outbox;
pub mod reminders;
pub mod templates;
