//! The routes of kits, scorecards, candidates and positions.

use crate::domain::may::Permission::{ManageHiring, ManageKits, Operate, Person, Public, Visit};

use crate::api::hiring::{
    agreement, appointments, calendar, candidates, decisions, deliveries, drafts, evidence,
    fairness, guest_links, guests, positions, record, scorecards, tasks,
};
use crate::api::live::kits;
use crate::http::route::{Route, delete, get, post, put};

pub(super) fn table() -> Vec<Route> {
    let mut table = kit_routes();
    table.extend(scorecard_routes());
    table.extend(candidate_routes());
    table.extend(position_routes());
    table
}

fn kit_routes() -> Vec<Route> {
    vec![
        get("/api/v1/kits", Person, kits::list, "Question kits"),
        post("/api/v1/kits", ManageKits, kits::create, "Add a kit").takes("Kit"),
        post("/api/v1/kits/read", ManageKits, drafts::read, "What a file would become")
            .takes("KitFileBody")
            .unkeyed("it writes nothing"),
        get("/api/v1/kits/{id}", Person, kits::show, "One kit"),
        put("/api/v1/kits/{id}", ManageKits, kits::replace, "Its next version").takes("Kit"),
        delete("/api/v1/kits/{id}", ManageKits, kits::remove, "Delete an unused kit"),
        get("/api/v1/kits/{id}/versions", ManageKits, drafts::versions, "Its versions"),
        get(
            "/api/v1/kits/{id}/changes",
            ManageKits,
            drafts::differences,
            "What two of them differ in",
        ),
        get("/api/v1/kits/{id}/file", ManageKits, drafts::file, "As TOML, YAML or CSV"),
        get("/api/v1/kits/{id}/draft", ManageKits, drafts::show, "What is being written"),
        put("/api/v1/kits/{id}/draft", ManageKits, drafts::save, "Keep it").takes("DraftBody"),
        delete("/api/v1/kits/{id}/draft", ManageKits, drafts::remove, "Give it up"),
    ]
}

fn scorecard_routes() -> Vec<Route> {
    vec![
        get("/api/v1/interviews/{id}/kit", Visit, evidence::kit, "The kit that it was made with"),
        get("/api/v1/interviews/{id}/scorecards", Visit, scorecards::list, "All scorecards"),
        get("/api/v1/interviews/{id}/scorecards/me", Visit, scorecards::own, "The own one"),
        put("/api/v1/interviews/{id}/scorecards/me", Visit, scorecards::draft, "Write on it")
            .takes("CardPatch"),
        post(
            "/api/v1/interviews/{id}/scorecards/me/submit",
            Visit,
            scorecards::submit,
            "Freeze it",
        ),
        post(
            "/api/v1/interviews/{id}/scorecards/me/decline",
            Visit,
            scorecards::decline,
            "Not rate",
        )
        .takes("ReasonBody"),
        post(
            "/api/v1/interviews/{id}/scorecards/me/amendments",
            Visit,
            scorecards::amend,
            "A change of mind",
        )
        .takes("AmendmentBody"),
        post("/api/v1/interviews/{id}/scorecards/open", Visit, scorecards::look, "Look early")
            .takes("ReasonBody")
            .in_person(),
        get("/api/v1/interviews/{id}/analyses", Visit, evidence::list, "The engine's evidence"),
        get("/api/v1/interviews/{id}/decision", Visit, decisions::list, "What was decided"),
        post("/api/v1/interviews/{id}/decision", Visit, decisions::decide, "Decide")
            .takes("DecisionBody")
            .in_person(),
        get("/api/v1/interviews/{id}/contests", Visit, guests::contests, "Contested passages"),
        get("/api/v1/reliability", ManageHiring, agreement::reliability, "How alike people rate"),
        get("/api/v1/me/rating", Person, agreement::own, "The own ratings beside those of others"),
        get("/api/v1/me/tasks", Person, tasks::list, "What waits for me"),
    ]
}

/// The candidate's side of a live interview, and its appointment.
fn candidate_routes() -> Vec<Route> {
    vec![
        get("/api/v1/interviews/{id}/guide", Visit, guests::guide, "What it is, who is there"),
        put("/api/v1/interviews/{id}/adjustments", Visit, guests::adjust, "What one needs")
            .takes("Adjustments"),
        get("/api/v1/interviews/{id}/kept", Visit, guests::kept, "What was kept of oneself"),
        post("/api/v1/interviews/{id}/contests", Visit, guests::contest, "Contest a passage")
            .takes("ContestBody"),
        get("/api/v1/interviews/{id}/demographics", Visit, guests::demographics, "A form apart"),
        put("/api/v1/interviews/{id}/demographics", Visit, guests::describe, "Fill it in")
            .takes("Demographics"),
        get("/api/v1/interviews/{id}/appointment", Visit, appointments::show, "When and where"),
        put("/api/v1/interviews/{id}/appointment", Visit, appointments::replace, "Set or move it")
            .takes("AppointmentBody"),
        get("/api/v1/interviews/{id}/invite.ics", Visit, appointments::file, "For calendars"),
        post(
            "/api/v1/interviews/{id}/members/{person}/link",
            Person,
            guest_links::reissue,
            "Replace a guest's link",
        )
        .in_person(),
        get("/api/v1/me/calendar", Person, calendar::show, "The address of the own calendar"),
        post("/api/v1/me/calendar", Person, calendar::open, "A new address").in_person(),
        delete("/api/v1/me/calendar", Person, calendar::close, "No address any more"),
        get("/api/v1/calendars/{token}", Public, calendar::read, "Somebody's calendar"),
    ]
}

fn position_routes() -> Vec<Route> {
    vec![
        get("/api/v1/positions", ManageHiring, positions::list, "Positions, newest first"),
        post("/api/v1/positions", ManageHiring, positions::create, "Open one")
            .takes("PositionBody"),
        get("/api/v1/positions/{id}", ManageHiring, positions::show, "One, with its candidates"),
        put("/api/v1/positions/{id}", ManageHiring, positions::replace, "Change it")
            .takes("PositionBody"),
        post("/api/v1/positions/{id}/close", ManageHiring, positions::close, "Close it"),
        post("/api/v1/positions/{id}/candidates", ManageHiring, candidates::add, "Add candidates")
            .takes("CandidatesBody"),
        delete(
            "/api/v1/positions/{id}/candidates/{person}",
            ManageHiring,
            candidates::remove,
            "Take one out",
        ),
        get(
            "/api/v1/positions/{id}/candidates/{person}/record",
            ManageHiring,
            record::show,
            "Everything about one, as JSON, CSV or a page",
        ),
        post("/api/v1/positions/{id}/interviews", ManageHiring, appointments::schedule, "Schedule")
            .takes("ScheduleBody"),
        get("/api/v1/interviewers", ManageHiring, positions::interviewers, "Who can interview"),
        get("/api/v1/fairness", ManageHiring, fairness::show, "Rates of selection by group"),
        get("/api/v1/admin/deliveries", Operate, deliveries::log, "What was told outside"),
    ]
}
