//! Interviews: the rooms, events, kits, transcripts and pad that practice and hiring share.

pub mod analysis;
pub mod band;
pub mod code_run;
pub mod content_check;
pub mod content_detail;
pub mod event;
pub mod interview;
pub mod kit;
pub mod llm_coaching;
pub mod notebook;
pub mod outline;
pub mod pad;
pub mod room;
pub mod room_rules;
pub mod speakers;
pub mod spoken_language;
