//! The claims of an access token.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use serde::{Deserialize, Serialize};

/// The claims of an access token.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claims {
    /// The cluster that signed it.
    pub iss: String,
    /// [`AUDIENCE`](crate::access_token::AUDIENCE), unless it is a visit to one interview.
    pub aud: String,
    /// The person.
    pub sub: PersonId,
    /// The session; revoking it invalidates the token.
    pub sid: SessionId,
    /// The role at signing; the state has the current one.
    pub role: Role,
    /// The issue time, in Unix seconds.
    pub iat: i64,
    /// The expiry, in Unix seconds.
    pub exp: i64,
    /// The token's unique id.
    pub jti: String,
    /// The only interview that it opens.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub interview: Option<InterviewId>,
}
