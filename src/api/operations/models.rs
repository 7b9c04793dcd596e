//! Installs the content, speech and voice models from the admin's page.
//!
//! **Invariant:** a request names only the kind and size of model. The URL and the checksums are
//! pinned in `config::models`, and the hub is contacted only after such a request.

pub(crate) mod choice;
pub(crate) mod status;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_cluster::{NodeModels, Progress};
use greenroom_config::models::{Deployment, ModelKind, PinnedModel};
use greenroom_domain::command::AuditedAction;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::refusal::Refusal;
use greenroom_http::audit::record_audit;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::content;
use greenroom_services::models::download;
use serde::Deserialize;
use status::{ModelList, ModelStatus};
use utoipa::ToSchema;

/// Which model to download.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct InstallModelBody {
    /// The `size` of one of the kind's `choices`. The default is the recommended one.
    size: Option<String>,
}

/// The recommended models, and what each node has.
pub(crate) async fn list(State(app): State<SharedApp>) -> Result<Json<ModelList>, ApiError> {
    let nodes = app.replica.model_reports().await;
    let items = ModelKind::ALL.map(|kind| ModelStatus::new(kind, &nodes, app.speech.language()));
    let answers_waiting = content::answers_waiting(&app).await?;
    Ok(Json(ModelList { items: items.into(), answers_waiting }))
}

/// Starts the download on the leader. The other nodes copy the model from there.
pub(crate) async fn install(
    State(app): State<SharedApp>,
    Path(kind): Path<String>,
    write: WriteRequest<InstallModelBody>,
) -> Result<Reply<ModelStatus, 202>, ApiError> {
    let kind = ModelKind::ALL.into_iter().find(|known| known.as_str() == kind);
    let kind = kind.ok_or_else(|| Refusal::not_found("kind of model"))?;
    let size = write.body.size.as_deref();
    let pinned = choose(&app, kind, size).await?;
    let progress = Progress { from_node: None, done_bytes: 0, total_bytes: pinned.bytes() };
    let transfer = match app.replica.models().begin(kind, progress) {
        Ok(transfer) => {
            let subject = pinned.main.name.to_owned();
            record_audit(&app, &write.caller, write.origin(), AuditedAction::ModelInstall, subject)
                .await?;
            Some(transfer)
        }
        Err(Progress { from_node: None, total_bytes, .. })
            if size.is_some() && total_bytes != pinned.bytes() =>
        {
            let why = "a model of another size is being downloaded; try again afterwards";
            return Err(Refusal::conflict(why).into());
        }
        Err(Progress { from_node: None, .. }) => None,
        Err(Progress { from_node: Some(node), .. }) => {
            let why = format!("a model is being copied from node {node}; try again afterwards");
            return Err(Refusal::conflict(why).into());
        }
    };
    // Read first: a download that fails at once would leave the response without its progress.
    let status = ModelStatus::new(kind, &app.replica.model_reports().await, app.speech.language());
    if let Some(transfer) = transfer {
        download::start(app.clone(), kind, pinned, transfer);
    }
    Ok(Reply::new(status))
}

async fn choose(
    app: &SharedApp,
    kind: ModelKind,
    size: Option<&str>,
) -> Result<&'static PinnedModel, Refusal> {
    let Some(size) = size else {
        let memory = NodeModels::least_memory_bytes(kind, &app.replica.model_reports().await);
        let deployment = Deployment { machine_bytes: memory, language: app.speech.language() };
        return Ok(PinnedModel::recommended(kind, deployment));
    };
    let all = PinnedModel::all(kind);
    all.iter().find(|pinned| pinned.size == size).ok_or_else(|| {
        let sizes: Vec<&str> = all.iter().map(|pinned| pinned.size).collect();
        let detail = format!("there is no such size; use {}", sizes.join(" or "));
        Refusal::field("size", detail).with_key(ErrorKey::NotAChoice)
    })
}
