//! Parses CVs and job descriptions.

pub(crate) mod job_titles;
pub mod parser;
pub mod profile;
