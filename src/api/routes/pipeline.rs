//! Routes for a position's pipeline.

use greenroom_domain::permission::Permission::{CreateLive, ManageHiring};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, post, put};

use crate::hiring::positions::{self, closing, export, moves, pipeline, plan, status};
use crate::hiring::{agenda, funnel};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<status::CandidateStatusBody>,
    add_schema::<plan::KitVersionBody>,
    add_schema::<moves::RoundChangeBody>,
    add_schema::<closing::ClosingBody>,
];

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
        post(
            "/api/v1/positions/{id}/pipeline/move",
            ManageHiring,
            moves::move_to,
            "Move candidates to a round",
        )
        .takes("RoundChangeBody")
        .in_person(),
        post(
            "/api/v1/positions/{id}/pipeline/skip",
            ManageHiring,
            moves::skip,
            "Let candidates skip a round",
        )
        .takes("RoundChangeBody")
        .in_person(),
        get(
            "/api/v1/positions/{id}/closing",
            ManageHiring,
            closing::show,
            "List the candidates whom closing a position affects",
        ),
        post(
            "/api/v1/positions/{id}/closing",
            ManageHiring,
            closing::conclude,
            "Close a position, and reject and email its active candidates",
        )
        .takes("ClosingBody")
        .in_person(),
        get("/api/v1/agenda", CreateLive, agenda::list, "List the interviews of a period"),
    ]
}
