//! The released paths of `greenroom::http`.

pub use self::{router as route, server as serve, state as app};
pub use crate::clients::{
    jwks as outside, llm as chat, notifications as post, oidc as provider,
    transcription as listener,
};
pub use crate::http::connection::local_addresses as interfaces;
pub use crate::http::server::connection_limit as crowd;
pub use crate::notify::outbox as courier;
pub mod connection {
    pub mod local_addresses {
        pub use greenroom_http::connection::local_addresses::{
            primary_address as reached, reachable_addresses as reaching,
        };
    }
}
pub mod oidc {
    pub use greenroom_clients::oidc::OidcClient as SignIn;
}
pub mod router {
    pub use greenroom_http::router::Routes;
}
pub mod server {
    pub use greenroom_http::server::{
        ListenerConfig as Door, ListenerConfig, bind_unix, peer, tcp, unix,
    };
    pub mod connection_limit {
        pub use greenroom_http::server::connection_limit::{
            ConnectionLimiter, ConnectionLimiter as Crowd,
        };
    }
}
pub mod state {
    pub use greenroom_services::app::{
        App, AppParts, AppParts as Parts, SharedApp as Shared, SharedApp,
    };
}
pub mod tls {
    pub use greenroom_http::tls::{
        LocalCaInputs, LocalCaInputs as Site, NodeAddresses, NodeAddresses as Place, ServerTls,
        ServerTls as Tls,
    };
}
