//! Backups, for admins and the operator: one to take away, and those that the node keeps.

use std::time::Duration;

use axum::Json;
use axum::extract::{Query, State};
use axum::http::{Extensions, StatusCode, header};
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};

use crate::cluster::Seat;
use crate::domain::command::Witnessed;
use crate::domain::limit;
use crate::domain::refusal::Refusal;
use crate::jobs::backup::NotMade;
use crate::store::backup::shelf::Kept;

use crate::http::app::Shared;
use crate::http::body::{self, Empty, Write};
use crate::http::caller::Caller;
use crate::http::download::stream_of;
use crate::http::error::Error;
use crate::http::paging::Paging;
use crate::http::witness::witness;

/// The state of this node as it is now, as a file.
pub(crate) async fn download(
    State(app): State<Shared>,
    caller: Caller,
    extensions: Extensions,
) -> Result<Response, Error> {
    // First, so that a refused download leaves no audit row.
    let draft = app.backups.draft().await?;
    // Only who leads can write it down; any node gives its backup, even one that is cut off.
    if app.replica.seat() == Seat::Here {
        let (what, node) = (Witnessed::BackupDownload, app.replica.status().node);
        witness(&app, &caller, &extensions, what, format!("node {node}")).await?;
    }
    let (bytes, at) = (draft.bytes(), draft.manifest().created_at);
    // It holds every key: that it was taken has to be seen somewhere.
    tracing::warn!(by = caller.scope().unwrap_or_default(), bytes, "a backup is being downloaded");
    let name = format!("greenroom-{}.backup", at.to_string().replace(':', "-"));
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, bytes.to_string()),
        (header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")),
        (header::CACHE_CONTROL, "no-store".to_owned()),
    ];
    Ok((headers, stream_of(draft.into_reader())).into_response())
}

/// The scheduled backups of this node.
pub(crate) async fn list(
    State(app): State<Shared>,
    Query(paging): Query<Paging>,
) -> Result<Json<Value>, Error> {
    let items: Vec<Value> = app.backups.list().await?.iter().map(view).collect();
    let mut list = paging.part_of(&items)?;
    list["dir"] = json!(app.backups.folder());
    Ok(Json(list))
}

/// One more of them, now.
pub(crate) async fn create(
    State(app): State<Shared>,
    mut write: Write<Empty>,
) -> Result<Response, Error> {
    let (asked, flight) = (write.key_name(), write.take_flight());
    // It goes on when the caller has gone, and holds the key until it is done.
    let work = tokio::spawn(async move {
        let _flight = flight;
        let again = match &asked {
            Some(asked) => app.backups.asked_before(asked).await?,
            None => None,
        };
        let replayed = again.is_some();
        let make = async || {
            let kept = match again {
                Some(kept) => kept,
                None => app.backups.make(asked).await?,
            };
            Ok(view(&kept))
        };
        let lasts = Duration::from_millis(limit::IDEMPOTENCY_MS.unsigned_abs());
        let (body, known) = write.pass(&app, lasts, make).await?;
        Ok(body::answer(StatusCode::CREATED, Json(body), replayed || known))
    });
    work.await.map_err(|e| crate::store::Fault::new("a backup did not come to its end", e))?
}

fn view(kept: &Kept) -> Value {
    json!({
        "file": kept.file,
        "path": kept.path,
        "created_at": kept.created_at,
        "bytes": kept.bytes,
        "verified": kept.verified,
    })
}

impl From<NotMade> for Error {
    fn from(why: NotMade) -> Error {
        match why {
            NotMade::Busy | NotMade::Scrubbing | NotMade::NoRoom { .. } => {
                Refusal::conflict(why.to_string()).into()
            }
            NotMade::Unverified { .. } => Error::Fault(crate::store::Fault::plain(why.to_string())),
            NotMade::Fault(fault) => Error::Fault(fault),
        }
    }
}
