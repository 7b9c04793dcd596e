//! Uploaded files, as practice and hiring both need them: their names, their text and their bytes.

pub(crate) mod file_name;
pub(crate) mod storage;
pub mod text;
