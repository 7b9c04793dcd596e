//! Handlers for accounts, API tokens, search, personal data export and erasure.

pub(crate) mod accounts;
pub(crate) mod api_tokens;
mod corrections;
pub(crate) mod duplicates;
pub(crate) mod issuers;
pub(crate) mod privacy;
pub(crate) mod search;
