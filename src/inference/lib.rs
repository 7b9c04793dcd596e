//! The local neural models: speech recognition, the content model, and their installation.

pub mod entailment;
pub mod models;
mod released_methods;
pub mod scheduler;
pub mod speech;
mod tensor;
