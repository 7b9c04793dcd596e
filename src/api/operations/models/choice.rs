//! The models that setup and the admin's page offer.

use greenroom_config::models::{Deployment, ModelKind, PinnedModel};
use serde::Serialize;
use utoipa::ToSchema;

/// A pinned model that an admin can install.
#[derive(Serialize, ToSchema)]
pub(crate) struct ModelChoice {
    /// Its name in the install request: `large` or `small`, for speech `parakeet` or `base`, and
    /// for the voice `ljspeech`.
    size: &'static str,
    /// The main model, then those that are installed with it.
    parts: Vec<LicensedModel>,
    /// The size of the whole download.
    bytes: u64,
    /// About how much memory it uses.
    memory_bytes: u64,
    /// The memory that a machine needs to run a node with it.
    machine_bytes_min: u64,
    /// False if a node is known to have less.
    fits: bool,
    /// Whether it is the default: the first that fits and suits `speech.language`, or the smallest.
    recommended: bool,
}

/// A model on Hugging Face.
#[derive(Serialize, ToSchema)]
struct LicensedModel {
    name: &'static str,
    licence: &'static str,
}

impl ModelChoice {
    /// The choices, the most accurate first.
    pub(crate) fn all(kind: ModelKind, deployment: Deployment<'_>) -> Vec<ModelChoice> {
        let describe = |pinned: &PinnedModel| ModelChoice {
            size: pinned.size,
            parts: pinned
                .models()
                .map(|model| LicensedModel { name: model.name, licence: model.licence })
                .collect(),
            bytes: pinned.bytes(),
            memory_bytes: pinned.memory_bytes,
            machine_bytes_min: pinned.machine_bytes_min(),
            fits: pinned.fits(deployment.machine_bytes),
            recommended: pinned == PinnedModel::recommended(kind, deployment),
        };
        PinnedModel::all(kind).iter().map(describe).collect()
    }
}
