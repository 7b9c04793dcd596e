//! Hiring: positions, applications, screening, scheduling, scorecards and decisions.

pub mod application;
pub mod application_lifecycle;
pub mod application_retention;
pub mod application_table;
pub mod appointment;
pub mod attendance;
pub mod availability;
pub mod booking;
pub mod candidate_profile;
pub mod candidate_requests;
pub mod document;
pub mod file_audience;
pub mod intake;
pub mod list_import;
pub mod name_match;
pub mod offer;
pub mod phone;
pub mod pipeline;
pub mod position;
pub mod quote;
pub mod rounds;
pub mod scorecard;
pub mod screening;
pub mod staffing;
pub mod standard_text;
pub mod tasks;
