//! What this node has noticed that an admin should change.

use axum::Json;
use axum::extract::{Query, State};
use serde_json::Value;

use crate::http::app::Shared;
use crate::http::error::Error;
use crate::http::notices::Notice;
use crate::http::paging::Paging;

use super::calibrations;

pub(crate) async fn show(
    State(app): State<Shared>,
    Query(paging): Query<Paging>,
) -> Result<Json<Value>, Error> {
    let mut notices = app.notices.all(app.public_url.as_deref());
    if calibrations::replaced(&app).await?.is_some() {
        notices.push(Notice {
            code: "calibration.replaced",
            what: "The upgrade changed the active calibration: new scores are not comparable with \
                earlier ones. Compare the calibrations and activate one.",
            fix: calibrations::activate_newest(),
        });
    }
    Ok(Json(paging.part_of(&notices)?))
}
