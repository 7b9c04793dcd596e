//! What is known about a client's connection: its IP address, protocol and proxies.

pub mod client_ip;
pub(crate) mod forwarding_headers;
pub mod info;
pub mod local_addresses;
pub mod request_info;
