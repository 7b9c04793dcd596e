//! Routes for a position's pipeline.

use greenroom_domain::permission::Permission::ManageHiring;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, post, put};

use crate::hiring::funnel;
use crate::hiring::positions::{self, export, pipeline, plan, status};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] =
    &[add_schema::<status::CandidateStatusBody>, add_schema::<plan::KitVersionBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get("/api/v1/funnel", ManageHiring, funnel::show, "Get the hiring funnel"),
        get(
            "/api/v1/positions/{id}/pipeline",
            ManageHiring,
            pipeline::list,
            "List a position's candidates by stage",
        ),
        put(
            "/api/v1/positions/{id}/pipeline/status",
            ManageHiring,
            status::set,
            "Set the status of candidates, such as rejected or hired, or clear it",
        )
        .takes("CandidateStatusBody")
        .in_person(),
        get(
            "/api/v1/positions/{id}/export",
            ManageHiring,
            export::download,
            "Export a position's candidates as a spreadsheet",
        ),
        put(
            "/api/v1/positions/{id}/kits/{kit}",
            ManageHiring,
            positions::adopt_kit,
            "Adopt a kit's newest version for future interviews",
        )
        .takes("KitVersionBody"),
        post("/api/v1/positions/{id}/reopen", ManageHiring, positions::reopen, "Reopen a position"),
    ]
}
