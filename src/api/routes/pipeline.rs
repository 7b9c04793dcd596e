//! Routes for a position's pipeline.

use greenroom_domain::permission::Permission::ManageHiring;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, put};

use crate::hiring::positions::{self, export, pipeline, plan, status};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] =
    &[add_schema::<status::CandidateStatusBody>, add_schema::<plan::KitVersionBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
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
            "Mark candidates as rejected, withdrawn or no-show, or reinstate them",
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
    ]
}
