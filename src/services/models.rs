//! Installs models on this node.

pub mod download;
