//! Routes for changes to scheduled interviews.

use greenroom_domain::permission::Permission::ManageHiring;
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, get, post};

use crate::hiring::{decision_emails, double_booking};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[add_schema::<decision_emails::DecisionEmailsBody>];

pub(super) fn table() -> Vec<Route> {
    vec![
        get(
            "/api/v1/double-bookings",
            ManageHiring,
            double_booking::check,
            "Check whether people or a room are booked at a time",
        ),
        get(
            "/api/v1/positions/{id}/decision-emails",
            ManageHiring,
            decision_emails::list,
            "Get the decisions on candidates and the emails that they were sent",
        ),
        post(
            "/api/v1/positions/{id}/decision-emails",
            ManageHiring,
            decision_emails::send,
            "Email candidates about a decision",
        )
        .takes("DecisionEmailsBody")
        .in_person(),
    ]
}
