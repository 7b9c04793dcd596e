//! Handlers for the caller's account, practice context and parsed CV.

pub(crate) mod account;
pub(crate) mod sign_in_methods;
