//! Routes for booking links and the times that candidates choose.

use greenroom_domain::permission::Permission::{ManageHiring, Public};
use greenroom_http::router::reply::{AddSchema, add_schema};
use greenroom_http::router::{Route, post};

use crate::booking::{links, offer, page, requests, reserve};

/// The request bodies of these routes.
pub(super) const BODIES: &[AddSchema] = &[
    add_schema::<offer::BookingLinksBody>,
    add_schema::<page::BookingTokenBody>,
    add_schema::<reserve::BookingBody>,
    add_schema::<requests::BookingNoteBody>,
    add_schema::<requests::BookingAdjustmentsBody>,
];

pub(super) fn table() -> Vec<Route> {
    let staff = [
        post(
            "/api/v1/positions/{id}/booking-links",
            ManageHiring,
            links::send,
            "Send booking links",
        )
        .takes("BookingLinksBody")
        .in_person(),
        post(
            "/api/v1/positions/{id}/booking-links/preview",
            ManageHiring,
            links::preview,
            "Count the times that booking links would offer",
        )
        .takes("BookingLinksBody")
        .unkeyed("it only reads"),
    ];
    let candidate = [
        post("/api/v1/booking/slots", Public, page::show, "Get a booking link and its free times")
            .takes("BookingTokenBody")
            .unkeyed("it only reads"),
        post("/api/v1/booking", Public, reserve::book, "Book an interview").takes("BookingBody"),
        post("/api/v1/booking/reschedule", Public, reserve::reschedule, "Move a booked interview")
            .takes("BookingBody"),
        post("/api/v1/booking/no-time", Public, requests::other_times, "Ask for other times")
            .takes("BookingNoteBody"),
        post("/api/v1/booking/withdraw", Public, requests::withdraw, "Withdraw an application")
            .takes("BookingNoteBody"),
        post("/api/v1/booking/adjustments", Public, requests::adjust, "Request adjustments")
            .takes("BookingAdjustmentsBody"),
    ];
    staff.into_iter().chain(candidate.map(Route::has_own_credentials)).collect()
}
