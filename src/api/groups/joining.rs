//! How people get into a group: its join page, confirming an address, and a coach's list.

pub(crate) mod account;
pub(crate) mod admission;
pub(crate) mod class_list;
pub(crate) mod confirmation;
pub(crate) mod ended_links;
mod import;
pub(crate) mod invitations;
pub(crate) mod list_check;
