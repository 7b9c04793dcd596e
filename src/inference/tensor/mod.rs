//! Numeric kernels, layers and the weights file format that the models share.

#[cfg(target_arch = "x86_64")]
mod int8_kernel;
pub(crate) mod int8_linear;
#[cfg_attr(not(target_arch = "x86_64"), allow(dead_code, reason = "inputs stay floats"))]
mod int8_packed;
#[cfg(target_arch = "x86_64")]
mod integer_kernels;
pub(crate) mod linear;
pub(crate) mod matrix;
mod packed;
pub(crate) mod parallel;
mod projection;
pub(crate) mod safetensors;
pub(crate) mod transformer;
pub(crate) mod vector;
pub(crate) mod weight_loader;
mod weight_memory;
