//! Accounts: people, sessions, sign-in, the directory and tokens.

pub mod access_policy;
pub mod account_emails;
pub mod address;
pub mod applicant_name;
pub mod applicant_record;
pub(super) mod best_matches;
pub mod directory;
pub mod identity;
pub mod password_request;
pub mod person;
pub mod person_index;
pub mod person_search;
pub(super) mod private_data;
pub mod private_work;
pub mod same_person;
pub mod shared_mailbox;
pub mod sign_in_method;
pub mod sign_in_policy;
pub mod tokens_and_keys;
pub mod totp;
pub mod user_agent;
