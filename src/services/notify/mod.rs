//! Emails and webhooks: their templates, and the worker that sends them from the outbox.

mod booking_link;
mod cancellations;
pub mod emails;
pub mod group_invitations;
pub mod mail_server;
pub mod outbox;
pub mod reminders;
pub mod sealed_queue;
pub mod send_gate;
pub mod templates;
mod unsent;
