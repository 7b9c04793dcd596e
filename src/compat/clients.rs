//! The released paths of `greenroom::clients`.

pub mod jwks {
    pub use greenroom_clients::jwks::{ExternalIssuers, ExternalIssuers as Outside};
}
pub mod llm {
    pub use greenroom_clients::llm::{
        LlmClient as Chat, LlmClient, LlmEndpoint as Endpoint, LlmEndpoint,
    };
}
pub mod notifications {
    pub use greenroom_clients::notifications::{Notifier, Notifier as Post};
}
pub mod oidc {
    pub use greenroom_clients::oidc::{OidcClient, OidcClient as SignIn};
}
pub mod transcription {
    pub use greenroom_clients::transcription::http_sender as way_out;
}
