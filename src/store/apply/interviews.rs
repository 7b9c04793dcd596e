//! Interviews: the rooms, events, kits, transcripts and pad that practice and hiring share.

pub(super) mod calibrations;
pub(super) mod content_checks;
pub(super) mod interview;
pub(super) mod kits;
pub(super) mod notebook;
pub(super) mod outlines;
pub(super) mod pad;
pub(super) mod room_budgets;
pub(super) mod room_cache;
pub(super) mod room_history;
pub(super) mod rooms;
pub(super) mod shares;
pub(super) mod speakers;
pub(super) mod spoken_language;
pub(super) mod transcript_files;
pub(super) mod transcript_import;
