//! Numeric kernels and the weights file format that the speech and entailment models share.

pub(crate) mod linear;
pub(crate) mod matrix;
#[cfg(target_arch = "x86_64")]
mod packed;
pub(crate) mod safetensors;
pub(crate) mod vector;
