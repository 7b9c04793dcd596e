//! Installs the content and speech models from the admin's page.
//!
//! **Invariant:** a request names only the kind of model. The URL and the checksums are pinned in
//! `config::models`, and the hub is contacted only after such a request.

pub(crate) mod status;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_cluster::Progress;
use greenroom_config::models::ModelKind;
use greenroom_domain::command::AuditedAction;
use greenroom_domain::refusal::Refusal;
use greenroom_http::audit::record_audit;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::models::download;
use status::{ModelList, ModelStatus};

/// The recommended models, and what each node has.
pub(crate) async fn list(State(app): State<SharedApp>) -> Json<ModelList> {
    let nodes = app.replica.model_reports().await;
    Json(ModelList { items: ModelKind::ALL.map(|kind| ModelStatus::new(kind, &nodes)).into() })
}

/// Starts the download on the leader. The other nodes copy the model from there.
pub(crate) async fn install(
    State(app): State<SharedApp>,
    Path(kind): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<ModelStatus, 202>, ApiError> {
    let kind = ModelKind::ALL.into_iter().find(|known| known.as_str() == kind);
    let kind = kind.ok_or_else(|| Refusal::not_found("kind of model"))?;
    let recommended = kind.recommended();
    let progress = Progress { from_node: None, done_bytes: 0, total_bytes: recommended.bytes };
    let transfer = match app.replica.models().begin(kind, progress) {
        Ok(transfer) => {
            let subject = recommended.name.to_owned();
            record_audit(&app, &write.caller, write.origin(), AuditedAction::ModelInstall, subject)
                .await?;
            Some(transfer)
        }
        Err(Progress { from_node: None, .. }) => None,
        Err(Progress { from_node: Some(node), .. }) => {
            let why = format!("a model is being copied from node {node}; try again afterwards");
            return Err(Refusal::conflict(why).into());
        }
    };
    // Read first: a download that fails at once would leave the response without its progress.
    let status = ModelStatus::new(kind, &app.replica.model_reports().await);
    if let Some(transfer) = transfer {
        download::start(app.clone(), kind, transfer);
    }
    Ok(Reply::new(status))
}
