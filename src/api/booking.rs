//! Self-scheduling: staff send booking links, and candidates choose their time.

mod access;
pub(super) mod links;
pub(super) mod offer;
pub(super) mod page;
pub(super) mod requests;
pub(super) mod reserve;
