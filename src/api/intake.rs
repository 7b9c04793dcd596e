//! Handlers for application pages, imported CVs and the list of candidates.

pub(crate) mod applications;
pub(crate) mod candidate_list;
pub(crate) mod cv_import;
pub(crate) mod job_posting;
mod link_email;
pub(crate) mod openings;
pub(crate) mod page;
mod snippet;
mod upload;
