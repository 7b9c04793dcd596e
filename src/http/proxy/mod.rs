//! The cluster proxy: forwards requests and WebSockets to the leader.

pub mod forward;
pub(crate) mod peer_connections;
pub mod websocket_tunnel;
