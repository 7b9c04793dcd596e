//! The responses of the model routes.

use greenroom_cluster::{NoReport, NodeModels};
use greenroom_config::models::{self, Deployment, Installation, ModelKind, PinnedModel, hub};
use greenroom_domain::time::Time;
use serde::Serialize;
use utoipa::ToSchema;

use super::choice::ModelChoice;

/// Every kind of model.
#[derive(Serialize, ToSchema)]
pub(crate) struct ModelList {
    pub(super) items: Vec<ModelStatus>,
    /// The answers that wait because no node can load the content model; 200 means at least 200.
    pub(super) answers_waiting: usize,
}

/// One kind of model: the recommended one, and what each node has.
#[derive(Serialize, ToSchema)]
pub(crate) struct ModelStatus {
    kind: ModelPurpose,
    recommended: RecommendedModel,
    /// What an admin can install, the most accurate first.
    choices: Vec<ModelChoice>,
    nodes: Vec<NodeModel>,
}

/// What a model is for.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum ModelPurpose {
    Content,
    Speech,
    Voice,
}

/// The model that the install route downloads by default, given the memory and `speech.language`.
#[derive(Serialize, ToSchema)]
struct RecommendedModel {
    name: &'static str,
    revision: &'static str,
    licence: &'static str,
    /// The size of the download, with its companions.
    bytes: u64,
    /// Hugging Face, or the mirror in `HF_ENDPOINT`.
    hub: String,
}

/// One kind of model on one node.
#[derive(Serialize, ToSchema)]
struct NodeModel {
    node: u64,
    state: NodeModelState,
    /// The model in use, also while another one is being transferred.
    #[schema(required)]
    model: Option<InstalledModel>,
    /// Set while the state is `downloading` or `copying`.
    #[schema(required)]
    progress: Option<TransferProgress>,
    /// Why the last transfer failed or the model is damaged, with the next step.
    #[schema(required)]
    error: Option<String>,
}

/// The state of one kind of model on one node.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum NodeModelState {
    /// The node has never had one.
    Absent,
    Installed,
    /// From the hub.
    Downloading,
    /// From another node.
    Copying,
    /// Another node has a newer one, which this node will copy.
    Waiting,
    /// An operator deleted it here.
    Removed,
    /// It is installed, but cannot be loaded.
    Damaged,
    /// The node does not respond.
    Unreachable,
    /// The node runs a release that does not report or copy models.
    Unsupported,
}

/// A model that is installed on a node.
#[derive(Serialize, ToSchema)]
struct InstalledModel {
    name: String,
    sha256: String,
    bytes: u64,
    #[schema(value_type = String, format = DateTime)]
    installed_at: Time,
    /// Whether it is known to be the recommended model.
    recommended: bool,
    /// Which of the `choices` it is, if any.
    #[schema(required)]
    size: Option<&'static str>,
}

/// How much of a model has arrived.
#[derive(Serialize, ToSchema)]
struct TransferProgress {
    done_bytes: u64,
    total_bytes: u64,
}

impl ModelStatus {
    pub(super) fn new(kind: ModelKind, all: &[NodeModels], language: Option<&str>) -> ModelStatus {
        let machine_bytes = NodeModels::least_memory_bytes(kind, all);
        let deployment = Deployment { machine_bytes, language };
        let pinned = PinnedModel::recommended(kind, deployment);
        let models::RecommendedModel { name, revision, licence, .. } = pinned.main;
        let bytes = pinned.bytes();
        ModelStatus {
            kind: match kind {
                ModelKind::Content => ModelPurpose::Content,
                ModelKind::Speech => ModelPurpose::Speech,
                ModelKind::Voice => ModelPurpose::Voice,
            },
            recommended: RecommendedModel { name, revision, licence, bytes, hub: hub() },
            choices: ModelChoice::all(kind, deployment),
            nodes: all.iter().map(|one| NodeModel::new(kind, one, all, pinned)).collect(),
        }
    }
}

impl NodeModel {
    fn new(
        kind: ModelKind,
        one: &NodeModels,
        all: &[NodeModels],
        default: &PinnedModel,
    ) -> NodeModel {
        let bare =
            |state| NodeModel { node: one.node, state, model: None, progress: None, error: None };
        let report = match one.of(kind) {
            Ok(report) => report,
            Err(NoReport::Unreachable) => return bare(NodeModelState::Unreachable),
            Err(NoReport::Unsupported) => return bare(NodeModelState::Unsupported),
        };
        let state = match report.transfer {
            Some(transfer) if transfer.from_node.is_some() => NodeModelState::Copying,
            Some(_) => NodeModelState::Downloading,
            None if !one.sources(kind, all).is_empty() => NodeModelState::Waiting,
            None if report.damage.is_some() => NodeModelState::Damaged,
            None if report.installed.is_some() => NodeModelState::Installed,
            None if report.newest.is_some() => NodeModelState::Removed,
            None => NodeModelState::Absent,
        };
        let error = report.failure.as_ref().or(report.damage.as_ref());
        NodeModel {
            model: report.installed.as_ref().map(|model| InstalledModel::new(kind, model, default)),
            progress: report.transfer.map(|transfer| TransferProgress {
                done_bytes: transfer.done_bytes,
                total_bytes: transfer.total_bytes,
            }),
            error: error.filter(|_| report.transfer.is_none()).cloned(),
            ..bare(state)
        }
    }
}

impl InstalledModel {
    fn new(kind: ModelKind, model: &Installation, default: &PinnedModel) -> InstalledModel {
        let pinned = PinnedModel::of(kind, model);
        InstalledModel {
            name: model.name.clone(),
            sha256: model.stamp.sha256.clone(),
            bytes: model.bytes,
            installed_at: model.stamp.at,
            recommended: pinned == Some(default),
            size: pinned.map(|pinned| pinned.size),
        }
    }
}
