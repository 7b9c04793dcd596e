//! Accounts: people, sessions, sign-in, the directory and tokens.

pub(crate) mod auth;
pub(crate) mod forgot_password;
pub(crate) mod me;
pub(crate) mod password_reset;
pub(crate) mod people;
pub(crate) mod second_account;
