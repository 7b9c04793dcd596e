//! Audio and video calls: a selective forwarding unit (SFU) on one port, for UDP and ICE-TCP.
//!
//! `DESIGN.md` explains the protocol and its limits.
//!
//! **Invariant:** media is forwarded packet by packet and never decoded or stored.
//!
//! **Invariant:** offers and packets are read only in the call process, never in the node's own.

pub mod limits;
pub mod messages;
pub mod reachability;
pub mod turn;

mod active_speaker;
mod congestion;
mod handover;
mod ports;
mod rewriter;
mod statistics;
mod token_bucket;
mod udp_sockets;
mod video_budget;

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
