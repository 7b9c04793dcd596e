//! Audio and video calls: a selective forwarding unit (SFU) on one port, for UDP and ICE-TCP.
//!
//! `DESIGN.md` explains the protocol and its limits.
//!
//! **Invariant:** media is forwarded packet by packet and never decoded or stored.
//!
//! **Invariant:** offers and packets are read only in the call process, never in the node's own.

pub mod limits;
pub mod messages;

mod active_speaker;
mod congestion;
mod ports;
mod rewriter;
mod token_bucket;

mod control;
pub mod negotiation;
mod transport;

mod peer;

mod call;
mod forwarder;
mod ice_tcp;

pub mod call_process;
mod event_loop;

mod seats;
mod server;
mod supervisor;

pub use control::JoinRequest;
pub use messages::JoinError;
pub use server::{CallSeat, MediaOptions, MediaServer};
