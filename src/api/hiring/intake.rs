//! Handlers for application pages, imported CVs and the list of candidates.

pub(crate) mod applications;
mod budgets;
pub(crate) mod candidate_list;
pub(crate) mod careers_page;
pub(crate) mod cv_import;
pub(crate) mod description_preview;
pub(crate) mod job_posting;
pub(crate) mod legal;
mod link_email;
mod notice;
pub(crate) mod openings;
pub(crate) mod own_application;
pub(crate) mod page;
mod prose;
mod retention_notice;
