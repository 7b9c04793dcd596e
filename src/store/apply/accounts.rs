//! Accounts: people, sessions, sign-in, the directory and tokens.

pub(super) mod access_policies;
pub(super) mod account_emails;
pub(super) mod address;
pub(super) mod applicant_name;
pub(super) mod credentials;
pub(super) mod directory;
pub(super) mod people;
pub(super) mod sign_in_methods;
pub(super) mod sign_in_policy;
pub(super) mod tokens_and_keys;
