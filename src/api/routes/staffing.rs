//! Routes for changes of staff.

use greenroom_domain::permission::Permission::{ManageHiring, ManagePeople, Person, Visit};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, post, put};

use crate::staffing::{handover, owner, substitutes};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<owner::PositionOwnerBody>,
    add_schema::<handover::HandoverBody>,
    add_schema::<substitutes::AttendanceBody>,
    add_schema::<substitutes::SubstituteBody>,
];

pub(super) fn table() -> Vec<Route> {
    const OWNER: &str = "/api/v1/positions/{id}/owner";
    const HANDOVER: &str = "/api/v1/people/{id}/handover";
    const ATTENDANCE: &str = "/api/v1/interviews/{id}/attendance";
    const SUBSTITUTES: &str = "/api/v1/interviews/{id}/substitutes";
    vec![
        get(OWNER, ManageHiring, owner::show, "Get who is responsible for a position"),
        put(OWNER, ManageHiring, owner::replace, "Change a position's owner")
            .takes("PositionOwnerBody")
            .in_person(),
        get(HANDOVER, ManagePeople, handover::show, "List the work that depends on a person"),
        post(HANDOVER, ManagePeople, handover::hand_over, "Hand over a person's work")
            .takes("HandoverBody")
            .in_person(),
        get(ATTENDANCE, Visit, substitutes::attendance, "Get whether you declined an interview"),
        put(ATTENDANCE, Visit, substitutes::decline, "Decline an interview, or undo that")
            .takes("AttendanceBody"),
        get(SUBSTITUTES, Person, substitutes::list, "List who could take over an interview"),
        post(SUBSTITUTES, Person, substitutes::substitute, "Replace an interviewer")
            .takes("SubstituteBody"),
    ]
}
