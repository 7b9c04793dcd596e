//! Real-time rooms: the protocol, the hub, one loop per room, members and resume.
//!
//! The module is transport-independent: `api::interviews::ws` carries the frames.
//! `DESIGN.md` beside this file gives the reasons.

pub mod protocol;

pub mod view;

pub mod analysis_pool;
pub mod attempts;
pub mod build_command;
pub mod calibrations;
pub mod earlier_answers;
pub mod rubrics;

mod connections;
mod edit_queue;
mod event_buffer;
mod event_replay;
mod live_feedback;
mod registry;
mod task;
mod task_messages;

pub mod disconnect;
pub mod frame_rate_limit;
pub mod hub;
pub mod send_queue;
pub mod speech_channel;
