//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

mod commands;
mod events;
mod frozen;

pub use commands::{Batch, Command, CommandOutcome, Envelope, RecruitingCommand, RoomCommand};
pub use events::{Event, EventKind};
pub use frozen::{NewerVariant, released_only};
