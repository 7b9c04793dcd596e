//! Self-scheduling: staff send booking links, and candidates choose their time.

mod access;
pub(crate) mod links;
pub(super) mod offer;
pub(crate) mod page;
pub(crate) mod requests;
pub(crate) mod reserve;
