//! Accounts: people, sessions, sign-in, the directory and tokens.

pub mod address;
pub mod directory;
pub mod identity;
pub mod person;
pub mod sign_in_method;
pub mod sign_in_policy;
pub mod user_agent;
