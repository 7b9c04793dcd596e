//! Routes for candidate profiles and search.

use greenroom_domain::candidate_profile::CandidateDetailsPatch;
use greenroom_domain::limit;
use greenroom_domain::permission::Permission::{ManageHiring, Person, Visit};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, delete, get, patch, post, put};

use crate::hiring::candidate_profile::{self, comments, cv};
use crate::people::search;

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] =
    &[add_schema::<CandidateDetailsPatch>, add_schema::<comments::CandidateCommentBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/search", Person, search::search, "Search candidates, positions and people"),
        get("/api/v1/candidates/{id}", Person, candidate_profile::show, "Get a candidate"),
        patch(
            "/api/v1/candidates/{id}",
            ManageHiring,
            candidate_profile::update,
            "Update a candidate's details",
        )
        .takes("CandidateDetailsPatch"),
        get("/api/v1/candidates/{id}/cv", Person, cv::download, "Download a candidate's CV"),
        put("/api/v1/candidates/{id}/cv", ManageHiring, cv::upload, "Upload a candidate's CV")
            .takes_file(limit::CV_FILE_BYTES_MAX),
        delete("/api/v1/candidates/{id}/cv", ManageHiring, cv::remove, "Delete a candidate's CV")
            .in_person(),
        post("/api/v1/candidates/{id}/comments", ManageHiring, comments::add, "Add a comment")
            .takes("CandidateCommentBody"),
        delete(
            "/api/v1/candidates/{id}/comments/{comment}",
            ManageHiring,
            comments::remove,
            "Delete a comment",
        )
        .in_person(),
        get("/api/v1/interviews/{id}/cv", Visit, cv::in_interview, "Read the candidate's CV"),
        put(
            "/api/v1/interviews/{id}/cv",
            Visit,
            cv::upload_own,
            "Send your CV to the interviewers",
        )
        .takes_file(limit::CV_FILE_BYTES_MAX),
    ]
}
