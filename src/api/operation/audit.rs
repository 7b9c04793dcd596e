//! The audit log, for admins and the operator.

use axum::Json;
use axum::extract::{Query, State};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::domain::limit;
use crate::domain::refusal::Refusal;
use crate::http::app::Shared;
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::store::query::{self, audit};

/// Which rows.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct AuditQuery {
    limit: Option<usize>,
    /// Before this one, the newest first.
    cursor: Option<i64>,
    /// Behind this one, in order: for whoever follows the log.
    after: Option<i64>,
    /// Only of this kind.
    action: Option<String>,
}

/// Rows: the newest first, or with `after` in their order.
pub(crate) async fn show(
    State(app): State<Shared>,
    caller: Caller,
    Query(wanted): Query<AuditQuery>,
) -> Result<Json<Value>, Error> {
    let viewer = caller.person_id();
    let most = match wanted.limit {
        Some(0) => return Err(Refusal::field("limit", "must be at least 1").into()),
        Some(most) => most.min(limit::AUDIT_PAGE_ITEMS_MAX),
        None => limit::PAGE_ITEMS,
    };
    let read = move |db: &query::Connection| match wanted.after {
        Some(after) => audit::entries(db, after, most),
        None => {
            let before = wanted.cursor.unwrap_or(i64::MAX);
            audit::newest(db, before, wanted.action.as_deref(), most)
        }
    };
    let read = move |db: &query::Connection| {
        let entries = read(db)?;
        let full = entries.len() == most;
        let next = entries.last().filter(|_| full).map(|entry| entry.seq.to_string());
        let mut items = Vec::with_capacity(entries.len());
        let hidden = viewer.map(|id| query::applicant::hidden_interviews(db, id)).transpose()?;
        let hidden = hidden.unwrap_or_default();
        for entry in entries {
            // The row stays, or the hash chain could not be verified; it has ids and no words.
            let is_hidden = entry.subject.parse().is_ok_and(|id| hidden.contains(&id));
            let mut item = json!(entry);
            // Words cannot be erased from a chain of hashes, so they lie beside it.
            if let Some(reason) = query::scorecard::why_early(db, &entry)?.filter(|_| !is_hidden) {
                item["reason"] = json!(reason);
            }
            items.push(item);
        }
        Ok((items, next))
    };
    let (items, next) = app.replica.read(read).await?;
    Ok(Json(json!({"items": items, "next": next})))
}
