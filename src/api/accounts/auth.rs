//! Routes for first-run setup, signing in and out, invitations and single sign-on.

pub(crate) mod account_security;
pub(crate) mod cookies;
pub(crate) mod invite;
pub(crate) mod ldap;
pub(crate) mod link;
pub(crate) mod oidc;
pub(crate) mod session;
pub(crate) mod setup;
pub(crate) mod sign_in;
pub(crate) mod sign_in_policy;
pub(crate) mod sign_on;
